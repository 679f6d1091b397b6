package dev.thalweg.jvm;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.DeferredEdit;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.UnsentWork;
import dev.thalweg.container.internal.DeferredEdits;
import dev.thalweg.container.internal.RejectedEdits;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listeners;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.Codec;
import dev.thalweg.sync.internal.StoredDocument;
import dev.thalweg.undo.UndoOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A document that several clients edit. It connects by itself, reconnects when the connection is lost, and sends the edits
 * that were made meanwhile.
 *
 * @param <T> the data types in it
 */
public abstract class SharedDocument<T> extends Shared<T> {
    private final String id;
    private final List<UnsentEdit> unsent = new ArrayList<>();
    private @Nullable Consumer<? super UnsentEdit> unsentListener;
    private final List<UnsentWork<T>> work = new ArrayList<>();
    private @Nullable Consumer<? super UnsentWork<T>> workListener;
    private final List<Failure> storeFailures = new ArrayList<>();
    private @Nullable Consumer<? super ServiceException> storeListener;
    private @Nullable Consumer<? super T> lostListener;
    private final Listeners<Boolean> readOnlyListeners = new Listeners<>();
    private final RejectedEdits rejections = new RejectedEdits();
    private final DeferredEdits deferrals = new DeferredEdits();
    private boolean disconnected;
    /* Whether there are unsent edits of which neither a listener nor a caller of synced() has learned. */
    private boolean unsentUntold;
    /* Whether such a caller has learned that the pending edits cannot be sent. */
    private boolean pendingTold;
    private boolean discarding;
    private UndoOutcome undoOutcome = UndoOutcome.NOTHING;
    /* For how long close() waits for acknowledgements. */
    private Duration closeTime = Duration.ofSeconds(5);

    SharedDocument(JvmPlatform platform, String id, T value, Runnable onEnd) {
        super(platform, "document " + id, value, onEnd);
        this.id = id;
    }

    /** Returns the document's id. */
    public final String id() {
        return id;
    }

    /**
     * Returns a future that completes when the service has stored all edits made so far. It waits while there is no connection.
     * It fails if one of them {@linkplain #onUnsentEdit cannot be sent}, with code 403 if the user may not write or the
     * service has {@linkplain #onRejectedEdit rejected} one, and with the service's code while that refuses an
     * attachment in the store. A rejection that no listener and no waiting call has received fails the next call. So does
     * an edit whose place another user has deleted, with code 409, unless a store or {@link #onReturnedWork} has it.
     */
    public final CompletableFuture<@Nullable Void> synced() {
        return future(answer -> {
            if (!rejections.failIfUnreceived(answer)) {
                answer.onFailure = this::syncFailed;
                whenSynced(answer);
            }
        });
    }

    private void syncFailed() {
        unsentUntold = false;
        pendingTold = rejectsEdits() || state() == ConnectionState.CLOSED;
        // A close() that has ended the wait must still fail.
        if (!closedOnRequest()) {
            lossTold();
        }
    }

    /**
     * Closes the document at once, and gives up the edits that neither the service nor a store on the device has. Edits that
     * are on their way may still arrive. Unlike {@link #close}, it never fails.
     */
    public final void discardAndClose() {
        platform().execute(() -> {
            discarding = true;
            startClosing();
        });
        if (!platform().inside()) {
            awaitClosed();
        }
        lossTold();
    }

    /**
     * Returns a future that completes when the store on this device has all edits made so far. It fails with a
     * {@link ServiceException} if the store does, and with an {@link IllegalStateException} if there is no store.
     */
    public final CompletableFuture<@Nullable Void> stored() {
        return future(answer -> awaitStore(completing(answer)));
    }

    /** Returns whether there are edits that the service has not acknowledged, including those of earlier openings. */
    public final boolean isDirty() {
        return inspect(this::hasPendingEdits);
    }

    /** Returns whether edits are rejected, because the user may only read. Without a connection, the last known value. */
    public final boolean isReadOnly() {
        return inspect(this::rejectsEdits);
    }

    /**
     * Returns whether the user may edit a part of the document: it is not {@linkplain #isReadOnly read-only}, and the token
     * is not limited to other parts. A rule may still reject an edit.
     *
     * @param part the name in the document's type
     */
    public final boolean canEdit(String part) {
        return inspect(() -> !rejectsEdits() && permits(part));
    }

