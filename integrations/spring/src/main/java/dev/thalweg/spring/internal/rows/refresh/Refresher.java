package dev.thalweg.spring.internal.rows.refresh;

import dev.thalweg.container.Container;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.SummaryResult;
import dev.thalweg.server.internal.session.WriteThrough;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.StoredLock;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.LinkedTables;
import dev.thalweg.spring.internal.rows.LinkedTree;
import dev.thalweg.spring.internal.rows.OpenForm;
import dev.thalweg.spring.internal.rows.UnlinkedValues;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.text.LinkedTexts;
import dev.thalweg.spring.internal.rows.text.TextColumns;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Creates the documents of one link, and copies their rows into them. Its methods block. Thread-safe. */
public final class Refresher {
    /** How a refresh has ended. */
    public sealed interface Result {}

    /** The document has shown these rows at some time during the call. An edit would damage the uneditable texts. */
    public record Current(Row rows, Set<String> uneditable) implements Result {}

    /** The root does not exist. */
    public record Missing() implements Result {}

    /** The document is locked, is being edited all the time, is owned by a release with another record, or does not exist. */
    public record Skipped() implements Result {}

    private enum State {
        MISSING, LOCKED, EDITABLE
    }

    /** The reason with which the owner of a document rejects a refresh that does not fit its own record. */
    public static final Reason OTHER_RECORD = Reason.of(
            "The owner of this document has another version of its record", "reasonFormChanged");

    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    /* Users can add names to a schema. */
    private static final int MAX_LOGGED = 100;
    private static final JsonObject USER = JsonObject.builder().put("id", "thalweg#database").put("name", "Database")
            .build();
    private static final int MAX_ATTEMPTS = 3;
    private static final int LEAVE_ATTEMPTS = 20;
    private static final int LEAVE_MILLIS = 25;
    private static final int WAIT_SECONDS = 15;

    private final EmbeddedService service;
    private final LinkedTree tree;
    private final LinkedTables tables;
    private final UnlinkedValues unlinked;
    private final BooleanSupplier alone;
    private final Predicate<DocumentKey> owned;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /**
     * @param alone tells whether no other release runs
     * @param owned tells whether this instance has loaded a document
     */
    public Refresher(EmbeddedService service, LinkedTree tree, LinkedTables tables, BooleanSupplier alone,
            Predicate<DocumentKey> owned) {
        this.service = service;
        this.alone = alone;
        this.owned = owned;
        this.tree = tree;
        this.tables = tables;
        unlinked = new UnlinkedValues(tree, tables.root);
    }

    /* A client that is kept would have to follow the suspension and deletion of its tenant. */
    public ThalwegClient client(DocumentKey document) {
        try {
            return service.client(new DocumentAccess(document.tenantId(), USER,
                    List.of(Scopes.READ, Scopes.WRITE, Scopes.SUMMARY_WRITE, Scopes.MANAGE, WriteThrough.REFRESH,
                            tree.texts.scope.scope())));
        } catch (IllegalStateException stopping) {
            throw unavailable(stopping);
        }
    }

    /** @param opens whether the document is about to be opened, and so is created if it is missing */
    public Result refresh(OpenForm form, boolean opens) {
        DocumentKey document = form.document();
        if (!tables.hasKey(document)) {
            return new Missing();
        }
        State state = state(document);
        if (state != State.EDITABLE) {
            return !opens ? new Skipped()
                    : state == State.LOCKED ? openLocked(document) : create(document, form.texts());
        }
        try (ThalwegClient client = client(document)) {
            Result result = mergeRepeatedly(client, form);
            if (!(result instanceof Skipped) || opens || tables.root.texts.isEmpty()) {
                return result;
            }
            return form.refreshUrgently(() -> mergeRepeatedly(client, form));
        }
    }

    /** Refreshes a document, and removes its {@link UnlinkedValues}. Returns false if it does not exist. */
    public boolean removeUnlinked(OpenForm form, List<String> texts) {
        DocumentKey document = form.document();
        State state = tables.hasKey(document) ? state(document) : State.MISSING;
        if (state == State.MISSING) {
            return false;
        } else if (state == State.LOCKED) {
            throw new ServiceException(Failure.permanent(409, document + " is locked: unlock it first"));
        }
        try (ThalwegClient client = client(document)) {
            return switch (form.refreshUrgently(
                    () -> mergeRepeatedly(client, form,
                            (container, rows) -> unlinked.remove(container, rows, texts)))) {
                case Current current -> true;
                case Missing missing -> removeWithoutRow(client, document, texts);
                case Skipped skipped -> throw new ServiceException(Failure.temporary(503,
                        document + " is being edited, or is open at an instance of another release: try again"));
            };
        }
    }

