/** Counts the words and values that merging loses. The programs are in {@code tools/bench/peers}. */
@NullMarked
package dev.thalweg.bench.merging;

import org.jspecify.annotations.NullMarked;
