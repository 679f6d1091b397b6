/** The operations and merge rules of {@link dev.thalweg.dds.tasks.TaskManager}. Start with {@code TaskKernel}. */
@NullMarked
package dev.thalweg.dds.tasks.internal;

import org.jspecify.annotations.NullMarked;
