package dev.thalweg.dds.sequence.internal;

/** A connection of a client that has operations in the window. Senders are compared by identity. */
final class Sender {
    final String clientId;
    /** The number of its stamps in the window. */
    int stamps;

    Sender(String clientId) {
        this.clientId = clientId;
    }
}
