/** The thread, sockets and HTTP of a client. Start with {@code ClientThread}. */
@NullMarked
package dev.thalweg.jvm.internal.platform;

import org.jspecify.annotations.NullMarked;
