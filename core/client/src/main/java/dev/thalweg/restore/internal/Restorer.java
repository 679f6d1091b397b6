package dev.thalweg.restore.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.internal.edits.EditTooLarge;
import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.SimulatedEdit;
import dev.thalweg.container.internal.work.RejectedEdits;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.internal.Reasons;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client that connects to restore an earlier state, and then disconnects. The service cannot tell it from the user's
 * other clients, so rules, limited tokens, locks and the history treat its batch like any other edit. It
 * makes a second batch only if a concurrent edit has cancelled a part of the first.
 */
public final class Restorer {
    /** The type of its client. */
    public static final String CLIENT_TYPE = RestoreClient.TYPE;

    /** The stored messages after the earlier state. */
    @FunctionalInterface
    public interface Log {
        /** Returns what has become of the earlier state up to a sequence number. An exception ends the restore. */
        Lineage follow(int sequenceNumber) throws Exception;

        /** Called before that if the present state needs the messages: a tree may have been added since. */
        default void require() throws Exception {}

        /** Returns whether such an exception says that the earlier state has been deleted. */
        default boolean isGone(Exception failure) {
            return false;
        }
    }

    /** Tells whether a restore would still do what its user has seen in a preview. */
    @FunctionalInterface
    public interface Confirmation {
        /** Answers that for the state at a sequence number. An exception ends the restore. */
        boolean holdsAt(int sequenceNumber) throws Exception;
    }

    /**
     * What to restore.
     *
     * @param earlier the state to restore; it is not changed
     * @param parts   the names of the parts to restore, or null for all but comments
     * @param only    the place to restore in the one part, or null for whole parts
     * @param revert  if it is not null, it makes the edits, and the earlier state has only what they bring back
     */
    public record Request(String documentId, ContainerReplica earlier, Log log, @Nullable List<String> parts,
            @Nullable Selection only, @Nullable Revert revert, LinkedParts link, Confirmation confirmation) {
        /** Creates one for whole parts of a document without a link. */
        public Request(String documentId, ContainerReplica earlier, Log log, @Nullable List<String> parts) {
            this(documentId, earlier, log, parts, null, null, LinkedParts.NONE, sequenceNumber -> true);
        }

        /** Returns the same with another confirmation. */
        public Request confirmedBy(Confirmation other) {
            return new Request(documentId, earlier, log, parts, only, revert, link, other);
        }

        /** Makes its edits in a draft of the present state, and returns what they leave out. */
        public List<Reason> simulate(SimulatedEdit present, Lineage lineage) {
            requireParts(present.container());
            return Structures.simulate(this, present, lineage);
        }

        private void requireParts(Container present) {
            Set<String> names = Structures.names(earlier, present);
            for (String part : parts == null ? List.<String>of() : parts) {
                if (!names.contains(part)) {
                    throw new RestoreRefused(400, "The document has no part '" + part + "'; it has " + names);
                }
            }
        }

        /* Other clients no longer undo the edits that it reverts. The undo of a removal would double an element. */
        private Client announce(Client client) {
            int point = earlier.sequenceNumber();
            if (revert != null) {
                return revert.announce(client);
            } else if (only == null) {
                return RestoreClient.of(client, point);
            } else if (only.path().isEmpty() || only.in(earlier.container()) instanceof SharedString) {
                return RestoreClient.single(client, point, 0);
            }
            // The first message is a join, so the point 0 can stand for 1.
            return RestoreClient.single(client, point, only.endsWithIndex() ? point + 1 : Math.max(1, point));
        }
    }

    private final Request request;
    private final Container container;
    private final Timers timers;
    private final Turn turn;
    private final Consumer<Exception> errors;
    private final Outcome<JsonObject> outcome;
    private final List<BooleanSupplier> cancellations = new ArrayList<>();
    private boolean cancelled;
    /* Whether the latest edit was stored. It is still pending then if a change of a schema has overtaken it. */
    private boolean stored;
    /* Whether any edit was stored. */
    private boolean changed;
    private @Nullable List<Reason> omitted;
    private int sequenceNumber;
    private boolean started;
    private boolean attached;
    private boolean done;

    private Restorer(Request request, Container container, Timers timers, Consumer<Exception> errors,
            Outcome<JsonObject> outcome) {
        this.request = request;
        this.container = container;
        this.timers = timers;
        this.errors = errors;
        this.outcome = outcome;
        turn = new Turn(container);
    }

    /**
     * Restores a document.
     *
     * @param services     those of a client of the user that knows all data structures and writes no summaries
     * @param limitMillis the time after which it gives up, though not before the document is loaded
     * @param errors       receives an unexpected exception, before the outcome fails with code 500
     * @param outcome      receives the response of the route. It fails with code 400 for an unknown part, 403 if the
     *                     edit is rejected or the document is locked, 409 if the confirmation no longer holds, 413 if the
     *                     edit is too large, and 503 if it has not been acknowledged in time
     */
    public static void run(ContainerServices services, Request request, double limitMillis,
            Consumer<Exception> errors, Outcome<JsonObject> outcome) {
        Timers timers = services.timers();
        double end = timers.now() + limitMillis;
        ContainerServices announced = services.withClient(request.announce(services.client()));
        Container.load(announced, request.documentId(), ContainerSchema.builder().build(), Outcome.then(outcome,
                container -> new Restorer(request, container, timers, errors, outcome).start(end - timers.now(),
                        () -> run(services, request, end - timers.now(), errors, outcome))));
    }

    /** Returns whether a present state needs {@link Log#require}. */
    public static boolean needsLog(Container present) {
        return present.initialObjects().values().stream().anyMatch(part -> part instanceof SharedTree);
    }

