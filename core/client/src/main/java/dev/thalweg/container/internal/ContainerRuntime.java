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
import dev.thalweg.container.internal.summary.Election;
import dev.thalweg.container.internal.summary.ObservedContainer;
import dev.thalweg.container.internal.summary.Summarizer;
import dev.thalweg.container.internal.summary.SummaryBase;
import dev.thalweg.container.internal.summary.SummaryWriter;
import dev.thalweg.container.internal.versions.OpenDraft;
import dev.thalweg.container.internal.work.ReturnReasons;
import dev.thalweg.container.internal.work.ReturnedStates;
import dev.thalweg.container.internal.work.WorkStore;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link Container}. It holds the parts of a client, which find each other through it. */
public final class ContainerRuntime implements Container {
    public final ContainerServices services;
    /** The channel types of the program and of the schema. */
    public final ChannelTypes types;
    public final Events events;
    public final QuorumState quorum;
    final AudienceState audience;
    public final Connection connection;
    public final LogIdentity history;
    public final DeltaManager deltas;
    public final Inbound inbound;
    public final Submissions submissions;
    public final DocumentParts parts;
    public final DataStores stores;
    public final SummaryWriter writer;
    final Summarizer summarizer;
    public final Election election;
    final NoopScheduler noops;
    final Signals signals;
    public final IncomingRestores restores = new IncomingRestores(this);
    /** Why this container has replaced another one, or null if it has not. */
    public Replacement.@Nullable Cause cause;
    /** The initial objects that the program uses. */
    public ContainerSchema schema;
    public WorkStore store = new WorkStore(this);
    /** Whether it is a draft, and whether that is being merged. See {@link OpenDraft}. */
    public boolean draft;
    public boolean merging;
    /** Whether {@link #editWithoutUndo} is running. */
    public boolean offStack;
    public final InitialObjects initial = new InitialObjects(this);
    private final Attaching attaching = new Attaching(this);
    @Nullable
    Runnable replace;
    private @Nullable DocumentService service;

    ContainerRuntime(ContainerServices services, ContainerSchema schema) {
        this.services = services;
        this.schema = schema;
        events = new Events(services.timers());
        quorum = new QuorumState(events);
        audience = new AudienceState(events);
        types = services.types().and(schema.objects().values());
        connection = new Connection(this);
        inbound = new Inbound(this);
        submissions = new Submissions(this);
        parts = new DocumentParts(new DocumentMetadata(), new RecentBatches(), services.types().ids(),
                new AttachmentBlobs(submissions, services.ids()));
        history = new LogIdentity(services.timers(), parts.metadata);
        deltas = new DeltaManager(services.timers(), services.ids(), services.options(), history, inbound);
        stores = new DataStores(this);
        writer = new SummaryWriter(stores, parts);
        summarizer = new Summarizer(this);
        election = new Election(this);
        noops = new NoopScheduler(this);
        signals = new Signals(this);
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
        requireOpen();
        attaching.start(documentId, outcome);
    }

    @Override
    public boolean attached() {
        return attaching.begun() || service != null;
    }

    @Override
    public AttachState attachState() {
        return service != null ? AttachState.ATTACHED
                : attaching.begun() ? AttachState.ATTACHING : AttachState.DETACHED;
    }

    @Override
    public String documentId() {
        return service == null ? "" : service.documentId();
    }

    @Override
    public <C extends SharedObject<?, ?>> C object(String key, ChannelType<C> type) {
        return Loader.typed(initial.all().get(key), "initial object " + key, type);
    }

    @Override
    public <C extends SharedObject<?, ?>> C channel(String path, ChannelType<C> type) {
        return Loader.typed(stores.resolve(path), "channel " + path, type);
    }

    @Override
    public Map<String, SharedObject<?, ?>> initialObjects() {
        Map<String, SharedObject<?, ?>> known = new LinkedHashMap<>();
        initial.all().forEach((key, channel) -> {
            SharedObject<?, ?> object = channel.object();
            if (object != null) {
                known.put(key, object);
            }
        });
        return known;
    }

