package dev.thalweg.container.internal.device;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.PartAdditions;
import dev.thalweg.container.internal.Replay;
import dev.thalweg.container.internal.StoredBatches;
import dev.thalweg.container.internal.connection.LogIdentity;
import dev.thalweg.container.internal.format.DocumentMetadata;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.StoreUser;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Opens a document from the slots of a store, or from the service if there is no usable one. */
final class StoredOpening {
    final DeviceStore store;
    final StoreUser user;
    /** The start of the names of the document's streams. */
    final String prefix;
    /** The same for the streams with its returned work. */
    private final String returnedPrefix;
    final String address;
    final ContainerServices services;
    final String documentId;
    final String key;
    final ContainerSchema schema;
    /** What went wrong with the store, to be reported when the document is open. */
    final List<Failure> failures = new ArrayList<>();
    /* The sequence number of the stored state whose container was last replaced before it had opened, or -1. */
    private int replacedAt = -1;
    /* How often that state may be found again, because the write of its replacement has failed. */
    private int retries = 2;

    StoredOpening(DeviceStore store, StoreUser user, DocumentUrl url, ContainerServices services,
            ContainerSchema schema) {
        this.user = user;
        this.store = store;
        this.services = services;
        this.schema = schema;
        documentId = url.documentId();
        address = url.endpoint().ordererUrl();
        key = DeviceStore.key("doc", url.endpoint().tenant(), documentId);
        prefix = DeviceStore.LOG + key + "/";
        returnedPrefix = DeviceStore.LOG + DeviceStore.key("returned", url.endpoint().tenant(), documentId) + "/";
    }

    /** Returns a slot that does not exist yet, without claiming it. */
    StoreSlot newSlot(boolean forReturnedWork) {
        return new StoreSlot(store,
                (forReturnedWork ? returnedPrefix : prefix) + services.ids().uuid().substring(0, 7), forReturnedWork);
    }

    /** Claims a slot for the document that does not exist yet. */
    void claimNewSlot(Consumer<StoreSlot> then) {
        StoreSlot slot = newSlot(false);
        slot.claim(false, () -> then.accept(slot));
    }

    /**
     * Reads the user's slots, and claims the free ones.
     *
     * @param all whether slots that are in use are read as well
     */
    void read(boolean all, Consumer<List<StoreSlot>> then) {
        List<StoreSlot> slots = new ArrayList<>();
        Outcome<Boolean> done = new Outcome<>() {
            @Override
            public void succeeded(Boolean complete) {
                select(slots, then);
            }

            @Override
            public void failed(Failure failure) {
                failures.add(failure);
                select(slots, then);
            }
        };
        DeviceStore.inTurn(List.of(prefix, returnedPrefix), (start, listed) -> store.journal.streams(start,
                Outcome.then(listed, streams -> DeviceStore.inTurn(streams,
                        (stream, next) -> read(stream, all, false, slots, next), listed))),
                done);
    }

    /* Releases the slots of other users, and passes on the rest. */
    private void select(List<StoreSlot> slots, Consumer<List<StoreSlot>> then) {
        List<JsonObject> owners = new ArrayList<>();
        for (StoreSlot slot : slots) {
            // Earlier releases have recorded the user only with the document, whose slots come first.
            owners.add(slot.state.user != null ? slot.state.user
                    : slot.forReturnedWork && !owners.isEmpty() ? owners.get(0) : slot.copy.user);
        }
        user.identify(owners, store, () -> {
            List<StoreSlot> own = new ArrayList<>();
            for (int i = 0; i < slots.size(); i++) {
                if (user.owns(owners.get(i))) {
                    own.add(slots.get(i));
                } else {
                    slots.get(i).release();
                }
            }
            then.accept(own);
        });
    }

