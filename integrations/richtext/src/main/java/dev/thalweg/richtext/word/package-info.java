/**
 * Imports and exports Word files, and merges the changes of reviewers. Start with
 * {@link dev.thalweg.richtext.word.WordFiles}.
 */
@NullMarked
package dev.thalweg.richtext.word;

import org.jspecify.annotations.NullMarked;
