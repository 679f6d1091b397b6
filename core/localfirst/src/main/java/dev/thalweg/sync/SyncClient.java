package dev.thalweg.sync;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.Merged;
import dev.thalweg.eventgraph.internal.PrefixVector;
import dev.thalweg.eventgraph.internal.TextHost;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.ThrowableCollector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 *
 * This is one file because pulls and pushes form one state machine: each continues with the other, and both update what
 * the hub is known to have. Batch sizes and digests are in PushBatches and EventDigest.
 */
public final class SyncClient<C> {
    /** The failure of an exchange that has received all events but may not send this replica's own. */
    static final Failure READ_ONLY = Failure.permanent(403,
            "the token allows no edits, so those that were made here are not sent");
    /** The failure of an exchange that was stopped. */
    static final Failure STOPPED = Failure.temporary(0, "the exchange was stopped");
    private static final Failure NO_PROGRESS = Failure.temporary(0,
            "the service has more events but does not send them");
    private static final int TOO_LARGE = 413;

    private final SyncDocument<C> document;
    private final SyncTransport hub;
    private final SyncLimits limits;
    private final Changes<C> changes;
    private @Nullable Exchange current;
    private final List<Outcome<SyncReport>> waiting = new ArrayList<>();
    private boolean waitingPull;
    private final EventDigest digest;
    private final PushBatches batches;
    /* The events that the hub had at the last contact. */
    private PrefixVector hubVersion = new PrefixVector(Map.of(), 0);
    /* These events, and those of the pushes that have no response yet. */
    private PrefixVector sentVersion = new PrefixVector(Map.of(), 0);
    /* Whether hubVersion can be relied on. Otherwise the next exchange begins with a full pull. */
    private boolean upToDate;
    /* The number of events that the hub had at the last pull, or -1 if it does not say. */
    private int position = -1;
    /* The entries of hubVersion that have changed since. */
    private Map<String, Integer> recent = new HashMap<>();
    /* The number of calls of reconnected. */
    private int connection;
    /* Whether this agent's events and the last ones of the others were compared with a hub without digests. */
    private boolean compared;
    private Function<String, @Nullable Failure> serviceCheck = id -> null;
    private @Nullable String service;
    private Runnable progress = () -> {};
    private BooleanSupplier writable = () -> true;
    private Predicate<List<EventRun>> pipelined = events -> false;
    private int pullSize;
    private boolean rejected;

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

    /**
     * Limits pushes.
     *
     * @deprecated use {@link #pushUpTo}
     */
    @Deprecated
    public void tellOnly(IntSupplier events) {
        pushUpTo(events);
    }