    private void read(String stream, boolean all, boolean patient, List<StoreSlot> slots, Outcome<Boolean> next) {
        StoreSlot slot = new StoreSlot(store, stream, stream.startsWith(returnedPrefix));
        slot.claim(patient, () -> {
            if (!all && !slot.isClaimed()) {
                next.succeeded(true);
                return;
            }
            slot.read(new Outcome<>() {
                @Override
                public void succeeded(Boolean known) {
                    if (!known) {
                        failed(Failure.permanent(0, stream + " was written by a later version"));
                    } else if (slot.state.unsent && !slot.isClaimed() && !patient) {
                        // After a reload, the previous page may hold its lock for a moment longer.
                        read(stream, all, true, slots, next);
                    } else {
                        if (slot.state.unsent && services.client().mode() == ConnectionMode.READ) {
                            slot.release();
                        }
                        if (slot.damaged && slot.isClaimed()) {
                            failures.add(Failure.temporary(0, "a record of " + stream + " is damaged"));
                        }
                        slots.add(slot);
                        next.succeeded(true);
                    }
                }

                @Override
                public void failed(Failure failure) {
                    slot.release();
                    failures.add(failure);
                    next.succeeded(true);
                }
            });
        });
    }

    /** Opens the document; see {@link StoredContainer#open}. */
    void open(Consumer<Outcome<Container>> online, Outcome<StoredContainer> outcome) {
        read(true, slots -> {
            Outcome<StoredContainer> opened = new Outcome<>() {
                @Override
                public void succeeded(StoredContainer stored) {
                    outcome.succeeded(stored);
                }

                @Override
                public void failed(Failure failure) {
                    slots.forEach(StoreSlot::release);
                    outcome.failed(failure);
                }
            };
            for (StoreSlot slot : slots) {
                if (user.needsAllEdits() && withholds(slot.copy)) {
                    opened.failed(Failure.permanent(0, "this program cannot apply the stored edits of " + documentId));
                    return;
                }
            }
            DeviceStore.inTurn(slots, this::checkService, Outcome.then(opened, checked -> open(slots, online, opened)));
        });
    }

    private boolean withholds(StoredCopy copy) {
        Replay replay = copy.batches.isEmpty() ? null : replay(copy.upTo(copy.end()));
        if (replay != null) {
            replay.result().container.dispose();
        }
        return replay != null && replay.withholds();
    }

    /** Checks that a slot with another address has this document: the service has moved then. */
    void checkService(StoreSlot slot, Outcome<Boolean> outcome) {
        Failure foreign = slot.state.check(address, "");
        StoredSummary base = slot.copy.base;
        if (foreign == null || base == null) {
            outcome.succeeded(true);
        } else if (!slot.state.unsent) {
            slot.copy.abandon();
            outcome.succeeded(true);
        } else {
            services.service().open(documentId).latestSummary(Outcome.<@Nullable StoredSummary>then(outcome, latest -> {
                if (latest != null && same(base, latest)) {
                    outcome.succeeded(true);
                } else {
                    outcome.failed(Failure.permanent(foreign.code(), "the store has edits of document " + documentId
                            + " at " + slot.state.address + ", not " + address + ": use another store"));
                }
            }));
        }
    }

    private static boolean same(StoredSummary one, StoredSummary other) {
        try {
            DocumentMetadata metadata = new DocumentMetadata();
            metadata.load(LogIdentity.metadataOf(one));
            return metadata.sameDocument(LogIdentity.metadataOf(other));
        } catch (ProtocolException e) {
            return false;
        }
    }

