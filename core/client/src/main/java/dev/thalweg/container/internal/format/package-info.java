/** Reads and writes the messages and summaries of a container. Start with {@code MessageDecoder} and {@code OutboundMessage}. */
@NullMarked
package dev.thalweg.container.internal.format;

import org.jspecify.annotations.NullMarked;
