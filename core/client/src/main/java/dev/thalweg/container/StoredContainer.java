package dev.thalweg.container;

import dev.thalweg.dds.Listener;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.DocumentUrl;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.internal.DeviceStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a document and its pending edits in a store on the device, through all replacements of its container.
 * Applications use it through the option {@code store} of the clients for the JVM and JavaScript.
 */
public final class StoredContainer {
    /** For how long changes are collected unless a caller waits for them, in milliseconds. */
    private static final double COLLECT_MILLIS = 250;
    private static final double IDLE_MILLIS = 1_000;
    private static final double RETRY_MILLIS = 2_000;
    /** From this size on, a client that always has pending edits reconnects, so that the records can be replaced. */
    private static final double MAX_RECORD_BYTES = 16 << 20;
    /** While the store fails, messages are replaced by a summary from this number on, because they are in memory. */
    private static final int MAX_UNWRITTEN_MESSAGES = 10_000;

    private final StoredOpening opening;
    private final Timers timers;
    private final Hooks hooks = new Hooks();
    private StoreSlot slot;
    /* Slots to delete as soon as this one has their contents. */
    private final List<StoreSlot> obsolete;
    private final StoredCopy copy;
    private StoredBatches batches;
    /* The containers that send the edits of other slots. */
    private final List<StoredContainer> helpers = new ArrayList<>();
    private @Nullable StoredContainer helped;

    private List<Outcome<Boolean>> waiting = new ArrayList<>();
    private final List<Runnable> whenClosed = new ArrayList<>();
    private @Nullable Subscription timer;
    private @Nullable Subscription idleTimer;
    private boolean urgent;
    private boolean changed;
    private boolean writing;
    private boolean failing;
    private boolean fetching;
    private double fetchAtBytes;
    private boolean delivering;
    private boolean cleared;
    private boolean released;
    /* Why the service no longer lets this client open the document, or null. */
    private @Nullable Failure refusal;

    private @Nullable Listener<? super Replacement> replacementListener;
    private @Nullable BiConsumer<UnsentEdit, Outcome<Boolean>> unsentListener;
    private @Nullable Listener<? super Failure> failureListener;

    /** @param restored the batches of a container that was built from the copy, or null if it was loaded */
    StoredContainer(StoredOpening opening, StoreSlot slot, List<StoreSlot> obsolete, StoredCopy copy,
            Container container, @Nullable StoredBatches restored) {
        this.opening = opening;
        this.slot = slot;
        this.obsolete = obsolete;
        this.copy = copy;
        timers = opening.services.timers();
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
        new StoredOpening(store, url, services, schema).open(online, outcome);
    }

    /** Returns the current container. */
    public Container container() {
        return batches.container;
    }

    /** Reports when the store has all edits that were made so far, or that it has failed. */
    public void whenStored(Outcome<Boolean> outcome) {
        container().flush();
        if (cleared) {
            outcome.failed(DeviceStore.CLEARED);
        } else if (!changed && !writing) {
            outcome.succeeded(true);
        } else {
            waiting.add(outcome);
            schedule(true);
        }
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
        unsentListener = listener;
        deliver();
    }

    /** Sets the listener for damaged records and failed writes. It also receives the earlier ones. */
    public void onFailure(Listener<? super Failure> listener) {
        failureListener = listener;
        report();
    }

    /** Returns why edits are lost when this closed document ends, or null if the store or the service has them all. */
    public @Nullable Failure loss() {
        return failing && !cleared && copy.hasEdits()
                ? Failure.permanent(0,
                        "document " + opening.documentId + " was closed with edits that neither the store "
                                + opening.store.place + " nor the service has")
                : null;
    }

