/**
 * Codecs and session state machines for Socket.IO 4 on Engine.IO 4, the transport of Fluid's protocol. Start with
 * {@link dev.thalweg.wire.internal.SocketIoClientSession} or {@link dev.thalweg.wire.internal.SocketIoServerSession}. No I/O; the time is
 * a parameter.
 */
@NullMarked
package dev.thalweg.wire.internal;

import org.jspecify.annotations.NullMarked;
