package dev.thalweg.loopback.internal;

import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client's access to a document over its link. */
final class LoopbackDocumentService implements HistoryService {
    private final LoopbackLink link;
    private final String documentId;

    LoopbackDocumentService(LoopbackLink link, String documentId) {
        this.link = link;
        this.documentId = documentId;
    }

    @Override
    public String documentId() {
        return documentId;
    }

    @Override
    public boolean isReadOnly() {
        return !WriteScopes.allowAny(scopes());
    }

    @Override
    public List<String> scopes() {
        return link.scopes == null ? Scopes.ALL : link.scopes;
    }

    @Override
    public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
        LoopbackConnection connection = new LoopbackConnection(link, documentId, request, listener);
        link.connect(connection);
        return connection;
    }

    @Override
    public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
        request(outcome, (document, response) -> response.succeeded(document.deltas(from, to)));
    }

    @Override
    public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
        request(outcome, (document, response) -> document.latestSummary(response));
    }

    @Override
    public void versions(int count, Outcome<List<SummaryVersion>> outcome) {
        request(outcome, (document, response) -> response.succeeded(document.versions(count)));
    }

    @Override
    public void summary(String version, Outcome<@Nullable StoredSummary> outcome) {
        request(outcome, (document, response) -> document.summary(version, response));
    }

    @Override
    public void history(HistoryRequest request, JsonObject arguments, Outcome<JsonObject> outcome) {
        request(outcome, (document, response) -> {
            if (request.reads() || link.mayWrite(request.restores(), response)) {
                document.history.answer(request, link, arguments, response);
            }
        });
    }

    @Override
    public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
        request(outcome, (document, response) -> {
            if (Scopes.contain(scopes(), Scopes.SUMMARY_WRITE) || link.mayWrite(false, response)) {
                document.upload(tree, parent, response);
            }
        });
    }

    @Override
    public void createBlob(byte[] bytes, Outcome<String> outcome) {
        request(outcome, (document, response) -> {
            if (link.mayWrite(true, response)) {
                response.succeeded(document.createBlob(bytes));
            }
        });
    }

    @Override
    public void readBlob(String id, Outcome<byte[]> outcome) {
        request(outcome, (document, response) -> document.readBlob(id, response));
    }

    private <T extends @Nullable Object> void request(Outcome<T> outcome, Request<T> request) {
        link.call(outcome, response -> {
            LoopbackDocument document = link.service.document(documentId);
            if (document == null) {
                response.failed(Failure.permanent(404, "no document " + documentId));
            } else {
                request.request(document, response);
            }
        });
    }

    private interface Request<T extends @Nullable Object> {
        void request(LoopbackDocument document, Outcome<T> response);
    }
}
