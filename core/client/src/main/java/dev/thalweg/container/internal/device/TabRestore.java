package dev.thalweg.container.internal.device;

import dev.thalweg.container.Container;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.BatchStore;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.PartAdditions;
import dev.thalweg.container.internal.Replay;
import dev.thalweg.container.internal.ReturnedStates;
import dev.thalweg.container.internal.StoredBatches;
import dev.thalweg.container.internal.edits.EditDescriptions;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.container.internal.work.StoredBatch;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.replication.internal.DeviceStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Completes the records of {@link TabWork} with the service's history, and replays them as those of a store. */
final class TabRestore {
    private final ContainerRuntime loaded;
    private final boolean unattended;
    private final Outcome<Container> outcome;
    /* The copies with pending batches, and the time of the last message of each, or 0. */
    private final List<StoredCopy> pending = new ArrayList<>();
    private final List<Double> times = new ArrayList<>();
    private final List<ReturnedState> returned = new ArrayList<>();
    /* A summary from before all batches, and the messages since. */
    private final StoredCopy history = new StoredCopy();
    private int oldest = Integer.MAX_VALUE;

    TabRestore(ContainerRuntime loaded, boolean unattended, Outcome<Container> outcome) {
        this.loaded = loaded;
        this.unattended = unattended;
        this.outcome = outcome;
    }

    void start(List<JsonObject> records) {
        for (JsonObject record : records) {
            add(record);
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

    private void add(JsonObject record) {
        List<ReturnedState> own = new ArrayList<>();
        StoredCopy copy = read(record, own);
        List<StoredCopy> states = new ArrayList<>();
        own.forEach(state -> states.add(state.document));
        returned.addAll(own);
        if (!copy.batches.isEmpty() && record.get("time") instanceof JsonNumber time) {
            times.add(time.value());
            pending.add(copy);
        }
        states.add(copy);
        for (StoredCopy state : states) {
            if (StoredOperation.string(record, "document").equals(TabWork.identity(loaded))) {
                for (StoredBatch batch : state.batches) {
                    oldest = Math.min(oldest, batch.at);
                }
            } else {
                // No history reaches this.
                state.start = Integer.MAX_VALUE;
            }
        }
    }

    /** Returns the pending batches of a record, and adds its returned work to a list. */
    static StoredCopy read(JsonObject record, List<ReturnedState> returned) {
        try {
            if (record.optionalInteger("lost", 0, 1, 0) == 1) {
                returned.add(ReturnedState.of(List.of(new UnsentEdit("/", JsonNull.NULL, TabWork.LOST, List.of(),
                        JsonObject.of("key", JsonValue.of("reasonTabLost"))))));
            }
            for (JsonValue value : record.array("returned").values()) {
                JsonObject json = JsonCasts.object(value, "returned");
                ReturnedState state = new ReturnedState(state(json));
                state.edits = StoreFormat.edits(json.array("unsent"));
                returned.add(state);
            }
            StoredCopy copy = state(record);
            copy.clientId = record.string("clientId");
            return copy;
        } catch (ProtocolException e) {
            // It has only the flag, or another program has damaged it. That must not block the document.
            return new StoredCopy();
        }
    }

    /* Until `complete`, the start of the result is its end. */
    private static StoredCopy state(JsonObject json) throws ProtocolException {
        StoredCopy state = new StoredCopy();
        state.start = json.optionalInteger("end", 0, Integer.MAX_VALUE, 0);
        state.rejected.addAll(json.optionalArray("rejected").strings());
        for (JsonValue value : json.optionalArray("batches").values()) {
            state.batches.add(StoredBatch.read(value));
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

    /* Returns the users that the history still names. It lacks those who were erased or replaced since the record was written. */
    private Set<JsonValue> writers() {
        Set<JsonValue> users = new HashSet<>();
        try {
            if (history.base != null) {
                SummaryBase.protocol(history.base).members()
                        .forEach(member -> users.add(EditDescriptions.userOf(member.client())));
            }
            for (SequencedMessage message : history.messages) {
                if (message.type() == MessageType.JOIN && message.body() instanceof MessageBody.Join join) {
                    users.add(EditDescriptions.userOf(join.client()));
                }
            }
        } catch (ProtocolException e) {
            // The others count as unknown.
        }
        return users;
    }

    private void finish() {
        Set<JsonValue> writers = writers();
        for (ReturnedState state : returned) {
            complete(state.document);
            state.forgetUsersExcept(writers);
        }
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
                        replay = new Replay(loaded.services, loaded.documentId(), loaded.state.schema, copy);
                        first = copy;
                    } else {
                        replay.merge(copy);
                        returned.addAll(copy.returned);
                    }
                }
            } catch (ProtocolException e) {
                sendable = false;
            }
            if (unattended && (!sendable || replay == null || replay.withholds())) {
                loaded.dispose();
                outcome.failed(Failure.permanent(0, TabWork.NOT_RESTORED));
                return;
            } else if (!sendable) {
                returned.add(giveUp(batches, copy.rejected, loaded));
            }
        }
        if (replay == null || first == null) {
            offer(loaded);
            outcome.succeeded(loaded);
        } else {
            continueIn(replay.result(), first);
        }
    }

    /** Returns the edits of batches as returned work, except for those that were rejected or that a container has received. */
    static ReturnedState giveUp(List<StoredBatch> batches, List<String> rejected, @Nullable ContainerRuntime loaded) {
        ReturnedState state = ReturnedState.of(List.of());
        for (StoredBatch batch : batches) {
            for (StoredOperation operation : batch.operations) {
                if (!operation.automatic && !rejected.contains(batch.id)
                        && (loaded == null || !loaded.parts.recent.has(batch.id))) {
                    state.add(operation.unsent(TabWork.NOT_RESTORED));
                }
            }
        }
        return state;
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
        returned.add(ReturnedState.of(copy.unsent));
        // It lasts until a TabWork follows the container.
        var _ = new BatchStore(restored);
        offer(container);
        container.connect();
        PartAdditions.complete(container, true, outcome);
    }

    private void offer(ContainerRuntime container) {
        ReturnedStates states = container.store.returned();
        for (ReturnedState state : returned) {
            state.history = state.document.base == null ? null : state.document;
            if (container.returns.isOpen(state)) {
                states.began(state);
            } else {
                states.offer(container, state);
            }
        }
    }
}
