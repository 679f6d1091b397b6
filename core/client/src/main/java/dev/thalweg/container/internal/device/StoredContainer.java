package dev.thalweg.container.internal.device;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Replacement;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.UnsentWork;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.PartAdditions;
import dev.thalweg.container.internal.Replay;
import dev.thalweg.container.internal.ReplayStore;
import dev.thalweg.container.internal.StoredBatches;
import dev.thalweg.container.internal.StoredBlobs;
import dev.thalweg.container.internal.StoredSummaries;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.LogIdentity;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.StoreUser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a document and its pending edits in a store on the device, through all replacements of its container.
 * Applications use it through the option {@code store} of the clients for the JVM and JavaScript.
 */
/*
 * This class follows the container and its replacements. The other jobs have classes of their own:
 *
 *   StoredCopy      what is kept: a summary, the messages since, the batches, the unsent edits
 *   StoredBatches   records the batches and messages of one container in the copy
 *   StoreWriter     writes the copy to its slot, and compacts it
 *   Handover        gives the application what cannot be sent
 *   DeferredBlobs   uploads blobs again that the service has refused for now
 *   CachedBlobs     keeps the blobs that were read or uploaded
 *   OtherSlots      sends the edits that ended clients have left in other slots
 *
 * States:
 *
 *   open ──── the container closes ────▶ closing ──── last write, listeners have returned ────▶ released
 *    ▲ │                                    │                                                      ▲
 *    └─┘ a replacement, a conflict,         └── 403 or 404, and no edits left: the slot is deleted ┤
 *        discardPending: new container                                                             │
 *   open or closing ──── the store is cleared: nothing is written any more ────────────────────────┘
 *
 * Invariants:
 *
 *   1. Replaying the copy gives the current container. A replaced container no longer changes the copy.
 *   2. An edit leaves the copy only if the service has acknowledged or rejected it, a listener has received it, or the
 *      application has discarded it.
 *      Moving it between batches and unsent edits takes one write, which is atomic.
 *   3. Closing turns pending edits into unsent ones only if the document was deleted (404) or access was withdrawn
 *      (403). After any other failure, such as an expired login (401), the next opening sends them.
 *   4. Another slot is deleted only after this one has been written with its edits.
 *   5. The slot is claimed until the state `released`, and at most one write runs at a time.
 */
public final class StoredContainer {
    final StoredOpening opening;
    public final StoredCopy copy;
    final StoreWriter writer;
    final CachedBlobs blobs;
    private final Handover handover;
    private final DeferredBlobs deferred;
    private final OtherSlots others;
    private final Hooks hooks = new Hooks();
    private StoredBatches batches;
    /* Null unless the application does not see this container, which only sends the edits of another slot. */
    private @Nullable OtherSlots helped;

    private final List<Runnable> whenClosed = new ArrayList<>();
    private boolean released;
    /* How many blobs the service has refused for good, and why it refused the last one. */
    private int finalRefusals;
    private @Nullable Failure finalRefusal;
    private @Nullable Listener<? super Replacement> replacementListener;
    private @Nullable Listener<? super Failure> failureListener;

    /**
     * @param obsolete the slots whose contents the copy has taken over
     * @param restored the batches of a container that was built from the copy, or null if it was loaded
     */
    StoredContainer(StoredOpening opening, StoreSlot slot, List<StoreSlot> obsolete, StoredCopy copy,
            ContainerRuntime container, @Nullable StoredBatches restored) {
        this.opening = opening;
        this.copy = copy;
        writer = new StoreWriter(this, slot, obsolete);
        blobs = new CachedBlobs(this);
        handover = new Handover(this, container);
        deferred = new DeferredBlobs(this);
        others = new OtherSlots(this);
        opening.store.open.add(hooks);
        batches = restored == null ? new StoredBatches(container) : restored;
        follow(restored == null);
    }

    /**
     * Opens a document from a store, without waiting for the service. If the store lacks it, it is added.
     *
     * @param online  loads or creates the document at the service
     * @param outcome fails like {@code online}, and with code 412 if the store has edits for another service
     */
    public static void open(DeviceStore store, DocumentUrl url, ContainerServices services, ContainerSchema schema,
            Consumer<Outcome<Container>> online, Outcome<StoredContainer> outcome) {
        open(store, StoreUser.ANY, url, services, schema, online, outcome);
    }

    /** Does the same with only the streams of one user. */
    public static void open(DeviceStore store, StoreUser user, DocumentUrl url, ContainerServices services,
            ContainerSchema schema, Consumer<Outcome<Container>> online, Outcome<StoredContainer> outcome) {
        new StoredOpening(store, user, url, services, schema).open(online, outcome);
    }

    /** Returns the current container. */
    public ContainerRuntime container() {
        return batches.container;
    }

