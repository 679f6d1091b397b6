/**
 * Simulations that compare the cost of sharing presence over different network topologies: star, mesh and gossip.
 *
 * <p>Start with {@link dev.thalweg.topology.internal.Simulation}. Simulations are deterministic and need no network. The demo page
 * shows them; applications do not need this package.
 */
@NullMarked
package dev.thalweg.topology.internal;

import org.jspecify.annotations.NullMarked;
