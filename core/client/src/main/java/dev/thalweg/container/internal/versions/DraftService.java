package dev.thalweg.container.internal.versions;

import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.DraftClients;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The document of a draft. It ends at the draft's point until a merge begins. The connections of a merge carry no signals,
 * and their rejections end the merge instead of taking the edits back.
 */
final class DraftService implements DocumentService {
    /** The running merge, or null. */
    @Nullable
    DraftMerge merge;
    private final EarlierVersion past;
    private final DocumentService document;

    DraftService(EarlierVersion past, DocumentService document) {
        this.past = past;
        this.document = document;
    }

    private DocumentService current() {
        return merge == null ? past : document;
    }

    @Override
    public String documentId() {
        return document.documentId();
    }

    /* Otherwise the opening would wait for a connection, to add missing parts. */
    @Override
    public boolean isReadOnly() {
        return true;
    }

    @Override
    public List<String> scopes() {
        return document.scopes();
    }

    @Override
    public JsonObject user() {
        return document.user();
    }

    @Override
    public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
        DraftMerge running = merge;
        if (running == null) {
            return past.connect(request, listener);
        }
        Client own = request.client();
        // A client that is not interactive is not shown to users, and is never elected to write summaries.
        Client client = new Client(own.mode(), false,
                running.conditional ? DraftClients.CONDITIONAL : DraftClients.UNCONDITIONAL, own.environment(),
                own.user(), own.scopes());
        Link link = new Link(running, listener);
        link.delta = document.connect(new ConnectionRequest(client, request.mode(), request.refreshToken()), link);
        return link;
    }

    @Override
    public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
        current().deltas(from, to, outcome);
    }

    @Override
    public Subscription load(Outcome<@Nullable Loaded> outcome) {
        return past.load(outcome);
    }

    @Override
    public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
        current().latestSummary(outcome);
    }

    @Override
    public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
        past.uploadSummary(tree, parent, outcome);
    }

    @Override
    public void createBlob(byte[] bytes, Outcome<String> outcome) {
        past.createBlob(bytes, outcome);
    }

    @Override
    public void readBlob(String id, Outcome<byte[]> outcome) {
        document.readBlob(id, outcome);
    }

    /** Both directions of a connection. */
    private static final class Link implements DeltaConnection, DeltaListener {
        private final DraftMerge merge;
        private final DeltaListener listener;
        /* Null after it was closed. */
        private @Nullable DeltaConnection delta;

        Link(DraftMerge merge, DeltaListener listener) {
            this.merge = merge;
            this.listener = listener;
        }

        @Override
        public void submit(List<DocumentMessage> batch) {
            DeltaConnection open = delta;
            if (open != null && merge.admits(batch)) {
                open.submit(batch);
            }
        }

        @Override
        public void signal(String content, @Nullable String targetClientId) {}

        @Override
        public void close() {
            DeltaConnection open = delta;
            delta = null;
            if (open != null) {
                open.close();
            }
        }

        @Override
        public void connected(Connected connected) {
            merge.checked = connected.claims().allows(DraftClients.CHECKED);
            listener.connected(connected);
        }

        @Override
        public void operations(List<SequencedMessage> messages) {
            listener.operations(messages);
        }

        @Override
        public void nacked(List<Nack> nacks) {
            Rejection rejection = nacks.isEmpty() ? null : Rejections.read(nacks.get(0));
            if (rejection == null) {
                listener.nacked(nacks);
            } else if (delta != null) {
                merge.rejected(rejection);
            }
        }

        @Override
        public void signalled(Signal signal) {}

        @Override
        public void disconnected(Failure failure) {
            listener.disconnected(failure);
        }
    }
}
