package dev.thalweg.container.internal.summary;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Quorum;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.connection.LogIdentity;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Writes a summary on request: it builds the tree, uploads it, proposes it, and waits for the service's response. */
/*
 * A summary contains the state at one sequence number, and the message that proposes it must have the same reference
 * sequence number. The service rejects references below the minimum sequence number. This client must therefore not
 * report a higher reference in between: processing of messages is paused from the creation of the tree until the
 * proposal is sent. Edits are sent meanwhile, with the same reference sequence number.
 */
public final class Summarizer {
    private final QuorumState quorum;
    private final LogIdentity history;
    private final DeltaManager deltas;
    private final Connection connection;
    private final DataStores stores;
    private final SummaryWriter writer;
    private final BooleanSupplier insideBatch;
    private final Timers timers;
    private final double waitMillis;
    private @Nullable DocumentService service;
    private @Nullable SummaryBase base;
    private @Nullable Run run;

    public Summarizer(ContainerServices services, QuorumState quorum, LogIdentity history, DeltaManager deltas,
            Connection connection, DataStores stores, SummaryWriter writer, BooleanSupplier insideBatch) {
        this.quorum = quorum;
        this.history = history;
        this.deltas = deltas;
        this.connection = connection;
        this.stores = stores;
        this.writer = writer;
        this.insideBatch = insideBatch;
        timers = services.timers();
        waitMillis = services.options().summaryWaitMillis();
    }

    /**
     * Sets the document.
     *
     * @param base the summary from which it was loaded, or null if it was created here
     */
    public void start(DocumentService service, @Nullable SummaryBase base) {
        this.service = service;
        this.base = base;
    }

    public void summarize(Outcome<SummaryReport> outcome) {
        DocumentService document = service;
        String clientId = connection.clientId();
        if (run != null) {
            outcome.failed(Failure.temporary(409, "another summary is already being written"));
        } else if (document == null || clientId == null
                || connection.state() != ConnectionState.CONNECTED) {
            outcome.failed(Failure.temporary(409, "not connected"));
        } else if (!mayWrite(clientId)) {
            outcome.failed(Failure.permanent(403, "the service grants this client no " + Scopes.SUMMARY_WRITE
                    + ": use a non-interactive client"));
        } else {
            Run started = new Run(document, outcome);
            run = started;
            // Let the current message be processed completely.
            timers.schedule(0, started::begin);
        }
    }

    /** Called when the connection is lost or the container closed. */
    public void lost(Failure failure) {
        if (run != null) {
            run.failed(Failure.temporary(failure.code(), "no summary was written: "
                    + failure.message()));
        }
    }

    public void sequenced(SequencedMessage message) {
        if (run != null && run.proposed == message.clientSequenceNumber()
                && run.proposedBy.equals(message.clientId())) {
            run.sequenceNumber = message.sequenceNumber();
        }
    }

    public void acknowledged(MessageBody.SummaryAck ack) {
        Run mine = run;
        if (mine != null && mine.sequenceNumber == ack.summarySequenceNumber()) {
            base = new SummaryBase(ack.handle(), mine.writtenAt, mine.tree);
            mine.succeeded(ack.handle());
        } else if (base == null || !base.handle().equals(ack.handle())) {
            // Another client's summary. It is read when the next one is written.
            base = null;
        }
    }

    public void refused(MessageBody.SummaryNack nack) {
        if (run != null && run.sequenceNumber == nack.summarySequenceNumber()) {
            base = null;
            run.failed(Failure.temporary(409, "the service rejected the summary: " + nack.message()));
        }
    }

    private boolean mayWrite(String clientId) {
        Quorum.Member self = quorum.member(clientId);
        return self != null && Scopes.contain(self.client().scopes(), Scopes.SUMMARY_WRITE);
    }

    /** A summary in progress. It succeeds with the handle of the accepted summary. */
    private final class Run implements Outcome<String> {
        private final DocumentService document;
        private final Outcome<SummaryReport> outcome;
        private SummaryNode.Tree tree = SummaryNode.Tree.EMPTY;
        private @Nullable Subscription hold;
        private int writtenAt;
        private String proposedBy = "";
        private int proposed = -1;
        private int sequenceNumber = -1;
        private @Nullable Subscription timer;

