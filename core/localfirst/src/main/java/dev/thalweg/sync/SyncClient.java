package dev.thalweg.sync;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.Merged;
import dev.thalweg.eventgraph.internal.PrefixVector;
import dev.thalweg.eventgraph.internal.TextHost;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.ThrowableCollector;
import dev.thalweg.sync.internal.EventReplica;
import dev.thalweg.sync.internal.SyncJson;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes a replica with a hub: pulls until the hub has no more events, then pushes the events that the hub lacks.
 * Both happen in batches.
 *
 * @param <C> the type of a change of the document
 */
/*
 * A client that also receives the hub's new events over a WebSocket has nothing to pull after an edit. It then knows
 * which events the hub has: those of the last pull, those pushed since, and those received.
 *
 * Over a WebSocket, which keeps the order, pushes are pipelined: a new edit is sent without waiting for the responses to
 * earlier ones.
 *
 * Version vectors grow with the number of agents, so only a full pull exchanges them: the first one, and the first one
 * after a failure or a new connection. Other pulls name a position in the hub's order of events and the agents that
 * changed since, with a digest of these events. If the hub computes another digest, it has lost events, and a full pull
 * finds out which.
 *
 * Two replicas with the same agent, for example after a file was copied, have different events with the same ids and
 * would take them for their own. Therefore a full pull compares digests of the events that both sides have, before
 * anything is merged. If they differ, all events are pulled again, and the merge names the agent.
 */
public final class SyncClient<C> {
    /** The failure of an exchange that was stopped. */
    static final Failure STOPPED = Failure.temporary(0, "the exchange was stopped");

    private final SyncDocument<C> document;
    final SyncTransport hub;
    final SyncLimits limits;
    private final Changes<C> changes;
    private @Nullable SyncExchange current;
    private final List<Outcome<SyncReport>> waiting = new ArrayList<>();
    private boolean waitingPull;
    final EventDigest digest;
    final PushBatches batches;
    private final HubKnowledge knowledge = new HubKnowledge();
    Function<String, @Nullable Failure> serviceCheck = id -> null;
    Runnable progress = () -> {};
    BooleanSupplier writable = () -> true;
    Predicate<List<EventRun>> pipelined = events -> false;
    int pullSize;
    boolean rejected;

    /**
     * Receives changes made by events from the hub.
     *
     * @param <C> the type of a change
     */
    @FunctionalInterface
    public interface Changes<C> {
        /**
         * Called after new events were merged.
         *
         * @param changes the changes to apply to a copy of the document; may be empty
         */
        void changed(C changes);
    }

    /**
     * The result of an exchange.
     *
     * @param pulled the number of received events
     * @param pushed the number of sent events
     */
    public record SyncReport(int pulled, int pushed) {}

    /** Creates a client for a document and a hub. */
    public SyncClient(EventDocument<C> document, SyncTransport hub, SyncLimits limits, Changes<C> changes) {
        this(SyncDocument.of(document), hub, limits, changes);
    }

    /** Creates a client for a document and a hub. */
    public SyncClient(SyncDocument<C> document, SyncTransport hub, SyncLimits limits, Changes<C> changes) {
        this.document = document;
        this.hub = hub;
        this.limits = limits;
        this.changes = changes;
        digest = new EventDigest(document);
        batches = new PushBatches(document, limits.maxPush());
        pullSize = limits.maxPull();
    }

    /**
     * Limits pushes to the first {@code events} events, normally those already persisted. A replica that restarts with
     * the same agent must still have every event it ever sent; otherwise it would reuse event ids.
     *
     * @param events returns the number of events that may be sent, in the order in which they were added to the
     *               document; call {@link #push} when it has increased
     */
    public void pushUpTo(IntSupplier events) {
        batches.upTo(events);
    }

    /** Sends nothing while {@code allowed} returns false; exchanges then end with code 403. */
    void pushOnlyIf(BooleanSupplier allowed) {
        writable = allowed;
    }

    /** Sends the pushes that a test accepts without waiting for the responses to earlier ones that it has accepted. */
    void pipelineIf(Predicate<List<EventRun>> test) {
        pipelined = test;
    }

    /** Returns the first request after {@link #reconnected}, unless the document changes until then. */
    JsonObject firstPull() {
        return SyncJson.pull(document.kind(), document.versionVector(), pullSize).with("compare", JsonValue.of(true));
    }

    /** Stops the current exchange because its requests will have no response. */
    void interrupted() {
        // A response may have been too large for the connection.
        pullSize = current != null && !current.isPushing() ? Math.max(1, pullSize / 2) : pullSize;
        stop();
    }

    /** Returns whether the last exchange failed because the hub or this replica rejected the events. */
    boolean isRejected() {
        return rejected;
    }

    /** Sets the check of the service's id, see {@link SyncSession#checkService}. */
    void checkService(Function<String, @Nullable Failure> check) {
        serviceCheck = check;
    }