    /**
     * Returns whether the user may suggest changes to the strings of a part: with the scope {@code part:suggest:NAME}, or
     * because the user {@linkplain #canEdit may edit} it. Local-first documents have no suggestions.
     *
     * @param part the name in the document's type
     */
    public final boolean canSuggest(String part) {
        return inspect(() -> !rejectsEdits() && permitsSuggestions(part));
    }

    /**
     * Returns whether the document is locked. Unless the lock exempts a part that the user {@linkplain #canEdit may edit},
     * it is {@linkplain #isReadOnly read-only}. If it is then also {@linkplain #isDirty dirty},
     * its value differs from the locked one by edits that are sent after it is unlocked.
     */
    public final boolean isLocked() {
        return inspect(this::locked);
    }

    /** Returns whether the token is not limited to other parts. */
    boolean permits(String part) {
        return true;
    }

    boolean permitsSuggestions(String part) {
        return false;
    }

    boolean locked() {
        return false;
    }

    /**
     * Adds a listener for edits that the service has rejected. They are no longer in the value, the store and the undo
     * stack then, nor are the later edits that needed them. Local-first documents have no such edits.
     *
     * @param listener runs on the client's thread; also receives the rejections for which there was no listener
     */
    public final Subscription onRejectedEdit(Consumer<? super RejectedEdit> listener) {
        Subscription subscription = run(() -> rejections.add(listener::accept));
        return () -> platform().execute(subscription::cancel);
    }

    /**
     * Reports a rejection now, or when there is a listener.
     *
     * @param awaited whether a caller of {@link #synced} receives it
     */
    final void reportRejected(RejectedEdit edit, boolean awaited) {
        if (awaited) {
            rejections.awaited(RejectedEdits.failure(edit));
        }
        if (!rejections.tell(edit)) {
            SafeLog.of(SharedDocument.class).log(System.Logger.Level.WARNING,
                    "an edit of {0} was rejected: {1}", name(), edit.reason());
        }
    }

    /**
     * Adds a listener for an edit that the service defers, for example because a rule fails. The edit stays pending and is
     * sent again, unless it is {@linkplain DeferredEdit#discard discarded}. Local-first documents have no such edits.
     *
     * @param listener receives the edit after each attempt, at once if one waits, and null when none waits any more; runs on
     *                 the client's thread
     */
    public final Subscription onDeferredEdit(Consumer<? super @Nullable DeferredEdit> listener) {
        Subscription subscription = run(() -> deferrals.add(listener));
        return () -> platform().execute(subscription::cancel);
    }

    final void reportDeferred(@Nullable DeferredEdit edit) {
        String warning = DeferredEdits.warning(edit);
        if (warning != null) {
            SafeLog.of(SharedDocument.class).log(System.Logger.Level.WARNING, "{0}: {1}", name(),
                    warning);
        }
        deferrals.tell(edit);
    }

    /**
     * Adds a listener for changes of {@link #isReadOnly}. Edits that are pending when the user loses the right to write
     * stay pending, and are sent if it is granted again.
     *
     * @param listener receives the new value; runs on the client's thread
     */
    public final Subscription onReadOnlyChanged(Consumer<? super Boolean> listener) {
        Subscription subscription = run(() -> readOnlyListeners.add(listener::accept));
        return () -> platform().execute(subscription::cancel);
    }

    /**
     * Adds a listener that learns who has edited a service document. It is called after each batch of edits of another
     * client was applied, right after the listeners of the data structures that have changed.
     *
     * @param listener receives the user of that client's token, with {@code id} and usually {@code name}; runs on the
     *                 client's thread
     * @throws IllegalStateException for a local-first document, whose events do not name users
     */
    public final Subscription onRemoteEdit(Consumer<? super JsonObject> listener) {
        Subscription subscription = run(() -> editors().add(listener::accept));
        return () -> platform().execute(subscription::cancel);
    }

    /**
     * Returns the sequence number of the last operation that this client has received from the service. Inside
     * {@link #read}, it belongs to the state that is being read, apart from pending edits.
     *
     * @throws IllegalStateException for a local-first document
     */
    public final int sequenceNumber() {
        return inspect(() -> serviceDocument("sequence numbers").sequenceNumber());
    }

