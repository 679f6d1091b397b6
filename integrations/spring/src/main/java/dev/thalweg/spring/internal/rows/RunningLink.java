package dev.thalweg.spring.internal.rows;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.refresh.Comparison;
import dev.thalweg.spring.internal.rows.refresh.Polls;
import dev.thalweg.spring.internal.rows.refresh.Problems;
import dev.thalweg.spring.internal.rows.refresh.Refresher;
import dev.thalweg.spring.internal.rows.restore.LinkRestore;
import dev.thalweg.spring.internal.rows.text.LinkedTexts;
import dev.thalweg.spring.internal.rows.transaction.TimeLimit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The parts of one link, and what the application calls. Thread-safe. */
public final class RunningLink implements LinkDefinition.Running {
    final String prefix;
    final Problems problems = new Problems();
    public final Polls polls;
    final EditWriter writer;
    final LinkedTables tables;
    final NewRows newRows;
    public final Comparison comparison;
    private final Refresher refresher;
    private final LinkedTexts texts;
    private final LinkedTree tree;
    private final boolean encodesKeys;
    private final LinkErasure erasure;
    private final LinkThreads threads;
    private final @Nullable String onlyTenant;
    private final Set<DocumentKey> requested = ConcurrentHashMap.newKeySet();

    RunningLink(LinkDefinition link, ApplicationContext context, EmbeddedService service, boolean hasTenants,
            Map<DocumentKey, OpenForm> open, LinkThreads threads, BooleanSupplier alone) {
        this.threads = threads;
        prefix = link.prefix;
        encodesKeys = link.encodesKeys;
        onlyTenant = hasTenants ? null : service.tenant();
        long millis = TimeLimit.within(ServerAccess.replicas(service.server()).limits().get(Limit.CHECK_TIME)).millis();
        tables = new LinkedTables(link, context, threads, millis);
        tree = new LinkedTree(link, tables.root);
        texts = tree.texts;
        refresher = new Refresher(service, tree, tables, alone, open::containsKey);
        comparison = new Comparison(ServerAccess.replicas(service.server()), tree, tables, refresher);
        polls = new Polls(prefix, open, tables, refresher, comparison, problems, threads);
        erasure = new LinkErasure(ServerAccess.replicas(service.server()).store().managed(), refresher, polls);
        writer = new EditWriter(tree, tables, polls);
        if (link.tenantScope == null) {
            tables.setUp(service.tenant());
        }
        newRows = new NewRows(link, tables, service.server(), service.tenant(), hasTenants, threads.insertions);
        tables.store.onInsertions(newRows::committing);
    }

    String fingerprint() {
        return prefix + " " + tree.fingerprint();
    }

    private DocumentKey document(@Nullable String tenantId, String documentId) {
        String tenant = tenantId == null ? onlyTenant : tenantId;
        if (tenant == null) {
            throw new IllegalStateException("the application has several tenants: call forTenant first");
        }
        return new DocumentKey(tenant, documentId);
    }

    @Override
    public boolean prepare(@Nullable String tenantId, String documentId) {
        return prepare(tenantId, documentId, List.of()) != null;
    }

    /** Prepares a document for a token. Returns the scopes that this may have, or null if the row is missing. */
    @Nullable
    List<String> prepare(@Nullable String tenantId, String documentId, List<String> scopes) {
        DocumentKey document = document(tenantId, documentId);
        try {
            requireValidId(document);
            newRows.awaitMove(document);
            OpenForm refreshed = polls.form(document);
            Refresher.Result result = comparison.refreshIfChanged(refreshed, true);
            problems.clear(document);
            // The refresh may have loaded the document.
            OpenForm form = polls.form(document);
            return switch (result) {
                case Refresher.Missing missing -> null;
                case Refresher.Skipped skipped -> texts.without(form.uneditable(), scopes, form.texts());
                case Refresher.Current current -> {
                    form.tokenIssued(current.uneditable());
                    yield texts.without(current.uneditable(), scopes, refreshed.texts());
                }
            };
        } catch (RuntimeException e) {
            throw problems.report(document, e);
        }
    }

    /* The service's own refusal would count as temporary, like all its failures. A missing row is reported as such. */
    private void requireValidId(DocumentKey document) {
        try {
            String _ = DocumentStorage.idFor(document.documentId());
        } catch (ProtocolException e) {
            if (tables.hasKey(document) && !tables.load(List.of(document)).isEmpty()) {
                throw new IllegalArgumentException("Keys of any characters need RowLink.encodeKeys and documentId",
                        new Rejected(null, Rejected.UNREADABLE,
                                Reason.of("This record cannot be shared as '" + document.documentId() + "': "
                                        + e.getMessage()
                                        + (encodesKeys ? "" : ". Its link needs the option encodeKeys"),
                                        "linkUnreadable")));
            }
        }
    }

    @Override
    public void refresh(@Nullable String tenantId, String documentId) {
        DocumentKey document = document(tenantId, documentId);
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            request(document);
            return;
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                if (status != STATUS_ROLLED_BACK) {
                    request(document);
                }
            }
        });
    }

    private void request(DocumentKey document) {
        if (requested.add(document)) {
            threads.requests.execute(() -> {
                requested.remove(document);
                refreshNow(document);
            });
        }
    }

    private void refreshNow(DocumentKey document) {
        try {
            newRows.awaitMove(document);
            refresher.refresh(polls.form(document), false);
            problems.clear(document);
        } catch (RuntimeException e) {
            var _ = problems.report(document, e);
        }
    }

    /** A backend can restore a document that nobody has opened since its rows or its record have changed. */
    LinkRestore prepareRestore(DocumentKey document) {
        refreshNow(document);
        return new LinkRestore(tree, tables, polls.formWithMarkup(document));
    }

    List<String> readOnly() {
        return LinkRestore.readOnly(tables.root, tree.part + ".").toList();
    }

    @Override
    public boolean removeUnlinked(@Nullable String tenantId, String documentId, List<String> names) {
        return refresher.removeUnlinked(polls.form(document(tenantId, documentId)), names);
    }

    @Override
    public int eraseHistory(@Nullable String tenantId, List<String> names) {
        return erasure.run(document(tenantId, prefix), names);
    }

    @Override
    public void delete(@Nullable String tenantId, String documentId) {
        DocumentKey document = document(tenantId, documentId);
        refresher.delete(document);
        problems.clear(document);
    }
}