    private boolean removeWithoutRow(ThalwegClient client, DocumentKey document, List<String> texts) {
        try (Draft<Container> draft = waitFor(client.draft(document.documentId(), tree.documents))) {
            if (!draft.read(container -> unlinked.describe(container).isEmpty() || tree.changes(container).isEmpty())) {
                throw new ServiceException(Failure.permanent(409,
                        "The row of " + document
                                + " is gone, and the record cannot read its form: call deleteDocument"));
            }
            draft.edit(container -> {
                unlinked.remove(container, null, texts);
                unlinked.remove(container, null, unlinked.formerTexts(container));
            });
            waitFor(draft.mergeIfUnchanged());
            return true;
        }
    }

    public boolean isAlone() {
        return alone.getAsBoolean();
    }

    /** Returns whether a refresh has nothing to mark or to remove, now or when another release has stopped. */
    boolean isSettled(Container container) {
        return !unlinked.hasRemovable(container)
                && (tree.marks.isCurrent(container, true) || !isAlone() && tree.marks.isCurrent(container, false));
    }

    /** Returns whether a document exists and is not locked. */
    public boolean canRefresh(DocumentKey document) {
        return state(document) == State.EDITABLE;
    }

    private State state(DocumentKey document) {
        try {
            DocumentStore.Header header = ServerAccess.replicas(service.server()).store().header(document);
            return header == null ? State.MISSING : StoredLock.of(header).locked() ? State.LOCKED : State.EDITABLE;
        } catch (StoreException | ProtocolException e) {
            throw unavailable(e);
        }
    }

    /* It still gets tokens, because its texts, comments and history can be read. */
    private Result openLocked(DocumentKey document) {
        if (load(document) == null) {
            return new Missing();
        }
        try (ThalwegClient client = client(document);
                Draft<Container> draft = waitFor(client.draft(document.documentId(), tree.documents))) {
            log(Level.WARNING, document, draft.read(tree::changes),
                    "is locked, so its form cannot be rebuilt until it is unlocked");
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot compare the locked document " + document + " with its record", e);
        }
        return new Skipped();
    }

    /* All documents of a link usually have the same changes, so only the first one is named. */
    private void log(Level level, DocumentKey document, List<String> changes, String consequence) {
        for (String change : changes) {
            if (isFirst(change + consequence)) {
                LOG.log(level, "The record has changed since " + document + " was opened: " + change
                        + ". This document, like each with that change, " + consequence);
            }
        }
    }

    /** Warns of the texts that no refresh removes. */
    void warnOfUnlinked(DocumentKey document, Container container) {
        List<String> removable = unlinked.formerTexts(container);
        for (String text : unlinked.texts(container)) {
            if (!removable.contains(text) && isFirst("stays: " + text)) {
                LOG.log(Level.WARNING, document + " still has the text " + text
                        + ", which this release does not declare,"
                        + " and of which no column may have a copy. Everyone who opens such a document gets it. If it is"
                        + " secret, pass its name to RowLink.eraseHistory");
            }
        }
    }

    private void warnOfOrdinary(DocumentKey document, Container container) {
        for (String text : tree.marks.onlyDeclared(container)) {
            if (isFirst("ordinary: " + text)) {
                LOG.log(Level.WARNING, "The text " + text + " of " + document
                        + " has been linked, and this release only"
                        + " declares it. So the words that users type into it reach no column. Unless it is meant to be an"
                        + " ordinary text, take it out of the type, too");
            }
        }
    }

    /* After a roll-back, this also concerns values that have been erased before. */
    private void removed(DocumentKey document, List<String> values) {
        for (String value : values) {
            if (isFirst("removed: " + value)) {
                LOG.log(Level.WARNING, document + " no longer has " + value + ", which this release does not link. The"
                        + " history of such a document still has it. If it is secret, call RowLink.eraseHistory");
            }
        }
        if (!values.isEmpty() && owned.test(document)) {
            summarize(document);
        }
    }

