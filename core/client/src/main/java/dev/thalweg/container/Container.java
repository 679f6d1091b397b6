package dev.thalweg.container;

import dev.thalweg.container.internal.BatchOrder;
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

/**
 * A client's replica of a document: its DDSes, this client's pending edits, and the connection to the service. A new
 * document is created detached and can be edited before {@link #attach} creates it at the service. An existing one is
 * loaded. From then on, the container connects automatically, reconnects when the connection is lost, and resubmits
 * pending edits.
 *
 * <p>Edits that are made in the same turn of the event loop are sent as one batch; {@link #runTransaction(Runnable)}
 * forms a batch explicitly. A container must be used from one thread, the one that runs its timers.
 */
public final class Container {
    final ContainerServices services;
    /** The channel types of the program and of the schema. */
    final ChannelTypes types;
    final Events events;
    final Quorum quorum;
    final Audience audience;
    final Connection connection;
    final LogIdentity history;
    final DeltaManager deltas;
    final Inbound inbound;
    final Submissions submissions;
    final DocumentParts parts;
    final DataStores stores;
    final SummaryWriter writer;
    final Summarizer summarizer;
    final Election election;
    final NoopScheduler noops;
    final Signals signals;
    final IncomingRestores restores = new IncomingRestores(this);
    /** Why this container has replaced another one, or null if it has not. */
    Replacement.@Nullable Cause cause;
    /** The initial objects that the program uses. */
    ContainerSchema schema;
    /** Null unless the container is kept in a store on the device, or its pending edits in a tab. */
    @Nullable
    StoreHooks store;
    /** Whether it is a draft, and whether that is being merged. See {@link OpenDraft}. */
    boolean draft;
    boolean merging;
    final InitialObjects initial = new InitialObjects(this);
    private final Attaching attaching = new Attaching(this);
    @Nullable
    Runnable replace;
    private @Nullable DocumentService service;