    /**
     * Uploads an attachment of a service document. Put its handle into a map or a tree.
     *
     * @return fails with a {@link ServiceException} that has the reason if the service refuses it, and with an
     *         {@link IllegalStateException} if the document is read-only or local-first
     */
    public final CompletableFuture<Handle> uploadBlob(byte[] bytes) {
        byte[] copy = bytes.clone();
        return ask((value, answer) -> serviceDocument("attachments").uploadBlob(copy, rejections.awaiting(answer)));
    }

    /**
     * Downloads an attachment of a service document.
     *
     * @return fails with a {@link ServiceException}, with the code 404 if the document has no such attachment
     */
    public final CompletableFuture<byte[]> readBlob(Handle handle) {
        return future(answer -> serviceDocument("attachments").readBlob(handle, answer));
    }

    /** Returns the container, or throws an {@link IllegalStateException} that names what a local-first document lacks. */
    Container serviceDocument(String feature) {
        throw new IllegalStateException(name() + " is local-first, and has no " + feature);
    }

    /** Returns the listeners of {@link #onRemoteEdit}. */
    Listeners<JsonObject> editors() {
        throw new IllegalStateException(name() + " is local-first, and its events do not name users");
    }

    /** Notifies the listeners of {@link #onReadOnlyChanged}. */
    final void readOnlyChanged(boolean readOnly) {
        pendingTold &= readOnly;
        readOnlyListeners.tell(readOnly);
    }

    /**
     * Returns the texts that the store keeps because they can never be sent as edits, oldest first: copies of this
     * local-first document that the service has rejected or deleted, and what edits inserted that depend on a damaged
     * record. Those of tables and lists are JSON.
     */
    public final List<String> unsentTexts() {
        return inspect(() -> {
            StoredDocument<?> store = store();
            return store == null ? List.<String>of() : store.unsentTexts();
        });
    }

    /** Deletes the {@link #unsentTexts} from the store. The future fails like that of {@link #stored}. */
    public final CompletableFuture<@Nullable Void> discardUnsentTexts() {
        return future(answer -> requireStore().discardUnsentTexts(completing(answer)));
    }

    /**
     * Sets the listener for damaged records and failed writes of the store, for attachments in it that the service refuses,
     * and for new {@link #unsentTexts}. The document remains usable. These failures are also logged.
     *
     * @param listener also receives the failures that were reported before it was set
     */
    public final void onStoreFailure(Consumer<? super ServiceException> listener) {
        this.<@Nullable Void>inspect(() -> {
            storeListener = listener;
            List<Failure> due = List.copyOf(storeFailures);
            storeFailures.clear();
            due.forEach(failure -> listener.accept(new ServiceException(failure)));
            return null;
        });
    }

    /** Logs a failure of the store, and reports it now or when there is a listener. */
    final void reportStoreFailure(Failure failure) {
        SafeLog.of(SharedDocument.class).log(System.Logger.Level.WARNING, failure.message());
        if (storeListener == null) {
            storeFailures.add(failure);
        } else {
            storeListener.accept(new ServiceException(failure));
        }
    }

    /** Returns the document in its store on this device, or null if it has none. */
    @Nullable
    StoredDocument<?> store() {
        return null;
    }

    /** Reports when the store has all edits, or throws an {@link IllegalStateException} if there is none. */
    void awaitStore(Outcome<Boolean> outcome) {
        requireStore().whenStored(outcome);
    }

    private static Outcome<Boolean> completing(Answer<@Nullable Void> answer) {
        return Outcome.then(answer, done -> answer.succeeded(null));
    }

    private StoredDocument<?> requireStore() {
        StoredDocument<?> store = store();
        if (store == null) {
            throw new IllegalStateException(name() + " was opened without a store");
        }
        return store;
    }

    @Override
    @Nullable
    final Failure loss() {
        Failure loss = discarding || isDraft() ? null : hasStore() ? storeLoss() : unstoredLoss();
        if (loss != null) {
            // Nothing else tells of it if the document is closed with its client.
            SafeLog.of(SharedDocument.class).log(System.Logger.Level.WARNING, loss.message());
        }
        return loss;
    }

    /** Returns whether edits that are not sent are no loss: closing is a draft's Cancel, and its merge reports a failure. */
    boolean isDraft() {
        return false;
    }

    /** Returns why edits are lost that the store should have, or null. */
    @Nullable
    Failure storeLoss() {
        return requireStore().loss();
    }

    /** Returns why edits of a document without a store are lost unnoticed, or null. */
    @Nullable
    Failure unstoredLoss() {
        if (unsentUntold || hasUnreportedEdits() && !pendingTold) {
            return Failure.permanent(0, name() + " was closed with edits that the service has not acknowledged");
        }
        return receivesReturnedWork() ? null : rejections.takeUnreceived();
    }