    @Override
    public Subscription observeObjects(Listener<? super SharedObject<?, ?>> listener) {
        return stores.observe(listener);
    }

    @Override
    public <C extends SharedObject<?, ?>> C create(ChannelType<C> type) {
        if (attached()) {
            requireWritable();
        }
        return Creation.channel(this, type);
    }

    @Override
    public Handle addStore(List<String> packagePath, ContainerSchema channels) {
        if (packagePath.isEmpty()) {
            throw new IllegalArgumentException("packagePath must not be empty");
        }
        if (attached()) {
            requireWritable();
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
        requireWritable();
        if (draft) {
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
        requireOpen();
        if (draft && !merging) {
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
        replace = replacing::start;
    }

    /** Starts the replacement, at most once, or returns false if there is none. */
    boolean replace() {
        Runnable start = draft ? null : replace;
        replace = null;
        if (start != null) {
            start.run();
        } else if (!draft) {
            submissions.returns.returnPending(ReturnReasons.OUTDATED);
        }
        return start != null;
    }

    @Override
    public List<UnsentEdit> unsentEdits() {
        submissions.describeEdits();
        List<UnsentEdit> edits = new ArrayList<>(submissions.refused);
        edits.addAll(submissions.returns.pendingEdits(ReturnReasons.PENDING));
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
        return connection.deferrals.listeners.add(listener);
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
        if (!draft) {
            var _ = store.returned();
        }
    }

    /** Returns a failure, once, if an edit has lost its place and there is neither a listener nor a store. */
    public @Nullable Failure takeUnreceivedWork() {
        ReturnedStates list = submissions.returns.list;
        if (list == null || list.hasListener() || store.isOnDevice()) {
            return null;
        }
        if (!dirty()) {
            // The event Saved precedes the end of the run.
            submissions.returns.end();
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
        inbound.afterMessage(() -> Withdrawing.run(this, null));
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
        return connection.state() == ConnectionState.CLOSED;
    }

    @Override
    public boolean readOnly() {
        return services.client().mode() == ConnectionMode.READ || connection.readOnly();
    }

    @Override
    public boolean locked() {
        return Scopes.contain(connection.scopes, WriteScopes.LOCKED);
    }

    @Override
    public boolean canEdit(String part) {
        return writable() && WriteScopes.allow(connection.scopes, part) && !initial.lacks(part);
    }

    @Override
    public boolean canSuggest(String part) {
        return writable() && WriteScopes.allowSuggesting(connection.scopes, part) && !initial.lacks(part);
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
        requireOpen();
        submissions.batch(edits);
    }

    @Override
    public <T extends @Nullable Object> T runTransaction(Supplier<T> edits) {
        List<T> result = new ArrayList<>(1);
        requireOpen();
        submissions.batch(() -> result.add(edits.get()));
        return result.get(0);
    }

    @Override
    public void editWithoutUndo(Runnable edits) {
        boolean outer = offStack;
        // Messages wait until the transaction has ended, so the flag does not reach their listeners.
        runTransaction(() -> {
            offStack = true;
            try {
                edits.run();
            } finally {
                offStack = outer;
            }
        });
    }

    @Override
    public int transaction() {
        return submissions.transaction();
    }

    @Override
    public void flush() {
        submissions.afterEdit(submissions::flush);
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
        requireWritable();
        connection.propose(key, value);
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
        service = document;
        connection.start(document, loading);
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
        return !disposed() && !readOnly() && !merging;
    }

    /** Throws an {@link IllegalStateException} with the reason if edits are not accepted. */
    void requireWritable() {
        services.timers().requireThread();
        requireOpen();
        if (merging) {
            throw new IllegalStateException("the draft is being merged");
        }
        if (readOnly()) {
            throw new IllegalStateException("the container is read-only: "
                    + (services.client().mode() == ConnectionMode.READ ? "the client connected as a reader"
                            : locked() ? "the document is locked" : "the service does not let this client write"));
        }
    }

    private void requireOpen() {
        if (disposed()) {
            throw new IllegalStateException("the container is closed");
        }
    }

    public DocumentService service() {
        DocumentService present = service;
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