    private void start(double limitMillis, Runnable again) {
        Subscription limit = timers.schedule(Math.max(0, limitMillis), () -> fail(Failure.temporary(503, omitted == null
                ? "The restore could not begin in time; repeat it"
                : "The restore was not stored in time. It may still take effect; look at the history")));
        container.onRejectedEdit(rejected -> rejected(rejected, again));
        container.onEditRefused(refused -> fail(Failure.permanent(409,
                "The schema of a tree has changed meanwhile, so that tree was not restored")));
        container.onReadOnlyChanged(readOnly -> timers.schedule(0, this::advance));
        container.subscribe(event -> {
            if (event instanceof ContainerEvent.Closed closed) {
                limit.cancel();
                // An erasure can delete the messages that this client needs, and yet keep the point.
                fail(closed.failure().code() != 410 ? closed.failure()
                        : Failure.temporary(503, "The history was shortened during the restore; repeat it"));
            } else if (event instanceof ContainerEvent.Sequenced sequenced && sequenced.local()
                    && sequenced.message().type() == MessageType.OP) {
                sequenceNumber = sequenced.message().sequenceNumber();
                stored = true;
                changed = true;
                cancelled = cancellations.stream().anyMatch(BooleanSupplier::getAsBoolean);
            } else if (event instanceof ContainerEvent.Sequenced && container.dirty() && turn.isLost()) {
                lost(again);
            } else if (event instanceof ContainerEvent.ConnectionChanged || event instanceof ContainerEvent.Saved
                    || event instanceof ContainerEvent.QuorumChanged) {
                if (event instanceof ContainerEvent.ConnectionChanged connection
                        && connection.state() == ConnectionState.CONNECTED && omitted != null) {
                    turn.sending();
                }
                // Outside of the message that is being processed.
                timers.schedule(0, this::advance);
            }
        });
        timers.schedule(0, this::advance);
    }

    private void rejected(RejectedEdit edit, Runnable again) {
        if (!done && String.valueOf(edit.code()).startsWith("late-") && edit.field() == null) {
            // Another user has just edited what it removes.
            repeat(again);
        } else {
            fail(RejectedEdits.rejection(edit).cause().at(edit.field()).permanent(403));
        }
    }

    private void lost(Runnable again) {
        if (turn.hasOthers()) {
            fail(Failure.temporary(503, "The restore was not stored, and another one has begun; repeat it"));
        } else if (!done && !stored) {
            repeat(again);
        }
    }

    private void repeat(Runnable again) {
        done = true;
        container.dispose();
        again.run();
    }

    private void advance() {
        if (done) {
            return;
        }
        if (omitted != null && !container.dirty() && !cancelled) {
            done = true;
            container.dispose();
            outcome.succeeded(Omissions
                    .put(JsonObject.builder().put("sequenceNumber", sequenceNumber),
                            changed ? request.link().written(omitted) : omitted)
                    .putIfPresent("unchanged", changed ? null : JsonValue.of(true)).build());
        } else if (container.connectionState() != ConnectionState.CONNECTED) {
            // Until then, a batch that was sent may turn out to be stored.
            return;
        } else if (container.readOnly()) {
            fail(refusal());
        } else if (!started) {
            started = true;
            try {
                request.requireParts(container);
            } catch (RestoreRefused e) {
                fail(e);
                return;
            }
            attach(new ArrayDeque<>(request.earlier().parts().removedAttachments(container)));
        } else if (attached && (omitted == null || cancelled && !container.dirty()) && turn.isReached()) {
            edit();
        }
    }

    /* The service accepts a handle only after its attachment. If the restore fails, nothing refers to them. */
    private void attach(ArrayDeque<Handle> attachments) {
        if (done) {
            return;
        }
        if (attachments.isEmpty()) {
            attached = true;
            advance();
            return;
        }
        request.earlier().parts().attachAgain(attachments.remove(), container, new Outcome<>() {
            @Override
            public void succeeded(Handle handle) {
                timers.schedule(0, () -> attach(attachments));
            }

            @Override
            public void failed(Failure failure) {
                if (failure.code() == 404) {
                    // The result names it.
                    timers.schedule(0, () -> attach(attachments));
                } else {
                    fail(failure);
                }
            }
        });
    }

    private void edit() {
        sequenceNumber = container.sequenceNumber();
        turn.sending();
        stored = false;
        cancelled = false;
        cancellations.clear();
        try {
            if (needsLog(container)) {
                request.log().require();
            }
            Lineage lineage = request.log().follow(sequenceNumber);
            if (!changed && !request.confirmation().holdsAt(sequenceNumber)) {
                throw new RestoreRefused(409, "The document has changed since the preview, so nothing was restored");
            }
            Set<Reason> all = new LinkedHashSet<>(omitted == null ? List.of() : omitted);
            all.addAll(container.runTransaction(
                    () -> Structures.restore(request, container, lineage, cancellations)));
            omitted = List.copyOf(all);
            RestoreMemory.of(request.earlier()).edited();
        } catch (EditTooLarge e) {
            fail(RestoreRefused.of(e));
            return;
        } catch (RestoreRefused e) {
            fail(e);
            return;
        } catch (Exception e) {
            if (request.log().isGone(e)) {
                fail(Failure.permanent(410, String.valueOf(e.getMessage())));
                return;
            }
            errors.accept(e);
            fail(Failure.permanent(500, "The restore has failed: " + e));
            return;
        }
        container.flush();
        advance();
    }

    private Failure refusal() {
        return (container.locked() ? Reasons.documentLocked() : Reasons.documentForbidden()).permanent(403);
    }

    private void fail(RestoreRefused refused) {
        fail(refused.failure());
    }

    private void fail(Failure failure) {
        if (!done) {
            done = true;
            container.dispose();
            outcome.failed(failure);
        }
    }
}