    /* `loaded` is whether the container comes from the service, so that the copy does not describe it yet. */
    private void follow(boolean loaded) {
        Container container = container();
        batches.copy = copy;
        batches.owner = hooks;
        if (loaded) {
            copy.messages.clear();
            copy.replaceBase(null, container.sequenceNumber(), container.history.last());
            StoredSummaries.summarize(container, copy, Objects.requireNonNull(container.history.base()));
            copy.clientId = "";
            container.flush();
            batches.rebase(container.sequenceNumber(), container.sequenceNumber());
        } else {
            container.connection.setReadOnly(copy.readOnly);
        }
        container.replaceWith(replacement -> {
            if (container == container()) {
                copy.addUnsent(replacement.unsent());
                batches.owner = null;
                batches = new StoredBatches(replacement.container());
                follow(true);
                handOver(replacement);
            }
        });
        Subscription unused = container.subscribe(event -> {
            if (container != container()) {
                return;
            }
            if (event instanceof ContainerEvent.Closed closed) {
                closed(closed.failure());
            } else if (event instanceof ContainerEvent.ConnectionChanged change
                    && change.state() == ConnectionState.CONNECTED && helped == null && container.writable()) {
                opening.read(false, slots -> slots.forEach(this::help));
            }
        });
        Subscription unusedAsWell = container.onReadOnlyChanged(readOnly -> hooks.changed(true));
        hooks.changed(true);
    }

