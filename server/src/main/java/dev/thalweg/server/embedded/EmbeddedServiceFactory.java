package dev.thalweg.server.embedded;

import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.internal.EditAuthor;
import dev.thalweg.server.http.StoredDocuments;
import dev.thalweg.server.http.internal.history.History;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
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
        documents.request(grant, documentId, timers, outcome, () -> {
            grant.require(Scopes.WRITE);
            documents.stored().requireQuota(grant.access().tenantId());
            String id = StoredDocuments.idFor(documentId);
            DocumentKey key = new DocumentKey(grant.access().tenantId(), id);
            documents.stored().create(key, summary, ProtocolState.initial(),
                    new EditAuthor(grant.access().user(), grant.access().scopes()));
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
