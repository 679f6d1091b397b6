/**
 * Times each feature at a usual size and at ten times that size. Start with
 * {@link dev.thalweg.bench.breadth.BreadthBenchmark}. The rows of the npm package are in
 * {@code tools/bench/peers/breadth}.
 */
@NullMarked
package dev.thalweg.bench.breadth;

import org.jspecify.annotations.NullMarked;