    /*
     * Pages download the latest summary, which has removed values until all writers have seen the removal. So this waits
     * for the refresh's own client to leave. While users are editing, and at another owner, the next usual summary does it.
     */
    private void summarize(DocumentKey document) {
        try {
            for (int attempt = 0; attempt < LEAVE_ATTEMPTS && !waitFor(ServerAccess.run(service.server(), document,
                    open -> !open.hasWriters() && open.summarize() instanceof SummaryResult.Written)); attempt++) {
                Thread.sleep(LEAVE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "The summary of " + document + " is written later", e);
        }
    }

    private boolean isFirst(String message) {
        return logged.size() < MAX_LOGGED && logged.add(message);
    }

    private Result mergeRepeatedly(ThalwegClient client, OpenForm form) {
        return mergeRepeatedly(client, form, (container, rows) -> {});
    }

    /** @param removal edits the draft before it gets the rows */
    private Result mergeRepeatedly(ThalwegClient client, OpenForm form, BiConsumer<Container, Row> removal) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return merge(client, form, removal);
            } catch (ServiceException e) {
                if (Objects.equals(e.failure().key(), OTHER_RECORD.key())) {
                    break;
                } else if (e.failure().code() != 409) {
                    throw e;
                }
            }
        }
        return new Skipped();
    }

    private Result create(DocumentKey document, TextColumns known) {
        Row rows = load(document);
        if (rows == null) {
            return new Missing();
        }
        Object record = tree.record(rows);
        AtomicReference<Result> result = new AtomicReference<>(new Skipped());
        try (ThalwegClient client = client(document)) {
            waitFor(client.open(document.documentId(), tree.documents, created -> {
                tree.initialize(created, record);
                LinkedTexts.Updated texts = tree.texts.update(created, rows, known);
                tree.marks.update(created, true, texts.withMarkup());
                result.set(new Current(rows, texts.uneditable()));
            })).close();
        }
        return Objects.requireNonNull(result.get());
    }

    /* The draft comes first: the rows then have all its edits, and any later edit makes the merge fail. */
    private Result merge(ThalwegClient client, OpenForm form, BiConsumer<Container, Row> removal) {
        DocumentKey document = form.document();
        try (Draft<Container> draft = waitFor(client.draft(document.documentId(), tree.documents))) {
            Row rows = load(document);
            if (rows == null) {
                return new Missing();
            }
            Set<String> uneditable = new HashSet<>();
            List<String> changes = new ArrayList<>();
            List<String> removed = new ArrayList<>();
            boolean isAlone = isAlone();
            draft.edit(container -> {
                removed.addAll(unlinked.describe(container));
                removal.accept(container, rows);
                if (isAlone && !removed.isEmpty()) {
                    changes.addAll(tree.changes(container));
                    unlinked.remove(container, rows, unlinked.formerTexts(container));
                }
                DerivedValues.update(tree, container, rows, form.normalized());
                changes.addAll(tree.update(container, rows));
                LinkedTexts.Updated texts = tree.texts.update(container, rows, form.texts());
                uneditable.addAll(texts.uneditable());
                warnOfOrdinary(document, container);
                tree.marks.update(container, isAlone, texts.withMarkup());
                removed.removeAll(unlinked.describe(container));
                warnOfUnlinked(document, container);
            });
            if (draft.isDirty()) {
                // A tenant with a full quota must not occupy the threads that all share.
                Subscription _ = draft.onDeferredEdit(deferred -> {
                    if (deferred != null) {
                        deferred.discard();
                    }
                });
                // The merge fails with the same reason, which would otherwise be logged for each token of a deployment.
                Subscription _ = draft.onRejectedEdit(rejected -> {});
                waitFor(draft.mergeIfUnchanged());
            }
            log(Level.INFO, document, changes, "gets a new form from its row");
            removed(document, removed);
            return new Current(rows, uneditable);
        }
    }

    private @Nullable Row load(DocumentKey document) {
        return tables.load(List.of(document)).get(document);
    }

    /** Makes the forms of a document ask for new tokens, and so learn their rights or why they have none. Takes up to a second. */
    void closeForms(DocumentKey document) throws ServerException {
        service.server().revokeDocument(document.tenantId(), document.documentId());
    }

    public void delete(DocumentKey document) {
        try (ThalwegClient client = client(document)) {
            waitFor(client.delete(document.documentId()).thenApply(done -> true));
        } catch (ServiceException e) {
            if (e.failure().code() != 404) {
                throw e;
            }
        }
        tables.deleteKeys(document);
    }

    public static <T> T waitFor(CompletableFuture<T> future) {
        try {
            return future.get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable(e);
        } catch (TimeoutException e) {
            throw unavailable(e);
        }
    }

    public static ServiceException unavailable(Exception cause) {
        ServiceException exception = new ServiceException(Reasons.documentUnavailable().temporary(503));
        exception.initCause(cause);
        return exception;
    }
}
