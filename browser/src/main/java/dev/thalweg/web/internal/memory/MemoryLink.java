package dev.thalweg.web.internal.memory;

import dev.thalweg.bytes.Base64;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.wire.internal.ServerEvent;
import dev.thalweg.wire.internal.ServerFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One client's access to a {@link MemoryServer} in another program. */
public final class MemoryLink implements ServiceFactory {
    private final BiConsumer<String, MemoryPort.Reply> port;
    private final int number;
    private final JsonObject user;
    private final List<String> scopes;
    private int connections;

    private interface Decoder<T extends @Nullable Object> {
        T decode(String json) throws ProtocolException;
    }

    /**
     * Creates a link.
     *
     * @param port   calls the {@link MemoryPort} of the service, in order but not before it has returned
     * @param number counts the links of the service from 0
     * @param user   who saves named versions
     * @param scopes those that its token would have
     */
    public MemoryLink(BiConsumer<String, MemoryPort.Reply> port, int number, JsonObject user, List<String> scopes) {
        this.port = port;
        this.number = number;
        this.user = user;
        this.scopes = scopes;
    }

    /** Starts or ends a pause. */
    public void hold(boolean paused) {
        tell(request(paused ? "pause" : "resume", ""));
    }

    /** Closes the service of this link: all requests of all links fail, also those that are pending. */
    public void closeService() {
        tell(request("end", ""));
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        ask(request("create", documentId).put("tree", SummaryJson.write(summary)), outcome, id -> id);
    }

    @Override
    public DocumentService open(String documentId) {
        return new Document(documentId);
    }

    private JsonObject.Builder request(String type, String documentId) {
        return JsonObject.builder().put("type", type).put("link", number).put("user", user)
                .put("scopes", JsonArray.ofStrings(scopes)).put("document", documentId);
    }

    private void tell(JsonObject.Builder request) {
        port.accept(request.build().toJson(), (succeeded, json) -> {});
    }

    private <T extends @Nullable Object> void ask(JsonObject.Builder request, Outcome<T> outcome, Decoder<T> decoder) {
        port.accept(request.build().toJson(), (succeeded, json) -> {
            try {
                if (succeeded) {
                    outcome.succeeded(decoder.decode(json));
                } else {
                    JsonObject failure = object(json);
                    outcome.failed(new Failure((int) failure.number("code"), failure.string("message"),
                            failure.optionalBool("retryable", false), 0,
                            Reason.details(Reason.readError(failure.string("message"), failure))));
                }
            } catch (ProtocolException e) {
                outcome.failed(Failure.permanent(0, String.valueOf(e.getMessage())));
            }
        });
    }

    static JsonObject object(String json) throws ProtocolException {
        return JsonCasts.object(JsonValue.parse(json), "message");
    }

    private static ServerEvent frame(String frame) throws ProtocolException {
        return ServerFrames.read(frame, JsonLimits.DEFAULT);
    }

    private static DocumentService.@Nullable StoredSummary stored(String json) throws ProtocolException {
        JsonObject found = object(json);
        return found.has("tree")
                ? new DocumentService.StoredSummary(found.string("handle"), SummaryJson.read(found.object("tree")))
                : null;
    }

    private final class Document implements HistoryService {
        private final String id;

        Document(String id) {
            this.id = id;
        }

        @Override
        public String documentId() {
            return id;
        }

        @Override
        public boolean isReadOnly() {
            return !WriteScopes.allowAny(scopes);
        }

        @Override
        public List<String> scopes() {
            return scopes;
        }

        @Override
        public JsonObject user() {
            return user;
        }

        @Override
        public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
            Connection connection = new Connection(listener);
            ask(request("connect", id).put("connection", connection.id).put("client", request.client().toJson())
                    .put("writes", request.mode() == ConnectionMode.WRITE), connection, MemoryLink::frame);
            return connection;
        }

        @Override
        public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
            ask(request("deltas", id).put("from", from).put("to", to), outcome,
                    json -> ((ServerEvent.Operations) frame(json)).messages());
        }

        @Override
        public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
            MemoryLink.this.<@Nullable StoredSummary>ask(request("latest", id), outcome, MemoryLink::stored);
        }

        @Override
        public void summary(String version, Outcome<@Nullable StoredSummary> outcome) {
            MemoryLink.this.<@Nullable StoredSummary>ask(request("summary", id).put("version", version), outcome,
                    MemoryLink::stored);
        }

        @Override
        public void versions(int count, Outcome<List<SummaryVersion>> outcome) {
            ask(request("versions", id).put("count", count), outcome, json -> {
                JsonObject found = object(json);
                List<SummaryVersion> versions = new ArrayList<>();
                for (int i = 0; i < found.size(); i++) {
                    JsonObject version = found.object(found.name(i));
                    versions.add(new SummaryVersion(found.name(i), version.number("time"),
                            (int) version.number("sequenceNumber")));
                }
                return versions;
            });
        }

        @Override
        public void history(HistoryRequest request, JsonObject arguments, Outcome<JsonObject> outcome) {
            ask(request("history", id).put("request", request.name()).put("arguments", arguments), outcome,
                    MemoryLink::object);
        }

        @Override
        public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
            ask(request("upload", id).put("tree", SummaryJson.write(tree)).putIfPresent("parent", parent), outcome,
                    handle -> handle);
        }

        @Override
        public void createBlob(byte[] bytes, Outcome<String> outcome) {
            ask(request("createBlob", id).put("bytes", Base64.encode(bytes)), outcome, blob -> blob);
        }

        @Override
        public void readBlob(String blob, Outcome<byte[]> outcome) {
            ask(request("readBlob", id).put("blob", blob), outcome, Base64::decode);
        }
    }

    private final class Connection implements DeltaConnection, Outcome<ServerEvent> {
        private final String id = number + "/" + connections++;
        private final DeltaListener listener;
        private boolean closed;

        Connection(DeltaListener listener) {
            this.listener = listener;
        }

        @Override
        public void submit(List<DocumentMessage> batch) {
            JsonWriter writer = new JsonWriter().beginArray();
            batch.forEach(message -> message.write(writer));
            tell(message("submit").put("messages", writer.endArray().toString()));
        }

        @Override
        public void signal(String content, @Nullable String targetClientId) {
            tell(message("signal").put("content", content).putIfPresent("target", targetClientId));
        }

        @Override
        public void close() {
            closed = true;
            tell(message("close"));
        }

        private JsonObject.Builder message(String type) {
            return request(type, "").put("connection", id);
        }

        @Override
        public void succeeded(ServerEvent event) {
            if (closed) {
                return;
            }
            switch (event) {
                case ServerEvent.Success success -> listener.connected(success.connected());
                case ServerEvent.Operations operations -> listener.operations(operations.messages());
                case ServerEvent.Nacks nacks -> listener.nacked(nacks.nacks());
                default -> listener.signalled(((ServerEvent.Signalled) event).signal());
            }
        }

        @Override
        public void failed(Failure failure) {
            listener.disconnected(failure);
        }
    }
}
