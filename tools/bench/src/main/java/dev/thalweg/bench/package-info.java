/**
 * All benchmarks, run with {@code ./dev bench}. Start with {@link dev.thalweg.bench.Bench}, which lists them.
 * {@code tools/bench/README.md} and {@code more.md} next to it contain their latest results.
 */
@NullMarked
package dev.thalweg.bench;

import org.jspecify.annotations.NullMarked;