    /* Without a listener, the application cannot continue. The next opening does. */
    private void handOver(Replacement replacement) {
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
        Container previous = container();
        int at = copy.end();
        Consumer<List<SequencedMessage>> rebuild = page -> {
            if (previous.disposed()) {
                return;
            }
            previous.flush();
            SequencedMessage own = copy.message(at);
            if (own != null && !page.isEmpty() && page.get(0).sequenceNumber() == at
                    && History.same(own, page.get(0))) {
                copy.messages.addAll(Outbox.part(page, 1, page.size()));
            }
            Replay replay = opening.replay(copy);
            if (replay != null) {
                batches.owner = null;
                batches = replay.result();
                follow(false);
                container().connect();
            }
            try {
                if (replay != null) {
                    handOver(new Replacement(container(), List.of()));
                }
            } finally {
                previous.connection.close(Failure.permanent(Connection.GONE, "the document was loaded again"));
            }
        };
        timers.schedule(0, () -> previous.service().deltas(at - 1, Integer.MAX_VALUE, new Outcome<>() {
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

    /* Sends the edits of a client that has ended since this one was opened, or whose state could not be merged. */
    private void help(StoreSlot other) {
        Outcome<Boolean> failed = DeviceStore.always(other::release);
        opening.checkService(other, Outcome.then(failed, checked -> {
            Replay replay = container().disposed() || other.copy.batches.isEmpty() ? null : opening.replay(other.copy);
            if (replay != null) {
                StoredBatches restored = replay.result();
                StoredContainer helper = new StoredContainer(opening, other, new ArrayList<>(), other.copy,
                        restored.container, restored);
                helper.helped = this;
                helper.replacementListener = replacement -> {};
                helpers.add(helper);
                restored.container.connect();
            } else if (container().disposed()) {
                other.release();
            } else {
                takeOver(other, other.copy);
            }
        }));
    }

    private void takeOver(StoreSlot other, StoredCopy contents) {
        copy.addUnsent(contents.unsent);
        obsolete.add(other);
        hooks.changed(true);
    }

    private void closed(Failure failure) {
        if (failure.code() == 403 || failure.code() == 404) {
            refusal = failure;
        }
        List.copyOf(helpers).forEach(helper -> helper.container().dispose());
        container().flush();
        hooks.changed(true);
    }

    private void schedule(boolean now) {
        if (idleTimer != null) {
            idleTimer.cancel();
            idleTimer = null;
        }
        if (writing || timer != null && (urgent || !now)) {
            urgent |= now;
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        urgent = now;
        timer = timers.schedule(now ? 0 : failing ? RETRY_MILLIS : COLLECT_MILLIS, () -> {
            timer = null;
            write();
        });
    }

    private void write() {
        Container container = container();
        writing = true;
        container.flush();
        if (!container.dirty() && !copy.batches.isEmpty()) {
            copy.replaceBatches(new ArrayList<>());
        }
        StoredContainer main = helped;
        if (main != null && !container.dirty() && !container.disposed()) {
            main.helpers.remove(this);
            opening.store.open.remove(hooks);
            released = true;
            cleared = true;
            container.dispose();
            main.takeOver(slot, copy);
        }
        if (cleared) {
            writing = false;
            release();
            return;
        }
        deliver();
        report();
        compact(false);
        if (copy.base == null && fetching && !container.disposed()) {
            writing = false;
            return;
        }
        List<Outcome<Boolean>> answers = waiting;
        List<StoreSlot> replaced = List.copyOf(obsolete);
        waiting = new ArrayList<>();
        changed = false;
        urgent = false;
        Outcome<Boolean> done = new Outcome<>() {
            @Override
            public void succeeded(Boolean stored) {
                obsolete.removeAll(replaced);
                DeviceStore.inTurn(replaced, (old, next) -> old.delete(() -> next.succeeded(true)),
                        DeviceStore.always(() -> written(answers, null)));
            }

            @Override
            public void failed(Failure failure) {
                if (failure.code() != Journal.STALE || released || cleared) {
                    written(answers, failure);
                    return;
                }
                // Another client has taken the slot, or the store was deleted.
                slot.release();
                opening.newSlot(fresh -> {
                    slot = fresh;
                    write(this);
                });
            }
        };
        if (refusal != null && !copy.hasEdits()) {
            // The device must not keep a document that the user may no longer see.
            cleared = true;
            slot.delete(() -> done.succeeded(true));
        } else if (copy.base == null) {
            done.failed(Failure.temporary(0, "there is no summary that this program can continue from"));
        } else {
            write(done);
        }
    }

    private void write(Outcome<Boolean> outcome) {
        Failure unusable = opening.store.failure();
        if (unusable != null) {
            outcome.failed(unusable);
            return;
        }
        copy.readOnly = container().connection.readOnly();
        slot.state.address = opening.address;
        slot.write(copy, outcome);
    }

    private void written(List<Outcome<Boolean>> answers, @Nullable Failure cause) {
        writing = false;
        Failure failure = cause == null ? null : Failure.temporary(cause.code(), "document " + opening.documentId
                + " cannot be stored in " + opening.store.place + ": " + cause.message());
        if (failure != null && !failing) {
            opening.failures.add(failure);
        }
        failing = failure != null;
        boolean again = changed || !waiting.isEmpty();
        changed |= failing;
        if (again || failing && !container().disposed()) {
            schedule(urgent && !failing || !waiting.isEmpty() || container().disposed());
        } else if (container().disposed() && !delivering) {
            release();
        } else if (slot.needsSummary(copy, true)) {
            idleTimer = timers.schedule(IDLE_MILLIS, () -> {
                int before = copy.baseReplacements;
                compact(true);
                if (copy.baseReplacements != before) {
                    hooks.changed(true);
                }
            });
        }
        for (Outcome<Boolean> answer : answers) {
            if (failure == null) {
                answer.succeeded(true);
            } else {
                answer.failed(failure);
            }
        }
        report();
    }

    private void compact(boolean idle) {
        Container container = container();
        StoredSummary base = copy.base;
        int end = copy.end();
        boolean due = failing ? copy.messages.size() >= MAX_UNWRITTEN_MESSAGES
                : end > copy.start && slot.needsSummary(copy, idle);
        if (container.disposed() || fetching || !batches.isBetweenBatches() || base != null && !due) {
            return;
        }
        if (base != null && !StoredSummaries.canStartAt(copy, end)) {
            if (slot.recordBytes > MAX_RECORD_BYTES && container.connection.sends()) {
                container.connection.reconnect(Failure.temporary(0, "the store needs a state without sent edits"));
            }
        } else if (base == null || !StoredSummaries.summarize(container, copy,
                new SummaryBase(base.handle(), copy.start, base.tree())) && slot.recordBytes > fetchAtBytes) {
            fetching = true;
            fetchAtBytes = 2 * slot.recordBytes;
            StoredSummaries.fetch(container, copy, new Outcome<>() {
                @Override
                public void succeeded(Boolean done) {
                    fetchAtBytes = 0;
                    fetching = false;
                    hooks.changed(true);
                }

                @Override
                public void failed(Failure failure) {
                    fetching = false;
                    if (copy.base == null && !writing) {
                        List<Outcome<Boolean>> answers = waiting;
                        waiting = new ArrayList<>();
                        written(answers, failure);
                    }
                }
            });
        }
    }

    private void deliver() {
        BiConsumer<UnsentEdit, Outcome<Boolean>> listener = unsentListener;
        if (listener == null || delivering) {
            return;
        }
        Failure refused = refusal;
        if (refused != null && !copy.batches.isEmpty()) {
            // Without a listener they remain pending, and are sent if the document can be opened again.
            List<UnsentEdit> edits = new ArrayList<>();
            container().submissions.forEach(edit -> {
                if (!edit.automatic()) {
                    edits.add(UnsentEdit.of(edit, refused.message()));
                }
            });
            copy.addUnsent(edits);
            copy.replaceBatches(new ArrayList<>());
        }
        List<UnsentEdit> due = copy.unsent;
        if (due.isEmpty()) {
            return;
        }
        delivering = true;
        int[] received = {0};
        DeviceStore.inTurn(due, (edit, next) -> {
            try {
                listener.accept(edit, Outcome.then(next, done -> {
                    received[0]++;
                    next.succeeded(true);
                }));
            } catch (RuntimeException e) {
                container().events.failed(e);
                next.failed(Failure.permanent(0, "the listener has failed"));
            }
        }, DeviceStore.always(() -> {
            delivering = false;
            if (received[0] < due.size()) {
                // The others are delivered at the next opening, or to the next listener.
                unsentListener = null;
            }
            copy.replaceUnsent(Outbox.part(copy.unsent, received[0], copy.unsent.size()));
            hooks.changed(true);
        }));
    }

    private void report() {
        while (failureListener != null && !opening.failures.isEmpty()) {
            try {
                failureListener.on(opening.failures.remove(0));
            } catch (RuntimeException e) {
                container().events.failed(e);
            }
        }
    }

    private void release() {
        waiting.forEach(outcome -> outcome.failed(DeviceStore.CLEARED));
        waiting.clear();
        if (released) {
            return;
        }
        if (!helpers.isEmpty()) {
            helpers.get(0).whenClosed(this::release);
            return;
        }
        released = true;
        if (helped != null) {
            helped.helpers.remove(this);
        }
        opening.store.open.remove(hooks);
        slot.release();
        obsolete.forEach(StoreSlot::release);
        obsolete.clear();
        whenClosed.forEach(Runnable::run);
    }

    private final class Hooks implements StoredBatches.Owner, DeviceStore.Open {
        @Override
        public void changed(boolean now) {
            changed = true;
            schedule(now && (!failing || container().disposed()));
        }

        @Override
        public void conflict() {
            resolveConflict();
        }

        @Override
        public void onReplacement(Listener<? super Replacement> listener) {
            replacementListener = listener;
        }

        @Override
        public String key() {
            return slot.stream;
        }

        @Override
        public boolean isDirty() {
            return container().dirty() || !copy.unsent.isEmpty();
        }

        @Override
        public void whenStored(Outcome<Boolean> outcome) {
            StoredContainer.this.whenStored(outcome);
        }

        @Override
        public void cleared() {
            cleared = true;
            container().connection.close(DeviceStore.CLEARED);
        }
    }
}