    Container(ContainerServices services, ContainerSchema schema) {
        this.services = services;
        this.schema = schema;
        events = new Events(services.timers());
        quorum = new Quorum(events);
        audience = new Audience(events);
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

    /** Creates a detached document, which exists only in this container until {@link #attach}. */
    public static Container create(ContainerServices services, ContainerSchema schema) {
        Container container = new Container(services, schema);
        Loader.create(container, schema);
        return container;
    }

    /**
     * Loads a document from its latest summary and the messages sequenced since. The container then connects
     * automatically.
     *
     * @param schema  the initial objects that the program uses; those that the document lacks are added, if it
     *                has any of them
     * @param outcome receives the container; fails with code 404 if there is no such document, and with code 422 if it
     *                cannot be read or lacks an initial object
     */
    public static void load(ContainerServices services, String documentId, ContainerSchema schema,
            Outcome<Container> outcome) {
        new Loader(services, documentId, schema, outcome).load();
    }

    /**
     * Writes a summary of a document with a separate client, which disconnects afterwards. Services do not let
     * interactive clients write summaries.
     *
     * @param outcome fails like {@link #load} and {@link #summarize(Outcome)}
     */
    public static void summarize(ContainerServices services, String documentId, Outcome<SummaryReport> outcome) {
        OneShotSummarizer.run(services, documentId, outcome);
    }

    /** Creates a detached document at the service, which chooses its id. See {@link #attach(String, Outcome)}. */
    public void attach(Outcome<String> outcome) {
        attach("", outcome);
    }

    /**
     * Creates a detached document at the service. Edits that are made from now on are sent when it exists. If the
     * creation fails, the document remains detached, and this method can be called again.
     *
     * @param documentId the requested id, or an empty string to let the service choose one
     * @param outcome    receives the id; the container then connects automatically
     * @throws IllegalStateException if the document is attached or being attached, or if the container is closed
     */
    public void attach(String documentId, Outcome<String> outcome) {
        requireOpen();
        attaching.start(documentId, outcome);
    }

    /** Returns whether the document exists at the service or is being created there. */
    public boolean attached() {
        return attaching.begun() || service != null;
    }

    /** Returns the state of the document's creation at the service. */
    public AttachState attachState() {
        return service != null ? AttachState.ATTACHED
                : attaching.begun() ? AttachState.ATTACHING : AttachState.DETACHED;
    }

    /** Returns the document's id, or an empty string while it is detached. */
    public String documentId() {
        return service == null ? "" : service.documentId();
    }

    /**
     * Returns an initial object.
     *
     * @throws IllegalArgumentException if the document has no initial object with this key, or one of another type
     */
    public <C extends SharedObject<?, ?>> C object(String key, ChannelType<C> type) {
        return Loader.typed(initial.all().get(key), "initial object " + key, type);
    }

    /**
     * Returns a channel by the path that handles use.
     *
     * @param path for example {@code /A/_C} or {@code /rootDOId/_C}
     * @throws IllegalArgumentException if there is no such channel, or one of another type
     */
    public <C extends SharedObject<?, ?>> C channel(String path, ChannelType<C> type) {
        return Loader.typed(stores.resolve(path), "channel " + path, type);
    }

    /** Returns a copy of the initial objects by key, without those of unknown types. */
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

    /**
     * Passes each DDS of the document to a listener: at once those that exist, including those that are reached through
     * handles, and then each new one before it is edited. The listener must not edit the document.
     */
    public Subscription observeObjects(Listener<? super SharedObject<?, ?>> listener) {
        return stores.observe(listener);
    }

    /**
     * Adds an empty channel to the root data store. Other clients can find it if its {@link #handle} is stored in a
     * value.
     *
     * @throws IllegalStateException if the container does not accept edits
     */
    public <C extends SharedObject<?, ?>> C create(ChannelType<C> type) {
        if (attached()) {
            requireWritable();
        }
        return Creation.channel(this, type);
    }

    /**
     * Adds a data store with empty channels. Store its handle in a value so that other clients can find it and Fluid's
     * garbage collection keeps it.
     *
     * @param packagePath the names that identify the purpose of the data store to programs, stored in
     *                    {@code .component}; a data object of Fluid has {@code ["rootDO", <its type>]}
     * @param channels    the channel types by channel id
     * @return its handle; that of a channel has the path {@code path + "/" + id}
     * @throws IllegalArgumentException if {@code packagePath} is empty
     * @throws IllegalStateException    if the container does not accept edits
     */
    public Handle addStore(List<String> packagePath, ContainerSchema channels) {
        if (packagePath.isEmpty()) {
            throw new IllegalArgumentException("packagePath must not be empty");
        }
        if (attached()) {
            requireWritable();
        }
        return Creation.store(this, packagePath, channels);
    }

    /** Returns what a handle refers to. */
    public Resolved resolve(Handle handle) {
        return stores.find(handle, parts.blobs);
    }

    /**
     * Returns the handle of a channel, which can be stored in a value.
     *
     * @throws IllegalArgumentException if the channel belongs to another container
     */
    public Handle handle(SharedObject<?, ?> channel) {
        return new Handle(path(channel));
    }

    /**
     * Uploads bytes that are too large for an operation and adds them to the document.
     *
     * @param outcome receives a handle when all clients can read the blob; fails if the upload fails or the container
     *                is closed. With a store on the device and no connection, it receives the handle at once, and the
     *                blob is a pending edit
     * @throws IllegalStateException if the document is detached or the container does not accept edits
     */
    public void uploadBlob(byte[] bytes, Outcome<Handle> outcome) {
        requireWritable();
        if (draft) {
            throw new IllegalStateException("a draft cannot upload attachments: upload them to the document itself");
        }
        DocumentService document = service();
        Runnable upload = () -> parts.blobs.upload(document, bytes, outcome);
        if (store != null && isStored()) {
            store.uploadBlob(bytes, outcome);
        } else if (deltas.checking()) {
            history.ifSameDocument(document, outcome, upload);
        } else {
            upload.run();
        }
    }

    /**
     * Reads a blob.
     *
     * @param outcome receives the bytes; fails with code 404 if the document does not contain the blob
     */
    public void readBlob(Handle handle, Outcome<byte[]> outcome) {
        parts.blobs.read(handle, this::service, outcome);
    }

    /**
     * Returns the path of a channel, for example {@code /A/_C}.
     *
     * @throws IllegalArgumentException if the channel belongs to another container
     */
    public String path(SharedObject<?, ?> channel) {
        return channelOf(channel).path();
    }

    /**
     * Returns the reasons why channels are quarantined, by path. Such channels do not apply operations or accept edits.
     */
    public Map<String, String> quarantined() {
        return stores.quarantined();
    }

    /** Returns the state of the connection. */
    public ConnectionState connectionState() {
        return connection.state();
    }

    /** Returns the client id of the current connection, or null without one. */
    public @Nullable String clientId() {
        return connection.clientId();
    }

    /**
     * Connects, and reconnects whenever the connection is lost, until {@link #disconnect}. Does nothing if this is
     * already the case.
     *
     * @throws IllegalStateException if the container is closed
     */
    public void connect() {
        requireOpen();
        if (draft && !merging) {
            throw new IllegalStateException("a draft connects only when it is merged");
        }
        connection.connect();
    }

    /** Closes the connection without a reconnect. Edits are queued until the next {@link #connect}. */
    public void disconnect() {
        submissions.flush();
        connection.disconnect("disconnected on request");
    }

    /**
     * Continues in a new container if this one cannot continue for a {@link Replacement.Cause}: the service has deleted
     * messages that it needs, or has another history of the document. Meanwhile it accepts edits. Without this call, it is
     * closed then with code 410, and its pending edits become {@linkplain #onReturnedWork returned work}.
     *
     * @param listener receives the new container, which contains the edits of this one, and those edits that could not
     *                 be added to it. This container is closed afterwards, and can still be read
     */
    public void replaceWhenOutdated(Listener<? super Replacement> listener) {
        if (store == null || !isStored()) {
            replaceWith(listener);
        } else {
            store.onReplacement(listener);
        }
    }

    void replaceWith(Listener<? super Replacement> listener) {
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
            submissions.returns.returnPending("The document had to be loaded again before this edit was saved");
        }
        return start != null;
    }