    /** Returns whether there are pending edits that {@link #reportUnsent} has not received. */
    boolean hasUnreportedEdits() {
        return hasEditsToSend();
    }

    /** Returns whether a listener receives rejected edits as returned work. */
    boolean receivesReturnedWork() {
        return false;
    }

    /** Connects and stays connected. A document is connected when it is opened. */
    public final void connect() {
        this.<@Nullable Void>run(() -> {
            disconnected = false;
            setConnected(true);
            return null;
        });
    }

    /** Disconnects until {@link #connect} is called. Edits are applied locally and sent then. */
    public final void disconnect() {
        this.<@Nullable Void>run(() -> {
            disconnected = true;
            setConnected(false);
            return null;
        });
    }

    /** Returns whether there is a connection; {@link ConnectionState#CLOSED} after the document was closed. */
    public final ConnectionState connectionState() {
        try {
            return run(this::state);
        } catch (IllegalStateException e) {
            // A check before the call would miss a document that closes while the call waits for the client's thread.
            if (ended()) {
                return ConnectionState.CLOSED;
            }
            throw e;
        }
    }

    /** Returns whether there is an edit to {@link #undo}. Other clients may have overwritten all of it since. */
    public final boolean canUndo() {
        return run(() -> canRevert(false));
    }

    /** Returns whether there is an edit to {@link #redo}. A new edit discards the undone ones. */
    public final boolean canRedo() {
        return run(() -> canRevert(true));
    }

    /**
     * Undoes the latest call of {@link #edit} in this client that is not undone. What other clients wrote since stays.
     *
     * @return whether anything was undone
     */
    public final boolean undo() {
        return run(() -> reverted(revert(false)));
    }

    /**
     * Redoes what {@link #undo} undid last.
     *
     * @return whether anything was redone
     */
    public final boolean redo() {
        return run(() -> reverted(revert(true)));
    }

    private boolean reverted(UndoOutcome outcome) {
        undoOutcome = outcome;
        return outcome.done() > 0;
    }

    /** Returns what the latest {@link #undo} or {@link #redo} has done, and why it has skipped the rest. */
    public final UndoOutcome undoOutcome() {
        return run(() -> undoOutcome);
    }

    /**
     * Returns a value that each client has for itself and shows to the others as long as it is connected, such as a selection.
     *
     * @param name the same in all clients
     */
    public final <V> PresenceValue<V> presence(String name, Codec<V> codec) {
        return run(() -> openPresence(name, codec));
    }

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
    public final void onUnsentEdit(Consumer<? super UnsentEdit> listener) {
        this.<@Nullable Void>inspect(() -> {
            unsentListener = listener;
            deliverUnsent();
            receiveStoredEdits(listener);
            return null;
        });
    }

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
    public final void onUnsentWork(Consumer<? super UnsentWork<T>> listener) {
        this.<@Nullable Void>inspect(() -> {
            workListener = listener;
            deliverUnsent();
            receiveStoredWork(listener);
            return null;
        });
    }

    /**
     * Sets the listener for work that the service has rejected, or whose place another user has deleted. It is called once
     * for all edits that were pending together, when the service has decided on them. With a store, each opening returns
     * the work again until it is {@linkplain ReturnedWork#dismiss dismissed}. Without this listener, {@link #onUnsentWork}
     * receives the work. Local-first documents have no such work.
     *
     * @param listener runs on the client's thread. It also receives the work that was returned before it was set: the last
     *                 20 pieces without a store
     */
    public final void onReturnedWork(Consumer<? super ReturnedWork<T>> listener) {
        this.<@Nullable Void>inspect(() -> {
            receiveReturnedWork(listener);
            return null;
        });
    }

    /** Passes returned work to a listener, now and later. */
    void receiveReturnedWork(Consumer<? super ReturnedWork<T>> listener) {}

    /**
     * Deletes the edits of a service document that the service has not acknowledged, from the value and from the store. This
     * includes those of earlier openings and those that wait for {@link #onUnsentWork} or a dismissal. Edits that are on their
     * way may still arrive. Earlier edits cannot be undone any more.
     *
     * @return completes when the store no longer has them; fails with an {@link IllegalStateException} if the document is
     *         local-first, or has no store and is not connected and {@linkplain #isLocked locked}
     */
    public final CompletableFuture<@Nullable Void> discardPending() {
        return future(answer -> discard(completing(answer)));
    }

