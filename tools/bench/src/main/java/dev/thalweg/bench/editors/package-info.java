/** The comparison with y-prosemirror. Its page is in {@code tools/bench/peers/editors}. */
@NullMarked
package dev.thalweg.bench.editors;

import org.jspecify.annotations.NullMarked;
