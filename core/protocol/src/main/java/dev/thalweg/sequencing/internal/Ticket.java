package dev.thalweg.sequencing.internal;

import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;

/** The result of submitting a message to the {@link Sequencer}. */
public sealed interface Ticket {
    /** The message was sequenced. */
    record Sequenced(SequencedMessage message) implements Ticket {}

    /** The message had already been sequenced. Nothing needs to be sent. */
    record Duplicate() implements Ticket {}

    /** A noop updated the sender's reference. The minimum may have to be announced, see {@link Sequencer#noop}. */
    record Absorbed() implements Ticket {}

    /** The message was rejected. */
    record Refused(Nack nack) implements Ticket {}
}
