package dev.thalweg.sync.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.DocumentLog;
import dev.thalweg.replication.internal.LogRecord;
import dev.thalweg.replication.internal.StoredState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A text in the earlier format, which has a stream for each replica and records neither tenant nor service. All such
 * texts of a store belong to the first service and tenant with which one of them is synchronized.
 */
final class UnassignedText {
    private final DeviceStore store;
    private final DocumentUrl url;
    private final Consumer<String> damage;
    /* The streams that were read, with the versions that they had. */
    private final Map<String, Integer> streams = new HashMap<>();
    private StoredState owner = new StoredState();
    private String tenant = "";

    UnassignedText(DeviceStore store, DocumentUrl url, Consumer<String> damage) {
        this.store = store;
        this.url = url;
        this.damage = damage;
    }

    /** Returns whether the text was read from such streams, and they still exist. */
    boolean exists() {
        return !streams.isEmpty();
    }

    /**
     * Reads the text, unless it belongs to another tenant.
     *
     * @param adopt   whether to read it even then
     * @param replica receives the contents of each stream
     */
    void read(boolean adopt, Consumer<TextReplica> replica, Outcome<Boolean> outcome) {
        String prefix = DeviceStore.UNASSIGNED + Percent.encode(url.documentId()) + "/";
        if (prefix.length() > JournalLimits.MAX_NAME) {
            outcome.succeeded(true);
            return;
        }
        store.journal.streams(prefix, Outcome.then(outcome, found -> {
            if (found.isEmpty()) {
                outcome.succeeded(true);
                return;
            }
            readOwner(Outcome.then(outcome, log -> {
                Failure other = adopt ? null : checkTenant();
                if (other == null) {
                    DeviceStore.inTurn(found, (stream, next) -> read(stream, replica, next), outcome);
                } else {
                    damage.accept(other.message());
                    outcome.succeeded(true);
                }
            }));
        }));
    }

    private void readOwner(Outcome<DocumentLog> outcome) {
        store.ownerJournal(Outcome.then(outcome, journal -> {
            DocumentLog log = new DocumentLog(journal, DeviceStore.OWNER, store.ids, damage);
            log.read(Outcome.then(outcome, records -> {
                for (LogRecord record : records) {
                    owner = record.state;
                    tenant = Utf8.decode(record.contents);
                }
                outcome.succeeded(log);
            }));
        }));
    }

    private void read(String stream, Consumer<TextReplica> replica, Outcome<Boolean> outcome) {
        Journal journal = store.journal;
        journal.extent(stream, Outcome.then(outcome, extent -> DocumentLog.readRecords(journal, stream, 0,
                new ArrayList<>(), Outcome.then(outcome, entries -> journal.snapshot(stream,
                        Outcome.<@Nullable JournalEntry>then(outcome, snapshot -> {
                            if (snapshot != null) {
                                entries.add(0, snapshot);
                            }
                            streams.put(stream, extent.version());
                            replica.accept(document(stream, entries));
                            outcome.succeeded(true);
                        }))))));
    }

    private TextReplica document(String stream, List<JournalEntry> entries) {
        TextReplica document = new TextReplica(Replica.newName(store.ids));
        for (JournalEntry entry : entries) {
            try {
                var _ = document.merge(entry instanceof JournalEntry.Intact intact ? intact.bytes() : new byte[0]);
            } catch (ProtocolException e) {
                damage.accept("record " + entry.version() + " of " + stream + " is damaged");
            }
        }
        return document;
    }

    private @Nullable Failure checkTenant() {
        return tenant.isEmpty() || tenant.equals(url.endpoint().tenant()) ? null
                : Failure.permanent(StoredState.FOREIGN, "the stored text " + url.documentId()
                        + " belongs to the tenant " + tenant + ": open it there, or adopt it");
    }

    /** Returns why the text may not be synchronized with the service that has an id, as far as that is known. */
    @Nullable
    Failure check(String service) {
        Failure other = checkTenant();
        return other != null ? other : owner.check(url.endpoint().ordererUrl(), service);
    }

    /** Records the service and tenant as the owner, unless there is one by now. Call {@link #check} afterwards. */
    void claim(String service, Outcome<Boolean> outcome) {
        readOwner(Outcome.then(outcome, log -> {
            if (tenant.isEmpty()) {
                StoredState state = new StoredState();
                state.assign(url.endpoint().ordererUrl(), service);
                log.append(state, Utf8.encode(url.endpoint().tenant()), outcome);
            } else {
                outcome.succeeded(true);
            }
        }));
    }

    /** Deletes the streams, except those to which a page with an earlier version has written since they were read. */
    void delete(Outcome<Boolean> outcome) {
        DeviceStore.inTurn(new ArrayList<>(streams.keySet()), (stream, next) -> store.journal.extent(stream,
                Outcome.then(next, extent -> {
                    Integer read = streams.remove(stream);
                    if (read != null && read == extent.version()) {
                        store.journal.delete(stream, Outcome.then(next, gone -> next.succeeded(true)));
                    } else {
                        next.succeeded(true);
                    }
                })), outcome);
    }
}
