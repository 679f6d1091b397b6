package dev.thalweg.container.internal;

import dev.thalweg.container.AttachState;
import dev.thalweg.container.Audience;
import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.DeferredEdit;
import dev.thalweg.container.Quorum;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.Replacement;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.SummaryPolicy;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.connection.AudienceState;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.connection.LogIdentity;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.edits.AttachmentBlobs;
import dev.thalweg.container.internal.edits.BatchLimits;
import dev.thalweg.container.internal.edits.BatchOrder;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.DocumentParts;
import dev.thalweg.container.internal.edits.IdAllocations;
import dev.thalweg.container.internal.edits.InitialObjects;
import dev.thalweg.container.internal.edits.NoopScheduler;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Reachability;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.format.DocumentMetadata;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.container.internal.format.RecentBatches;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.inbound.ConnectionEvents;
import dev.thalweg.container.internal.inbound.Deferrals;
import dev.thalweg.container.internal.inbound.Inbound;
import dev.thalweg.container.internal.inbound.IncomingOperations;
import dev.thalweg.container.internal.inbound.Nacks;
import dev.thalweg.container.internal.inbound.Reloading;
import dev.thalweg.container.internal.inbound.Resumption;
import dev.thalweg.container.internal.inbound.Signals;
import dev.thalweg.container.internal.summary.Election;
import dev.thalweg.container.internal.summary.Summarizer;
import dev.thalweg.container.internal.summary.SummaryWriter;
import dev.thalweg.container.internal.work.DeletedWork;
import dev.thalweg.container.internal.work.IncomingRestores;
import dev.thalweg.container.internal.work.LateEdits;
import dev.thalweg.container.internal.work.Resubmissions;
import dev.thalweg.container.internal.work.Returns;
import dev.thalweg.container.internal.work.Subjects;
import dev.thalweg.container.internal.work.Withdrawals;
import dev.thalweg.container.internal.work.WorkStore;
import dev.thalweg.container.internal.work.WorkWatcher;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.IdCompressor;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link Container}. It creates the parts of a client from the lowest layer up, and passes each its
 * neighbours. Only the classes of this package and of those above it, which work with whole containers, know it.
 */
public final class ContainerRuntime implements Container {
    public final ContainerServices services;
    /** The channel types of the program and of the schema. */
    public final ChannelTypes types;

    public final Events events;
    public final QuorumState quorum;
    private final AudienceState audience;
    public final LogIdentity history;
    public final DeltaManager deltas;
    public final Connection connection;
    public final ContainerState state;
    public final DelayedTasks tasks;

    public final PendingState pending = new PendingState();
    public final BatchLimits limits;
    private final NoopScheduler noops;
    public final Submissions submissions;
    public final DocumentParts parts;
    public final DataStores stores;
    public final InitialObjects initial;
    public final Reachability handles;

    public final Returns returns;
    public final DeletedWork deletions;
    public final LateEdits late;
    public final IncomingRestores restores;
    public final Resubmissions resubmissions;
    public final Withdrawals withdrawals;

    public final SummaryWriter writer;
    final Summarizer summarizer;
    public final Election election;

    public final IncomingOperations operations;
    private final Signals signals;
    private final Deferrals deferrals;

    /** Why this container has replaced another one, or null if it has not. */
    public Replacement.@Nullable Cause cause;
    /** The work that has returned so far, if an application can ask for it. */
    public @Nullable ReturnedStates returned;
    public MemoryWorkStore store = new MemoryWorkStore(this);
    private final Attaching attaching = new Attaching(this);

