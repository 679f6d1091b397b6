/** Counts the words that merging loses, doubles or moves. The program is in {@code tools/bench/peers/merging}. */
@NullMarked
package dev.thalweg.bench.merging;

import org.jspecify.annotations.NullMarked;
