package dev.thalweg.server.internal.http.history;

import dev.thalweg.history.internal.AnchorMoves;
import dev.thalweg.history.internal.Authors;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.LogReader;
import java.util.HashSet;
import java.util.Set;

/**
 * The edits in a range of a document's log.
 *
 * @param last the sequence number of the last one, or 0 if there is none
 * @param complete false if the beginning of the range has been deleted
 * @param clients the connections that have sent them, except those that have only moved the anchors of comments
 */
public record StoredEdits(int last, boolean complete, Set<String> clients) {
    private static final int FIRST_STEP = 2000;

    /**
     * Reads a range. Blocks.
     *
     * @param after exclusive
     * @param end inclusive
     */
    public static StoredEdits read(DocumentStore store, DocumentKey document, int after, int end)
            throws StoreException, ProtocolException {
        int last = 0;
        int stored = 0;
        Set<String> clients = new HashSet<>();
        LogReader log = new LogReader(store, document, after, end);
        for (LoggedMessage logged = log.next(); logged != null; logged = log.next()) {
            stored++;
            SequencedMessage message = logged.shapesQuorum() ? null : logged.read();
            if (message != null && message.type() == MessageType.OP && message.clientId() != null) {
                last = message.sequenceNumber();
                if (!AnchorMoves.only(message)) {
                    clients.add(message.clientId());
                }
            }
        }
        return new StoredEdits(last, stored >= end - after, clients);
    }

    /** Returns the ids of the users of these edits, as far as the store still knows them. Blocks. */
    public Set<String> users(DocumentStore store, DocumentKey document) throws StoreException, ProtocolException {
        Authors authors = new Authors();
        // A join is usually close to its edits, so the log is read backwards in growing steps.
        long step = FIRST_STEP;
        for (int before = last; before > 1 && !authors.knows(clients); step *= 2) {
            int after = (int) Math.max(0, before - step);
            for (LoggedMessage logged : store.quorumMessages(document, after, before)) {
                authors.note(logged.read());
            }
            before = after + 1;
        }
        Version summary = authors.knows(clients) ? null : Version.latest(store, document);
        if (summary != null) {
            authors.note(summary.state());
        }
        return authors.userIds(clients);
    }
}