    /**
     * Returns the edits that the service has not acknowledged, for example after the container was closed by an error.
     * It may have stored some of them. Without a store, the {@linkplain #onEditRefused refused} edits precede them.
     */
    public List<UnsentEdit> unsentEdits() {
        List<UnsentEdit> edits = new ArrayList<>(submissions.refused);
        edits.addAll(submissions.returns.pendingEdits("not acknowledged"));
        return edits;
    }

    /** Adds a listener for edits of trees that are given up because they do not fit another client's schema. */
    public Subscription onEditRefused(Listener<? super UnsentEdit> listener) {
        return events.refused.add(listener);
    }

    /**
     * Adds a listener for edits that the service has rejected. The container has taken them back then, together with the
     * later edits that needed them. It is called before {@link ContainerEvent.Saved}.
     */
    public Subscription onRejectedEdit(Listener<? super RejectedEdit> listener) {
        return events.rejected.add(listener);
    }

    /** Adds a listener that receives the edit which the service defers after each attempt, and null when none waits. */
    public Subscription onDeferredEdit(Consumer<? super @Nullable DeferredEdit> listener) {
        return connection.deferrals.listeners.add(listener);
    }

    /**
     * Sets the listener for work that the service has rejected, or whose place another user has deleted. It is called once
     * for all edits that were pending together, when the service has decided on them, and also serves the containers that
     * replace this one. With a store on the device, it also receives the earlier work that was not dismissed.
     */
    public void onReturnedWork(Listener<? super ReturnedWork<Container>> listener) {
        if (store == null || !isStored()) {
            UnstoredReturns.of(this).returned.listen(listener);
        } else {
            store.onReturnedWork(listener);
        }
    }

    /** Lets the work for {@link #onReturnedWork} wait for its listener, unless this is a draft. Internal. */
    public void collectReturnedWork() {
        if (!isStored() && !draft) {
            var unused = UnstoredReturns.of(this);
        }
    }

    /** Returns a failure, once, if an edit has lost its place and there is neither a listener nor a store. Internal. */
    public @Nullable Failure takeUnreceivedWork() {
        if (!(submissions.returns.keeper instanceof UnstoredReturns keeper) || keeper.returned.hasListener()) {
            return null;
        }
        if (!dirty()) {
            // The event Saved precedes the end of the run.
            submissions.returns.end();
        }
        return keeper.returned.takeUnreceived();
    }

    /** Returns whether a store on the device keeps the container. */
    boolean isStored() {
        return store != null && store.hasStore();
    }

    /** Returns the order of this container's batches. Internal. */
    public BatchOrder batchOrder() {
        return submissions;
    }

    /**
     * Takes back all pending edits of a {@linkplain #locked locked} document.
     *
     * @throws IllegalStateException unless the container is connected to a locked document, or during a transaction
     */
    public void discardPending() {
        if (!locked() || !readOnly() || connection.state() != ConnectionState.CONNECTED || transaction() != 0) {
            throw new IllegalStateException("without a store, edits can be discarded only while the document is locked"
                    + " and connected, and not during a transaction");
        }
        inbound.afterMessage(() -> Withdrawing.run(this, null));
    }

    /** Closes the container permanently. Unacknowledged edits are lost unless it has a store on the device. */
    public void dispose() {
        submissions.burst.end();
        connection.close(Failure.permanent(0, "disposed"));
    }

    /** Returns whether the container was closed permanently, by {@link #dispose} or an error. */
    public boolean disposed() {
        return connection.state() == ConnectionState.CLOSED;
    }

    /**
     * Returns whether edits are rejected because the client is read-only or its token does not permit writing. Edits
     * that were pending when this became true stay pending, and are sent if the client may write again.
     */
    public boolean readOnly() {
        return services.client().mode() == ConnectionMode.READ || connection.readOnly();
    }

    /** Returns whether the document was locked on the last connection. It is {@link #readOnly} unless parts are exempt. */
    public boolean locked() {
        return Scopes.contain(connection.scopes, WriteScopes.LOCKED);
    }

