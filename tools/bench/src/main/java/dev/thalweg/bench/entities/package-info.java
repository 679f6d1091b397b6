/** Entities on three nodes, beside Pekko's replicated event sourcing. Its nodes are in {@code tools/bench/peers/pekko}. */
@NullMarked
package dev.thalweg.bench.entities;

import org.jspecify.annotations.NullMarked;
