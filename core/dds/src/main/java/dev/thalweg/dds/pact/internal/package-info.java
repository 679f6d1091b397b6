/** The operations and merge rules of {@link dev.thalweg.dds.pact.PactMap}. Start with {@code PactKernel}. */
@NullMarked
package dev.thalweg.dds.pact.internal;

import org.jspecify.annotations.NullMarked;
