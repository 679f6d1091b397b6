package dev.thalweg.sync;

import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.ThrowableCollector;
import dev.thalweg.sync.SyncClient.SyncReport;
import dev.thalweg.sync.internal.SessionTokens;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.sync.internal.VersionVectors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Pulls until there are no more events, then pushes until the hub lacks none. Responses after a stop are ignored.
 */
final class SyncExchange {
    private static final Failure NO_PROGRESS = Failure.temporary(0,
            "the service has more events but does not send them");
    private static final int TOO_LARGE = 413;

    /** Handles the response to a pull. */
    private interface Pulled {
        /** @throws ProtocolException if the events cannot be merged */
        void handle(JsonObject json, PullReply reply, ThrowableCollector listeners) throws ProtocolException;
    }

    final Outcome<SyncReport> outcome;
    private final SyncClient<?> client;
    private final SyncDocument<?> document;
    private final HubKnowledge knowledge;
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

    SyncExchange(SyncClient<?> client, SyncDocument<?> document, HubKnowledge knowledge, Outcome<SyncReport> outcome) {
        this.client = client;
        this.document = document;
        this.knowledge = knowledge;
        this.outcome = outcome;
    }

    /** Returns whether a push has no response yet. */
    boolean isPushing() {
        return pushes > 0;
    }

    /** Returns whether further pushes may follow before that response. */
    boolean isPipelining() {
        return isPushing() && pipelining;
    }

    private boolean isCurrent() {
        return client.isCurrent(this);
    }

    private void done() {
        client.ended();
        outcome.succeeded(new SyncReport(pulled, pushed));
    }

    private void failed(Failure failure) {
        knowledge.upToDate = false;
        client.ended();
        outcome.failed(failure);
    }

