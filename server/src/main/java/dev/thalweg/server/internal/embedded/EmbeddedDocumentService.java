package dev.thalweg.server.internal.embedded;

import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.http.history.HistoryLimits;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.session.Loads;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests of one client for one document. */
final class EmbeddedDocumentService implements HistoryService {
    private final EmbeddedDocuments documents;
    private final @Nullable History history;
    private final Grant grant;
    private final Timers timers;
    private final DocumentKey key;

    EmbeddedDocumentService(EmbeddedDocuments documents, @Nullable History history, Grant grant, Timers timers,
            String documentId) {
        this.documents = documents;
        this.history = history;
        this.grant = grant;
        this.timers = timers;
        this.key = new DocumentKey(grant.access().tenantId(), documentId);
    }

    @Override
    public String documentId() {
        return key.documentId();
    }

    @Override
    public boolean isReadOnly() {
        return !WriteScopes.allowAny(scopes());
    }

    @Override
    public List<String> scopes() {
        return grant.access().scopes();
    }

    @Override
    public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
        EmbeddedConnection connection = new EmbeddedConnection(documents, grant, key, request, listener, timers);
        connection.open();
        return connection;
    }

    @Override
    public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
        documents.request(grant, documentId(), timers, outcome, () -> {
            List<SequencedMessage> messages = new ArrayList<>();
            for (LoggedMessage message : documents.stored().history(key, scopes(), from, to)) {
                messages.add(message.read());
            }
            return messages;
        });
    }

    @Override
    public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
        documents.load(grant, key, timers, outcome, load -> {
            String latest = documents.store().ref(key, key.documentId());
            return latest == null ? null : summary(load, latest);
        });
    }

    @Override
    public void versions(int count, Outcome<List<SummaryVersion>> outcome) {
        documents.request(grant, documentId(), timers, outcome, () -> {
            List<SummaryVersion> versions = new ArrayList<>();
            Version version = Version.latest(documents.store(), key);
            int oldest = limits().oldest(key, scopes());
            while (versions.size() < count) {
                // A client that asks for one wants to know which summary is the latest.
                version = count == 1 ? version : UneditedSummary.skip(documents.store(), key, version);
                if (version == null || version.sequenceNumber() < oldest) {
                    break;
                }
                versions.add(new SummaryVersion(version.id(), version.commit().seconds() * 1000,
                        version.sequenceNumber()));
                version = version.previous(documents.store(), key);
            }
            return versions;
        });
    }

    @Override
    public void summary(String version, Outcome<@Nullable StoredSummary> outcome) {
        documents.load(grant, key, timers, outcome,
                load -> limits().permits(key, scopes(), version) ? summary(load, version) : null);
    }

    private @Nullable StoredSummary summary(Loads.Load load, String version)
            throws StoreException, ProtocolException {
        return objects().objects().get(version) instanceof GitCommit commit ? load.summary(version, commit) : null;
    }

    @Override
    public void history(HistoryRequest request, JsonObject arguments, Outcome<JsonObject> outcome) {
        if (history == null) {
            HistoryService.unsupported(outcome);
        } else {
            documents.history(history, grant, timers, request, key, arguments, outcome);
        }
    }

    @Override
    public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
        documents.request(grant, documentId(), timers, outcome, () -> {
            grant.require(Scopes.SUMMARY_WRITE);
            // Its handles would copy parts of that summary.
            if (parent != null && !limits().permits(key, scopes(), parent)) {
                throw new Refusal(404, "No such object: " + parent);
            }
            return documents.stored().upload(key, tree, parent);
        });
    }

    @Override
    public void createBlob(byte[] bytes, Outcome<String> outcome) {
        byte[] copy = bytes.clone();
        documents.transfer(grant, documentId(), timers, outcome, () -> {
            if (isReadOnly()) {
                grant.require(Scopes.WRITE);
            }
            return documents.stored().attach(key, copy);
        });
    }

    @Override
    public void readBlob(String id, Outcome<byte[]> outcome) {
        documents.transfer(grant, documentId(), timers, outcome, () -> {
            if (limits().permits(key, scopes(), id) && objects().objects().get(id) instanceof GitBlob blob) {
                return blob.body().clone();
            }
            throw new Refusal(404, "No such object: " + id);
        });
    }

    private HistoryLimits limits() {
        return documents.stored().limits();
    }

    private SummaryStore objects() {
        return new SummaryStore(new StagedObjects(documents.store(), key));
    }
}
