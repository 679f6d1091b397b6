package dev.thalweg.driver;

import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A document of Levee. */
final class LeveeDocumentService implements HistoryService {
    private final Platform platform;
    private final ServiceEndpoint endpoint;
    private final DriverOptions options;
    private final Tokens tokens;
    private final String documentId;
    private final LeveeApi api;

    /** @param platform its sockets use Phoenix Channels */
    LeveeDocumentService(Platform platform, ServiceEndpoint endpoint, DriverOptions options, Tokens tokens,
            String documentId) {
        this.platform = platform;
        this.endpoint = endpoint;
        this.options = options;
        this.tokens = tokens;
        this.documentId = documentId;
        api = new LeveeApi(platform.http(), endpoint, tokens);
    }

    @Override
    public String documentId() {
        return documentId;
    }

    @Override
    public boolean isReadOnly() {
        return !Scopes.contain(scopes(), Scopes.WRITE);
    }

    @Override
    public List<String> scopes() {
        return tokens.scopes();
    }

    @Override
    public JsonObject user() {
        return tokens.user();
    }

    @Override
    public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
        return new LeveeConnection(platform.timers(), tokens, request, listener, (granted,
                events) -> new SocketIoConnection(platform, endpoint, options, documentId, granted, tokens, events));
    }

    @Override
    public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
        if (to - from <= 1) {
            outcome.succeeded(List.of());
        } else {
            api.deltas(documentId, from, to,
                    Outcome.then(outcome, messages -> outcome.succeeded(LeveeConnection.withSafeMinimum(messages))));
        }
    }

    @Override
    public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
        api.head(documentId, Outcome.<@Nullable String>then(outcome, commit -> {
            if (commit == null) {
                outcome.succeeded(null);
            } else {
                LeveeSummaryReader.read(api, options.concurrentRequests(), commit,
                        Outcome.then(outcome, tree -> outcome.succeeded(new StoredSummary(commit, tree))));
            }
        }));
    }

    @Override
    public void versions(int count, Outcome<List<SummaryVersion>> outcome) {
        outcome.failed(LeveeApi.unsupported("earlier versions"));
    }

    @Override
    public void summary(String version, Outcome<@Nullable StoredSummary> outcome) {
        outcome.failed(LeveeApi.unsupported("earlier versions"));
    }

    @Override
    public void history(HistoryRequest request, JsonObject arguments, Outcome<JsonObject> outcome) {
        outcome.failed(LeveeApi.unsupported("the history of a document"));
    }

    @Override
    public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
        outcome.failed(LeveeApi.unsupported("summaries after the first"));
    }

    @Override
    public void createBlob(byte[] bytes, Outcome<String> outcome) {
        api.createBlob(bytes, outcome);
    }

    @Override
    public void readBlob(String id, Outcome<byte[]> outcome) {
        api.blob(id, outcome);
    }
}
