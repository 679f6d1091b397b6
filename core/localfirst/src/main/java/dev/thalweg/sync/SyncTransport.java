package dev.thalweg.sync;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.internal.SyncJson;
import java.util.List;
import java.util.Map;

/**
 * Access to a hub: the requests with which replicas exchange events. The first push determines the kind of the
 * document.
 *
 * <p>The {@linkplain Failure#code code} of a failure is the corresponding HTTP status: 400 for invalid data, 409 for
 * events that cannot be merged because an agent has two histories or the document is of another kind, 410 for a replica
 * of a deleted document, 413 for too many events.
 */
public interface SyncTransport {
    /** Requests the version of the document. */
    void state(Outcome<SyncState> outcome);

    /**
     * Sends events. Known ones are ignored; if one is invalid, none is merged.
     *
     * @param kind the kind of document that the events belong to
     * @param peer the peer that sends them, which the hub does not notify of them, or an empty string
     * @param events the events, dependencies first
     * @param outcome receives the result when the events are durable
     */
    void push(DocumentKind kind, String peer, List<EventRun> events, Outcome<PushReply> outcome);

    /**
     * Requests events.
     *
     * @param kind the expected kind of the document
     * @param known the version vector of this replica
     * @param limit the largest number of events, at least 1; the response may have fewer even if there are more
     * @param outcome receives the events
     */
    void pull(DocumentKind kind, Map<String, Integer> known, int limit, Outcome<PullReply> outcome);

    /**
     * Requests events in the JSON format of {@code POST /api/pull}. {@link SyncClient} uses this method, because the
     * format has further members with which it compares histories and avoids sending version vectors. The default
     * implementation ignores them.
     *
     * @param outcome receives the body of the response
     */
    default void pull(JsonObject request, Outcome<JsonObject> outcome) {
        try {
            pull(SyncJson.readKind(request), SyncJson.readKnown(request), SyncJson.readLimit(request),
                    Outcome.then(outcome, reply -> outcome.succeeded(SyncJson.pullReply(reply))));
        } catch (ProtocolException e) {
            outcome.failed(Failure.permanent(400, String.valueOf(e.getMessage())));
        }
    }
}
