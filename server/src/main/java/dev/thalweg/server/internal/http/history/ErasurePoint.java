package dev.thalweg.server.internal.http.history;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.LogReader;

/**
 * Where the history of a document can begin. A summary without the earlier edits cannot apply an operation whose author
 * had not seen all of them, so the point lies after such operations.
 *
 * @param lastEdit a sequence number that includes all operations up to the point, and that each later one refers to
 */
record ErasurePoint(int point, int lastEdit) {
    /**
     * Finds the first such point at or after a wanted one. Blocks.
     *
     * @param base that of a summary at or before the wanted point
     */
    static ErasurePoint find(DocumentStore store, DocumentKey key, int base, int wanted)
            throws StoreException, ProtocolException {
        int lastEdit = base;
        LogReader log = new LogReader(store, key, base, LogReader.END);
        for (LoggedMessage logged = log.next(); logged != null; logged = log.next()) {
            SequencedMessage message = logged.shapesQuorum() ? null : logged.read();
            if (message != null && message.type() == MessageType.OP
                    && (message.sequenceNumber() <= wanted || message.referenceSequenceNumber() < lastEdit)) {
                lastEdit = message.sequenceNumber();
            }
        }
        return new ErasurePoint(Math.max(wanted, lastEdit), lastEdit);
    }
}
