package dev.thalweg.container.internal.versions;

import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.dds.Listener;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A document that ends at one of its summaries, at a message after it, or at its last stored message. Connections never open.
 *
 * <p>Some services store messages that follow a summary with it, and call the result another summary. These belong to the
 * version; the service is asked for those that are missing between them.
 */
public final class EarlierVersion implements DocumentService {
    /* Whether it is a point in the history. */
    private final boolean point;
    private final DocumentService document;
    /* Null for the latest state. */
    private @Nullable String version;
    private @Nullable StoredSummary summary;
    private int end;
    /** Sees the messages that are read for the latest state. */
    Listener<SequencedMessage> reading = message -> {};

    EarlierVersion(DocumentService document, @Nullable String version) {
        this(document, version, -1);
    }

    /** @param end the last message that is applied to the summary, or -1 for those that belong to it */
    EarlierVersion(DocumentService document, @Nullable String version, int end) {
        this.end = Math.max(0, end);
        point = end >= 0;
        this.document = document;
        this.version = version;
    }

    /** Returns the summary after it has been read. */
    StoredSummary summary() {
        if (summary == null) {
            throw new IllegalStateException("version " + version + " has not been read");
        }
        return summary;
    }

    @Override
    public String documentId() {
        return document.documentId();
    }

    @Override
    public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
        return new DeltaConnection() {
            @Override
            public void submit(List<DocumentMessage> batch) {}

            @Override
            public void signal(String content, @Nullable String targetClientId) {}

            @Override
            public void close() {}
        };
    }

    @Override
    public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
        if (version == null) {
            document.deltas(from, to, Outcome.then(outcome, page -> {
                page.forEach(reading::on);
                outcome.succeeded(page);
            }));
        } else if (from >= end) {
            outcome.succeeded(List.of());
        } else {
            document.deltas(from, Math.min(to, end + 1), outcome);
        }
    }

    @Override
    public Subscription load(Outcome<@Nullable Loaded> outcome) {
        if (!point || version == null) {
            return DocumentService.super.load(outcome);
        }
        document.load(version, end, Outcome.<@Nullable Loaded>then(outcome, loaded -> {
            if (loaded == null) {
                findAgain(outcome, () -> {
                    var _ = load(outcome);
                }, () -> outcome.succeeded(null));
                return;
            }
            outcome.succeeded(loaded);
        }));
        return () -> {};
    }

    /* An erasure replaces the summaries of the points that it keeps. */
    private void findAgain(Outcome<?> outcome, Runnable replaced, Runnable missing) {
        if (!point) {
            missing.run();
            return;
        }
        DocumentVersions.find(document, end, Outcome.then(outcome, found -> {
            Runnable next = Objects.equals(found.version, version) ? missing : replaced;
            version = found.version;
            next.run();
        }));
    }

    @Override
    public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
        if (version == null) {
            document.latestSummary(Outcome.<@Nullable StoredSummary>then(outcome, stored -> {
                summary = stored;
                outcome.succeeded(stored);
            }));
            return;
        }
        document.summary(version, Outcome.<@Nullable StoredSummary>then(outcome, stored -> {
            if (stored == null) {
                findAgain(outcome, () -> latestSummary(outcome), () -> outcome
                        .failed(Failure.permanent(404, "document " + documentId() + " has no version " + version)));
                return;
            }
            summary = stored;
            for (SequencedMessage message : SummaryBase.logTail(stored)) {
                end = Math.max(end, message.sequenceNumber());
            }
            outcome.succeeded(stored);
        }));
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
        document.readBlob(id, outcome);
    }

    private Failure readOnly() {
        return Failure.permanent(405, "this version of document " + documentId() + " is read-only");
    }
}
