package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.connection.LogIdentity;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one client keeps of a document: a summary, the messages since, and the batches that it has made. Applying them
 * in their original order gives the state of its container, see {@code Replay}.
 */
/* The counters of replacements tell a StoreSlot whether it can append what is new. */
public final class StoredCopy {
    /** The summary, with {@code .protocol}; null if it is damaged or still being fetched. */
    public @Nullable StoredSummary base;
    /** The sequence number that the summary covers. */
    public int start;
    /** The message with that number, or null if the summary is the service's and the message is unknown. */
    public @Nullable SequencedMessage atStart;
    /** The messages after {@link #start}, without gaps. */
    public List<SequencedMessage> messages = new ArrayList<>();
    public int baseReplacements;

    /**
     * The batches since none was pending or all were rebased, oldest first. Acknowledged ones remain until then,
     * because the positions in later ones depend on them.
     */
    public List<StoredBatch> batches = new ArrayList<>();
    /** The ids of the batches that were removed one by one since the last replacement, oldest first. */
    public List<String> withdrawn = new ArrayList<>();
    /** How many batches were added before the last of these since that replacement, or -1 if there is none. */
    public int lastWithdrawn = -1;
    /**
     * The ids of the batches that were withdrawn after the last one was added, and remain because the positions in later
     * ones depend on them.
     */
    public List<String> rejected = new ArrayList<>();
    public int batchReplacements;

    /** The edits that cannot be sent, until the application has received them. */
    public List<UnsentEdit> unsent = List.of();
    /** Earlier states that show unsent or withheld edits, oldest first, until the application has received them. */
    public List<StoredCopy> kept = List.of();
    /** The returned work, oldest first, until the application has dismissed it. The list is replaced for each change. */
    public List<ReturnedState> returned = List.of();
    /** Counts the changes of these three lists. */
    public int unsentReplacements;
    /** Whether the application has ever had a listener for the returned work. */
    public boolean listening;
    /** The first of the messages that were added without being processed with these batches. Not stored. */
    public int firstUnprocessed = Integer.MAX_VALUE;

    /** The id of the last connection on which batches were sent, or an empty string. */
    public String clientId = "";
    public boolean readOnly;
    /** The scopes of the last connection if they were limited to parts; otherwise none. */
    public List<String> scopes = List.of();
    /** The user claim of the latest token, or an empty object. */
    public JsonObject user = JsonObject.EMPTY;

    /** Returns the sequence number of the last message. */
    public int end() {
        return start + messages.size();
    }

    /** Returns a message, or null if this copy does not have it. */
    public @Nullable SequencedMessage message(int sequenceNumber) {
        if (sequenceNumber == start) {
            return atStart;
        }
        return sequenceNumber < start || sequenceNumber > end() ? null : messages.get(sequenceNumber - start - 1);
    }

    /** Returns whether there are edits that the service may lack. */
    public boolean hasEdits() {
        return !batches.isEmpty() || !unsent.isEmpty() || awaitsDismissal();
    }

    /** Returns whether there is returned work. It does not count if the application has no means to dismiss it. */
    public boolean awaitsDismissal() {
        return listening && !returned.isEmpty();
    }

    /** Returns the number of edits of each returned state. It grows while a state collects them, see {@link Returns}. */
    public List<Integer> returnedEdits() {
        List<Integer> counts = new ArrayList<>();
        for (ReturnedState state : returned) {
            counts.add(state.edits.size());
        }
        return counts;
    }

    public void addReturned(ReturnedState state) {
        returned = new ArrayList<>(returned);
        returned.add(state);
        unsentReplacements++;
    }

    public void removeReturned(ReturnedState state) {
        returned = new ArrayList<>(returned);
        returned.remove(state);
        unsentReplacements++;
    }

    /** Adds messages that the container of this copy has not processed. */
    public void addUnprocessed(List<SequencedMessage> more) {
        firstUnprocessed = Math.min(firstUnprocessed, end() + 1);
        messages.addAll(more);
    }

    /** Replaces the summary, and removes the messages that it covers. */
    public void replaceBase(@Nullable StoredSummary summary, int sequenceNumber, @Nullable SequencedMessage last) {
        messages = Outbox.part(messages, Math.max(0, sequenceNumber - start), messages.size());
        base = summary;
        start = sequenceNumber;
        atStart = last;
        baseReplacements++;
    }

    public void replaceBatches(List<StoredBatch> all) {
        batches = all;
        withdrawn = new ArrayList<>();
        rejected = new ArrayList<>();
        lastWithdrawn = -1;
        batchReplacements++;
    }

    /** Removes the oldest batch that is not acknowledged, on which no other depends. Returns false if it is missing. */
    public boolean withdraw(String id) {
        int index = indexOf(id);
        if (index >= 0) {
            batches.remove(index);
            lastWithdrawn = index + withdrawn.size();
            withdrawn.add(id);
        }
        return index >= 0;
    }

