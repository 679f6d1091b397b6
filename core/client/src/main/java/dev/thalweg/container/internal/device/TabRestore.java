package dev.thalweg.container.internal.device;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.Outbox;
import dev.thalweg.container.internal.PartAdditions;
import dev.thalweg.container.internal.Replay;
import dev.thalweg.container.internal.ReturnedStates;
import dev.thalweg.container.internal.StoredOperation;
import dev.thalweg.container.internal.UnstoredReturns;
import dev.thalweg.container.internal.summary.SummaryBase;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.replication.internal.DeviceStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Completes the records of {@link TabWork} with the service's history, and replays them as those of a store. */
final class TabRestore {
    private final ContainerRuntime loaded;
    private final Outcome<Container> outcome;
    /* The copies with pending batches, and the time of the last message of each, or 0. */
    private final List<StoredCopy> pending = new ArrayList<>();
    private final List<Double> times = new ArrayList<>();
    private final List<StoredCopy> returned = new ArrayList<>();
    /* A summary from before all batches, and the messages since. */
    private final StoredCopy history = new StoredCopy();
    private int oldest = Integer.MAX_VALUE;

    TabRestore(ContainerRuntime loaded, Outcome<Container> outcome) {
        this.loaded = loaded;
        this.outcome = outcome;
    }

    void start(List<JsonObject> records) {
        for (JsonObject record : records) {
            try {
                read(record);
            } catch (ProtocolException e) {
                // Only another program can have damaged it, and that must not block the document.
            }
        }
        if (oldest == Integer.MAX_VALUE) {
            finish();
            return;
        }
        DocumentService service = loaded.service();
        // Only Thalweg's service names the summary of a point. Others could not refuse a batch that is sent twice.
        Outcome<Boolean> done = DeviceStore.always(this::finish);
        DocumentVersions.find(service, oldest, Outcome.then(done, point -> point.latestSummary(
                Outcome.<@Nullable StoredSummary>then(done, summary -> {
                    try {
                        history.start = SummaryBase.of(Objects.requireNonNull(summary)).sequenceNumber();
                    } catch (ProtocolException e) {
                        finish();
                        return;
                    }
                    readMessages(service, summary, done);
                }))));
    }

    private void read(JsonObject record) throws ProtocolException {
        boolean same = record.string("document").equals(TabWork.identity(loaded));
        for (JsonValue value : record.array("returned").values()) {
            returned.add(state(JsonCasts.object(value, "returned"), same));
        }
        StoredCopy copy = state(record, same);
        copy.clientId = record.string("clientId");
        if (!copy.batches.isEmpty()) {
            times.add(record.number("time"));
            pending.add(copy);
        }
    }

    /* Until `complete`, the start of the result is its end. No history reaches that if it is of another document. */
    private StoredCopy state(JsonObject json, boolean sameDocument) throws ProtocolException {
        StoredCopy state = StoredCopy.of(StoreFormat.edits(json.array("unsent")));
        state.start = sameDocument ? json.optionalInteger("end", 0, Integer.MAX_VALUE, 0) : Integer.MAX_VALUE;
        state.rejected.addAll(json.optionalArray("rejected").strings());
        for (JsonValue value : json.optionalArray("batches").values()) {
            StoredBatch batch = StoredBatch.read(value);
            state.batches.add(batch);
            oldest = sameDocument ? Math.min(oldest, batch.at) : oldest;
        }
        return state;
    }

    private void readMessages(DocumentService service, StoredSummary summary, Outcome<Boolean> done) {
        service.deltas(history.end(), Integer.MAX_VALUE, Outcome.then(done, page -> {
            boolean follows = !page.isEmpty() && page.get(0).sequenceNumber() == history.end() + 1;
            if (follows) {
                history.messages.addAll(page);
            }
            // Others may go on editing for ever.
            if (follows && history.end() < loaded.sequenceNumber()) {
                readMessages(service, summary, done);
            } else {
                history.base = follows || page.isEmpty() ? summary : null;
                done.succeeded(true);
            }
        }));
    }

    /* Gives a state its summary and its messages, or returns false if the history lacks them. */
    private boolean complete(StoredCopy state) {
        int end = state.start;
        if (history.base == null || state.batches.isEmpty() || end > history.end() || end < history.start) {
            return false;
        }
        state.replaceBase(history.base, history.start, null);
        state.messages = history.upTo(end).messages;
        return true;
    }

    private void finish() {
        returned.forEach(this::complete);
        Replay replay = null;
        StoredCopy first = null;
        for (int i = 0; i < pending.size(); i++) {
            StoredCopy copy = pending.get(i);
            SequencedMessage last = history.message(copy.start);
            double time = times.get(i);
            // After a backup was restored, the same sequence numbers belong to other messages.
            boolean sendable = (last == null || time == 0 || last.timestamp() == time) && complete(copy);
            List<StoredBatch> batches = copy.batches;
            try {
                if (sendable) {
                    copy.listening = true;
                    copy.addUnprocessed(
                            Outbox.part(history.messages, copy.messages.size(), history.messages.size()));
                    if (replay == null) {
                        replay = new Replay(loaded.services, loaded.documentId(), loaded.schema, copy);
                        first = copy;
                    } else {
                        replay.merge(copy);
                        returned.addAll(copy.returned);
                    }
                }
            } catch (ProtocolException e) {
                sendable = false;
            }
            if (!sendable) {
                giveUp(batches, copy.rejected);
            }
        }
        if (replay == null || first == null) {
            offer(loaded);
            outcome.succeeded(loaded);
        } else {
            continueIn(replay.result(), first);
        }
    }

    private void giveUp(List<StoredBatch> batches, List<String> rejected) {
        StoredCopy state = new StoredCopy();
        state.unsent = new ArrayList<>();
        for (StoredBatch batch : batches) {
            for (StoredOperation operation : batch.operations) {
                if (!operation.automatic && !rejected.contains(batch.id) && !loaded.parts.recent.has(batch.id)) {
                    state.unsent.add(operation.unsent(TabWork.NOT_RESTORED));
                }
            }
        }
        returned.add(state);
    }

    private void continueIn(StoredBatches restored, StoredCopy copy) {
        ContainerRuntime container = restored.container;
        container.connection.scopes = loaded.connection.scopes;
        container.connection.user = loaded.connection.user;
        container.connection.setReadOnly(loaded.connection.readOnly());
        loaded.dispose();
        restored.copy = new StoredCopy();
        if (container.dirty()) {
            restored.copy.batches = copy.batches;
            restored.copy.rejected = copy.rejected;
            restored.copy.clientId = copy.clientId;
        }
        returned.addAll(copy.returned);
        returned.add(StoredCopy.of(copy.unsent));
        offer(container);
        container.connect();
        PartAdditions.complete(container, true, outcome);
    }

    private void offer(ContainerRuntime container) {
        ReturnedStates states = UnstoredReturns.of(container).returned;
        for (StoredCopy state : returned) {
            state.history = state.base == null ? null : state;
            if (container.submissions.returns.isOpen(state)) {
                states.began(state);
            } else {
                states.offer(container, state);
            }
        }
    }
}