    /**
     * Returns whether the client may edit an initial object, and what that refers to. That is false while the document
     * lacks it. A rule may still reject an edit.
     */
    public boolean canEdit(String part) {
        return writable() && WriteScopes.allow(connection.scopes, part) && !initial.lacks(part);
    }

    /** Returns whether the client may suggest changes to the strings of an initial object, as it may if it can edit that. */
    public boolean canSuggest(String part) {
        return writable() && WriteScopes.allowSuggesting(connection.scopes, part) && !initial.lacks(part);
    }

    /** Returns the user claim of the latest token, also while there is no connection. It is empty if that is unknown. */
    public JsonObject user() {
        return connection.user;
    }

    /** Adds a listener that receives the new value whenever {@link #readOnly} changes. */
    public Subscription onReadOnlyChanged(Listener<? super Boolean> listener) {
        return events.readOnly.add(listener);
    }

    /** Returns the connected clients. */
    public Audience audience() {
        return audience;
    }

    /** Returns the clients with write access, and the values they have accepted. */
    public Quorum quorum() {
        return quorum;
    }

    /** Returns the last processed sequence number. */
    public int sequenceNumber() {
        return deltas.sequenceNumber();
    }

    /** Returns the minimum sequence number: every client in the quorum has processed the messages up to it. */
    public int minimumSequenceNumber() {
        return deltas.minimumSequenceNumber();
    }

    /** Returns the number of unacknowledged operations. */
    public int pendingCount() {
        return submissions.count();
    }

    /**
     * Returns the number of unacknowledged operations on a channel.
     *
     * @throws IllegalArgumentException if the channel belongs to another container
     */
    public int pendingCount(SharedObject<?, ?> channel) {
        return channelOf(channel).pendingCount();
    }

    /** Returns whether there are unacknowledged edits. */
    public boolean dirty() {
        return submissions.count() > 0;
    }

    /**
     * Runs edits that are sent as one batch, which other clients apply completely or not at all. If an exception is
     * thrown, the edits are rolled back, newest first, and the exception is rethrown. An edit that makes the batch too
     * large throws an {@link IllegalArgumentException}; the limit is 32 MB, or 716,800 bytes in documents whose schema
     * does not permit compression. Transactions can be nested; an inner one that fails rolls back only its own edits.
     * In a detached document, edits take effect immediately and are not rolled back.
     *
     * @throws IllegalStateException if the container is closed
     */
    public void runTransaction(Runnable edits) {
        requireOpen();
        submissions.batch(edits);
    }

    /** Runs edits like {@link #runTransaction(Runnable)} and returns their result. */
    public <T extends @Nullable Object> T runTransaction(Supplier<T> edits) {
        List<T> result = new ArrayList<>(1);
        requireOpen();
        submissions.batch(() -> result.add(edits.get()));
        return result.get(0);
    }

    /** Returns a number that identifies the current outermost transaction, or 0 outside of transactions. */
    public int transaction() {
        return submissions.transaction();
    }

    /** Sends the edits of the current turn immediately. */
    public void flush() {
        submissions.flush();
    }

    /**
     * Writes a summary of the sequenced state, uploads it, and waits until the service accepts it. If the document has
     * rules, the service stores its own summary of the same state instead.
     *
     * @param outcome fails with code 409 if no summary can be written now, for example because an ignored operation has
     *                changed data that the summary would lose
     */
    public void summarize(Outcome<SummaryReport> outcome) {
        summarizer.summarize(outcome);
    }

    /** Sends a signal to all connected clients, including this one. It is lost if the container is not connected. */
    public void signal(String type, JsonValue content) {
        signals.send(type, content, null);
    }

    /** Sends a signal to one client. It is lost if the container is not connected. */
    public void signal(String type, JsonValue content, String targetClientId) {
        signals.send(type, content, targetClientId);
    }

    /**
     * Proposes a value to the quorum. It is accepted when every client with write access has processed the proposal;
     * see {@link Quorum#value}. A proposal is not repeated if the connection is lost before it has been sequenced.
     *
     * @throws IllegalStateException if the container is not connected or does not accept edits
     */
    public void propose(String key, JsonValue value) {
        requireWritable();
        connection.propose(key, value);
    }

    /** Adds a listener for events until the returned subscription is cancelled. */
    public Subscription subscribe(Listener<? super ContainerEvent> listener) {
        return events.add(listener);
    }

    /**
     * Starts to process the document's recorded messages.
     *
     * @param loading receives the container when all of them have been processed, or null
     */
    void begin(DocumentService document, @Nullable SummaryBase base, int minimumSequenceNumber,
            List<SequencedMessage> logTail, @Nullable Outcome<Container> loading) {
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
    boolean writable() {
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

    DocumentService service() {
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
