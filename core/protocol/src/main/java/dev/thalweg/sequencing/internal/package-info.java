/**
 * The ordering service as a pure state machine: {@link dev.thalweg.sequencing.internal.Sequencer} assigns sequence numbers or
 * rejects messages.
 *
 * <p>The server, the in-memory service of the demo page and the tests all use this implementation. No I/O; the time is
 * a parameter.
 */
@NullMarked
package dev.thalweg.sequencing.internal;

import org.jspecify.annotations.NullMarked;