    /** Reports when the store has all edits that were made so far, or that it has failed. */
    public void whenStored(Outcome<Boolean> outcome) {
        container().submissions.afterEdit(() -> {
            container().flush();
            writer.whenStored(outcome);
        });
    }

    /**
     * Runs a task when the container is closed and no longer uses the store. Unsent edits can be received until then.
     */
    public void whenClosed(Runnable task) {
        if (released) {
            task.run();
        } else {
            whenClosed.add(task);
        }
    }

    /**
     * Sets the listener for edits that cannot be sent, including those of earlier openings. An edit is deleted from
     * the store when the listener has reported success.
     */
    public void onUnsentEdit(BiConsumer<UnsentEdit, Outcome<Boolean>> listener) {
        handover.onEdit(listener);
    }

    /**
     * Sets a listener that receives the same edits together with the document that contained them. Both are deleted
     * from the store when it has reported success, and so has the listener of {@link #onUnsentEdit} if there is one.
     * It also receives the work for {@link Container#onReturnedWork} if that has no listener.
     */
    public void onUnsentWork(BiConsumer<UnsentWork<Container>, Outcome<Boolean>> listener) {
        handover.onWork(listener);
    }

    /** Sets the observer of the writes, and gives it the result of the last one. */
    public void watchWrites(StoreObserver observer) {
        writer.observer = observer;
        observer.written(writer.isFailing());
    }

    /** Sets the listener for damaged records, failed writes and refused blobs. It also receives the earlier ones. */
    public void onFailure(Listener<? super Failure> listener) {
        failureListener = listener;
        report();
    }

    /**
     * Returns why the service lacks a stored blob that is not pending, or null if there is none. Such a blob is
     * uploaded again later, or waits for a listener.
     */
    public @Nullable Failure refusedBlob() {
        return StoredBlobs.refusal(copy.unsent);
    }

    /**
     * Returns an outcome for the acknowledgement of the pending edits. It fails instead of succeeding if there is a
     * {@link #refusedBlob}, or if one was handed over meanwhile.
     */
    public <T extends @Nullable Object> Outcome<T> unlessBlobRefused(Outcome<T> outcome) {
        int before = finalRefusals;
        return Outcome.<T>then(outcome, value -> {
            Failure refusal = finalRefusals == before ? refusedBlob() : finalRefusal;
            if (refusal == null) {
                outcome.succeeded(value);
            } else {
                outcome.failed(refusal);
            }
        });
    }

    /**
     * Deletes the edits that the service has not acknowledged, including those of earlier openings and those that wait
     * for a listener. Edits that are on their way may still arrive. An open document continues in a new container
     * without the edits, as after {@link Container#replaceWhenOutdated}.
     *
     * @param outcome succeeds when the store no longer has the edits
     * @throws IllegalStateException if the document no longer uses the store, or during a transaction
     */
    public void discardPending(Outcome<Boolean> outcome) {
        ContainerRuntime previous = container();
        if (released || previous.transaction() != 0) {
            throw new IllegalStateException(released ? "the document is closed: open it again to discard its edits"
                    : "edits cannot be discarded during a transaction");
        }
        previous.submissions.flush();
        copy.discardEdits();
        handover.returned.deliver();
        writer.changed(true);
        // The slot stays claimed meanwhile, also if the container is closed.
        writer.hold(resume -> opening.read(false, slots -> {
            for (StoreSlot other : slots) {
                if (other.isClaimed()) {
                    writer.replace(other);
                }
            }
            resume.run();
        }));
        writer.whenStored(outcome);
        if (previous.dirty() && !previous.disposed()) {
            rebuild(previous, previous.connection.wanted || previous.connection.outdated,
                    "the pending edits were discarded");
        }
    }

    /**
     * Deletes the {@linkplain #refusedBlob refused blobs} that would be uploaded again, and keeps all other edits. Their
     * handles can then no longer be read. Has no effect if the document no longer uses the store.
     */
    public void discardRefusedBlobs() {
        if (!released) {
            deferred.discard();
        }
    }

    /** Returns why edits are lost when this closed document ends, or null if the store or the service has them all. */
    public @Nullable Failure loss() {
        return writer.isFailing() && copy.hasEdits()
                ? Failure.permanent(0,
                        "document " + opening.documentId + " was closed with edits that neither the store "
                                + opening.store.place + " nor the service has")
                : null;
    }

    StoredBatches batches() {
        return batches;
    }

    /** Makes this a container that only sends the edits of its slot. */
    void help(OtherSlots owner) {
        helped = owner;
        replacementListener = replacement -> {};
        container().connect();
    }