    void pull() {
        if (knowledge.upToDate && knowledge.position >= 0) {
            pullRecent();
        } else {
            pullFully(knowledge.connection, true, null);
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
        JsonObject request = SyncJson.pull(document.kind(), known, client.pullSize);
        knowledge.recent.clear();
        comparing = from != null;
        knowledge.service = first ? null : knowledge.service;
        request(first ? request.with("compare", JsonValue.of(true)) : request, (json, reply, listeners) -> {
            Map<String, Integer> again = first ? client.digest.compareFrom(known, json, reply, knowledge.compared)
                    : null;
            if (again != null) {
                pullFully(since, false, again);
            } else if (!receive(reply, listeners)) {
                return;
            } else if (!reply.more()) {
                knowledge.pulledFully(reply.state().versions(), since);
                caughtUp(json, reply.state().versions());
            } else if (reply.events().isEmpty() || from == null && known.equals(document.versionVector())) {
                failed(NO_PROGRESS);
            } else {
                pullFully(since, false, from == null ? null : VersionVectors.with(from, reply.events()));
            }
        });
    }

    private void pullRecent() {
        Map<String, Integer> known = new HashMap<>(knowledge.recent);
        request(SyncJson.pull(document.kind(), known, client.pullSize)
                .with("position", JsonValue.of(knowledge.position))
                .with("digest", JsonValue.of(client.digest.of(knowledge.hubVersion))), (json, reply, listeners) -> {
                    if (position(json) < 0) {
                        pullFully(knowledge.connection, true, null);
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
        pulled += client.merge(reply.events(), listeners);
        return isCurrent();
    }

    /** @param covered events that the hub had when it responded */
    private void caughtUp(JsonObject reply, Map<String, Integer> covered) {
        knowledge.caughtUp(position(reply), covered);
        client.progress.run();
        push();
    }

    /* Returns the position in the response to a pull, or -1 if it has none. */
    private static int position(JsonObject reply) {
        return reply.get("position") instanceof JsonNumber number ? (int) number.value() : -1;
    }

    private void request(JsonObject request, Pulled then) {
        client.hub.pull(request, new Outcome<>() {
            @Override
            public void succeeded(JsonObject json) {
                client.whenMerging(() -> {
                    if (isCurrent()) {
                        pulled(json, then);
                    }
                });
            }

            @Override
            public void failed(Failure failure) {
                if (isCurrent()) {
                    // The response may have been too large for the connection or this client.
                    client.pullSize = Math.max(1, client.pullSize / 2);
                    SyncExchange.this.failed(failure);
                }
            }
        });
    }

    private void pulled(JsonObject json, Pulled then) {
        client.pullSize = (int) Math.min(client.limits.maxPull(), 2.0 * client.pullSize);
        PullReply reply;
        try {
            reply = SyncJson.readPullReply(document.kind(), json);
        } catch (ProtocolException e) {
            failed(Failure.temporary(200, "the response to a pull is invalid: " + e.getMessage()));
            return;
        }
        String id = json.get("service") instanceof JsonString text ? text.value() : "";
        Failure refusal = id.equals(knowledge.service) ? null : client.serviceCheck.apply(id);
        if (!isCurrent()) {
            return;
        }
        if (refusal != null) {
            failed(refusal);
            return;
        }
        knowledge.service = id;
        ThrowableCollector listeners = new ThrowableCollector();
        try {
            then.handle(json, reply, listeners);
        } catch (ProtocolException e) {
            // Different histories stay different, so there is no point in trying again.
            client.rejected = !comparing;
            failed(Failure.permanent(409, "events from the service cannot be applied: " + e.getMessage()));
        }
        listeners.rethrow();
    }

    void push() {
        if (!isCurrent()) {
            return;
        }
        List<EventRun> events = knowledge.upToDate ? client.batches.next(knowledge.sentVersion) : List.of();
        boolean ready = !events.isEmpty() && client.writable.getAsBoolean();
        boolean overlaps = ready && client.pipelined.test(events);
        if (pushes > 0 && !(pipelining && overlaps)) {
            // The next response calls this method again.
            return;
        }
        if (ready) {
            pipelining = overlaps;
            send(events);
        } else if (!knowledge.upToDate) {
            pull();
        } else if (events.isEmpty()) {
            done();
        } else {
            failed(SessionTokens.readOnly());
        }
    }

    private void send(List<EventRun> events) {
        int sentIn = round;
        pushes++;
        VersionVectors.add(events, knowledge.sentVersion);
        client.hub.push(document.kind(), document.agent(), events, new Outcome<>() {
            @Override
            public void succeeded(PushReply reply) {
                if (isCurrent() && sentIn == round) {
                    pushes--;
                    pushed(events, reply);
                }
            }

            @Override
            public void failed(Failure failure) {
                if (isCurrent() && sentIn == round) {
                    abandonPushes();
                    notPushed(events, failure);
                }
            }
        });
        if (pipelining) {
            client.progress.run();
        }
    }

    /* Ignores the responses to all pushes so far. Their events are sent again unless a pull shows that they arrived. */
    private void abandonPushes() {
        round++;
        pushes = 0;
        knowledge.forgetSent();
    }

    private void pushed(List<EventRun> sent, PushReply reply) {
        client.batches.succeeded();
        if (!reply.refused().isEmpty()) {
            knowledge.acknowledge(sent);
            client.rejected = true;
            failed(Failure.permanent(409, "the hub refused " + reply.refused().get(0)));
            return;
        }
        pushed += VersionVectors.countMissing(sent, knowledge.hubVersion);
        if (reply.waiting() == 0) {
            knowledge.acknowledge(sent);
            client.progress.run();
            push();
        } else if (stalledAt == client.acknowledgedEvents()) {
            failed(Failure.temporary(503, "the service does not store the events"));
        } else {
            // The pending runs may be these or those of another replica. A pull shows what the hub has stored.
            stalledAt = client.acknowledgedEvents();
            abandonPushes();
            pull();
        }
    }

    private void notPushed(List<EventRun> sent, Failure failure) {
        if (failure.code() == TOO_LARGE && VersionVectors.count(sent) > 1) {
            client.batches.tooLarge(sent);
            push();
            return;
        }
        client.batches.failed();
        client.rejected = !failure.retryable() && failure.code() != SyncSession.DELETED || failure.code() == TOO_LARGE;
        failed(failure);
    }
}