    ContainerRuntime(ContainerServices services, ContainerSchema schema) {
        this.services = services;
        types = services.types().and(schema.objects().values());
        Timers timers = services.timers();
        DocumentMetadata metadata = new DocumentMetadata();

        events = new Events(timers);
        quorum = new QuorumState(events);
        audience = new AudienceState(events);
        history = new LogIdentity(timers, metadata);
        deltas = new DeltaManager(timers, services.ids(), services.options(), history);
        connection = new Connection(services, events, quorum, audience, deltas);
        state = new ContainerState(this, services, connection, schema);
        tasks = new DelayedTasks(connection, events);

        limits = new BatchLimits(services.options(), metadata);
        noops = new NoopScheduler(services, connection, deltas, pending);
        submissions = new Submissions(timers, events, quorum, deltas, connection, state, tasks, pending, limits, noops);
        AttachmentBlobs blobs = new AttachmentBlobs(services, connection, submissions);
        parts = new DocumentParts(metadata, new RecentBatches(), IdCompressor.of(services.types()), blobs);
        stores = new DataStores(services.ids(), types, events, quorum, deltas, connection, state, tasks, submissions,
                new IdAllocations(services.ids(), parts, submissions, this::allocated));
        initial = stores.neighbours.initial;
        handles = stores.neighbours.handles;

        // A tab, a device or a replacement can give the container another store.
        Supplier<WorkStore> kept = () -> store;
        returns = new Returns(deltas, connection, tasks, pending, submissions, initial, handles, kept);
        deletions = returns.deletions;
        late = new LateEdits(quorum, connection, state, pending, submissions, stores, handles, deletions,
                new Subjects(deltas, stores, initial, handles));
        restores = new IncomingRestores(quorum, connection, tasks, submissions, stores, returns, late, kept);
        resubmissions = new Resubmissions(deltas, tasks, pending, submissions, late, kept);
        withdrawals = new Withdrawals(connection, tasks, pending, submissions, blobs, handles, returns, resubmissions,
                kept, late, restores);
        WorkWatcher watcher = new WorkWatcher(returns, deletions, late, restores, kept);
        submissions.watcher = watcher;
        stores.neighbours.watcher = watcher;

        writer = new SummaryWriter(stores, parts);
        election = new Election(services, quorum, connection, submissions);
        operations = new IncomingOperations(events, quorum, deltas, connection, state, pending, submissions, parts,
                stores, late.received, writer, kept);
        summarizer = new Summarizer(services, quorum, history, deltas, connection, stores, writer,
                operations::insideBatch);

        signals = new Signals(events, audience, connection, election);
        deferrals = new Deferrals(timers, events, quorum, deltas, connection, pending, submissions, resubmissions,
                withdrawals);
        Nacks nacks = new Nacks(timers, events, deltas, connection, pending, limits, noops, submissions, blobs,
                resubmissions, withdrawals, deferrals, kept);
        Reloading reloading = new Reloading(connection, state, tasks, submissions);
        Resumption resumption = new Resumption(deltas, connection, noops, submissions, stores, blobs, returns, restores,
                resubmissions, withdrawals, deferrals, kept);
        deltas.handler = new Inbound(events, quorum, audience, connection, tasks, pending, noops, submissions,
                parts.recent, stores, summarizer, election, nacks, reloading, operations, kept);
        connection.handler = new ConnectionEvents(state, pending, limits, submissions, stores, blobs, returns, late,
                summarizer, signals, deferrals, nacks, reloading, resumption, kept);
    }

    private void allocated(String envelope, OperationContext context) {
        operations.repeated(envelope, context);
    }

    /** Returns the runtime of a container that Thalweg has created. */
    public static ContainerRuntime of(Container container) {
        return (ContainerRuntime) container;
    }

    @Override
    public void attach(Outcome<String> outcome) {
        attach("", outcome);
    }

    @Override
    public void attach(String documentId, Outcome<String> outcome) {
        state.requireOpen();
        attaching.start(documentId, outcome);
    }

    @Override
    public boolean attached() {
        return state.attached();
    }

    @Override
    public AttachState attachState() {
        return state.attachState();
    }

    @Override
    public String documentId() {
        return state.documentId();
    }

    @Override
    public <C extends SharedObject<?, ?>> C object(String key, ChannelType<C> type) {
        return Channel.typed(initial.all().get(key), "initial object " + key, type);
    }

    @Override
    public <C extends SharedObject<?, ?>> C channel(String path, ChannelType<C> type) {
        return Channel.typed(stores.resolve(path), "channel " + path, type);
    }

    @Override
    public Map<String, SharedObject<?, ?>> initialObjects() {
        return initial.known();
    }

    @Override
    public Subscription observeObjects(Listener<? super SharedObject<?, ?>> listener) {
        return stores.observe(listener);
    }

    @Override
    public <C extends SharedObject<?, ?>> C create(ChannelType<C> type) {
        if (attached()) {
            state.requireWritable();
        }
        return Creation.channel(this, type);
    }

    @Override
    public Handle addStore(List<String> packagePath, ContainerSchema channels) {
        if (packagePath.isEmpty()) {
            throw new IllegalArgumentException("packagePath must not be empty");
        }
        if (attached()) {
            state.requireWritable();
        }
        return Creation.store(this, packagePath, channels);
    }

