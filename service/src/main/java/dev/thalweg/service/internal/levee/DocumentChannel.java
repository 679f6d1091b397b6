package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.server.internal.http.DocumentClient;
import dev.thalweg.server.internal.http.EndpointSocket;
import dev.thalweg.server.internal.http.LatestSummary;
import dev.thalweg.server.internal.http.NamedSummary;
import dev.thalweg.server.internal.session.DocumentConnection;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.PhoenixStart;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One joined topic of a WebSocket: the events of Levee's protocol for one document. Used on its loop only. */
/*
 * Levee's response to connect_document has the sequence number of the client's own join, and that of a reader lists the
 * reader itself. Both are known only from the message that announces the client, which follows the response of the
 * document. The response, and everything after it, therefore waits for that message.
 */
final class DocumentChannel {
    private static final List<String> REQUIRED = List.of("tenantId", "id", "client", "mode");

    private final EndpointSocket socket;
    private final Serializer serializer;
    private final @Nullable String joinRef;
    private final String topic;
    private final String tenantId;
    private final String documentId;
    private final DocumentClient client;
    private final List<Frame> waiting = new ArrayList<>();
    private JsonObject request = JsonObject.EMPTY;
    private @Nullable JsonObject success;
    private @Nullable JsonObject self;
    private @Nullable LatestSummary summary;
    private int lastSubmitted;
    private boolean started;
    private boolean left;

    DocumentChannel(EndpointSocket socket, Serializer serializer, PhoenixMessage join, String tenantId,
            String documentId) {
        this.socket = socket;
        this.serializer = serializer;
        this.joinRef = join.joinRef();
        this.topic = join.topic();
        this.tenantId = tenantId;
        this.documentId = documentId;
        client = socket.document(this::convert);
    }

    @Nullable
    String joinRef() {
        return joinRef;
    }

    void leave() {
        left = true;
        client.leave();
    }

    /** Handles an event of the client. Unknown ones are ignored. */
    void received(String event, RawJson payload) throws ProtocolException {
        switch (event) {
            case "connect_document" -> connect(payload);
            case "submitOp" -> submit(payload);
            case "submitSignal" -> signal(payload);
            case "requestOps" -> {
                if (payload.value() instanceof JsonObject range) {
                    client.resend(range.optionalInteger("from", -1, Integer.MAX_VALUE, 0));
                }
            }
            default -> {
            }
        }
    }

    // ---- connecting

    private void connect(RawJson payload) throws ProtocolException {
        JsonObject wanted = payload.value() instanceof JsonObject object ? object : JsonObject.EMPTY;
        List<String> missing = REQUIRED.stream().filter(name -> !wanted.has(name)).toList();
        JsonValue token = wanted.get("token");
        if (!missing.isEmpty()) {
            refuse(400, "Missing required fields: " + String.join(", ", missing));
        } else if (!new JsonString(tenantId).equals(wanted.get("tenantId"))
                || !new JsonString(documentId).equals(wanted.get("id"))) {
            refuse(400, "Tenant/document ID mismatch with topic");
        } else if (!(token instanceof JsonString text) || text.value().isEmpty()) {
            refuse(401, "Missing authentication token");
        } else {
            try {
                ConnectRequest read = ConnectRequest.read(wanted);
                if (client.connection() == null) {
                    request = wanted;
                }
                client.connectOrCreate(read, latest -> summary = latest);
            } catch (ProtocolException e) {
                refuse(400, "Invalid connection message: " + e.getMessage());
            }
        }
    }

    private void refuse(int code, String message) {
        client.refuse(new ConnectError(code, message));
    }

    /* Converts what the document sends. */
    private List<Frame> convert(Frame frame) {
        DocumentEvent event = frame.in(serializer, whole -> DocumentEvent.of(whole, serializer, topic));
        DocumentConnection document = client.connection();
        String clientId = document == null ? "" : document.clientId();
        JsonObject pending = success;
        if (left) {
            return List.of();
        }
        if (event.name().equals(DocumentEvent.SUCCESS)) {
            success = event.body();
            return List.of();
        }
        if (event.name().equals(DocumentEvent.NACK)) {
            lastSubmitted = 0;
        }
        boolean own = clientId.equals(event.subject());
        if (pending == null) {
            return own ? List.of() : event.frames();
        }
        if (own) {
            self = event.body();
        } else {
            waiting.addAll(event.frames());
        }
        SequencedMessage joined = event.joined().get(clientId);
        return joined != null || own && document != null && !document.writes() ? begin(pending, joined) : List.of();
    }