        Run(DocumentService document, Outcome<SummaryReport> outcome) {
            this.document = document;
            this.outcome = outcome;
        }

        void begin() {
            if (run != this) {
                return;
            }
            SummaryBase known = base;
            if (known != null) {
                write(known);
                return;
            }
            document.latestSummary(Outcome.<@Nullable StoredSummary>then(this, stored -> {
                if (run == this) {
                    found(stored);
                }
            }));
        }

        private void found(@Nullable StoredSummary stored) {
            if (stored == null) {
                failed(Failure.permanent(404, "the document has no summary to build on"));
                return;
            }
            try {
                SummaryBase latest = SummaryBase.of(stored);
                base = latest;
                write(latest);
            } catch (ProtocolException e) {
                failed(Failure.permanent(422, "the latest summary cannot be read: " + e.getMessage()));
            }
        }

        private void write(SummaryBase on) {
            String notNow = on.sequenceNumber() > deltas.sequenceNumber() ? "there is a newer one"
                    : insideBatch.getAsBoolean() ? "a batch has been sequenced only partially" : null;
            String refusal = notNow == null ? writer.refusal(on) : notNow;
            if (refusal == null) {
                notNow = stores.prepareSummary(on.sequenceNumber());
                refusal = notNow;
            }
            if (refusal != null) {
                failed(new Failure(409, "no summary can be written: " + refusal, notNow != null, 0));
                return;
            }
            hold = deltas.hold();
            writtenAt = deltas.sequenceNumber();
            tree = writer.write(on, history.last());
            document.uploadSummary(tree, on.handle(), Outcome.then(this, handle -> {
                if (run == this) {
                    propose(on, handle);
                }
            }));
        }

        private void propose(SummaryBase on, String handle) {
            String clientId = connection.clientId();
            if (clientId == null || connection.state() != ConnectionState.CONNECTED) {
                failed(Failure.temporary(409, "not connected"));
                return;
            }
            proposedBy = clientId;
            proposed = connection.nextClientSequenceNumber();
            MessageBody.Summarize summarize = new MessageBody.Summarize(handle, on.handle(),
                    "Summary @" + writtenAt + ":" + deltas.minimumSequenceNumber(), List.of(on.handle()));
            timer = timers.schedule(waitMillis,
                    () -> failed(Failure.temporary(0, "the service did not respond to the summary")));
            connection.send(List.of(OutboundMessage.of(MessageType.SUMMARIZE,
                    MessageBody.summarizeContents(summarize).toJson(), null)), writtenAt);
            release();
        }

        @Override
        public void succeeded(String handle) {
            if (end()) {
                outcome.succeeded(report(handle, writtenAt, tree));
            }
        }

        @Override
        public void failed(Failure failure) {
            if (end()) {
                outcome.failed(failure);
            }
        }

        private boolean end() {
            if (run != this) {
                return false;
            }
            run = null;
            if (timer != null) {
                timer.cancel();
            }
            release();
            return true;
        }

        private void release() {
            if (hold != null) {
                hold.cancel();
            }
        }
    }

    private static SummaryReport report(String handle, int sequenceNumber, SummaryNode.Tree tree) {
        int[] counts = new int[3];
        count(tree, counts);
        return new SummaryReport(handle, sequenceNumber, tree, counts[0], counts[1], counts[2]);
    }

    private static void count(SummaryNode node, int[] counts) {
        switch (node) {
            case SummaryNode.Tree tree -> {
                for (SummaryNode entry : tree.entries().values()) {
                    count(entry, counts);
                }
            }
            case SummaryNode.Blob blob -> {
                counts[0] += blob.content().length();
                counts[1]++;
            }
            case SummaryNode.Handle handle -> counts[2]++;
            case SummaryNode.Attachment attachment -> counts[2]++;
        }
    }
}
