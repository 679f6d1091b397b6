package dev.thalweg.jvm;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.DeferredEdit;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.UnsentWork;
import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.Codec;
import dev.thalweg.undo.UndoOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A document that several clients edit. It connects by itself, reconnects when the connection is lost, and sends the edits
 * that were made meanwhile.
 *
 * <p>If the function of {@link #edit} throws in a local-first document, its edits are reverted before anything is
 * stored or sent. No user sees them, but the document's history has them together with their reverse.
 *
 * @param <T> the data types in it
 */
public interface SharedDocument<T> extends Shared<T> {
    /** Returns the document's id. */
    String id();

    /**
     * Edits the value as {@link #edit} does, and reports whether this edit is saved. A job uses it to go on after a conflict.
     *
     * <p>The outcome is the only report of a returned edit. That does not reach {@link #onRejectedEdit}, does not become returned
     * work, and fails neither {@link #synced} nor {@link #close}, unless the future was cancelled or has timed out. A removal is
     * checked against the edits of others even if it repeats one that was returned. A local-first document returns no edits.
     *
     * <p>If the job closes the document while the edit is pending, {@link #close} throws, unless a store has the edit.
     *
     * @param edits if it throws, so does this method, and the document has none of its edits
     * @return waits while there is no connection, and while the service defers the edit. It fails with a
     *         {@link ServiceException} if the edit cannot be sent: with the code 403 if the document has become read-only,
     *         with 410 if it is {@linkplain #onUnsentEdit unsent} or discarded, and if the document is closed first. Such an edit
     *         may have arrived, and one that is still {@linkplain #isDirty pending} may be sent later
     * @throws IllegalStateException inside another edit, and for a {@link Draft}, whose merge has the outcome
     */
    CompletableFuture<EditOutcome> submit(Consumer<? super T> edits);

    /**
     * Returns a future that completes when the service has stored all edits made so far. It waits while there is no connection.
     * It fails if one of them {@linkplain #onUnsentEdit cannot be sent}, with code 403 if the user may not write or the
     * service has {@linkplain #onRejectedEdit rejected} one, and with the service's code while that refuses an
     * attachment in the store. A rejection that no listener and no waiting call has received fails the next call. So does
     * an edit whose place another user has deleted, with code 409, unless a store or {@link #onReturnedWork} has it.
     */
    CompletableFuture<@Nullable Void> synced();

    /**
     * Closes the document at once, and gives up the edits that neither the service nor a store on the device has. Edits that
     * are on their way may still arrive. Unlike {@link #close}, it never fails.
     *
     * <p>In a page, it also deletes the work that the tab has kept after an error has closed the document.
     */
    void discardAndClose();

    /**
     * Returns a future that completes when the store on this device has all edits made so far. It fails with a
     * {@link ServiceException} if the store does, and with an {@link IllegalStateException} if there is no store.
     */
    CompletableFuture<@Nullable Void> stored();

    /** Returns whether there are edits that the service has not acknowledged, including those of earlier openings. */
    boolean isDirty();

    /**
     * Returns whether edits are rejected, because the user may only read. Without a connection, the last known value.
     *
     * <p>The result is correct when {@code open} returns. If the document comes from an offline store, or the tokens of
     * a service document are not JWTs, it is correct only once the client has connected.
     */
    boolean isReadOnly();

    /**
     * Returns whether the user may edit a part of the document: it is not {@linkplain #isReadOnly read-only}, and the token
     * is not limited to other parts. A rule may still reject an edit.
     *
     * <p>Until a document from an offline store has connected, this method reports the parts that the user could edit
     * during the last connection.
     *
     * @param part the name in the document's type
     */
    boolean canEdit(String part);

    /**
     * Returns whether the user may suggest changes to the strings of a part: with the scope {@code part:suggest:NAME}, or
     * because the user {@linkplain #canEdit may edit} it. Local-first documents have no suggestions.
     *
     * @param part the name in the document's type
     */
    boolean canSuggest(String part);

    /**
     * Returns whether the document is locked. Unless the lock exempts a part that the user {@linkplain #canEdit may edit},
     * it is {@linkplain #isReadOnly read-only}. If it is then also {@linkplain #isDirty dirty},
     * its value differs from the locked one by edits that are sent after it is unlocked.
     */
    boolean isLocked();

    /**
     * Adds a listener for edits that the service has rejected. They are no longer in the value, the store and the undo
     * stack then, nor are the later edits that needed them. Local-first documents have no such edits.
     *
     * <p>Without a listener, the client logs a warning, and keeps the last 1,000 rejections until one is added.
     *
     * @param listener runs on the client's thread; also receives the rejections for which there was no listener
     */
    Subscription onRejectedEdit(Consumer<? super RejectedEdit> listener);

    /**
     * Adds a listener for an edit that the service defers, for example because a rule fails. The edit stays pending and is
     * sent again, unless it is {@linkplain DeferredEdit#discard discarded}. Local-first documents have no such edits.
     *
     * @param listener receives the edit after each attempt, at once if one waits, and null when none waits any more; runs on
     *                 the client's thread
     */
    Subscription onDeferredEdit(Consumer<? super @Nullable DeferredEdit> listener);

    /**
     * Adds a listener for changes of {@link #isReadOnly}. Edits that are pending when the user loses the right to write
     * stay pending, and are sent if it is granted again.
     *
     * @param listener receives the new value; runs on the client's thread
     */
    Subscription onReadOnlyChanged(Consumer<? super Boolean> listener);

    /**
     * Adds a listener that learns who has edited a service document. It is called after each batch of edits of another
     * client was applied, right after the listeners of the data structures that have changed.
     *
     * @param listener receives the user of that client's token, with {@code id} and usually {@code name}; runs on the
     *                 client's thread
     * @throws IllegalStateException for a local-first document, whose events do not name users
     */
    Subscription onRemoteEdit(Consumer<? super JsonObject> listener);

    /**
     * Returns the sequence number of the last operation that this client has received from the service. Inside
     * {@link #read}, it belongs to the state that is being read, apart from pending edits.
     *
     * @throws IllegalStateException for a local-first document
     */
    int sequenceNumber();

    /**
     * Uploads an attachment of a service document. Put its handle into a map or a tree.
     *
     * <p>An attachment that has waited in an offline store already has its handle. If the service then refuses it, the
     * result depends on the reason:
     *
     * <ul>
     * <li>After a rule's rejection, the attachment is a rejected edit, and the edits that have stored its handle are
     *     taken back.
     * <li>After the code 413 or 400, it is reported as unsent, with the {@code path} of its handle and a document that
     *     can read its bytes. Remove or replace the handle.
     * <li>After the code 403, 507, 429 for a full quota, or another error three times in a row, it stays in the store.
     *     It is uploaded again after up to five minutes, and at each opening.
     * </ul>
     *
     * <p>In the last two cases, later edits are sent without the attachment, so {@code readBlob} fails with 404 in
     * other clients. {@code onStoreFailure} reports the refusal. While the store has the attachment, its author can
     * still read it, but the document is dirty, {@code synced()} fails and {@code clearStore} needs {@code force}.
     *
     * @return fails with a {@link ServiceException} that has the reason if the service refuses it, and with an
     *         {@link IllegalStateException} if the document is read-only or local-first
     */
    CompletableFuture<Handle> uploadBlob(byte[] bytes);

    /**
     * Downloads an attachment of a service document.
     *
     * @return fails with a {@link ServiceException}, with the code 404 if the document has no such attachment
     */
    CompletableFuture<byte[]> readBlob(Handle handle);

    /**
     * Returns the texts that the store keeps because they can never be sent as edits, oldest first: copies of this
     * local-first document that the service has rejected or deleted, and what edits inserted that depend on a damaged
     * record. Those of tables and lists are JSON.
     */
    List<String> unsentTexts();

    /** Deletes the {@link #unsentTexts} from the store. The future fails like that of {@link #stored}. */
    CompletableFuture<@Nullable Void> discardUnsentTexts();

    /**
     * Sets the listener for damaged records and failed writes of the store, for attachments in it that the service refuses,
     * and for new {@link #unsentTexts}. The document remains usable. These failures are also logged.
     *
     * @param listener also receives the failures that were reported before it was set
     */
    void onStoreFailure(Consumer<? super ServiceException> listener);

    /** Connects and stays connected. A document is connected when it is opened. */
    void connect();

    /** Disconnects until {@link #connect} is called. Edits are applied locally and sent then. */
    void disconnect();

    /** Returns whether there is a connection; {@link ConnectionState#CLOSED} after the document was closed. */
    ConnectionState connectionState();

    /**
     * Makes all edits from now on one step of undo, as for a drag, whichever thread makes them. The step ends with
     * {@link #endUndoStep}, {@link #undo}, {@link #redo}, the next call of this method, or when the document is loaded again. Each
     * edit is still sent at once, and one that is returned leaves the step alone.
     */
    void beginUndoStep();

    /** Ends the step of {@link #beginUndoStep}. Does nothing if none is open. */
    void endUndoStep();

    /**
     * Like {@link #edit}, but makes no step of undo, and neither do the edits that listeners make meanwhile. What could be redone
     * still can, and undo treats these edits like those of another user.
     */
    void editWithoutUndo(Consumer<? super T> edits);

    /** Returns whether there is an edit to {@link #undo}. Other clients may have overwritten all of it since. */
    boolean canUndo();

    /** Returns whether there is an edit to {@link #redo}. A new edit discards the undone ones. */
    boolean canRedo();

    /**
     * Undoes the latest step of this client that is not undone: a call of {@link #edit}, or all since {@link #beginUndoStep}. What
     * other clients wrote since stays.
     *
     * @return whether anything was undone
     */
    boolean undo();

    /**
     * Redoes what {@link #undo} undid last.
     *
     * @return whether anything was redone
     */
    boolean redo();

    /** Returns what the latest {@link #undo} or {@link #redo} has done, and why it has skipped the rest. */
    UndoOutcome undoOutcome();

    /**
     * Returns a value that each client has for itself and shows to the others as long as it is connected, such as a selection.
     *
     * <p>A local-first document stores it as {@code { name, value }} under the id of the peer, and ignores other values
     * of JavaScript's {@code setPresence}.
     *
     * @param name the same in all clients
     */
    <V> PresenceValue<V> presence(String name, Codec<V> codec);

    /**
     * Sets the listener for edits that could not be added to the document. This is possible if an error closes the document,
     * or if it is loaded again, because the service has deleted operations that the client missed or
     * {@linkplain #onHistoryLost has lost some}. Most edits are sent again then.
     *
     * <p>With a store, the listener also receives such edits of earlier openings, and those that waited for a result. An
     * edit stays in the store until the listener has returned.
     *
     * @param listener also receives the edits that were reported before it was set
     */
    void onUnsentEdit(Consumer<? super UnsentEdit> listener);

    /**
     * Sets a listener that receives the edits of {@link #onUnsentEdit} together with the value as the user last saw it, from
     * which the application can show or copy the work. With a store, both stay there until the listener has returned. If
     * you use both listeners, set this one first. Local-first documents have {@link #unsentTexts} instead.
     *
     * <p>Without a store, the value does not show an edit of a tree that does not fit the schema to which another
     * client has upgraded it.
     *
     * @param listener also receives the work that was reported before it was set; runs on the client's thread
     */
    void onUnsentWork(Consumer<? super UnsentWork<T>> listener);

    /**
     * Sets the listener for work that the service has rejected, or whose place another user has deleted. It is called once
     * for all edits that were pending together, when the service has decided on them. With a store, each opening returns
     * the work again until it is {@linkplain ReturnedWork#dismiss dismissed}. Without this listener, {@link #onUnsentWork}
     * receives the work. Local-first documents have no such work. In a page without a store, work that this listener has
     * received survives a reload only with {@link #watchReturnedWork}.
     *
     * @param listener runs on the client's thread. It also receives the work that was returned before it was set: the last
     *                 20 pieces without a store
     */
    void onReturnedWork(Consumer<? super ReturnedWork<T>> listener);

    /**
     * Adds a listener for the same work, of which there can be any number. It receives all work that is not dismissed, oldest
     * first: now, and whenever that changes. All threads may repeat or dismiss its {@linkplain ReturnedWork#items items}.
     * The list also has the edits that cannot be sent, unless a store passes them to a listener of {@link #onUnsentWork} or
     * {@link #onUnsentEdit}.
     *
     * @param listener runs on the client's thread
     */
    Subscription watchReturnedWork(Consumer<? super List<ReturnedWork<T>>> listener);

    /**
     * Deletes the edits of a service document that the service has not acknowledged, from the value and from the store. This
     * includes those of earlier openings and those that wait for {@link #onUnsentWork} or a dismissal. Edits that are on their
     * way may still arrive. Earlier edits cannot be undone any more.
     *
     * <p>Use it, for example, if the user has become a viewer. With an offline store, it also works offline, and leaves
     * the edits of other open tabs alone. The document is then loaded again. Without one, the document must be
     * connected, which a reconnecting client is not yet in {@link #onReadOnlyChanged}.
     *
     * @return completes when the store no longer has them; fails with an {@link IllegalStateException} if the document is
     *         local-first, or has no store and is not connected and {@linkplain #isLocked locked}
     */
    CompletableFuture<@Nullable Void> discardPending();

    /**
     * Sets the listener that is called if the service no longer has a state of a service document that this client has
     * received, so that acknowledged edits may be gone. After a restore of the service, the document has been loaded
     * again, and the listener can repeat edits. If the document was deleted, it is closed after the call, even if
     * another one has its id now.
     *
     * <p>One {@linkplain #onUnsentEdit unsent edit} with the path {@code /} stands for all acknowledged edits that are
     * gone. Whenever a document is loaded again, its earlier edits can no longer be undone.
     *
     * @param listener receives the previous value, which it can read but not edit; runs on the client's thread
     */
    void onHistoryLost(Consumer<? super T> listener);
}
