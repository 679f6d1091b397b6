/**
 * The operations and merge rules of {@link dev.thalweg.dds.register.ConsensusRegisterCollection}. Start with {@code
 * RegisterKernel}.
 */
@NullMarked
package dev.thalweg.dds.register.internal;

import org.jspecify.annotations.NullMarked;
