package dev.thalweg.loopback.internal;

import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.history.internal.Authors;
import dev.thalweg.history.internal.Replaying;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.rules.EditRule;
import dev.thalweg.sequencing.internal.SequencerCheckpoint;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.MemoryObjectStore;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory service for tests and pages without a server. It uses the sequencer and scribe of the real service.
 * Messages are delivered explicitly (one by one, in random order, or all), or automatically by a clock. Equal seeds and
 * calls produce equal runs.
 *
 * <p>Each client program has a {@link LoopbackLink}; {@link #open} and {@link #create} create one implicitly.
 */
public final class LoopbackService implements ServiceFactory {
    /** The number of deliveries and tasks in one {@link #settle} after which it is considered endless. */
    int maxSteps = 1_000_000;

    final DeliveryQueues queues;
    final Timers timers;
    final Ids ids;
    final LoopbackOptions options;
    /* The limits of a real service with the default settings and 1 GiB of heap. */
    long maxBytes = 384L << 20;
    long maxBatch = 64L << 20;
    /** Null without rules, so that programs for browsers do not contain their code. */
    @Nullable
    LoopbackChecks rules;
    LoopbackChecks.@Nullable Batches batches;
    /** Null for the same reason. */
    @Nullable
    Replaying replaying;
    private @Nullable BiConsumer<String, Throwable> failedChecks;
    private final @Nullable LoopbackTimers clock;
    private final DeliveryQueue own;
    private final List<LoopbackLink> links = new ArrayList<>();
    private final Map<String, LoopbackLink> linksByClient = new LinkedHashMap<>();
    private final Map<String, LoopbackDocument> documents = new LinkedHashMap<>();

    private LoopbackService(Timers timers, @Nullable LoopbackTimers clock, Ids ids, LoopbackOptions options) {
        this.queues = new DeliveryQueues(clock == null ? timers : null);
        this.timers = timers;
        this.clock = clock;
        this.ids = ids;
        this.options = options;
        this.own = new DeliveryQueue(queues);
    }

    /** Creates a service with explicit delivery. */
    public LoopbackService(LoopbackTimers timers, Ids ids, LoopbackOptions options) {
        this(timers, timers, ids, options);
    }

    /** Creates a service with explicit delivery and default options. */
    public LoopbackService(LoopbackTimers timers, Ids ids) {
        this(timers, timers, ids, LoopbackOptions.DEFAULT);
    }

    /** Creates a service that delivers messages automatically after the latency of each link. */
    public static LoopbackService automatic(Timers timers, Ids ids, LoopbackOptions options) {
        return new LoopbackService(timers, null, ids, options);
    }

    /** Creates a link for a client program. */
    public LoopbackLink link() {
        LoopbackLink link = new LoopbackLink(this);
        links.add(link);
        return link;
    }

    /** Creates a link for a client program, with the user whom rules see as the creator of its documents. */
    public LoopbackLink link(JsonObject user) {
        LoopbackLink link = link();
        link.user = user;
        return link;
    }

    /**
     * Creates a link for a client program that has the scopes of a token. The service decides on its requests and edits
     * as the real one does: it also refuses malformed operations, and edits of parts for which it has no scope.
     */
    public LoopbackLink link(JsonObject user, List<String> scopes) {
        checkBatches();
        LoopbackLink link = link(user);
        link.scopes = List.copyOf(scopes);
        return link;
    }

    private void checkBatches() {
        batches = batches == null ? new LoopbackAdmission(this::checkFailed) : batches;
    }

    /**
     * Changes the limits of checked edits, so that a test need not fill the heap. Call it before the first edit.
     *
     * @param bytes           the estimated memory of a document, and of one batch
     * @param batchCharacters the size of a batch of several messages or chunks
     */
    public void limit(long bytes, long batchCharacters) {
        maxBytes = bytes;
        maxBatch = batchCharacters;
    }

    /** Sets who receives the document's id and the exception when a rule throws. Clients do not learn its text. */
    public void onFailedCheck(BiConsumer<String, Throwable> log) {
        failedChecks = log;
    }

    private void checkFailed(String documentId, Throwable cause) {
        if (failedChecks != null) {
            failedChecks.accept(documentId, cause);
        }
    }

    /** Lets the service answer the requests for changes and restores. */
    public void replayWith(Replaying added) {
        replaying = added;
    }

    /** Adds a rule for all later edits. Summaries of the clients are refused in its documents. */
    public void rule(EditRule<?> rule) {
        checkBatches();
        rules = rules == null ? new LoopbackRules(this::checkFailed) : rules;
        rules.add(rule);
    }

    /**
     * Returns the link of a current or previous connection.
     *
     * @throws IllegalArgumentException if the client id is unknown
     */
    public LoopbackLink link(String clientId) {
        LoopbackLink link = linksByClient.get(clientId);
        if (link == null) {
            throw new IllegalArgumentException("unknown client " + clientId + "");
        }
        return link;
    }

    /** Returns all links in the order of their creation. */
    public List<LoopbackLink> links() {
        return List.copyOf(links);
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        link().create(documentId, summary, outcome);
    }

    @Override
    public DocumentService open(String documentId) {
        return link().open(documentId);
    }

    /**
     * Runs the oldest delivery that is not paused.
     *
     * @return false if there is none
     */
    public boolean step() {
        DeliveryQueue oldest = null;
        for (DeliveryQueue queue : queues.all) {
            if (queue.ready() && (oldest == null || queue.order() < oldest.order())) {
                oldest = queue;
            }
        }
        if (oldest == null) {
            return false;
        }
        oldest.deliver();
        return true;
    }

    /**
     * Runs a random delivery among the first ones of all queues that are not paused.
     *
     * @return false if there is none
     */
    public boolean stepAny() {
        List<DeliveryQueue> ready = new ArrayList<>();
        for (DeliveryQueue queue : queues.all) {
            if (queue.ready()) {
                ready.add(queue);
            }
        }
        if (ready.isEmpty()) {
            return false;
        }
        ready.get((int) Math.floor(ids.fraction() * ready.size())).deliver();
        return true;
    }

    /**
     * Runs due tasks and deliveries until there are none, without advancing the clock. Paused deliveries remain.
     *
     * @return the number of deliveries
     * @throws IllegalStateException if there is no end after a million steps
     */
    public int settle() {
        int delivered = 0;
        int ran = 0;
        while (true) {
            boolean task = clock != null && clock.runNext(clock.now());
            boolean delivery = step();
            if (!task && !delivery) {
                return delivered;
            }
            ran += task ? 1 : 0;
            delivered += delivery ? 1 : 0;
            if (ran + delivered > maxSteps) {
                throw new IllegalStateException("not settled after " + delivered + " deliveries and " + ran + " tasks");
            }
        }
    }

    /**
     * Advances the clock of a service with explicit delivery. Settles before and after it, and after each task.
     *
     * @throws IllegalStateException if delivery is automatic
     */
    public void advance(double millis) {
        LoopbackTimers hand = clock;
        if (hand == null) {
            throw new IllegalStateException("a service with automatic delivery has no manual clock");
        }
        double until = hand.now() + millis;
        settle();
        while (hand.runNext(until)) {
            settle();
        }
        hand.forwardTo(until);
        settle();
    }

    /** Pauses the link of a client. */
    public void pause(String clientId) {
        link(clientId).pause();
    }

    /** Resumes the link of a client. */
    public void resume(String clientId) {
        link(clientId).resume();
    }

    /** Cuts the link of a client. */
    public void cut(String clientId) {
        link(clientId).cut();
    }

    /** Restores the link of a client. */
    public void restore(String clientId) {
        link(clientId).restore();
    }

    /** Delivers the last sequenced messages to a client again; see {@link LoopbackLink#duplicate}. */
    public boolean duplicate(String clientId) {
        return link(clientId).duplicate();
    }

    /** Returns the number of queued deliveries. */
    public int queued() {
        int queued = own.size();
        for (LoopbackLink link : links) {
            queued += link.queued();
        }
        return queued;
    }

    /** Returns all sequenced messages of a document. */
    public List<SequencedMessage> log(String documentId) {
        return List.copyOf(existing(documentId).log());
    }

    /** Returns the last sequence number of a document. */
    public int sequenceNumber(String documentId) {
        return existing(documentId).sequencer().sequenceNumber();
    }

    /** Returns the minimum sequence number of a document. */
    public int minimumSequenceNumber(String documentId) {
        return existing(documentId).sequencer().minimumSequenceNumber();
    }

    /** Returns the state of a document's sequencer. */
    public SequencerCheckpoint checkpoint(String documentId) {
        return existing(documentId).sequencer().checkpoint();
    }

    /**
     * Removes clients from the quorum that have sent nothing for some time, as services do after some minutes. Their
     * connections remain open.
     */
    public void leaveIdle(double millis) {
        for (LoopbackDocument document : documents.values()) {
            document.leaveIdle(timers.now() - millis);
        }
    }

    /** Restarts the service. All connections are lost, and the documents are restored from the recorded messages. */
    public void restart() {
        for (LoopbackDocument document : documents.values()) {
            document.restart();
        }
    }

    void createDocument(String wished, SummaryNode.Tree summary, JsonObject user, List<String> scopes,
            Outcome<String> outcome) {
        String documentId = wished.isEmpty() ? ids.uuid() : wished;
        if (documents.containsKey(documentId)) {
            outcome.failed(Failure.permanent(409, "document " + documentId + " already exists"));
            return;
        }
        Failure rejection = rules == null ? null : rules.checkNew(documentId, summary, maxBytes, user, scopes);
        if (rejection != null) {
            outcome.failed(rejection);
            return;
        }
        try {
            SummaryStore store = new SummaryStore(new MemoryObjectStore());
            Scribe scribe = Scribe.create(store, documentId, summary, ProtocolState.initial(), timers.now(),
                    Authors.creator(user));
            documents.put(documentId, new LoopbackDocument(this, documentId, store, scribe));
            outcome.succeeded(documentId);
        } catch (ProtocolException refused) {
            outcome.failed(Failure.permanent(400, "cannot create the document: " + refused.getMessage()));
        }
    }

    @Nullable
    LoopbackDocument document(String documentId) {
        return documents.get(documentId);
    }

    void remember(String clientId, LoopbackLink link) {
        linksByClient.put(clientId, link);
    }

    /** Queues a task of the service itself. */
    void runLater(Runnable task) {
        own.send(0, task);
    }

    static <T> T require(@Nullable T value) {
        if (value == null) {
            throw new IllegalStateException("the connection has not been accepted yet");
        }
        return value;
    }

    private LoopbackDocument existing(String documentId) {
        LoopbackDocument document = documents.get(documentId);
        if (document == null) {
            throw new IllegalArgumentException("no document " + documentId);
        }
        return document;
    }
}
