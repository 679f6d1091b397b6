package dev.thalweg.jvm.internal.projection;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.internal.client.AbstractDocument;
import dev.thalweg.jvm.internal.client.DocumentOpener;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.internal.MigrationClients;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Applies a {@link Migration} to one document. Blocks. */
/*
 * The service refuses the batch of a migration if another client's edit follows its reference sequence number. A batch
 * that is sent again would have a later one, so an attempt closes its container at the first nack or lost connection.
 */
final class DocumentMigration<T> {
    private static final DocumentType<Container> ANY = DocumentType.of(ContainerSchema.builder().build());
    private static final int ATTEMPTS = 10;
    private static final long RETRY_MILLIS = 50;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    /** The document no longer exists. */
    static final class Deleted extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** Ends a transaction whose edits are not wanted. */
    private static final class Rollback extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Rollback() {
            super(null, null, false, false);
        }
    }

    private final Migration<T> migration;
    private final String id;
    private final DocumentOpener documents;

    DocumentMigration(Migration<T> migration, String id, DocumentOpener documents) {
        this.migration = migration;
        this.id = id;
        this.documents = documents;
    }

    /** Returns whether the document had to be changed. */
    boolean run() throws Deleted, ExecutionException, InterruptedException {
        for (int attempt = 1;; attempt++) {
            try {
                return migrate();
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof ServiceException refused && refused.failure().retryable())
                        || attempt == ATTEMPTS) {
                    throw e;
                }
                Thread.sleep(attempt * RETRY_MILLIS);
            }
        }
    }

    private boolean migrate() throws Deleted, ExecutionException, InterruptedException {
        boolean complete;
        // Most documents need nothing in a later pass. The service stores nothing for reading them.
        AtomicBoolean edited = new AtomicBoolean();
        try (SharedDocument<Container> stored = opened(documents.openLatest(id, ANY, () -> edited.set(true)))) {
            complete = stored.<Boolean>read(container -> succeeds(() -> migration.type().in(container)));
            if (complete && stored.<Boolean>read(container -> succeeds(() -> apply(container))) && !edited.get()) {
                return false;
            }
        }
        try (AbstractDocument<Container> document = opened(
                documents.openAs(id, DocumentType.of(migration.type().schema()),
                        migration.includesLocked() ? MigrationClients.OF_LOCKED : MigrationClients.OF_UNLOCKED))) {
            document.onUnsentEdit(edit -> {});
            document.<Boolean>future(answer -> whenConnected(document.value(), answer)).get();
            return document.<Boolean>future(answer -> edit(document.value(), answer)).get() || !complete;
        }
    }

    private static <D> D opened(CompletableFuture<D> opening) throws Deleted, ExecutionException, InterruptedException {
        try {
            return opening.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ServiceException refused && refused.failure().code() == NOT_FOUND) {
                throw new Deleted();
            }
            throw e;
        }
    }

    /*
     * A read-only document throws at each edit, which the function may catch. Any other exception is thrown again in the
     * writable one.
     */
    private static boolean succeeds(Runnable trial) {
        try {
            trial.run();
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    private void apply(Container container) {
        migration.function().migrate(documents.settings().tenantId(), id, migration.type().in(container));
    }

    private static void whenConnected(Container container, Outcome<Boolean> outcome) {
        if (container.connectionState() == ConnectionState.CONNECTED) {
            outcome.succeeded(true);
            return;
        }
        Subscription _ = container.subscribe(event -> {
            if (event instanceof ContainerEvent.ReconnectScheduled scheduled) {
                Failure cause = scheduled.reason();
                giveUp(container, new Failure(cause.code(), cause.message(), true, 0, cause.details()), outcome);
            } else if (container.connectionState() == ConnectionState.CONNECTED) {
                outcome.succeeded(true);
            }
        });
    }

    private void edit(Container container, Outcome<Boolean> outcome) {
        Failure obstacle = obstacle(container);
        if (obstacle != null) {
            giveUp(container, obstacle, outcome);
            return;
        }
        boolean changed = keptIf(container, () -> changes(container) && requireFinal(container));
        if (!container.dirty()) {
            outcome.succeeded(changed);
            return;
        }
        Subscription _ = container.subscribe(event -> {
            Failure failure = failure(event);
            if (failure != null && !container.disposed()) {
                giveUp(container, failure, outcome);
            } else if (event instanceof ContainerEvent.Saved) {
                outcome.succeeded(changed);
            }
        });
    }

    private static void giveUp(Container container, Failure failure, Outcome<Boolean> outcome) {
        outcome.failed(failure);
        container.dispose();
    }

    private static @Nullable Failure obstacle(Container container) {
        if (container.locked()) {
            return Reasons.documentLocked().permanent(FORBIDDEN);
        }
        if (container.readOnly()) {
            return Failure.permanent(FORBIDDEN, "The client may not edit the document");
        }
        if (container.connectionState() != ConnectionState.CONNECTED || container.dirty()) {
            return Failure.temporary(0, "The connection was lost, or the service has deferred a new part");
        }
        for (String part : container.initialObjects().keySet()) {
            if (!container.canEdit(part)) {
                return Failure.permanent(FORBIDDEN, "The part '" + part + "' was rejected, or may not be edited");
            }
        }
        return null;
    }

    private static @Nullable Failure failure(ContainerEvent event) {
        if (event instanceof ContainerEvent.Nacked nacked) {
            Nack nack = nacked.nack();
            String rejection = Rejections.reason(nack);
            return rejection == null ? Reason.of(nack.message(), nack.key()).temporary(nack.code())
                    : Failure.permanent(FORBIDDEN, "The edit was rejected: " + rejection);
        }
        return event instanceof ContainerEvent.ConnectionChanged lost && lost.state() == ConnectionState.DISCONNECTED
                ? Failure.temporary(0, "The connection was lost: " + lost.reason())
                : null;
    }

    /* After a failure or a later edit the function is called again, which must do no harm. */
    private boolean requireFinal(Container container) {
        var _ = keptIf(container, () -> {
            if (changes(container)) {
                throw new IllegalStateException("the function changes a document that it has migrated;"
                        + " it must check whether the document needs the change");
            }
            return false;
        });
        return true;
    }

    private boolean changes(Container container) {
        // The type gives trees their initial values, which is no change.
        T parts = migration.type().in(container);
        List<Object> before = content(container);
        migration.function().migrate(documents.settings().tenantId(), id, parts);
        return !content(container).equals(before);
    }

    private static List<Object> content(Container container) {
        List<Object> content = new ArrayList<>();
        container.observeObjects(object -> {
            content.add(PositionalKernel.comparable(object));
            if (object instanceof SharedTree tree && tree.initialized()) {
                content.add(tree.schema());
            }
        }).cancel();
        return content;
    }

    /* Runs a transaction, and rolls it back unless it returns true. */
    private static boolean keptIf(Container container, BooleanSupplier edits) {
        try {
            container.runTransaction(() -> {
                if (!edits.getAsBoolean()) {
                    throw new Rollback();
                }
            });
            return true;
        } catch (Rollback e) {
            return false;
        }
    }
}
