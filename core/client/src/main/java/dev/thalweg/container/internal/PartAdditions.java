package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.edits.InitialObjects;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks that a loaded document fits its schema, and adds the initial objects that it lacks if permitted. */
/*
 * Clients that add an object concurrently each attach a data store, and the first alias that is sequenced wins. Nobody can
 * edit the object before that, so the other data stores stay empty and no edit is lost. Each object has a batch of its
 * own, because a rule may accept one and reject another.
 */
public final class PartAdditions {
    private static final int UNPROCESSABLE = 422;
    /* A rejection can cause a new connection, which must not lead to the same rejection at once. */
    private static final int RETRY_MILLIS = 60_000;

    private final ContainerRuntime container;
    private final Subscription events;
    /* Null when the application has the container. */
    private @Nullable Outcome<? super ContainerRuntime> opening;
    private int attempts;
    /* The scopes with which objects were last submitted, or null if none were. */
    private @Nullable List<String> triedWith;
    private double triedAt;
    private boolean submitting;

    private PartAdditions(ContainerRuntime container, @Nullable Outcome<? super ContainerRuntime> opening,
            int attempts) {
        this.container = container;
        this.opening = opening;
        this.attempts = attempts;
        events = container.subscribe(this::on);
    }

    /**
     * Passes a container on when it has all initial objects, or when it is known that it cannot add the others now.
     * Closes it if it does not fit its schema.
     *
     * @param current whether it has just caught up with the service; otherwise another client may have added objects,
     *                and the container must be connecting
     */
    public static void complete(ContainerRuntime container, boolean current,
            Outcome<? super ContainerRuntime> outcome) {
        new PartAdditions(container, outcome, current ? container.services.options().loadAttempts() : 1)
                .advance(current);
    }

    /** Adds the missing objects of a container that replaces another one, as soon as that is possible. */
    public static void follow(ContainerRuntime container) {
        new PartAdditions(container, null, 0).advance(false);
    }

    private void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.Closed closed) {
            end(closed.failure());
        } else if (event instanceof ContainerEvent.Nacked nacked && nacked.nack().type() == Nack.Type.THROTTLING) {
            // An instance of the previous release may defer a part until the deployment has replaced it.
            attempts = Math.min(attempts, 2);
        } else if (event instanceof ContainerEvent.ReconnectScheduled scheduled && opening != null
                && --attempts <= 0) {
            end(!isOfOtherType(container.initial.missing()) ? null
                    : Failure.temporary(0, "document " + container.documentId() + " lacks the initial object "
                            + String.join(", ", container.initial.missing())
                            + ", which cannot be loaded without a connection: " + scheduled.reason().message()));
        } else if (connected() && !submitting
                && (opening != null || event instanceof ContainerEvent.ConnectionChanged)) {
            container.tasks.afterMessage(() -> advance(true));
        }
    }

    private boolean connected() {
        return container.connectionState() == ConnectionState.CONNECTED;
    }

    private void advance(boolean current) {
        List<String> missing = container.initial.missing();
        if (opening != null && !fits(missing, current)) {
            return;
        }
        if (!isOfOtherType(missing)) {
            missing.removeIf(
                    key -> !container.writable() || !WriteScopes.allowAdding(container.connection.scopes, key));
            if (connected()) {
                add(missing);
            }
        }
        // The application would take pending additions, also those of a client that has lost, for unsent edits.
        boolean adding = triedWith != null && container.writable() && container.dirty();
        if (!adding && (missing.isEmpty() || connected())) {
            end(null);
        }
    }

    /* Adding the objects would hide a wrong id or schema, and could not be undone. */
    private boolean isOfOtherType(List<String> missing) {
        return !missing.isEmpty() && missing.size() == container.state.schema.objects().size()
                && !container.state.schema.fitsAnyDocument() && !ReservedIds.isReserved(container.documentId());
    }

    /* Ends the opening unless the document fits the schema, as far as that is known. */
    private boolean fits(List<String> missing, boolean current) {
        try {
            for (Map.Entry<String, ChannelType<?>> wanted : container.state.schema.objects().entrySet()) {
                if (!missing.contains(wanted.getKey()) || current && isOfOtherType(missing)) {
                    container.initial.require(wanted.getKey(), wanted.getValue());
                }
            }
            return true;
        } catch (IllegalArgumentException e) {
            end(Failure.permanent(UNPROCESSABLE, "document " + container.documentId() + ": " + e.getMessage()
                    + "; it has " + String.join(", ", container.initial.present())));
            return false;
        }
    }

    private void add(List<String> keys) {
        double now = container.services.timers().now();
        if (container.readOnly() && isAdding() && !hasEdits()) {
            // The document was locked meanwhile. Its copy in this client must not look edited.
            container.withdrawals.discardAll();
        } else if (!keys.isEmpty() && (triedWith == null || !isAdding()
                && (!triedWith.equals(container.connection.scopes) || now - triedAt > RETRY_MILLIS))) {
            triedWith = container.connection.scopes;
            triedAt = now;
            submitting = true;
            try {
                keys.forEach(key -> container.submissions.batch(() -> submit(key)));
            } finally {
                submitting = false;
            }
        }
    }

    private void submit(String key) {
        String alias = InitialObjects.ALIAS + key;
        // Fluid's summarizers load every data store, and know no other package.
        String id = Creation.store(container, List.of("rootDO"), ContainerSchema.builder()
                .object(InitialObjects.CHANNEL_ID, Objects.requireNonNull(container.state.schema.objects().get(key)))
                .build())
                .path().substring(1);
        Objects.requireNonNull(container.stores.all().get(id)).addsPart = true;
        container.submissions.submit(new PendingOp.Alias(container.stores, alias, id,
                Creation.envelope("alias", JsonObject.builder().put("internalId", id).put("alias", alias).build())));
    }

    private boolean isAdding() {
        for (DataStore store : container.stores.all().values()) {
            if (store.addsPart && !store.attached()) {
                return true;
            }
        }
        return false;
    }

    private boolean hasEdits() {
        return container.submissions.hasEdits();
    }

    private void end(@Nullable Failure failure) {
        Outcome<? super ContainerRuntime> outcome = opening;
        opening = null;
        if (failure != null || container.initial.missing().isEmpty()) {
            events.cancel();
        }
        if (outcome != null && failure == null) {
            outcome.succeeded(container);
        } else if (outcome != null && failure != null) {
            container.connection.close(failure);
            outcome.failed(failure);
        }
    }
}
