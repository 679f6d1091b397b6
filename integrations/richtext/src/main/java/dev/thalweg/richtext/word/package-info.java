/**
 * Imports and exports Word files, and merges the changes of reviewers. Start with
 * {@link dev.thalweg.richtext.word.WordFiles}.
 *
 * <p>It calls {@code FileImport} for the first file, and {@code Negotiation} for later ones if originals are kept. The
 * packages below {@code internal} do the work. Each uses only those before it, and the records of the results:
 * {@code ooxml}, {@code read}, {@code write}, {@code store}, {@code review}, {@code patch}, {@code redline} and
 * {@code check}.
 */
@NullMarked
package dev.thalweg.richtext.word;

import org.jspecify.annotations.NullMarked;