    /* `loaded` is whether the container comes from the service, so that the copy does not describe it yet. */
    private void follow(boolean loaded) {
        ContainerRuntime container = container();
        batches.copy = copy;
        var _ = new Device();
        handover.returned.continueIn(container);
        container.parts.blobs.cache = blobs;
        if (loaded) {
            copy.messages.clear();
            copy.replaceBase(null, container.sequenceNumber(), container.history.last());
            StoredSummaries.summarize(container, copy, Objects.requireNonNull(container.history.base()));
            copy.clientId = "";
            container.flush();
            batches.rebase(container.sequenceNumber(), container.sequenceNumber());
        } else {
            if (!copy.scopes.isEmpty()) {
                container.connection.scopes = copy.scopes;
            }
            if (container.user().size() == 0) {
                container.connection.user = copy.user;
            }
            container.connection.setReadOnly(copy.readOnly);
        }
        deferred.resume();
        handover.list();
        container.replaceWith(replacement -> {
            if (container == container()) {
                replaced(replacement);
            }
        });
        Subscription _ = container.subscribe(event -> {
            if (container != container()) {
                return;
            }
            if (event instanceof ContainerEvent.Closed closed) {
                closed(closed.failure());
            } else if (event instanceof ContainerEvent.ConnectionChanged change
                    && change.state() == ConnectionState.CONNECTED && helped == null) {
                // Work that is or will be returned can have attachments that the service has removed.
                if (copy.returned.isEmpty() && !container.dirty()) {
                    blobs.retain(container.parts.blobs.storageIds().values(), () -> {});
                }
                if (container.writable()) {
                    others.send();
                }
                deferred.schedule();
            }
        });
        Subscription unusedRejections = container.onRejectedEdit(edit -> {
            if (helped != null) {
                helped.rejected(edit);
            }
        });
        Subscription unusedAsWell = container.onReadOnlyChanged(readOnly -> writer.changed(true));
        writer.changed(true);
    }

    private void continueIn(StoredBatches next, boolean loaded) {
        container().returns.end();
        var _ = new ReplayStore(batches, copy);
        batches.copy = new StoredCopy();
        batches = next;
        follow(loaded);
    }

    /* The document was loaded from the service again. */
    private void replaced(Replacement replacement) {
        boolean recreated = replacement.cause() == Replacement.Cause.RECREATED;
        List<UnsentEdit> unsent = new ArrayList<>();
        for (UnsentEdit edit : replacement.unsent()) {
            // A blob depends on no state, and the edits with its handle may have been sent.
            if (recreated || StoredBlobs.content(edit) == null) {
                unsent.add(edit);
            } else if (ContainerRuntime.of(replacement.container()).parts.blobs
                    .find(StoredBlobs.localId(edit)) == null) {
                copy.addUnsent(List.of(StoredBlobs.deferred(edit, true)));
            }
        }
        if (recreated) {
            StoredBlobs.giveUp(copy);
        }
        if (!unsent.isEmpty()) {
            copy.keep(copy.upTo(copy.end()));
            copy.addUnsent(unsent);
        }
        continueIn(new StoredBatches(ContainerRuntime.of(replacement.container())), true);
        handover.returned.forgetUsers();
        announce(new Replacement(replacement.container(), unsent));
        // It has connected before it was followed.
        if (helped == null && container().writable()) {
            others.send();
        }
    }

    /* Without a listener, the application cannot continue. The next opening does. */
    private void announce(Replacement replacement) {
        if (replacementListener != null) {
            Listener<? super Replacement> listener = replacementListener;
            replacementListener = helped == null ? null : listener;
            listener.on(replacement);
        } else {
            replacement.container().dispose();
        }
    }

    /* Reads ahead, so that all batches that the other client has sent by now need only one new container. */
    private void resolveConflict() {
        ContainerRuntime previous = container();
        int at = copy.end();
        Consumer<List<SequencedMessage>> rebuild = page -> {
            if (previous.disposed()) {
                return;
            }
            previous.flush();
            SequencedMessage own = copy.message(at);
            if (own != null && !page.isEmpty() && page.get(0).sequenceNumber() == at
                    && LogIdentity.same(own, page.get(0))) {
                copy.addUnprocessed(Outbox.part(page, 1, page.size()));
            }
            rebuild(previous, true, "the document was loaded again");
        };
        opening.services.timers().schedule(0,
                () -> previous.service().deltas(at - 1, Integer.MAX_VALUE, new Outcome<>() {
                    @Override
                    public void succeeded(List<SequencedMessage> page) {
                        rebuild.accept(page);
                    }

                    @Override
                    public void failed(Failure failure) {
                        rebuild.accept(List.of());
                    }
                }));
    }