    private void open(List<StoreSlot> slots, Consumer<Outcome<Container>> online, Outcome<StoredContainer> outcome) {
        StoredCopy newest = null;
        for (StoreSlot slot : slots) {
            if (slot.copy.base != null && (newest == null || slot.copy.end() > newest.end())) {
                newest = slot.copy;
            }
        }
        // The slots whose contents the opened document takes over. It continues in the first one.
        List<StoreSlot> taken = new ArrayList<>();
        Replay replay = null;
        for (StoreSlot slot : slots) {
            StoredCopy copy = slot.copy;
            if (!slot.isClaimed() || copy.batches.isEmpty() || newest == null || copy.base == null) {
                continue;
            }
            if (copy != newest && !copy.catchUp(newest)) {
                // It is sent separately, when there is a connection.
                slot.release();
            } else if (replay == null) {
                replay = replay(copy);
                if (replay != null) {
                    taken.add(slot);
                }
            } else if (merge(replay, taken.get(0).copy, copy)) {
                taken.add(slot);
            } else {
                slot.release();
            }
        }
        StoredCopy copy = replay != null ? taken.get(0).copy : withoutEdits(newest, slots, taken);
        if (replay == null && copy.base != null) {
            replay = replay(copy);
        }
        for (StoreSlot slot : slots) {
            if (slot.isClaimed() && !taken.contains(slot)) {
                slot.copy.abandon();
                copy.addUnsentOf(slot.copy);
                taken.add(slot);
            }
        }
        StoredBatches restored = replay == null ? null : replay.result();
        Consumer<StoreSlot> start = own -> {
            Outcome<Container> loaded = Outcome.then(new Outcome<Container>() {
                @Override
                public void succeeded(Container never) {}

                @Override
                public void failed(Failure failure) {
                    own.release();
                    Failure unusable = store.failure();
                    outcome.failed(unusable == null ? failure : new Failure(failure.code(), failure.message()
                            + "; the store cannot be opened: " + unusable.message(), failure.retryable(),
                            failure.retryAfterMillis()));
                }
            }, container -> outcome
                    .succeeded(new StoredContainer(this, own, taken, copy, ContainerRuntime.of(container), null)));
            if (restored == null) {
                online.accept(loaded);
                return;
            }
            int storedAt = copy.end();
            StoredContainer stored = new StoredContainer(this, own, taken, copy, restored.container, restored);
            restored.container.connect();
            PartAdditions.complete(restored.container, false, new Outcome<Container>() {
                @Override
                public void succeeded(Container container) {
                    outcome.succeeded(stored);
                }

                @Override
                public void failed(Failure failure) {
                    stored.whenClosed(() -> {
                        if (stored.container() == restored.container || storedAt <= replacedAt && retries-- <= 0) {
                            outcome.failed(failure);
                        } else {
                            // The container was replaced while it waited for its objects. The store has the new one.
                            replacedAt = storedAt;
                            open(online, outcome);
                        }
                    });
                }
            });
        };
        // Slots with returned work come last.
        if (taken.isEmpty() || taken.get(0).forReturnedWork) {
            claimNewSlot(start);
        } else {
            start.accept(taken.remove(0));
        }
    }

    /* Returns the newest state. If its slot is free, the document continues there, which saves writing it again. */
    private static StoredCopy withoutEdits(@Nullable StoredCopy newest, List<StoreSlot> slots, List<StoreSlot> taken) {
        for (StoreSlot slot : slots) {
            if (slot.copy == newest && slot.isClaimed()) {
                taken.add(slot);
                return slot.copy;
            }
        }
        StoredCopy copy = new StoredCopy();
        if (newest != null) {
            copy.replaceBase(newest.base, newest.start, newest.atStart);
            copy.messages.addAll(newest.messages);
            copy.readOnly = newest.readOnly;
            copy.scopes = newest.scopes;
            copy.user = newest.user;
            copy.listening = newest.listening;
        }
        return copy;
    }

    /** Builds the container of a copy. If that is impossible, its batches become unsent edits. */
    @Nullable
    Replay replay(StoredCopy copy) {
        StoredCopy before = copy.atLastEdit();
        List<@Nullable String> leftOut = copy.leftOut();
        try {
            Replay replay = new Replay(services, documentId, schema, copy);
            if (copy.leavesOutMoreThan(leftOut)) {
                copy.keep(before);
            }
            return replay;
        } catch (ProtocolException e) {
            failures.add(Failure.temporary(0, "the stored document " + documentId + " is damaged: " + e.getMessage()));
            copy.abandon();
            return null;
        }
    }

    private static boolean merge(Replay replay, StoredCopy copy, StoredCopy other) {
        StoredCopy before = other.atLastEdit();
        List<@Nullable String> leftOut = other.leftOut();
        try {
            replay.merge(other);
            other.kept.forEach(copy::keep);
            copy.addReturnedOf(other);
            if (other.leavesOutMoreThan(leftOut)) {
                copy.keep(before);
            }
            return true;
        } catch (ProtocolException e) {
            return false;
        }
    }
}