    /** Sends nothing while {@code allowed} returns false; exchanges then end with {@link #READ_ONLY}. */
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
        pullSize = current != null && current.pushes == 0 ? Math.max(1, pullSize / 2) : pullSize;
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
        connection++;
        upToDate = false;
    }

    /** Returns whether a full pull has completed since the last failure or new connection. */
    boolean isUpToDate() {
        return upToDate;
    }

    /** Returns the number of the document's first events that the hub had at the last contact. */
    int acknowledgedEvents() {
        return firstEvents(hubVersion);
    }

    /** Like {@link #acknowledgedEvents()}, but counts pipelined pushes as acknowledged. */
    int deliveredEvents() {
        return firstEvents(current != null && current.pushes > 0 && current.pipelining ? sentVersion : hubVersion);
    }

    private int firstEvents(PrefixVector version) {
        // The size of a signed document counts only the entries that it has received.
        return document.kind() == DocumentKind.SIGNED || document.eventsSince(version, 1).isEmpty() ? document.size()
                : version.prefix();
    }

    /** Returns the number of an agent's events that the hub has acknowledged; 0 if that is not known. */
    public int acknowledgedEvents(String agent) {
        return hubVersion.getOrDefault(agent, 0);
    }

    /**
     * Returns the number of acknowledged events.
     *
     * @deprecated use {@link #acknowledgedEvents}
     */
    @Deprecated
    public int there(String agent) {
        return acknowledgedEvents(agent);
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
        Exchange open = current;
        current = null;
        upToDate = false;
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
            if (current.pushes > 0 && current.pipelining) {
                current.push();
            }
            return;
        }
        Exchange started = new Exchange(outcome);
        current = started;
        rejected = false;
        if (pull) {
            started.pull();
        } else {
            started.push();
        }
    }

    private void next() {
        if (current != null || waiting.isEmpty()) {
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
        if (document instanceof EventReplica<?> replica && replica.document() instanceof TextHost.Hosted text) {
            text.host().merge(work);
        } else {
            work.run();
        }
    }

    private void acknowledge(List<EventRun> events) {
        VersionVectors.add(events, hubVersion);
        VersionVectors.add(events, sentVersion);
        VersionVectors.add(events, recent);
    }

    /* Returns the number of new events. An exception of a listener must not end the exchange. */
    private int merge(List<EventRun> events, ThrowableCollector listeners) throws ProtocolException {
        int before = document.size();
        Merged<C> merged = document.read(events).merge();
        acknowledge(events);
        int added = document.size() - before;
        if (added > 0) {
            listeners.execute(merged.changes(), changes::changed);
        }
        return added;
    }

    /** Handles the response to a pull. */
    private interface Pulled {
        /** @throws ProtocolException if the events cannot be merged */
        void handle(JsonObject json, PullReply reply, ThrowableCollector listeners) throws ProtocolException;
    }

    /* Returns the position in the response to a pull, or -1 if it has none. */
    private static int position(JsonObject reply) {
        return reply.get("position") instanceof JsonNumber number ? (int) number.value() : -1;
    }

    /**
     * Pulls until there are no more events, then pushes until the hub lacks none. Responses after a stop are ignored.
     */
    private final class Exchange {
        private final Outcome<SyncReport> outcome;
        private int pulled;
        private int pushed;
        private boolean comparing;
        /* The acknowledged events when the hub last reported missing dependencies. */
        private int stalledAt = -1;
        /* The number of pushes without a response, and whether they are pipelined. */
        private int pushes;
        private boolean pipelining;
        /* The number of calls of abandonPushes. */
        private int round;

        Exchange(Outcome<SyncReport> outcome) {
            this.outcome = outcome;
        }

        private void done() {
            current = null;
            next();
            outcome.succeeded(new SyncReport(pulled, pushed));
        }

        private void failed(Failure failure) {
            current = null;
            upToDate = false;
            next();
            outcome.failed(failure);
        }

        void pull() {
            if (upToDate && position >= 0) {
                pullRecent();
            } else {
                pullFully(connection, true, null);
            }
        }

        /**
         * Pulls with a version vector.
         *
         * @param since the connection at the first request
         * @param from the events that need not be compared, or null for all that the document has
         */
        private void pullFully(int since, boolean first, @Nullable Map<String, Integer> from) {
            Map<String, Integer> known = from == null ? document.versionVector() : from;
            JsonObject request = SyncJson.pull(document.kind(), known, pullSize);
            recent.clear();
            comparing = from != null;
            service = first ? null : service;
            request(first ? request.with("compare", JsonValue.of(true)) : request, (json, reply, listeners) -> {
                Map<String, Integer> again = first ? digest.compareFrom(known, json, reply, compared) : null;
                if (again != null) {
                    pullFully(since, false, again);
                } else if (!receive(reply, listeners)) {
                    return;
                } else if (!reply.more()) {
                    PrefixVector versions = new PrefixVector(reply.state().versions(), 0);
                    // Events may have arrived over the WebSocket after the hub had responded.
                    recent.forEach((agent, count) -> versions.merge(agent, count, Math::max));
                    hubVersion = versions;
                    sentVersion = new PrefixVector(versions, 0);
                    upToDate = since == connection;
                    compared = true;
                    caughtUp(json, reply.state().versions());
                } else if (reply.events().isEmpty() || from == null && known.equals(document.versionVector())) {
                    failed(NO_PROGRESS);
                } else {
                    pullFully(since, false, from == null ? null : VersionVectors.with(from, reply.events()));
                }
            });
        }

        private void pullRecent() {
            Map<String, Integer> known = new HashMap<>(recent);
            request(SyncJson.pull(document.kind(), known, pullSize).with("position", JsonValue.of(position))
                    .with("digest", JsonValue.of(digest.of(hubVersion))), (json, reply, listeners) -> {
                        if (position(json) < 0) {
                            pullFully(connection, true, null);
                        } else if (!receive(reply, listeners)) {
                            return;
                        } else if (!reply.more()) {
                            caughtUp(json, VersionVectors.with(known, reply.events()));
                        } else if (reply.events().isEmpty()) {
                            failed(NO_PROGRESS);
                        } else {
                            pull();
                        }
                    });
        }

        /* Merges pulled events. Returns false if a listener has stopped the exchange. */
        private boolean receive(PullReply reply, ThrowableCollector listeners) throws ProtocolException {
            pulled += merge(reply.events(), listeners);
            return current == this;
        }

        /** @param covered events that the hub had when it responded */
        private void caughtUp(JsonObject reply, Map<String, Integer> covered) {
            position = position(reply);
            recent.entrySet().removeIf(entry -> entry.getValue() <= covered.getOrDefault(entry.getKey(), 0));
            // A map that was large once stays slow to iterate.
            recent = new HashMap<>(recent);
            progress.run();
            push();
        }

        private void request(JsonObject request, Pulled then) {
            hub.pull(request, new Outcome<>() {
                @Override
                public void succeeded(JsonObject json) {
                    whenMerging(() -> {
                        if (current == Exchange.this) {
                            pulled(json, then);
                        }
                    });
                }

                @Override
                public void failed(Failure failure) {
                    if (current == Exchange.this) {
                        // The response may have been too large for the connection or this client.
                        pullSize = Math.max(1, pullSize / 2);
                        Exchange.this.failed(failure);
                    }
                }
            });
        }

        private void pulled(JsonObject json, Pulled then) {
            pullSize = (int) Math.min(limits.maxPull(), 2.0 * pullSize);
            PullReply reply;
            try {
                reply = SyncJson.readPullReply(document.kind(), json);
            } catch (ProtocolException e) {
                failed(Failure.temporary(200, "the response to a pull is invalid: " + e.getMessage()));
                return;
            }
            String id = json.get("service") instanceof JsonString text ? text.value() : "";
            Failure refusal = id.equals(service) ? null : serviceCheck.apply(id);
            if (current != this) {
                return;
            }
            if (refusal != null) {
                failed(refusal);
                return;
            }
            service = id;
            ThrowableCollector listeners = new ThrowableCollector();
            try {
                then.handle(json, reply, listeners);
            } catch (ProtocolException e) {
                // Different histories stay different, so there is no point in trying again.
                rejected = !comparing;
                failed(Failure.permanent(409, "events from the service cannot be applied: " + e.getMessage()));
            }
            listeners.rethrow();
        }

        void push() {
            if (current != this) {
                return;
            }
            List<EventRun> events = upToDate ? batches.next(sentVersion) : List.of();
            boolean ready = !events.isEmpty() && writable.getAsBoolean();
            boolean overlaps = ready && pipelined.test(events);
            if (pushes > 0 && !(pipelining && overlaps)) {
                // The next response calls this method again.
                return;
            }
            if (ready) {
                pipelining = overlaps;
                send(events);
            } else if (!upToDate) {
                pull();
            } else if (events.isEmpty()) {
                done();
            } else {
                failed(READ_ONLY);
            }
        }

        private void send(List<EventRun> events) {
            int sentIn = round;
            pushes++;
            VersionVectors.add(events, sentVersion);
            hub.push(document.kind(), document.agent(), events, new Outcome<>() {
                @Override
                public void succeeded(PushReply reply) {
                    if (current == Exchange.this && sentIn == round) {
                        pushes--;
                        pushed(events, reply);
                    }
                }

                @Override
                public void failed(Failure failure) {
                    if (current == Exchange.this && sentIn == round) {
                        abandonPushes();
                        notPushed(events, failure);
                    }
                }
            });
            if (pipelining) {
                progress.run();
            }
        }

        /* Ignores the responses to all pushes so far. Their events are sent again unless a pull shows that they arrived. */
        private void abandonPushes() {
            round++;
            pushes = 0;
            sentVersion = new PrefixVector(hubVersion, hubVersion.prefix());
        }

        private void pushed(List<EventRun> sent, PushReply reply) {
            batches.succeeded();
            if (!reply.refused().isEmpty()) {
                acknowledge(sent);
                rejected = true;
                failed(Failure.permanent(409, "the hub refused " + reply.refused().get(0)));
                return;
            }
            pushed += VersionVectors.countMissing(sent, hubVersion);
            if (reply.waiting() == 0) {
                acknowledge(sent);
                progress.run();
                push();
            } else if (stalledAt == acknowledgedEvents()) {
                failed(Failure.temporary(503, "the service does not store the events"));
            } else {
                // The pending runs may be these or those of another replica. A pull shows what the hub has stored.
                stalledAt = acknowledgedEvents();
                abandonPushes();
                pull();
            }
        }

        private void notPushed(List<EventRun> sent, Failure failure) {
            if (failure.code() == TOO_LARGE && VersionVectors.count(sent) > 1) {
                batches.tooLarge(sent);
                push();
                return;
            }
            batches.failed();
            rejected = !failure.retryable() && failure.code() != SyncSession.DELETED || failure.code() == TOO_LARGE;
            failed(failure);
        }
    }
}
