package dev.thalweg.container;

import dev.thalweg.container.internal.Loader;
import dev.thalweg.container.internal.OneShotSummarizer;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.EventSource;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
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
 * forms a batch explicitly. No listener of these edits can split it: its transactions join the batch, and its other calls
 * that would end it wait for the end of the turn. A container must be used from one thread, the one that runs its timers.
 */
public interface Container extends EventSource<ContainerEvent> {
    /** Creates a detached document, which exists only in this container until {@link #attach}. */
    static Container create(ContainerServices services, ContainerSchema schema) {
        return Loader.create(services, schema);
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
    static void load(ContainerServices services, String documentId, ContainerSchema schema,
            Outcome<Container> outcome) {
        Loader.load(services, documentId, schema, outcome);
    }

    /**
     * Writes a summary of a document with a separate client, which disconnects afterwards. Services do not let
     * interactive clients write summaries.
     *
     * @param outcome fails like {@link #load} and {@link #summarize(Outcome)}
     */
    static void summarize(ContainerServices services, String documentId, Outcome<SummaryReport> outcome) {
        OneShotSummarizer.run(services, documentId, outcome);
    }

    /** Creates a detached document at the service, which chooses its id. See {@link #attach(String, Outcome)}. */
    void attach(Outcome<String> outcome);

    /**
     * Creates a detached document at the service. Edits that are made from now on are sent when it exists. If the
     * creation fails, the document remains detached, and this method can be called again.
     *
     * @param documentId the requested id, or an empty string to let the service choose one
     * @param outcome    receives the id; the container then connects automatically
     * @throws IllegalStateException if the document is attached or being attached, or if the container is closed
     */
    void attach(String documentId, Outcome<String> outcome);

    /** Returns whether the document exists at the service or is being created there. */
    boolean attached();

    /** Returns the state of the document's creation at the service. */
    AttachState attachState();

    /** Returns the document's id, or an empty string while it is detached. */
    String documentId();

    /**
     * Returns an initial object.
     *
     * @throws IllegalArgumentException if the document has no initial object with this key, or one of another type
     */
    <C extends SharedObject<?, ?>> C object(String key, ChannelType<C> type);

    /**
     * Returns a channel by the path that handles use.
     *
     * @param path for example {@code /A/_C} or {@code /rootDOId/_C}
     * @throws IllegalArgumentException if there is no such channel, or one of another type
     */
    <C extends SharedObject<?, ?>> C channel(String path, ChannelType<C> type);

    /** Returns a copy of the initial objects by key, without those of unknown types. */
    Map<String, SharedObject<?, ?>> initialObjects();

    /**
     * Passes each DDS of the document to a listener: at once those that exist, including those that are reached through
     * handles, and then each new one before it is edited. The listener must not edit the document.
     */
    Subscription observeObjects(Listener<? super SharedObject<?, ?>> listener);

    /**
     * Adds an empty channel to the root data store. Other clients can find it if its {@link #handle} is stored in a
     * value.
     *
     * @throws IllegalStateException if the container does not accept edits
     */
    <C extends SharedObject<?, ?>> C create(ChannelType<C> type);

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
    Handle addStore(List<String> packagePath, ContainerSchema channels);

    /** Returns what a handle refers to. */
    Resolved resolve(Handle handle);

    /**
     * Returns the handle of a channel, which can be stored in a value.
     *
     * @throws IllegalArgumentException if the channel belongs to another container
     */
    Handle handle(SharedObject<?, ?> channel);

    /**
     * Uploads bytes that are too large for an operation and adds them to the document.
     *
     * @param outcome receives a handle when all clients can read the blob; fails if the upload fails or the container
     *                is closed. With a store on the device and no connection, it receives the handle at once, and the
     *                blob is a pending edit
     * @throws IllegalStateException if the document is detached or the container does not accept edits
     */
    void uploadBlob(byte[] bytes, Outcome<Handle> outcome);

    /**
     * Reads a blob.
     *
     * @param outcome receives the bytes; fails with code 404 if the document does not contain the blob
     */
    void readBlob(Handle handle, Outcome<byte[]> outcome);

    /**
     * Returns the path of a channel, for example {@code /A/_C}.
     *
     * @throws IllegalArgumentException if the channel belongs to another container
     */
    String path(SharedObject<?, ?> channel);

    /**
     * Returns the reasons why channels are quarantined, by path. Such channels do not apply operations or accept edits.
     */
    Map<String, String> quarantined();

    /** Returns the state of the connection. */
    ConnectionState connectionState();

    /** Returns the client id of the current connection, or null without one. */
    @Nullable
    String clientId();

    /**
     * Connects, and reconnects whenever the connection is lost, until {@link #disconnect}. Does nothing if this is
     * already the case.
     *
     * @throws IllegalStateException if the container is closed
     */
    void connect();

    /** Closes the connection without a reconnect. Edits are queued until the next {@link #connect}. */
    void disconnect();

    /**
     * Continues in a new container if this one cannot continue for a {@link Replacement.Cause}: the service has deleted
     * messages that it needs, or has another history of the document. Meanwhile it accepts edits. Without this call, it is
     * closed then with code 410, and its pending edits become {@linkplain #onReturnedWork returned work}.
     *
     * @param listener receives the new container, which contains the edits of this one, and those edits that could not
     *                 be added to it. This container is closed afterwards, and can still be read
     */
    void replaceWhenOutdated(Listener<? super Replacement> listener);

    /**
     * Returns the edits that the service has not acknowledged, for example after the container was closed by an error.
     * It may have stored some of them. Their reason is always {@code not acknowledged}. Without a store, the
     * {@linkplain #onEditRefused refused} edits precede them.
     */
    List<UnsentEdit> unsentEdits();

    /** Adds a listener for edits of trees that are given up because they do not fit another client's schema. */
    Subscription onEditRefused(Listener<? super UnsentEdit> listener);

    /**
     * Adds a listener for edits that the service has rejected. The container has taken them back then, together with the
     * later edits that needed them. It is called before {@link ContainerEvent.Saved}.
     */
    Subscription onRejectedEdit(Listener<? super RejectedEdit> listener);

    /** Adds a listener that receives the edit which the service defers after each attempt, and null when none waits. */
    Subscription onDeferredEdit(Consumer<? super @Nullable DeferredEdit> listener);

    /**
     * Sets the listener for work that the service has rejected, or whose place another user has deleted. It is called once
     * for all edits that were pending together, when the service has decided on them, and also serves the containers that
     * replace this one. With a store on the device, it also receives the earlier work that was not dismissed.
     */
    void onReturnedWork(Listener<? super ReturnedWork<Container>> listener);

    /**
     * Adds a listener for the same work, of which there can be any number. It receives all work that is not dismissed, oldest
     * first: now, and whenever that changes. New work is listed before {@link ContainerEvent.Saved}. The list also has the
     * edits that cannot be sent any more, such as those that a {@link Replacement} has left out.
     */
    Subscription watchReturnedWork(Listener<? super List<ReturnedWork<Container>>> listener);

    /**
     * Takes back all pending edits of a {@linkplain #locked locked} document.
     *
     * @throws IllegalStateException unless the container is connected to a locked document, or during a transaction
     */
    void discardPending();

    /**
     * Closes the container permanently. Unacknowledged edits are lost unless it has a store on the device. With a store,
     * a call from a listener of a local edit takes effect at the end of the turn.
     */
    void dispose();

    /** Returns whether the container was closed permanently, by {@link #dispose} or an error. */
    boolean disposed();

    /**
     * Returns whether edits are rejected because the client is read-only or its token does not permit writing. Edits
     * that were pending when this became true stay pending, and are sent if the client may write again.
     */
    boolean readOnly();

    /** Returns whether the document was locked on the last connection. It is {@link #readOnly} unless parts are exempt. */
    boolean locked();

    /**
     * Returns whether the client may edit an initial object, and what that refers to. That is false while the document
     * lacks it. A rule may still reject an edit.
     */
    boolean canEdit(String part);

    /** Returns whether the client may suggest changes to the strings of an initial object, as it may if it can edit that. */
    boolean canSuggest(String part);

    /** Returns the user claim of the latest token, also while there is no connection. It is empty if that is unknown. */
    JsonObject user();

    /** Adds a listener that receives the new value whenever {@link #readOnly} changes. */
    Subscription onReadOnlyChanged(Listener<? super Boolean> listener);

    /** Returns the connected clients. */
    Audience audience();

    /** Returns the clients with write access, and the values they have accepted. */
    Quorum quorum();

    /** Returns the last processed sequence number. */
    int sequenceNumber();

    /** Returns the minimum sequence number: every client in the quorum has processed the messages up to it. */
    int minimumSequenceNumber();

    /** Returns the number of unacknowledged operations. */
    int pendingCount();

    /**
     * Returns the number of unacknowledged operations on a channel.
     *
     * @throws IllegalArgumentException if the channel belongs to another container
     */
    int pendingCount(SharedObject<?, ?> channel);

    /** Returns whether there are unacknowledged edits. */
    boolean dirty();

    /**
     * Runs edits that are sent as one batch, which other clients apply completely or not at all. If an exception is
     * thrown, the edits are rolled back, newest first, and the exception is rethrown. An edit that makes the batch too
     * large throws an {@link IllegalArgumentException}; the limit is 32 MB, or 716,800 bytes in documents whose schema
     * does not permit compression. The consecutive edits of a tree are one operation, for which this method throws that
     * exception. Transactions can be nested; an inner one that fails rolls back only its own edits.
     * In a detached document, edits take effect immediately and are not rolled back.
     *
     * @throws IllegalStateException if the container is closed
     */
    void runTransaction(Runnable edits);

    /** Runs edits like {@link #runTransaction(Runnable)} and returns their result. */
    <T extends @Nullable Object> T runTransaction(Supplier<T> edits);

    /**
     * Runs a {@linkplain #runTransaction(Runnable) transaction} that is no step of undo, and neither are the edits that listeners
     * make meanwhile. What could be redone still can, and undo treats its edits like those of another user.
     *
     * @throws IllegalStateException if the container is closed, or for an edit of a tree during that tree's own transaction
     */
    void editWithoutUndo(Runnable edits);

    /** Returns a number that identifies the current outermost transaction, or 0 outside of transactions. */
    int transaction();

    /** Sends the edits of the current turn immediately, or at its end if a listener of one of them calls this. */
    void flush();

    /**
     * Writes a summary of the sequenced state, uploads it, and waits until the service accepts it. If the document has
     * rules, the service stores its own summary of the same state instead.
     *
     * @param outcome fails with code 409 if no summary can be written now, for example because an ignored operation has
     *                changed data that the summary would lose
     */
    void summarize(Outcome<SummaryReport> outcome);

    /** Sends a signal to all connected clients, including this one. It is lost if the container is not connected. */
    void signal(String type, JsonValue content);

    /** Sends a signal to one client. It is lost if the container is not connected. */
    void signal(String type, JsonValue content, String targetClientId);

    /**
     * Proposes a value to the quorum. It is accepted when every client with write access has processed the proposal;
     * see {@link Quorum#value}. A proposal is not repeated if the connection is lost before it has been sequenced.
     *
     * @throws IllegalStateException if the container is not connected or does not accept edits
     */
    void propose(String key, JsonValue value);

    /** Adds a listener for events until the returned subscription is cancelled. */
    Subscription subscribe(Listener<? super ContainerEvent> listener);

    @Override
    default Subscription listen(Consumer<? super ContainerEvent> listener) {
        return subscribe(listener::accept);
    }
}