    /** Calls a listener whenever a pull has received all events of the hub, or a push has been acknowledged. */
    void onProgress(Runnable listener) {
        progress = listener;
    }

    /** Requires a full pull before anything else is sent, because the hub may have been restored or replaced. */
    void reconnected() {
        knowledge.reconnected();
    }

    /** Returns whether a full pull has completed since the last failure or new connection. */
    boolean isUpToDate() {
        return knowledge.upToDate;
    }

    /** Returns the number of the document's first events that the hub had at the last contact. */
    int acknowledgedEvents() {
        return firstEvents(knowledge.hubVersion);
    }

    /** Like {@link #acknowledgedEvents()}, but counts pipelined pushes as acknowledged. */
    int deliveredEvents() {
        return firstEvents(current != null && current.isPipelining() ? knowledge.sentVersion : knowledge.hubVersion);
    }

    private int firstEvents(PrefixVector version) {
        // The size of a signed document counts only the entries that it has received.
        return document.kind() == DocumentKind.SIGNED || document.eventsSince(version, 1).isEmpty() ? document.size()
                : version.prefix();
    }

    /** Returns the number of an agent's events that the hub has acknowledged; 0 if that is not known. */
    public int acknowledgedEvents(String agent) {
        return knowledge.hubVersion.getOrDefault(agent, 0);
    }

    /**
     * Pulls and pushes new events. Calls during an exchange are combined into one exchange after it.
     *
     * @param outcome receives the result when the hub and this replica have the same events, except for new ones
     */
    public void sync(Outcome<SyncReport> outcome) {
        exchange(true, outcome);
    }

    /**
     * Pushes new events and pulls only if necessary. For clients that receive the hub's events in another way, see
     * {@link #merge}.
     *
     * @param outcome receives the result when the hub has all events, except for new ones
     */
    public void push(Outcome<SyncReport> outcome) {
        exchange(false, outcome);
    }

    /**
     * Stops the current exchange. The hub may still receive requests that were already sent, but their responses are
     * ignored. Pending callers receive a retryable failure. The next exchange continues from what both sides have.
     */
    public void stop() {
        SyncExchange open = current;
        current = null;
        knowledge.upToDate = false;
        waitingPull = false;
        List<Outcome<SyncReport>> all = new ArrayList<>(waiting);
        waiting.clear();
        if (open != null) {
            all.add(0, open.outcome);
        }
        all.forEach(each -> each.failed(STOPPED));
    }

    private void exchange(boolean pull, Outcome<SyncReport> outcome) {
        if (current != null) {
            waiting.add(outcome);
            waitingPull |= pull;
            if (current.isPipelining()) {
                current.push();
            }
            return;
        }
        SyncExchange started = new SyncExchange(this, document, knowledge, outcome);
        current = started;
        rejected = false;
        if (pull) {
            started.pull();
        } else {
            started.push();
        }
    }

    boolean isCurrent(SyncExchange exchange) {
        return current == exchange;
    }

    /** Called at the end of the current exchange. Starts one for the callers that have waited. */
    void ended() {
        current = null;
        if (waiting.isEmpty()) {
            return;
        }
        List<Outcome<SyncReport>> all = new ArrayList<>(waiting);
        boolean pull = waitingPull;
        waiting.clear();
        waitingPull = false;
        exchange(pull, new Outcome<>() {
            @Override
            public void succeeded(SyncReport report) {
                all.forEach(each -> each.succeeded(report));
            }

            @Override
            public void failed(Failure failure) {
                all.forEach(each -> each.failed(failure));
            }
        });
    }

    /**
     * Merges events that the hub sent over a WebSocket.
     *
     * @param kind the kind of document that they belong to
     * @throws ProtocolException if they cannot be merged
     */
    public void merge(DocumentKind kind, List<EventRun> events) throws ProtocolException {
        if (kind != document.kind()) {
            throw new ProtocolException(
                    "events of kind " + kind.label() + " for a document of kind " + document.kind().label());
        }
        ThrowableCollector turns = new ThrowableCollector();
        merge(events, turns);
        turns.rethrow();
    }

    /** Runs work that merges events, unless an editor of the document delays it. */
    void whenMerging(Runnable work) {
        TextHost host = document instanceof EventReplica<?> replica ? TextHost.ifAny(replica.document()) : null;
        if (host != null) {
            host.merge(work);
        } else {
            work.run();
        }
    }

    /* Returns the number of new events. An exception of a listener must not end the exchange. */
    int merge(List<EventRun> events, ThrowableCollector listeners) throws ProtocolException {
        int before = document.size();
        Merged<C> merged = document.read(events).merge();
        knowledge.acknowledge(events);
        int added = document.size() - before;
        if (added > 0) {
            listeners.execute(merged.changes(), changes::changed);
        }
        return added;
    }
}