    @Override
    public Resolved resolve(Handle handle) {
        return stores.find(handle, parts.blobs);
    }

    @Override
    public Handle handle(SharedObject<?, ?> channel) {
        return new Handle(path(channel));
    }

    @Override
    public void uploadBlob(byte[] bytes, Outcome<Handle> outcome) {
        state.requireWritable();
        if (state.draft) {
            throw new IllegalStateException("a draft cannot upload attachments: upload them to the document itself");
        }
        store.uploadBlob(service(), bytes, outcome);
    }

    @Override
    public void readBlob(Handle handle, Outcome<byte[]> outcome) {
        parts.blobs.read(handle, this::service, outcome);
    }

    @Override
    public String path(SharedObject<?, ?> channel) {
        return channelOf(channel).path();
    }

    @Override
    public Map<String, String> quarantined() {
        return stores.quarantined();
    }

    @Override
    public ConnectionState connectionState() {
        return connection.state();
    }

    @Override
    public @Nullable String clientId() {
        return connection.clientId();
    }

    @Override
    public void connect() {
        state.requireOpen();
        if (state.draft && !state.merging) {
            throw new IllegalStateException("a draft connects only when it is merged");
        }
        submissions.notifyOfEdit(connection::connect);
    }

    @Override
    public void disconnect() {
        flush();
        connection.disconnect("disconnected on request");
    }

    @Override
    public void replaceWhenOutdated(Listener<? super Replacement> listener) {
        store.onReplacement(listener);
    }

    public void replaceWith(Listener<? super Replacement> listener) {
        submissions.describeEdits();
        Replacing replacing = new Replacing(this, listener);
        state.replace = replacing::start;
    }

    @Override
    public List<UnsentEdit> unsentEdits() {
        submissions.describeEdits();
        List<UnsentEdit> edits = new ArrayList<>(submissions.refused);
        edits.addAll(returns.pendingEdits(ReturnReasons.PENDING));
        return edits;
    }

    @Override
    public Subscription onEditRefused(Listener<? super UnsentEdit> listener) {
        submissions.describeEdits();
        return events.refused.add(listener);
    }

    @Override
    public Subscription onRejectedEdit(Listener<? super RejectedEdit> listener) {
        submissions.describeEdits();
        return events.rejected.add(listener);
    }

    @Override
    public Subscription onDeferredEdit(Consumer<? super @Nullable DeferredEdit> listener) {
        submissions.describeEdits();
        return deferrals.listeners.add(listener);
    }

    @Override
    public void onReturnedWork(Listener<? super ReturnedWork<Container>> listener) {
        store.returned().listen(listener);
    }

    @Override
    public Subscription watchReturnedWork(Listener<? super List<ReturnedWork<Container>>> listener) {
        return store.returned().watch(listener);
    }

    /** Lets the work for {@link #onReturnedWork} wait for its listener, unless this is a draft. */
    public void collectReturnedWork() {
        if (!state.draft) {
            var _ = store.returned();
        }
    }

    /** Returns a failure, once, if an edit has lost its place and there is neither a listener nor a store. */
    public @Nullable Failure takeUnreceivedWork() {
        ReturnedStates list = returned;
        if (list == null || list.hasListener() || store.isOnDevice()) {
            return null;
        }
        if (!dirty()) {
            // The event Saved precedes the end of the run.
            returns.end();
        }
        return list.takeUnreceived();
    }

    /** Returns the order of this container's batches. */
    public BatchOrder batchOrder() {
        return submissions;
    }

    @Override
    public void discardPending() {
        if (!locked() || !readOnly() || connection.state() != ConnectionState.CONNECTED || transaction() != 0) {
            throw new IllegalStateException("without a store, edits can be discarded only while the document is locked"
                    + " and connected, and not during a transaction");
        }
        tasks.afterMessage(withdrawals::discardAll);
    }

    /** Closes the container with an error, also if a transaction has not ended. */
    public void abort(Failure failure) {
        if (!disposed()) {
            submissions.abort();
            connection.close(failure);
        }
    }

    @Override
    public void dispose() {
        Runnable close = () -> {
            submissions.burst.end();
            connection.close(Failure.permanent(0, "disposed"));
        };
        if (store.isOnDevice()) {
            // A store would keep the first part of an edit, and the rest would be refused.
            submissions.afterEdit(close);
        } else {
            close.run();
        }
    }

    @Override
    public boolean disposed() {
        return connection.closed();
    }

