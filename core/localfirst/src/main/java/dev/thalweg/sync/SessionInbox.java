package dev.thalweg.sync;

import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.sync.internal.HubMessages;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Merges the events and presence that a session receives. Delays the messages of a new connection until the first pull
 * has completed. Before that, events may belong to another document or service, and cursors may refer to text that the
 * replica lacks.
 */
final class SessionInbox {
    private static final int MAX_MESSAGES = 10_000;

    private final ArrayDeque<Runnable> messages = new ArrayDeque<>();
    private final SyncClient<?> client;
    private final DocumentKind kind;
    private final SessionPresence presence;
    private final Consumer<List<EphemeralChange>> present;
    private final Consumer<Failure> invalid;
    private boolean open;
    /* The number of connections that have ended. An editor may have delayed their messages, which are ignored. */
    private int ended;

    private interface Merge {
        void run() throws ProtocolException;
    }

    /**
     * @param present receives the changes of presence
     * @param invalid receives why a message could not be merged
     */
    SessionInbox(SyncClient<?> client, DocumentKind kind, SessionPresence presence,
            Consumer<List<EphemeralChange>> present, Consumer<Failure> invalid) {
        this.client = client;
        this.kind = kind;
        this.presence = presence;
        this.present = present;
        this.invalid = invalid;
    }

    boolean isOpen() {
        return open;
    }

    /** Merges a text message or delays it. Returns false if too many are delayed. */
    boolean add(JsonValue message) {
        return enqueue(() -> merge(message));
    }

    /** Merges the events of a binary message or delays them. Returns false if too many are delayed. */
    boolean add(List<EventRun> events) {
        return enqueue(() -> client.merge(kind, events));
    }

    private void merge(JsonValue message) throws ProtocolException {
        switch (HubMessages.read(message)) {
            case HubMessages.Told.Presence update -> {
                List<EphemeralChange> changes = HubMessages.isSnapshot(message)
                        ? presence.replace(update.state()) : presence.merge(update.state());
                if (!changes.isEmpty()) {
                    present.accept(changes);
                }
            }
            case HubMessages.Told.Events update -> client.merge(update.kind(), update.runs());
        }
    }

    private boolean enqueue(Merge merge) {
        int number = ended;
        messages.add(() -> client.whenMerging(() -> {
            try {
                if (number == ended) {
                    merge.run();
                }
            } catch (ProtocolException e) {
                invalid.accept(Failure.temporary(0, "a message of the service cannot be applied: " + e.getMessage()));
            }
        }));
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
        ended++;
        messages.clear();
    }
}
