/** WebSockets and long polling: frames, slow readers, expiring tokens, and the sockets of local-first documents. */
@NullMarked
package dev.thalweg.server.internal.http.socket;

import org.jspecify.annotations.NullMarked;
