/** The operations and merge rules of {@link dev.thalweg.dds.queue.ConsensusQueue}. Start with {@code QueueKernel}. */
@NullMarked
package dev.thalweg.dds.queue.internal;

import org.jspecify.annotations.NullMarked;