    @Override
    public boolean readOnly() {
        return connection.onlyReads();
    }

    @Override
    public boolean locked() {
        return state.locked();
    }

    @Override
    public boolean canEdit(String part) {
        return initial.canEdit(part);
    }

    @Override
    public boolean canSuggest(String part) {
        return initial.canSuggest(part);
    }

    @Override
    public JsonObject user() {
        return connection.user;
    }

    @Override
    public Subscription onReadOnlyChanged(Listener<? super Boolean> listener) {
        return events.readOnly.add(listener);
    }

    @Override
    public Audience audience() {
        return audience;
    }

    @Override
    public Quorum quorum() {
        return quorum;
    }

    @Override
    public int sequenceNumber() {
        return deltas.sequenceNumber();
    }

    @Override
    public int minimumSequenceNumber() {
        return deltas.minimumSequenceNumber();
    }

    @Override
    public int pendingCount() {
        return submissions.count();
    }

    @Override
    public int pendingCount(SharedObject<?, ?> channel) {
        return channelOf(channel).pendingCount();
    }

    @Override
    public boolean dirty() {
        return submissions.count() > 0;
    }

    @Override
    public void runTransaction(Runnable edits) {
        state.requireOpen();
        submissions.batch(edits);
    }

    @Override
    public <T extends @Nullable Object> T runTransaction(Supplier<T> edits) {
        List<T> result = new ArrayList<>(1);
        state.requireOpen();
        submissions.batch(() -> result.add(edits.get()));
        return result.get(0);
    }

    @Override
    public void editWithoutUndo(Runnable edits) {
        boolean outer = state.offStack;
        // Messages wait until the transaction has ended, so the flag does not reach their listeners.
        runTransaction(() -> {
            state.offStack = true;
            try {
                edits.run();
            } finally {
                state.offStack = outer;
            }
        });
    }

    /** Returns whether a transaction or a resubmission has not ended. */
    public boolean inBatch() {
        return submissions.inBatch();
    }

    @Override
    public int transaction() {
        return submissions.transaction();
    }

    @Override
    public void flush() {
        submissions.requestFlush();
    }

    @Override
    public void summarize(Outcome<SummaryReport> outcome) {
        summarizer.summarize(outcome);
    }

    @Override
    public void signal(String type, JsonValue content) {
        signals.send(type, content, null);
    }

    @Override
    public void signal(String type, JsonValue content, String targetClientId) {
        signals.send(type, content, targetClientId);
    }

    @Override
    public void propose(String key, JsonValue value) {
        state.requireWritable();
        if (connection.state() != ConnectionState.CONNECTED) {
            throw new IllegalStateException("not connected");
        }
        flush();
        JsonObject proposal = JsonObject.builder().put("key", key).put("value", value).build();
        connection.whenWriting(() -> {
            noops.sent();
            connection.send(List.of(OutboundMessage.of(MessageType.PROPOSE, proposal.toJson(), null)),
                    sequenceNumber());
        });
    }

    @Override
    public Subscription subscribe(Listener<? super ContainerEvent> listener) {
        return events.add(listener);
    }

    /**
     * Starts to process the document's recorded messages.
     *
     * @param loading receives the container when all of them have been processed, or null
     */
    public void begin(DocumentService document, @Nullable SummaryBase base, int minimumSequenceNumber,
            List<SequencedMessage> logTail, @Nullable Outcome<? super ContainerRuntime> loading) {
        connection.start(document, this,
                loading == null ? null : Outcome.then(loading, loaded -> loading.succeeded(this)));
        summarizer.start(document, base);
        history.start(base);
        deltas.start(document, base == null ? 0 : base.sequenceNumber(), minimumSequenceNumber,
                loading == null ? 0 : services.options().loadAttempts());
        SummaryPolicy policy = services.summaries();
        if (policy != null) {
            policy.watch(new ObservedContainer(this));
        }
        if (loading != null) {
            deltas.catchUp(logTail);
        }
    }

    /** Returns whether edits are accepted. */
    public boolean writable() {
        return state.writable();
    }

    public DocumentService service() {
        DocumentService present = connection.service;
        if (present == null) {
            throw new IllegalStateException("the document is detached: attach it first");
        }
        return present;
    }

    private Channel channelOf(SharedObject<?, ?> object) {
        Channel channel = stores.of(object);
        if (channel == null) {
            throw new IllegalArgumentException("channel " + object.id() + " does not belong to this container");
        }
        return channel;
    }
}
