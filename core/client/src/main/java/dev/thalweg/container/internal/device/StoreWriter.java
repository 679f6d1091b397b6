package dev.thalweg.container.internal.device;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.StoredSummaries;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.internal.DeviceStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides when the copy of a {@link StoredContainer} is written to its slot, and when it gets a new summary. */
final class StoreWriter {
    /** For how long changes are collected unless a caller waits for them, in milliseconds. */
    private static final double COLLECT_MILLIS = 250;
    private static final double IDLE_MILLIS = 1_000;
    private static final double RETRY_MILLIS = 2_000;
    /** From this size on, a client that always has pending edits reconnects, so that the records can be replaced. */
    private static final double MAX_RECORD_BYTES = 16 << 20;
    /** While the store fails, messages are replaced by a summary from this number on, because they are in memory. */
    private static final int MAX_UNWRITTEN_MESSAGES = 10_000;

    final ReturnedSlot returned;
    StoreObserver observer = failed -> {};
    private final StoredContainer owner;
    private final StoredOpening opening;
    private final StoredCopy copy;
    private final Timers timers;
    private StoreSlot slot;
    /* Slots to delete as soon as this one has their contents. */
    private final List<StoreSlot> obsolete;

    private List<Outcome<Boolean>> waiting = new ArrayList<>();
    private @Nullable Subscription timer;
    private @Nullable Subscription idleTimer;
    private boolean urgent;
    /* Whether the copy has changed since the start of the last write, or that write has failed. */
    private boolean changed;
    /* Whether it has changed since it was last written ahead. */
    private boolean changedAhead;
    private boolean writing;
    private boolean failing;
    private boolean stopped;
    private int holds;
    /* Whether a summary is being loaded from the service, and from which size of the records on that is tried again. */
    private boolean fetching;
    private double fetchAtBytes;

    StoreWriter(StoredContainer owner, StoreSlot slot, List<StoreSlot> obsolete) {
        this.owner = owner;
        this.slot = slot;
        this.obsolete = obsolete;
        returned = new ReturnedSlot(owner, obsolete);
        opening = owner.opening;
        copy = owner.copy;
        timers = opening.services.timers();
    }

    StoreSlot slot() {
        return slot;
    }

    /** Returns whether the last write has failed, and the store is still in use. */
    boolean isFailing() {
        return failing && !stopped;
    }

    boolean isStopped() {
        return stopped;
    }

    /** Writes nothing any more, because the slot is deleted or belongs to another container. */
    void stop() {
        stopped = true;
    }

    /** Notes that the copy has changed, and writes it soon or now. */
    void changed(boolean now) {
        changed = true;
        schedule(now && (!failing || owner.container().disposed()));
        if (opening.store.ending && !changedAhead) {
            timers.afterTurn(this::writeAhead);
        }
        changedAhead = true;
    }

    /** Saves the copy without waiting for the journal, because the program is about to end. */
    void writeAhead() {
        owner.update();
        if (changedAhead && (changed || writing) && !stopped && !owner.isReleased() && copy.base != null) {
            returned.writeAhead();
            describe();
            slot.writeAhead(copy);
        }
        changedAhead = false;
        if (!stopped && !owner.isReleased()) {
            // A page can return after another one has taken its slot. Only an ordinary write notices that.
            changed = true;
            schedule(false);
        }
    }

    /** Deletes another slot, which must be claimed, after the next write. */
    void replace(StoreSlot other) {
        obsolete.add(other);
        changed(true);
    }

    /** Starts no write until a task has run its argument. */
    void hold(Consumer<Runnable> task) {
        holds++;
        task.accept(() -> {
            holds--;
            changed = true;
            schedule(true);
        });
    }

    /** Reports when the slot has what the copy has now, or that the store has failed. */
    void whenStored(Outcome<Boolean> outcome) {
        if (stopped) {
            outcome.failed(DeviceStore.CLEARED);
        } else if (!changed && !writing) {
            outcome.succeeded(true);
        } else {
            waiting.add(outcome);
            schedule(true);
        }
    }

