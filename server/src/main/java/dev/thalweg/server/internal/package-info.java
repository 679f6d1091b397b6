/**
 * The parts of the service. The package {@code http} accepts connections, {@code session} orders the operations of
 * documents, {@code sync} serves local-first documents, and {@code embedded} the clients in the same process.
 */
@NullMarked
package dev.thalweg.server.internal;

import org.jspecify.annotations.NullMarked;
