/**
 * Reacts to what the service sends. Start with {@code Inbound} for sequenced messages, with {@code Nacks} for refusals, and with
 * {@code Resumption} for a new connection.
 */
@NullMarked
package dev.thalweg.container.internal.inbound;

import org.jspecify.annotations.NullMarked;
