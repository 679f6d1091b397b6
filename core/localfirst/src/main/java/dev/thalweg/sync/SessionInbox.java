package dev.thalweg.sync;

import java.util.ArrayDeque;

/**
 * Delays the messages of a new connection until the first pull has completed. Before that, events may belong to another
 * document or service, and cursors may refer to text that the replica lacks.
 */
final class SessionInbox {
    private static final int MAX_MESSAGES = 10_000;

    private final ArrayDeque<Runnable> messages = new ArrayDeque<>();
    private boolean open;

    boolean isOpen() {
        return open;
    }

    /** Runs the handling of a message or delays it. Returns false if too many are delayed. */
    boolean add(Runnable message) {
        messages.add(message);
        if (open) {
            open();
        }
        return messages.size() < MAX_MESSAGES;
    }

    /** Handles the delayed messages, and later ones immediately. */
    void open() {
        open = true;
        while (!messages.isEmpty()) {
            messages.remove().run();
        }
    }

    /** Discards the delayed messages and delays later ones. */
    void close() {
        open = false;
        messages.clear();
    }
}
