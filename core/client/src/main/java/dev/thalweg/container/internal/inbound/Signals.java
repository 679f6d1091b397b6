package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.connection.AudienceState;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.summary.Election;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.JsonDepth;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Signal;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives signals, which are not sequenced or stored. The service announces connections with signals, and
 * applications define their own.
 */
public final class Signals {
    /* The maximum nesting depth of the content. A signal adds 2 levels. */
    private static final int MAX_DEPTH = JsonLimits.DEFAULT.maxDepth() - 2;

    private final Events events;
    private final AudienceState audience;
    private final Connection connection;
    private final Election election;
    private int broadcasts;

    public Signals(Events events, AudienceState audience, Connection connection, Election election) {
        this.events = events;
        this.audience = audience;
        this.connection = connection;
        this.election = election;
    }

    /** Sends a signal to all clients or to one. Only broadcasts have a signal sequence number. */
    public void send(String type, JsonValue content, @Nullable String targetClientId) {
        JsonDepth.require(content, MAX_DEPTH);
        JsonObject.Builder builder = JsonObject.builder().put("contents",
                JsonObject.builder().put("type", type).put("content", content).build());
        if (targetClientId == null) {
            builder.put("clientBroadcastSignalSequenceNumber", ++broadcasts);
        }
        connection.signal(builder.build().toJson(), targetClientId);
    }

    /** Processes a signal. An invalid one is ignored, because signals are not reliable anyway. */
    void received(Signal signal) {
        try {
            JsonObject content = JsonCasts.object(JsonValue.parse(signal.content()), "signal");
            if (signal.clientId() == null) {
                service(content);
            } else {
                program(signal.clientId(), content);
            }
        } catch (ProtocolException e) {
            return;
        }
    }

    private void service(JsonObject content) throws ProtocolException {
        switch (content.string("type")) {
            case "join" -> {
                JsonObject join = content.object("content");
                audience.add(join.string("clientId"), Client.read(join.object("client")));
            }
            case "leave" -> audience.remove(content.string("content"));
            case "summaries" -> election.serviceWrites(content.optionalBool("content", false));
            default -> {}
        }
    }

    private void program(String clientId, JsonObject content) throws ProtocolException {
        JsonObject contents = content.object("contents");
        JsonValue said = contents.get("content");
        events.tell(new ContainerEvent.SignalReceived(clientId, content.optionalString("address"),
                contents.string("type"), said == null ? JsonNull.NULL : said,
                clientId.equals(connection.clientId())));
    }
}
