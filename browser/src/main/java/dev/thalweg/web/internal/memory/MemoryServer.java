package dev.thalweg.web.internal.memory;

import dev.thalweg.bytes.Base64;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.loopback.internal.LoopbackOptions;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.wire.internal.ServerFrames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes the requests of {@link MemoryLink}s to a {@link LoopbackService}. */
final class MemoryServer {
    private static final Failure CLOSED = Failure.permanent(0, "the in-memory service is closed");

    private final LoopbackService service;
    private final Map<Integer, LoopbackLink> links = new HashMap<>();
    private final Map<String, DeltaConnection> connections = new HashMap<>();
    private final Set<Response> pending = new LinkedHashSet<>();
    private boolean closed;

    MemoryServer(Timers timers, Ids ids) {
        service = LoopbackService.automatic(timers, ids, LoopbackOptions.DEFAULT);
    }

    /** See {@link MemoryPort#send}. */
    void receive(String request, MemoryPort.Reply reply) {
        Response response = new Response(reply);
        try {
            if (closed) {
                response.fail(CLOSED);
            } else {
                handle(MemoryLink.object(request), response);
            }
        } catch (ProtocolException e) {
            response.fail(Failure.permanent(400, String.valueOf(e.getMessage())));
        }
    }

    private void handle(JsonObject request, Response response) throws ProtocolException {
        LoopbackLink link = link(integer(request, "link"), request.object("user"), request.array("scopes").strings());
        DocumentService document = link.open(request.string("document"));
        String type = request.string("type");
        switch (type) {
            case "pause" -> link.pause();
            case "resume" -> link.resume();
            case "end" -> {
                closed = true;
                List.copyOf(pending).forEach(waiting -> waiting.fail(CLOSED));
            }
            case "create" -> link.create(document.documentId(), SummaryJson.read(request.object("tree")),
                    response.of(id -> id));
            case "deltas" -> document.deltas(integer(request, "from"), integer(request, "to"),
                    response.of(messages -> ServerFrames.operations("", messages)));
            case "latest" -> document.latestSummary(response.<@Nullable StoredSummary>of(MemoryServer::summary));
            case "summary" -> document.summary(request.string("version"),
                    response.<@Nullable StoredSummary>of(MemoryServer::summary));
            case "versions" -> document.versions(integer(request, "count"), response.of(MemoryServer::versions));
            case "history" -> HistoryService.request(document, HistoryRequest.valueOf(request.string("request")),
                    request.object("arguments"), response.of(JsonObject::toJson));
            case "upload" -> document.uploadSummary(SummaryJson.read(request.object("tree")),
                    request.optionalString("parent"), response.of(handle -> handle));
            case "createBlob" -> document.createBlob(Base64.decode(request.string("bytes")), response.of(id -> id));
            case "readBlob" -> document.readBlob(request.string("blob"), response.of(Base64::encode));
            case "connect" -> {
                String id = request.string("connection");
                ConnectionMode mode = request.optionalBool("writes", false) ? ConnectionMode.WRITE
                        : ConnectionMode.READ;
                pending.add(response);
                connections.put(id, document.connect(
                        new ConnectionRequest(Client.read(request.object("client")), mode, false),
                        new Frames(id, response)));
            }
            default -> message(type, request);
        }
    }

    private void message(String type, JsonObject request) throws ProtocolException {
        DeltaConnection connection = connections.get(request.string("connection"));
        if (connection == null) {
            return;
        }
        switch (type) {
            case "submit" -> {
                JsonReader reader = new JsonReader(request.string("messages"), JsonLimits.DEFAULT);
                List<DocumentMessage> batch = new ArrayList<>();
                reader.beginArray();
                while (reader.nextElement()) {
                    batch.add(DocumentMessage.read(reader));
                }
                connection.submit(batch);
            }
            case "signal" -> connection.signal(request.string("content"), request.optionalString("target"));
            case "close" -> connection.close();
            default -> throw new ProtocolException("unknown request " + type);
        }
    }

    private LoopbackLink link(int number, JsonObject user, List<String> scopes) {
        return links.computeIfAbsent(number, _ -> service.link(user, scopes));
    }

    private static int integer(JsonObject request, String name) throws ProtocolException {
        return request.integer(name, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    private static String summary(@Nullable StoredSummary summary) {
        return summary == null ? "{}" : JsonObject.builder().put("handle", summary.handle())
                .put("tree", SummaryJson.write(summary.tree())).build().toJson();
    }

    private static String versions(List<SummaryVersion> versions) {
        JsonObject.Builder byId = JsonObject.builder();
        for (SummaryVersion version : versions) {
            byId.put(version.id(), JsonObject.builder()
                    .put("time", Objects.requireNonNull(version.timeMillis()).doubleValue())
                    .put("sequenceNumber", Objects.requireNonNull(version.sequenceNumber()).intValue()).build());
        }
        return byId.build().toJson();
    }

    /** The replies to one request. None follows a failure. */
    private final class Response {
        private final MemoryPort.Reply reply;

        Response(MemoryPort.Reply reply) {
            this.reply = reply;
        }

        <T extends @Nullable Object> Outcome<T> of(Function<T, String> encoder) {
            pending.add(this);
            return new Outcome<>() {
                @Override
                public void succeeded(T value) {
                    pending.remove(Response.this);
                    send(encoder.apply(value));
                }

                @Override
                public void failed(Failure failure) {
                    failIfPending(failure);
                }
            };
        }

        void send(String json) {
            if (!closed) {
                reply.receive(true, json);
            }
        }

        void failIfPending(Failure failure) {
            if (pending.contains(this)) {
                fail(failure);
            }
        }

        void fail(Failure failure) {
            pending.remove(this);
            JsonObject json = JsonObject.builder().put("code", failure.code()).put("message", failure.message())
                    .put("retryable", failure.retryable()).build();
            Reason reason = Reason.in(failure);
            reply.receive(false, (reason == null ? json : reason.write(json)).toJson());
        }
    }

    /** Sends the events of a connection as the frames of the real service. */
    private final class Frames implements DeltaListener {
        private final String id;
        private final Response response;

        Frames(String id, Response response) {
            this.id = id;
            this.response = response;
        }

        @Override
        public void connected(Connected connected) {
            try {
                response.send(ServerFrames.connectSuccess(connected));
            } catch (ProtocolException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void operations(List<SequencedMessage> messages) {
            response.send(ServerFrames.operations("", messages));
        }

        @Override
        public void nacked(List<Nack> nacks) {
            response.send(ServerFrames.nack("", nacks));
        }

        @Override
        public void signalled(Signal signal) {
            response.send(ServerFrames.signal(signal));
        }

        @Override
        public void disconnected(Failure failure) {
            connections.remove(id);
            response.failIfPending(failure);
        }
    }
}