    /** Returns the index of a batch, or -1. */
    public int indexOf(String id) {
        for (int i = 0; i < batches.size(); i++) {
            if (batches.get(i).id.equals(id)) {
                return i;
            }
        }
        return -1;
    }

    public void replaceUnsent(List<UnsentEdit> all) {
        unsent = all;
        unsentReplacements++;
    }

    public void addUnsent(List<UnsentEdit> more) {
        if (!more.isEmpty()) {
            List<UnsentEdit> all = new ArrayList<>(unsent);
            all.addAll(more);
            replaceUnsent(all);
        }
    }

    /** Adds an operation that will not be sent, unless it is automatic. A blob is uploaded separately instead. */
    public void addUnsent(StoredOperation operation, String reason) {
        if (operation.bytes != null) {
            addUnsent(List.of(UnsentEdits.refusedBlob(operation.unsent(""), 0, true,
                    Reason.of("its batch was sent without it", null))));
        } else if (!operation.automatic) {
            addUnsent(List.of(operation.unsent(reason)));
        }
    }

    /** Adds what another copy has for the application. */
    public void addUnsentOf(StoredCopy other) {
        addUnsent(other.unsent);
        other.kept.forEach(this::keep);
        addReturnedOf(other);
    }

    public void addReturnedOf(StoredCopy other) {
        for (ReturnedState state : other.returned) {
            if (!state.edits.isEmpty()) {
                addReturned(state);
            }
        }
        listening |= other.listening;
    }

    /** Removes unsent edits, which must be given in their order. Returns whether there was one. */
    /* Compares by identity: equal edits, such as two increments, are different ones. */
    public boolean removeUnsent(List<UnsentEdit> edits) {
        List<UnsentEdit> rest = new ArrayList<>();
        int removed = 0;
        for (UnsentEdit edit : unsent) {
            if (removed < edits.size() && edit == edits.get(removed)) {
                removed++;
            } else {
                rest.add(edit);
            }
        }
        if (removed > 0) {
            replaceUnsent(rest);
        }
        return removed > 0;
    }

    /** Returns for each edit that will not be sent the id of its batch, or null if it has left that. */
    public List<@Nullable String> leftOut() {
        List<@Nullable String> ids = new ArrayList<>();
        unsent.forEach(edit -> ids.add(null));
        for (StoredBatch batch : batches) {
            for (StoredOperation operation : batch.operations) {
                if (operation.kind == StoredOperation.WITHHELD && !operation.automatic) {
                    ids.add(batch.id);
                }
            }
        }
        return ids;
    }

    /** Returns whether it leaves out an edit since a result of {@link #leftOut}. Others may have been sequenced instead. */
    public boolean leavesOutMoreThan(List<@Nullable String> before) {
        List<@Nullable String> now = leftOut();
        Set<@Nullable String> known = new HashSet<>(before);
        known.add(null);
        return now.size() > before.size() || !known.containsAll(now);
    }

    /** Returns a copy of the summary, the batches, and the messages up to a sequence number. */
    public StoredCopy upTo(int sequenceNumber) {
        StoredCopy state = new StoredCopy();
        state.replaceBase(base, start, atStart);
        state.messages = Outbox.part(messages, 0, Math.min(messages.size(), sequenceNumber - start));
        state.batches = new ArrayList<>(batches);
        state.rejected.addAll(rejected);
        return state;
    }

    /** Returns the state after the last batch. No later message has removed an edit from it. */
    public StoredCopy atLastEdit() {
        return upTo(batches.isEmpty() ? end() : batches.get(batches.size() - 1).at);
    }

    /** Keeps a state for the application, unless it has no summary. */
    public void keep(StoredCopy state) {
        if (state.base != null) {
            kept = new ArrayList<>(kept);
            kept.add(state);
            unsentReplacements++;
        }
    }

    /** Removes states of {@link #kept}. */
    public void forget(List<StoredCopy> states) {
        if (!states.isEmpty()) {
            kept = new ArrayList<>(kept);
            kept.removeAll(states);
            unsentReplacements++;
        }
    }

    /** Removes everything that the service has not sequenced. */
    public void discardEdits() {
        replaceBatches(new ArrayList<>());
        replaceUnsent(List.of());
        forget(kept);
        returned = List.of();
    }

    /** Adds the later messages of another copy. Returns false if it lacks some, or has another history. */
    public boolean catchUp(StoredCopy newer) {
        SequencedMessage own = message(end());
        SequencedMessage other = newer.message(end());
        boolean same = own != null && other != null ? LogIdentity.same(own, other)
                : base != null && newer.base != null && end() == start && newer.start == start
                        && base.handle().equals(newer.base.handle()) && Objects.equals(metadata(), newer.metadata());
        if (same) {
            addUnprocessed(Outbox.part(newer.messages, end() - newer.start, newer.messages.size()));
        }
        return same;
    }

    private @Nullable String metadata() {
        return base == null ? null : base.tree().text(DocumentFormat.METADATA);
    }

    /** Discards the summary and the messages, which cannot be used. The batches become unsent edits. */
    public void abandon() {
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
