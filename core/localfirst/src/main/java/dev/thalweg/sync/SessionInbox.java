package dev.thalweg.sync;

import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Delays the messages of a new connection until the first pull has completed. Before that, events may belong to another
 * document or service, and cursors may refer to text that the replica lacks.
 */
final class SessionInbox {
    private static final int MAX_MESSAGES = 10_000;

    private final ArrayDeque<JsonValue> messages = new ArrayDeque<>();
    private final Consumer<JsonValue> receiver;
    private boolean open;

    SessionInbox(Consumer<JsonValue> receiver) {
        this.receiver = receiver;
    }

    boolean isOpen() {
        return open;
    }

    /** Passes a message on or delays it. Returns false if too many are delayed. */
    boolean add(JsonValue message) {
        messages.add(message);
        if (open) {
            open();
        }
        return messages.size() < MAX_MESSAGES;
    }

    /** Passes on the delayed messages, and later ones immediately. */
    void open() {
        open = true;
        while (!messages.isEmpty()) {
            receiver.accept(messages.remove());
        }
    }

    /** Discards the delayed messages and delays later ones. */
    void close() {
        open = false;
        messages.clear();
    }
}
