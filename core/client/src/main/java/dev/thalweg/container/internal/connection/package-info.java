/**
 * Connects a container to its service, and knows who else is connected. Start with {@code Connection} for the states, and with
 * {@code DeltaManager} for the order of messages.
 */
@NullMarked
package dev.thalweg.container.internal.connection;

import org.jspecify.annotations.NullMarked;
