/**
 * The client for service documents. Start with {@link dev.thalweg.container.Container}. A container uses one thread and
 * has no clock, sockets or randomness of its own; see {@link dev.thalweg.container.ContainerServices}.
 */
@NullMarked
package dev.thalweg.container;

import org.jspecify.annotations.NullMarked;
