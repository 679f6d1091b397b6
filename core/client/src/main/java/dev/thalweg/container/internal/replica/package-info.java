/**
 * The service's copy of a document, which checks each batch before it is stored. Start with {@code ContainerReplica}.
 */
@NullMarked
package dev.thalweg.container.internal.replica;

import org.jspecify.annotations.NullMarked;