    /* Continues in a container that is built from the copy. */
    private void rebuild(ContainerRuntime previous, boolean connect, String reason) {
        int reported = copy.unsent.size();
        Replay replay = opening.replay(copy);
        try {
            if (replay != null) {
                List<UnsentEdit> unsent = Outbox.part(copy.unsent, reported, copy.unsent.size());
                unsent.removeIf(StoredBlobs::isDeferred);
                continueIn(replay.result(), false);
                container().submissions.forEach(edit -> {
                    if (StoredBatches.isWithheld(edit) && !edit.automatic()) {
                        unsent.add(UnsentEdits.of(edit, StoredBatches.NOT_REPEATED));
                    }
                });
                PartAdditions.follow(container());
                if (connect) {
                    container().connect();
                }
                announce(new Replacement(container(), unsent));
            }
        } finally {
            previous.connection.close(Failure.permanent(Connection.GONE, reason));
        }
    }

    private void closed(Failure failure) {
        handover.closed(failure);
        deferred.stop();
        others.close();
        container().flush();
        writer.changed(true);
    }

    /** Brings the copy up to date. */
    void update() {
        container().flush();
        if (!container().dirty() && !copy.batches.isEmpty()) {
            copy.replaceBatches(new ArrayList<>());
        }
    }

    /** Called before each write. */
    void prepare() {
        ContainerRuntime container = container();
        // Writes are more frequent than bursts. The next one gets these keys.
        if (container.submissions.burst.operations.isEmpty()) {
            update();
        }
        OtherSlots owner = helped;
        if (owner != null && !container.dirty() && !container.disposed()) {
            opening.store.open.remove(hooks);
            released = true;
            writer.stop();
            container.dispose();
            owner.sent(this);
        }
        if (!writer.isStopped()) {
            handover.deliver();
            deferred.schedule();
            report();
        }
    }

    /** Returns whether the slot has to be deleted: the device must not keep what the user may no longer see. */
    boolean isWithdrawn() {
        return handover.isRefused() && !copy.hasEdits();
    }

    /** Returns whether the store is no longer needed once everything is written. */
    boolean isFinished() {
        return container().disposed() && !handover.isDelivering();
    }

    boolean isReleased() {
        return released;
    }

    /** Passes the failures of the opening to their listener. */
    void report() {
        while (failureListener != null && !opening.failures.isEmpty()) {
            try {
                failureListener.on(opening.failures.remove(0));
            } catch (Throwable e) {
                container().events.failed(e);
            }
        }
    }

    /** Ends the use of the store, after the containers for other slots have. */
    void release() {
        if (released || others.await(this::release)) {
            return;
        }
        released = true;
        opening.store.open.remove(hooks);
        writer.release();
        whenClosed.forEach(Runnable::run);
    }

    /** The store of the current container. */
    private final class Device extends ReplayStore {
        Device() {
            super(StoredContainer.this.batches, StoredContainer.this.copy);
        }

        @Override
        public void processing(SequencedMessage message) {
            super.processing(message);
            copy.messages.add(message);
            changed(false);
        }

        /*
         * Nothing is sent until the store has the change. After a crash, it would otherwise have later batches in a form that
         * includes the withdrawn ones, and the service would have them in another.
         */
        @Override
        public void withdrawn(List<String> ids, boolean alone) {
            super.withdrawn(ids, alone);
            batches.unstoredWithdrawals++;
            whenStored(DeviceStore.always(() -> {
                batches.unstoredWithdrawals--;
                container.connection.advanced();
            }));
        }

        @Override
        public void onReplacement(Listener<? super Replacement> listener) {
            replacementListener = listener;
        }

        @Override
        public boolean watches() {
            return true;
        }

        @Override
        public ReturnedState capture(Map<Channel, EarlierView> before) {
            return stateAt(container.sequenceNumber() - (before.isEmpty() ? 0 : 1));
        }

        @Override
        public void changed(boolean urgent) {
            writer.changed(urgent);
        }

        @Override
        public void conflict() {
            resolveConflict();
        }

        @Override
        public void refused(Failure failure) {
            opening.failures.add(failure);
            if (!failure.retryable()) {
                finalRefusals++;
                finalRefusal = failure;
            }
        }
    }

    private final class Hooks implements DeviceStore.Open {
        @Override
        public String key() {
            return writer.slot().stream;
        }

        @Override
        public boolean isDirty() {
            return container().dirty() || !copy.unsent.isEmpty() || copy.awaitsDismissal()
                    || batches.blobs.hasRunningUploads();
        }

        @Override
        public void whenStored(Outcome<Boolean> outcome) {
            StoredContainer.this.whenStored(outcome);
        }

        @Override
        public void ending() {
            writer.writeAhead();
        }

        @Override
        public void cleared() {
            writer.stop();
            container().connection.close(DeviceStore.CLEARED);
        }
    }
}
