package dev.thalweg.server.internal.session;

import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreWrite;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The latest messages of documents with connections, so that clients which were disconnected for a moment do not need
 * the store. Thread-safe.
 */
public final class RecentMessages implements ServerMonitor {
    private final int perDocument;
    private final long maxCharacters;
    /* The documents that were used last are at the end. */
    private final Map<DocumentKey, ArrayDeque<LoggedMessage>> documents = new LinkedHashMap<>(16, 0.75f, true);
    private long characters;

    /**
     * @param perDocument maximum number of messages per document
     * @param maxCharacters maximum total length of their JSON
     */
    public RecentMessages(int perDocument, long maxCharacters) {
        this.perDocument = perDocument;
        this.maxCharacters = maxCharacters;
    }

    /** Adds messages that have been stored. */
    synchronized void written(List<StoreWrite> writes) {
        for (StoreWrite write : writes) {
            if (write instanceof StoreWrite.Append append && perDocument > 0) {
                append.messages().forEach(message -> add(append.document(), message));
            }
        }
        Iterator<ArrayDeque<LoggedMessage>> eldest = documents.values().iterator();
        while (characters > maxCharacters && eldest.hasNext()) {
            characters -= length(eldest.next());
            eldest.remove();
        }
    }

    private void add(DocumentKey document, LoggedMessage message) {
        ArrayDeque<LoggedMessage> recent = documents.computeIfAbsent(document, absent -> new ArrayDeque<>());
        LoggedMessage last = recent.peekLast();
        if (last != null && last.sequenceNumber() + 1 != message.sequenceNumber()) {
            characters -= length(recent);
            recent.clear();
        }
        recent.addLast(message);
        characters += message.json().length();
        if (recent.size() > perDocument) {
            characters -= recent.removeFirst().json().length();
        }
    }

    private static long length(ArrayDeque<LoggedMessage> messages) {
        return messages.stream().mapToLong(message -> message.json().length()).sum();
    }

    /**
     * Returns the messages after a sequence number, or none if the first of them is not here.
     *
     * @param before exclusive
     * @param limit maximum number
     * @param length maximum total length of their JSON, unless a single one is longer
     */
    public synchronized List<LoggedMessage> after(DocumentKey document, int after, int before, int limit, int length) {
        ArrayDeque<LoggedMessage> recent = documents.get(document);
        List<LoggedMessage> found = new ArrayList<>();
        long total = 0;
        if (recent != null && !recent.isEmpty() && recent.getFirst().sequenceNumber() <= after + 1) {
            for (LoggedMessage message : recent) {
                if (message.sequenceNumber() > after) {
                    total += message.json().length();
                    if (message.sequenceNumber() >= before || found.size() == limit
                            || total > length && !found.isEmpty()) {
                        break;
                    }
                    found.add(message);
                }
            }
        }
        return found;
    }

    @Override
    public synchronized void unloaded(DocumentKey document) {
        ArrayDeque<LoggedMessage> recent = documents.remove(document);
        characters -= recent == null ? 0 : length(recent);
    }
}
