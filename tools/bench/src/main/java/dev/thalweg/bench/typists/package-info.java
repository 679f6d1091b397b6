/** The comparison with Hocuspocus. Its load program is in {@code tools/bench/peers/typists}. */
@NullMarked
package dev.thalweg.bench.typists;

import org.jspecify.annotations.NullMarked;
