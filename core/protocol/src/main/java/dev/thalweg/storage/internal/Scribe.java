package dev.thalweg.storage.internal;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Creator;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which uploaded summary becomes the latest of a document, and adds the service's own part to it, the tree
 * {@code .protocol}. The caller passes every sequenced message, and additionally calls {@link #summarize} for summarize
 * messages.
 */
/*
 * A summary is accepted in three steps, so that a crash between any two of them neither loses it nor leaves it
 * incomplete:
 *
 * 1. summarize() stores the commit, which is not visible yet, and returns the answer to be sequenced.
 * 2. The caller sequences the answer and persists it.
 * 3. sequenced(), called with the answer, moves the ref to the commit that the answer names.
 *
 * After a crash before step 2, the summarize message has no answer. It is in unanswered() once the log has been
 * replayed, and the caller calls summarize() again. After a crash before step 3, the replay itself completes the step.
 *
 * A summary describes the state at its reference sequence number, which is in the past. So this class retains the state
 * at the latest summary, and of later messages those few that change more than the sequence numbers.
 *
 * If the ref were moved first and the answer lost, all later proposals would have the wrong parent. A proposal must
 * name the last accepted commit as its parent, even if that answer is still pending. Until a document has its first
 * summary, an empty parent is accepted, because it can only mean the initial commit. Uploaded trees named `.protocol`,
 * `.logTail` and `.serviceProtocol` are ignored.
 */
public final class Scribe {
    private final SummaryStore store;
    private final String documentId;
    /** The commit that must be the parent of the next summary: the last accepted one, acknowledged or not. */
    private String head;
    /** Whether no summary has been accepted since the document was created. */
    private boolean pristine;
    private ProtocolState base;
    private final Deque<SequencedMessage> since = new ArrayDeque<>();
    private final ProtocolTracker now;
    private final Map<Integer, SequencedMessage> unanswered = new LinkedHashMap<>();

    /**
     * The response to a summarize message, to be passed to {@code Sequencer.system}.
     *
     * @param type     summaryAck or summaryNack
     * @param contents the contents of that message
     */
    public record Answer(MessageType type, JsonValue contents) {
        /** Returns whether the summary was accepted. */
        public boolean accepted() {
            return type == MessageType.SUMMARY_ACK;
        }
    }

    private Scribe(SummaryStore store, String documentId, String head, boolean pristine, ProtocolState base) {
        this.store = store;
        this.documentId = documentId;
        this.head = head;
        this.pristine = pristine;
        this.base = base;
        this.now = new ProtocolTracker(base);
    }

    /**
     * Creates a document.
     *
     * @param documentId an id without a document
     * @param content    the initial content, without {@code .protocol}
     * @param values     the initial state of the quorum
     * @param time       milliseconds since 1970
     * @throws IllegalArgumentException if the document exists
     */
    public static Scribe create(SummaryStore store, String documentId, SummaryNode.Tree content, ProtocolState values,
            double time) throws ProtocolException {
        return create(store, documentId, content, values, time, null);
    }

    /** Does the same, and stores who has created the document if that is known. */
    public static Scribe create(SummaryStore store, String documentId, SummaryNode.Tree content, ProtocolState values,
            double time, @Nullable Creator creator) throws ProtocolException {
        if (store.objects().ref(documentId) != null) {
            throw new IllegalArgumentException("document " + documentId + " exists");
        }
        String tree = withProtocol(store, store.write(content, null), values);
        GitCommit commit = commit(tree, List.of(), time, creator == null ? "New document" : creator.message());
        store.objects().put(commit);
        store.objects().setRef(documentId, commit.id());
        return new Scribe(store, documentId, commit.id(), true, values);
    }

    /**
     * Opens a document. The messages after {@link #summarySequenceNumber} must be passed to {@link #sequenced} before
     * any other call.
     *
     * @return null if there is no such document
     */
    public static @Nullable Scribe open(SummaryStore store, String documentId) throws ProtocolException {
        String head = store.objects().ref(documentId);
        if (head == null) {
            return null;
        }
        GitCommit commit = store.commit(head);
        return new Scribe(store, documentId, head, commit.parents().isEmpty(), protocolOf(store, commit));
    }

    /** Returns the commit of the latest acknowledged summary. */
    public String latest() {
        String ref = store.objects().ref(documentId);
        return ref == null ? head : ref;
    }

    /**
     * Returns the sequence number up to which the latest summary describes the document. Later messages are in the log.
     */
    public int summarySequenceNumber() {
        return base.sequenceNumber();
    }

    /** Returns the quorum state after the last processed message. */
    public ProtocolState state() {
        return now.state();
    }

    /**
     * Returns the summarize messages without an answer, oldest first. After a replay, the caller calls
     * {@link #summarize} for them.
     */
    public List<SequencedMessage> unanswered() {
        return List.copyOf(unanswered.values());
    }

    /** Processes the next sequenced message of any type. */
    public void sequenced(SequencedMessage message) throws ProtocolException {
        int undecided = now.undecided();
        now.apply(message);
        boolean settles = now.undecided() < undecided;
        switch (message.type()) {
            case JOIN, LEAVE, PROPOSE -> since.add(message);
            case OP, NOOP, REJECT, ACCEPT, SUMMARIZE, SUMMARY_ACK, SUMMARY_NACK, NO_CLIENT, CONTROL, UNKNOWN -> {
                if (settles) {
                    since.add(message);
                }
            }
        }
        if (message.type() == MessageType.SUMMARIZE) {
            unanswered.put(message.sequenceNumber(), message);
        } else if (message.type() == MessageType.SUMMARY_ACK
                && message.body() instanceof MessageBody.SummaryAck ack) {
            acknowledged(ack);
        } else if (message.type() == MessageType.SUMMARY_NACK
                && message.body() instanceof MessageBody.SummaryNack nack) {
            unanswered.remove(nack.summarySequenceNumber());
        }
    }

    /**
     * Accepts or rejects a summary.
     *
     * @param message            the sequenced summarize message
     * @param minimumAtReference the minimum sequence number in the message that the summary refers to, 0 for reference
     *                           0
     * @param time               milliseconds since 1970
     */
    public Answer summarize(SequencedMessage message, int minimumAtReference, double time) {
        int number = message.sequenceNumber();
        try {
            MessageBody.Summarize proposal = MessageBody.summarize(MessageBody.payload(message.contents()));
            String fault = fault(proposal, message.referenceSequenceNumber());
            if (fault != null) {
                return refuse(fault, number);
            }
            String uploaded = uploaded(proposal.handle());
            store.requireComplete(uploaded, store.commit(head).tree());
            ProtocolState state = stateAt(message.referenceSequenceNumber(), minimumAtReference);
            String tree = withProtocol(store, uploaded, state);
            String text = proposal.message().isEmpty()
                    ? "Summary @" + message.referenceSequenceNumber()
                    : proposal.message();
            GitCommit commit = commit(tree, List.of(head), time, text);
            store.objects().put(commit);
            head = commit.id();
            pristine = false;
            MessageBody.SummaryAck ack = new MessageBody.SummaryAck(commit.id(), number);
            return new Answer(MessageType.SUMMARY_ACK, MessageBody.summaryAckContents(ack));
        } catch (ProtocolException unreadable) {
            return refuse("Summary cannot be taken: " + unreadable.getMessage(), number);
        }
    }

    private @Nullable String fault(MessageBody.Summarize proposal, int reference) {
        boolean first = pristine && proposal.head().isEmpty();
        if (!first && !proposal.head().equals(head)) {
            return "Proposed parent summary \"" + proposal.head() + "\" does not match actual parent summary \"" + head
                    + "\"";
        }
        if (reference < base.sequenceNumber()) {
            return "Proposed summary reference sequence number " + reference
                    + " is below that of the latest summary, " + base.sequenceNumber();
        }
        if (!(store.objects().get(uploaded(proposal.handle())) instanceof GitTree)) {
            return "Proposed summary " + proposal.handle() + " is not an uploaded tree";
        }
        return null;
    }

    /* Fluid's own drivers upload a tree, others a commit of it. */
    private String uploaded(String handle) {
        return store.objects().get(handle) instanceof GitCommit commit ? commit.tree() : handle;
    }

    private void acknowledged(MessageBody.SummaryAck ack) throws ProtocolException {
        unanswered.remove(ack.summarySequenceNumber());
        GitCommit commit = store.commit(ack.handle());
        ProtocolState state = protocolOf(store, commit);
        if (state.sequenceNumber() < base.sequenceNumber()) {
            return; // A replay includes answers for summaries that have been replaced since.
        }
        base = state;
        head = ack.handle();
        pristine = false;
        while (!since.isEmpty() && since.getFirst().sequenceNumber() <= base.sequenceNumber()) {
            since.removeFirst();
        }
        store.objects().setRef(documentId, ack.handle());
    }

    private ProtocolState stateAt(int reference, int minimum) throws ProtocolException {
        ProtocolTracker tracker = new ProtocolTracker(base);
        for (SequencedMessage message : since) {
            if (message.sequenceNumber() > reference) {
                break;
            }
            tracker.apply(message);
        }
        tracker.advance(reference, minimum);
        return tracker.state();
    }

    private static Answer refuse(String why, int summarySequenceNumber) {
        return new Answer(MessageType.SUMMARY_NACK,
                MessageBody.summaryNackContents(new MessageBody.SummaryNack(why, summarySequenceNumber)));
    }

    private static String withProtocol(SummaryStore store, String tree, ProtocolState state) throws ProtocolException {
        List<GitTree.Entry> entries = new ArrayList<>();
        for (GitTree.Entry entry : store.tree(tree).entries()) {
            if (!ProtocolState.ofService(entry.name())) {
                entries.add(entry);
            }
        }
        entries.add(new GitTree.Entry(ProtocolState.FOLDER, true, store.write(state.toSummary(), null)));
        return store.putTree(entries).id();
    }

    private static ProtocolState protocolOf(SummaryStore store, GitCommit commit) throws ProtocolException {
        GitTree.Entry entry = store.tree(commit.tree()).entry(ProtocolState.FOLDER);
        if (entry == null) {
            throw new ProtocolException("commit " + commit.id() + " has no " + ProtocolState.FOLDER);
        }
        return ProtocolState.read(store.read(entry.id()));
    }

    private static GitCommit commit(String tree, List<String> parents, double time, String message) {
        return new GitCommit(tree, parents, "Thalweg", "thalweg@localhost", Math.floor(time / 1000), message + "\n");
    }
}