    /** Discards the pending edits, or throws an {@link IllegalStateException} if that is impossible. */
    void discard(Outcome<Boolean> outcome) {
        throw new IllegalStateException(name() + " is local-first, and its edits cannot be discarded");
    }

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
    public final void onHistoryLost(Consumer<? super T> listener) {
        this.<@Nullable Void>run(() -> {
            lostListener = listener;
            return null;
        });
    }

    /** Reports that the service has lost a state of the document. */
    final void reportLost(T previous) {
        Consumer<? super T> listener = lostListener;
        if (listener != null) {
            listener.accept(previous);
        } else {
            SafeLog.of(SharedDocument.class).log(System.Logger.Level.WARNING,
                    "{0} was deleted, or restored to an earlier state; call onHistoryLost to read the previous one",
                    name());
        }
    }

    /** Returns whether the application has disconnected the document. */
    final boolean disconnected() {
        return disconnected;
    }

    /** Reports edits and the value in which they were made now, or when there is a listener. */
    final void reportUnsent(T previous, List<UnsentEdit> edits) {
        if (edits.isEmpty()) {
            return;
        }
        unsent.addAll(edits);
        work.add(new UnsentWork<>(previous, edits));
        if (unsentListener != null || workListener != null) {
            deliverUnsent();
        } else if (!isDraft()) {
            // The path / stands for edits that were saved.
            unsentUntold |= edits.stream().anyMatch(edit -> !edit.path().equals("/"));
            SafeLog.of(SharedDocument.class).log(System.Logger.Level.WARNING,
                    "{0} edits of {1} could not be sent; call onUnsentEdit to receive them", edits.size(), name());
        }
    }

    private void deliverUnsent() {
        if (unsentUntold) {
            unsentUntold = false;
            lossTold();
        }
        List<UnsentWork<T>> values = List.copyOf(work);
        work.clear();
        if (workListener != null) {
            values.forEach(workListener);
        }
        Consumer<? super UnsentEdit> listener = unsentListener;
        if (listener != null) {
            List<UnsentEdit> due = List.copyOf(unsent);
            unsent.clear();
            due.forEach(listener);
        }
    }

    /** Passes the work in the store that cannot be sent to a listener, now and later. */
    void receiveStoredWork(Consumer<? super UnsentWork<T>> listener) {}

    /** Passes the edits in the store that cannot be sent to a listener, now and later. */
    void receiveStoredEdits(Consumer<? super UnsentEdit> listener) {}

    /** Calls {@code done} when the store is no longer used. Called last when the document is closed. */
    void closeStore(Runnable done) {
        done.run();
    }

    abstract void whenSynced(Answer<@Nullable Void> answer);

    /** Does the same, but goes on waiting for the later edits when one is rejected. */
    void whenDecided(Answer<@Nullable Void> answer) {
        whenSynced(answer);
    }

    abstract void setConnected(boolean connected);

    abstract ConnectionState state();

    abstract boolean hasPendingEdits();

    /** Returns whether closing should wait for the service. */
    boolean hasEditsToSend() {
        return hasPendingEdits();
    }

    abstract boolean hasStore();

    abstract boolean rejectsEdits();

    abstract boolean canRevert(boolean redo);

    abstract UndoOutcome revert(boolean redo);

    abstract <V> PresenceValue<V> openPresence(String name, Codec<V> codec);

    /** Calls {@code done} when all edits are stored on this machine, if the document is stored here. */
    void whenStored(Runnable done) {
        done.run();
    }

    final void closeTime(Duration time) {
        closeTime = time;
    }

    @Override
    final void flush(Runnable done) {
        List<Runnable> first = new ArrayList<>(List.of(() -> closeStore(done)));
        Runnable once = () -> {
            if (!first.isEmpty()) {
                first.remove(0).run();
            }
        };
        Subscription timeout = platform().platform().timers().schedule((double) closeTime.toMillis(), once);
        Runnable finished = () -> {
            timeout.cancel();
            once.run();
        };
        whenStored(() -> {
            if (ended() || disconnected || discarding || !hasEditsToSend()) {
                finished.run();
            } else {
                var unused = this.<@Nullable Void>future(this::whenDecided)
                        .whenComplete((nothing, error) -> finished.run());
            }
        });
    }
}
