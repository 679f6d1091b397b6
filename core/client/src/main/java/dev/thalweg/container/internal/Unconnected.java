package dev.thalweg.container.internal;

import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The platform and the service of a container that is only fed with messages. Time stands still, and requests fail. */
public final class Unconnected implements ServiceFactory, DocumentService, Timers, Ids {
    private static final Failure NO_SERVICE = Failure.permanent(405, "a replica has no service");

    private final String documentId;
    private final ArrayDeque<Runnable> due = new ArrayDeque<>(1);

    public Unconnected(String documentId) {
        this.documentId = documentId;
    }

    /** Runs the tasks that were scheduled without a delay. */
    public void runDue() {
        while (!due.isEmpty()) {
            due.removeFirst().run();
        }
    }

    @Override
    public double now() {
        return 0;
    }

    @Override
    public Subscription schedule(double delayMillis, Runnable task) {
        if (delayMillis <= 0) {
            due.add(task);
        }
        return () -> due.remove(task);
    }

    /* Ids name the author of edits, and this container makes none. */
    @Override
    public String uuid() {
        return "5e271ce0-0000-4000-8000-000000000000";
    }

    @Override
    public double fraction() {
        return 0;
    }

    @Override
    public void create(String id, SummaryNode.Tree summary, Outcome<String> outcome) {
        outcome.failed(NO_SERVICE);
    }

    @Override
    public DocumentService open(String id) {
        return this;
    }

    @Override
    public String documentId() {
        return documentId;
    }

    @Override
    public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
        throw new IllegalStateException(NO_SERVICE.message());
    }

    @Override
    public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
        outcome.failed(NO_SERVICE);
    }

    @Override
    public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
        outcome.failed(NO_SERVICE);
    }

    @Override
    public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
        outcome.failed(NO_SERVICE);
    }

    @Override
    public void createBlob(byte[] bytes, Outcome<String> outcome) {
        outcome.failed(NO_SERVICE);
    }

    @Override
    public void readBlob(String id, Outcome<byte[]> outcome) {
        outcome.failed(NO_SERVICE);
    }
}
