package dev.thalweg.service.internal.copy;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CompressedSummary;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The interface between a read-only container and the store of its document. */
final class StoredDocumentService implements ServiceFactory, DocumentService {
    static final int PAGE = 2000;
    static final int PAGE_CHARACTERS = 4 * 1024 * 1024;

    private final DocumentStore store;
    private final DocumentKey document;
    private final String commit;
    private final int end;
    private final Timers timers;
    private final SummaryStore objects;
    private SummaryNode.Tree summary = SummaryNode.Tree.EMPTY;
    private @Nullable DeltaListener listener;
    private @Nullable StoreException failure;

    /**
     * @param commit of the summary to start from
     * @param end sequence number of the last message to apply
     */
    StoredDocumentService(DocumentStore store, DocumentKey document, String commit, int end, Timers timers) {
        this.store = store;
        this.document = document;
        this.commit = commit;
        this.end = end;
        this.timers = timers;
        objects = new SummaryStore(new StagedObjects(store, document));
    }

    /** Returns the summary after it has been read. */
    SummaryNode.Tree summary() {
        return summary;
    }

    /** Throws if the store has failed since the last call. */
    void check() throws StoreException {
        StoreException thrown = failure;
        failure = null;
        if (thrown != null) {
            throw thrown;
        }
    }

    /** Passes newer messages to the container. */
    void deliver(List<SequencedMessage> messages) {
        if (listener != null && !messages.isEmpty()) {
            listener.operations(messages);
        }
    }

    @Override
    public DocumentService open(String documentId) {
        return this;
    }

    @Override
    public String documentId() {
        return document.documentId();
    }

    @FunctionalInterface
    private interface Reading<T extends @Nullable Object> {
        T read() throws StoreException, ProtocolException;
    }

    private <T extends @Nullable Object> void answer(Outcome<T> outcome, Reading<T> reading) {
        T value;
        try {
            value = reading.read();
        } catch (StoreException e) {
            failure = e;
            outcome.failed(Failure.permanent(500, String.valueOf(e.getMessage())));
            return;
        } catch (StagedObjects.ReadFailure e) {
            failure = new StoreException(String.valueOf(e.getMessage()), e);
            outcome.failed(Failure.permanent(500, String.valueOf(e.getMessage())));
            return;
        } catch (ProtocolException e) {
            outcome.failed(Failure.permanent(422, String.valueOf(e.getMessage())));
            return;
        }
        outcome.succeeded(value);
    }

    @Override
    public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
        // Later, because the container asks for the next page when it has processed this one.
        var _ = timers.schedule(0, () -> answer(outcome, () -> {
            int before = end == Integer.MAX_VALUE ? to : Math.min(to, end + 1);
            List<SequencedMessage> messages = new ArrayList<>();
            if (from + 1 < before) {
                for (LoggedMessage message : store.page(document, from, before, PAGE, PAGE_CHARACTERS)) {
                    messages.add(message.read());
                }
            }
            return messages;
        }));
    }

    @Override
    public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
        this.<@Nullable StoredSummary>answer(outcome, this::readSummary);
    }

    /** Reads the summary. */
    StoredSummary readSummary() throws StoreException, ProtocolException {
        if (!(store.object(document, commit) instanceof GitCommit found)) {
            throw new ProtocolException("there is no summary " + commit);
        }
        SummaryNode.Tree stored = read(objects.tree(found.tree()), "");
        summary = CompressedSummary.expand(stored);
        return new StoredSummary(commit, stored);
    }

    /* Attachments, and blobs that are missing, are represented by their ids, as for other clients. */
    private SummaryNode.Tree read(GitTree tree, String path) throws ProtocolException, StoreException {
        if (path.length() > 10_000) {
            throw new ProtocolException("the summary has too many levels");
        }
        Map<String, SummaryNode> parts = new LinkedHashMap<>();
        for (GitTree.Entry entry : tree.entries()) {
            String decoded = Percent.decode(entry.name());
            String name = decoded == null ? entry.name() : decoded;
            String here = path + entry.name();
            if (entry.folder()) {
                parts.put(name, read(objects.tree(entry.id()), here + "/"));
            } else {
                parts.put(name, !SummaryNode.Attachment.standsAt(here)
                        && store.object(document, entry.id()) instanceof GitBlob blob ? blob.leaf()
                                : new SummaryNode.Attachment(entry.id()));
            }
        }
        return new SummaryNode.Tree(parts);
    }

    @Override
    public DeltaConnection connect(ConnectionRequest request, DeltaListener to) {
        var _ = timers.schedule(0, () -> {
            listener = to;
            double now = timers.now();
            TokenClaims claims = new TokenClaims(document.documentId(), document.tenantId(), List.of(Scopes.READ),
                    request.client().user(), now / 1000, Integer.MAX_VALUE);
            to.connected(new Connected("reader", claims, ConnectionMode.READ, ServiceConfiguration.DEFAULT
                    .maxMessageSize(), ServiceConfiguration.DEFAULT, List.of(), List.of(), List.of(), "", false, now));
        });
        return new DeltaConnection() {
            @Override
            public void submit(List<DocumentMessage> batch) {}

            @Override
            public void signal(String content, @Nullable String targetClientId) {}

            @Override
            public void close() {
                listener = null;
            }
        };
    }

    @Override
    public void create(String documentId, SummaryNode.Tree tree, Outcome<String> outcome) {
        outcome.failed(readOnly());
    }

    @Override
    public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
        outcome.failed(readOnly());
    }

    @Override
    public void createBlob(byte[] bytes, Outcome<String> outcome) {
        outcome.failed(readOnly());
    }

    @Override
    public void readBlob(String id, Outcome<byte[]> outcome) {
        answer(outcome, () -> objects.blob(id).body());
    }

    private static Failure readOnly() {
        return Failure.permanent(405, "this document is only read");
    }
}
