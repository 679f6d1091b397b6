package dev.thalweg.container.internal.format;

import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;

/**
 * The summary on which the next one is based.
 *
 * @param handle         its commit
 * @param sequenceNumber the last sequence number it covers
 * @param tree           the runtime's tree, which may contain handles
 */
public record SummaryBase(String handle, int sequenceNumber, SummaryNode.Tree tree) {
    public static SummaryBase of(StoredSummary stored) throws ProtocolException {
        return new SummaryBase(stored.handle(), protocol(stored).sequenceNumber(), stored.tree());
    }

    /**
     * Returns the protocol state that the service has added to the summary.
     *
     * @throws ProtocolException if it is missing or invalid
     */
    public static ProtocolState protocol(StoredSummary stored) throws ProtocolException {
        SummaryNode.Tree folder = stored.tree().tree(ProtocolState.FOLDER);
        if (folder == null) {
            throw new ProtocolException("the summary has no " + ProtocolState.FOLDER);
        }
        return ProtocolState.read(folder);
    }

    /**
     * Returns the messages that the service has stored with the summary. Routerlicious may delete them from its record
     * afterwards. Unreadable messages are omitted; usually the record contains them as well.
     */
    public static List<SequencedMessage> logTail(StoredSummary stored) {
        SummaryNode.Tree folder = stored.tree().tree(".logTail");
        String text = folder == null ? null : folder.text("logTail");
        List<SequencedMessage> messages = new ArrayList<>();
        if (text != null) {
            try {
                JsonReader reader = new JsonReader(text, JsonLimits.DEFAULT);
                reader.beginArray();
                while (reader.nextElement()) {
                    messages.add(SequencedMessage.read(reader));
                }
            } catch (ProtocolException e) {
                return messages;
            }
        }
        return messages;
    }

    /** Returns whether the tree contains a path, or a handle that may contain it. */
    public boolean has(String... path) {
        SummaryNode node = tree;
        for (String name : path) {
            if (node instanceof SummaryNode.Tree folder) {
                node = folder.get(name);
            } else {
                return node instanceof SummaryNode.Handle;
            }
        }
        return node != null;
    }
}
