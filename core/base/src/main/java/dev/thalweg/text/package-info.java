/**
 * One interface for the texts of service documents and local-first texts, for editors. Start with
 * {@link dev.thalweg.text.CollaborativeText}.
 */
@NullMarked
package dev.thalweg.text;

import org.jspecify.annotations.NullMarked;
