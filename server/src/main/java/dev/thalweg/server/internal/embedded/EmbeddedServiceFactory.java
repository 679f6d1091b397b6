package dev.thalweg.server.internal.embedded;

import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.internal.EditAuthor;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CopiedSummary;
import org.jspecify.annotations.Nullable;

/** Creates and opens documents for one client. */
final class EmbeddedServiceFactory implements ServiceFactory {
    private final EmbeddedDocuments documents;
    private final @Nullable History history;
    private final Grant grant;
    private final Timers timers;

    EmbeddedServiceFactory(EmbeddedDocuments documents, @Nullable History history, Grant grant, Timers timers) {
        this.documents = documents;
        this.history = history;
        this.grant = grant;
        this.timers = timers;
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        create(documentId, outcome,
                (key, author) -> documents.stored().create(key, summary, ProtocolState.initial(), author));
    }

    @Override
    public void createCopy(String documentId, String sourceId, SummaryNode.Tree tree, Outcome<String> outcome) {
        CopiedSummary summary = new CopiedSummary(sourceId, tree);
        Failure revoked = grant.revoked(sourceId);
        if (revoked != null) {
            timers.schedule(0, () -> outcome.failed(revoked));
            return;
        }
        create(documentId, outcome, (key, author) -> documents.stored().createCopy(key, summary,
                grant.access().scopes(), ProtocolState.initial(), author));
    }

    @FunctionalInterface
    private interface Creation {
        void run(DocumentKey key, EditAuthor author) throws Refusal, ProtocolException, StoreException;
    }

    private void create(String documentId, Outcome<String> outcome, Creation creation) {
        documents.transfer(grant, documentId, timers, outcome, () -> {
            grant.require(Scopes.WRITE);
            String id = DocumentStorage.idFor(documentId);
            DocumentKey key = new DocumentKey(grant.access().tenantId(), id);
            creation.run(key, new EditAuthor(grant.access().user(), grant.access().scopes()));
            if (grant.revocable() != null) {
                grant.revocable().authority().created(key, grant.credential(id).user());
            }
            return id;
        });
    }

    @Override
    public DocumentService open(String documentId) {
        return new EmbeddedDocumentService(documents, history, grant, timers, documentId);
    }
}
