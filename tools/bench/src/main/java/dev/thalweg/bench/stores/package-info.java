/** The comparison with y-indexeddb. Its page is in {@code tools/bench/peers/stores}. */
@NullMarked
package dev.thalweg.bench.stores;

import org.jspecify.annotations.NullMarked;
