package dev.thalweg.service.internal.webhooks;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last operation of a document.
 *
 * @param time milliseconds since 1970
 */
record LastEdit(int sequenceNumber, long time) {
    private static final int PAGE = 500;

    /**
     * Finds the last operation after a message, or returns null if there is none. Messages are read from the end, which
     * usually needs one page.
     *
     * @param after exclusive
     * @param last sequence number of the last message
     */
    static @Nullable LastEdit find(DocumentStore store, DocumentKey document, int after, int last)
            throws StoreException {
        int end = last;
        while (end > after) {
            int start = Math.max(after, end - PAGE);
            List<LoggedMessage> page = store.messages(document, start, end + 1, PAGE);
            for (int i = page.size() - 1; i >= 0; i--) {
                if (!page.get(i).shapesQuorum()) {
                    try {
                        SequencedMessage message = page.get(i).read();
                        if (message.type() == MessageType.OP) {
                            return new LastEdit(message.sequenceNumber(), (long) message.timestamp());
                        }
                    } catch (ProtocolException e) {
                        throw new StoreException("message " + page.get(i).sequenceNumber() + " of " + document
                                + " cannot be decoded", e);
                    }
                }
            }
            end = start;
        }
        return null;
    }
}
