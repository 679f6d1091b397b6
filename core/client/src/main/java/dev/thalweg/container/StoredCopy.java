package dev.thalweg.container;

import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one client keeps of a document: a summary, the messages since, and the batches that it has made. Applying them
 * in their original order gives the state of its container, see {@link Replay}.
 */
/* The counters of replacements tell a StoreSlot whether it can append what is new. */
final class StoredCopy {
    /** The summary, with {@code .protocol}; null if it is damaged or still being fetched. */
    @Nullable
    StoredSummary base;
    /** The sequence number that the summary covers. */
    int start;
    /** The message with that number, or null if the summary is the service's and the message is unknown. */
    @Nullable
    SequencedMessage atStart;
    /** The messages after {@link #start}, without gaps. */
    List<SequencedMessage> messages = new ArrayList<>();
    int baseReplacements;

    /**
     * The batches since none was pending or all were rebased, oldest first. Acknowledged ones remain until then,
     * because the positions in later ones depend on them.
     */
    List<StoredBatch> batches = new ArrayList<>();
    int batchReplacements;

    /** The edits that cannot be sent, until the application has received them. */
    List<UnsentEdit> unsent = List.of();
    int unsentReplacements;

    /** The id of the last connection on which batches were sent, or an empty string. */
    String clientId = "";
    boolean readOnly;

    /** Returns the sequence number of the last message. */
    int end() {
        return start + messages.size();
    }

    /** Returns a message, or null if this copy does not have it. */
    @Nullable
    SequencedMessage message(int sequenceNumber) {
        if (sequenceNumber == start) {
            return atStart;
        }
        return sequenceNumber < start || sequenceNumber > end() ? null : messages.get(sequenceNumber - start - 1);
    }

    /** Returns whether there are edits that the service may lack. */
    boolean hasEdits() {
        return !batches.isEmpty() || !unsent.isEmpty();
    }

    /** Replaces the summary, and removes the messages that it covers. */
    void replaceBase(@Nullable StoredSummary summary, int sequenceNumber, @Nullable SequencedMessage last) {
        messages = Outbox.part(messages, Math.max(0, sequenceNumber - start), messages.size());
        base = summary;
        start = sequenceNumber;
        atStart = last;
        baseReplacements++;
    }

    void replaceBatches(List<StoredBatch> all) {
        batches = all;
        batchReplacements++;
    }

    void replaceUnsent(List<UnsentEdit> all) {
        unsent = all;
        unsentReplacements++;
    }

    void addUnsent(List<UnsentEdit> more) {
        if (!more.isEmpty()) {
            List<UnsentEdit> all = new ArrayList<>(unsent);
            all.addAll(more);
            replaceUnsent(all);
        }
    }

    /** Adds an operation that will not be sent, unless it is automatic. */
    void addUnsent(StoredOperation operation, String reason) {
        if (!operation.automatic) {
            addUnsent(List.of(operation.unsent(reason)));
        }
    }

    /** Adds the later messages of another copy. Returns false if it lacks some, or has another history. */
    boolean catchUp(StoredCopy newer) {
        SequencedMessage own = message(end());
        SequencedMessage other = newer.message(end());
        boolean same = own != null && other != null ? History.same(own, other)
                : base != null && newer.base != null && end() == start && newer.start == start
                        && base.handle().equals(newer.base.handle()) && Objects.equals(metadata(), newer.metadata());
        if (same) {
            messages.addAll(Outbox.part(newer.messages, end() - newer.start, newer.messages.size()));
        }
        return same;
    }

    private @Nullable String metadata() {
        return base == null ? null : base.tree().text(DocumentFormat.METADATA);
    }

    /** Discards the summary and the messages, which cannot be used. The batches become unsent edits. */
    void abandon() {
        List<UnsentEdit> edits = new ArrayList<>();
        for (StoredBatch batch : batches) {
            for (StoredOperation operation : batch.operations) {
                if (!operation.automatic) {
                    edits.add(operation.unsent("the stored document is damaged; the service may have stored the edit"));
                }
            }
        }
        addUnsent(edits);
        replaceBatches(new ArrayList<>());
        messages.clear();
        replaceBase(null, 0, null);
    }
}