    /* Returns the response to connect_document and what has waited for it. */
    private List<Frame> begin(JsonObject response, @Nullable SequencedMessage joined) {
        success = null;
        // The driver adds itself to the list as it described itself. It would fail later if it is not what it said.
        boolean differs = joined == null || request.get("client") instanceof JsonObject described
                && new JsonString("read").equals(described.get("mode"));
        waiting.add(0, DocumentEvent.frame(serializer, topic, DocumentEvent.SUCCESS,
                RawJson.of(ConnectResponse.of(response, request, joined, differs ? self : null, summary))));
        List<Frame> all = List.copyOf(waiting);
        waiting.clear();
        if (request.get("lastSeenSequenceNumber") instanceof JsonNumber seen) {
            socket.loop().execute(() -> client.resend((int) seen.value()));
        }
        return all;
    }

    // ---- operations and signals

    private void submit(RawJson payload) throws ProtocolException {
        Submission submission;
        try {
            submission = Submission.read(payload);
        } catch (ProtocolException e) {
            // Its numbers are unknown, and later messages must not overtake it.
            start(1);
            client.refuse(Nack.badRequest("Malformed submitOp: " + e.getMessage(), -1, null));
            return;
        }
        DocumentConnection document = client.connection();
        List<DocumentMessage> messages = submission.messages();
        if (!messages.isEmpty()) {
            start(Math.max(1, messages.getFirst().clientSequenceNumber()));
        }
        if (document == null) {
            client.refuse(Nack.badRequest("Client not connected", -1, null));
        } else if (!document.clientId().equals(submission.clientId())) {
            client.refuse(Nack.badRequest("Client ID mismatch: expected " + document.clientId() + ", got "
                    + submission.clientId() + ". Unknown client: " + submission.clientId(), -1, null));
        } else if (!document.writes()) {
            client.refuse(Nack.invalidScope(
                    "Read-only clients cannot submit operations: this client is in read-only mode", null));
        } else {
            List<DocumentMessage> valid = new ArrayList<>();
            Nack nack = null;
            for (int i = 0; i < messages.size() && nack == null; i++) {
                nack = refusal(messages.get(i));
                if (nack == null) {
                    valid.add(NamedSummary.replace(messages.get(i)));
                }
            }
            if (!valid.isEmpty()) {
                client.submit(document, valid);
            }
            if (nack != null) {
                client.refuse(nack);
            }
        }
    }

    /* watershed's client goes on counting after a reconnect. Only the first call has an effect. */
    private void start(int clientSequenceNumber) {
        DocumentConnection document = client.connection();
        if (!started && document != null && document.writes()) {
            started = true;
            document.submit(PhoenixStart.at(clientSequenceNumber));
        }
    }

    /* The sequencer ignores messages that it has received already; Levee rejects them. */
    private @Nullable Nack refusal(DocumentMessage message) {
        int number = message.clientSequenceNumber();
        if (number <= lastSubmitted) {
            return Nack.badRequest("Invalid client sequence number: expected > " + lastSubmitted + ", received "
                    + number, -1, message);
        }
        String missing = Submission.missingInSummary(message);
        if (missing != null) {
            return Nack.badRequest("Invalid summarize op: missing fields: " + missing, -1, message);
        }
        lastSubmitted = number;
        return null;
    }

    private void signal(RawJson payload) throws ProtocolException {
        DocumentConnection document = client.connection();
        if (document == null || !(payload.value() instanceof JsonObject submitted)
                || !new JsonString(document.clientId()).equals(submitted.get("clientId"))) {
            return;
        }
        JsonValue batches = submitted.get("contentBatches");
        if (batches == null || batches == JsonNull.NULL) {
            return;
        }
        JsonArray items = batches instanceof JsonArray array ? array : JsonArray.of(batches);
        SubmittedSignals signals = new SubmittedSignals(document.clientId());
        for (JsonValue item : items.values()) {
            for (JsonValue each : item instanceof JsonArray batch ? batch.values() : List.of(item)) {
                signals.add(each);
            }
        }
        client.signal(document, signals.signals(), signals.recipients());
    }
}