    /** Lets other clients claim the slots. */
    void release() {
        slot.release();
        returned.release();
        obsolete.forEach(StoreSlot::release);
        obsolete.clear();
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
            if (holds == 0) {
                write();
            }
        });
    }

    private void write() {
        writing = true;
        owner.prepare();
        if (stopped) {
            writing = false;
            finish();
            return;
        }
        compact(false);
        // A listener may have discarded the edits during the preparation.
        if (holds > 0 || copy.base == null && fetching && !owner.container().disposed()) {
            writing = false;
            return;
        }
        List<Outcome<Boolean>> answers = takeWaiting();
        List<StoreSlot> replaced = List.copyOf(obsolete);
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
                if (failure.code() != Journal.STALE || owner.isReleased() || stopped) {
                    written(answers, failure);
                    return;
                }
                // Another client has taken the slot, or the store was deleted.
                slot.release();
                opening.claimNewSlot(fresh -> {
                    slot = fresh;
                    write(this);
                });
            }
        };
        if (owner.isWithdrawn()) {
            stopped = true;
            owner.blobs.retain(List.of(), () -> returned.delete(() -> slot.delete(() -> done.succeeded(true))));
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
        // After a crash between the two writes, work is returned twice instead of never. No message may come between them.
        slot.resolveDoubt(outcome, () -> returned.write(Outcome.then(outcome, kept -> {
            describe();
            if (copy.base == null) {
                outcome.failed(Failure.temporary(0, "there is no summary that this program can continue from"));
            } else {
                slot.write(copy, outcome);
            }
        })));
    }

    private void describe() {
        Connection connection = owner.container().connection;
        copy.readOnly = connection.readOnly();
        copy.user = connection.user;
        copy.scopes = copy.readOnly || Scopes.contain(connection.scopes, Scopes.WRITE) ? List.of() : connection.scopes;
        slot.state.address = opening.address;
        slot.state.assign(opening.user);
    }

    private void written(List<Outcome<Boolean>> answers, @Nullable Failure cause) {
        writing = false;
        Failure failure = cause == null ? null : Failure.temporary(cause.code(), "document " + opening.documentId
                + " cannot be stored in " + opening.store.place + ": " + cause.message());
        if (failure != null && !failing) {
            opening.failures.add(failure);
            // The store may be full. Unlike edits, these can be downloaded again.
            owner.blobs.retain(List.of(), () -> {});
        }
        failing = failure != null;
        observer.written(failing);
        boolean again = changed || !waiting.isEmpty();
        boolean closed = owner.container().disposed();
        changed |= failing;
        if (again || failing && !closed) {
            schedule(urgent && !failing || !waiting.isEmpty() || closed);
        } else if (owner.isFinished()) {
            finish();
        } else if (slot.needsSummary(copy, true)) {
            idleTimer = timers.schedule(IDLE_MILLIS, () -> {
                int before = copy.baseReplacements;
                compact(true);
                if (copy.baseReplacements != before) {
                    changed(true);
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
        owner.report();
    }

    private void finish() {
        takeWaiting().forEach(outcome -> outcome.failed(DeviceStore.CLEARED));
        owner.release();
    }

    private List<Outcome<Boolean>> takeWaiting() {
        List<Outcome<Boolean>> answers = waiting;
        waiting = new ArrayList<>();
        return answers;
    }

    private void compact(boolean idle) {
        ContainerRuntime container = owner.container();
        StoredSummary base = copy.base;
        int end = copy.end();
        boolean due = failing ? copy.messages.size() >= MAX_UNWRITTEN_MESSAGES
                : end > copy.start && slot.needsSummary(copy, idle);
        if (container.disposed() || fetching || !owner.batches().isBetweenBatches() || base != null && !due) {
            return;
        }
        if (base != null && !StoredSummaries.canStartAt(copy, end)) {
            if (slot.recordBytes > MAX_RECORD_BYTES && container.connection.sends()) {
                container.connection.reconnect(Failure.temporary(0, "the store needs a state without sent edits"));
            }
        } else if (base == null || !StoredSummaries.summarize(container, copy,
                new SummaryBase(base.handle(), copy.start, base.tree())) && slot.recordBytes > fetchAtBytes) {
            fetchSummary(container);
        }
    }

    private void fetchSummary(ContainerRuntime container) {
        fetching = true;
        fetchAtBytes = 2 * slot.recordBytes;
        StoredSummaries.fetch(container, copy, new Outcome<>() {
            @Override
            public void succeeded(Boolean done) {
                fetchAtBytes = 0;
                fetching = false;
                changed(true);
            }

            @Override
            public void failed(Failure failure) {
                fetching = false;
                if (copy.base == null && !writing) {
                    written(takeWaiting(), failure);
                }
            }
        });
    }
}
