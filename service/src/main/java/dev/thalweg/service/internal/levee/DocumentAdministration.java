package dev.thalweg.service.internal.levee;

import static dev.thalweg.server.internal.http.route.Permission.ADMINISTRATOR;
import static dev.thalweg.service.internal.levee.LeveeRoutes.later;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Creator;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.NamedSummary;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.accounts.AccountException;
import dev.thalweg.service.internal.console.ConnectedClients;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Levee's routes with which administrators inspect the documents of a tenant. Blocks. */
final class DocumentAdministration {
    private static final int DOCUMENTS = 1000;
    private static final int MESSAGES = 2000;
    private static final int MESSAGE_CHARACTERS = 4 * 1024 * 1024;
    private static final int SUMMARIES = 1000;
    private static final int DEFAULT = 100;

    private final ManagedStore store;
    private final ConnectedClients clients;

    DocumentAdministration(ManagedStore store, ConnectedClients clients) {
        this.store = store;
        this.clients = clients;
    }

    void addTo(RouteTable<LeveeRoutes.Handler> table) {
        String document = "/{tenant}/documents/{document}";
        table.add("GET", "/{tenant}/documents", ADMINISTRATOR, later(call -> documents(call.request(), call.tenant())))
                .add("GET", document, ADMINISTRATOR, later(call -> show(key(call))))
                .add("GET", document + "/deltas", ADMINISTRATOR, later(this::listDeltas))
                .add("GET", document + "/summaries", ADMINISTRATOR, later(this::listSummaries))
                .add("GET", "/{tenant}/refs", ADMINISTRATOR, later(call -> refs(call.request(), call.tenant())))
                .add("GET", "/{tenant}/git/{kind}/{sha}", ADMINISTRATOR, later(call -> object(call.request(),
                        call.tenant(), call.match().parameter("kind"), call.match().parameter("sha"))));
    }

    private static DocumentKey key(LeveeRoutes.Call call) {
        return new DocumentKey(call.tenant(), call.match().parameter("document"));
    }

    private Response listDeltas(LeveeRoutes.Call call) throws AccountException, ProtocolException, StoreException {
        header(key(call));
        return list("deltas", messages(call.request(), key(call)), DocumentAdministration::delta);
    }

    private Response listSummaries(LeveeRoutes.Call call) throws AccountException, ProtocolException, StoreException {
        header(key(call));
        return list("summaries", summaries(call.request(), key(call)), summary -> summary.json);
    }

    @FunctionalInterface
    private interface Json<T> {
        JsonObject of(T value) throws AccountException, ProtocolException, StoreException;
    }

    private static <T> Response list(String name, List<T> all, Json<T> json)
            throws AccountException, ProtocolException, StoreException {
        List<JsonValue> values = new ArrayList<>();
        for (T each : all) {
            values.add(json.of(each));
        }
        return Response.json(200, JsonObject.of(name, new JsonArray(values)));
    }

    /* Returns a query parameter, or its default if it is not a number, as Levee does. */
    private static int number(Request request, String name, int absent, int limit) {
        try {
            return Math.min(limit, Integer.parseInt(request.query().getOrDefault(name, "")));
        } catch (NumberFormatException e) {
            return absent;
        }
    }

    // ---- documents

    /* Returns the documents that a request is about: the first ones, or those after a parameter. */
    private List<DocumentKey> requested(Request request, String tenantId) throws StoreException {
        return store.documents(new DocumentKey(tenantId, request.query().getOrDefault("after", "")), DOCUMENTS)
                .stream().filter(document -> document.tenantId().equals(tenantId)).toList();
    }

    private Response documents(Request request, String tenantId) throws StoreException {
        List<JsonValue> found = new ArrayList<>();
        for (DocumentKey document : requested(request, tenantId)) {
            DocumentStore.Header header = store.header(document);
            // It can have been deleted meanwhile.
            if (header != null) {
                found.add(document(document, header).build());
            }
        }
        return Response.json(200, JsonObject.of("documents", new JsonArray(found)));
    }

    private DocumentStore.Header header(DocumentKey document) throws AccountException, StoreException {
        DocumentStore.Header header = store.header(document);
        if (header == null) {
            throw new AccountException(404, "Document not found");
        }
        return header;
    }

    private JsonObject.Builder document(DocumentKey document, DocumentStore.Header header) {
        return JsonObject.builder().put("id", document.documentId()).put("tenant_id", document.tenantId())
                .put("sequence_number", header.headSequenceNumber()).put("created_at", header.created())
                .put("session_alive", !clients.ids(document).isEmpty());
    }

    private Response show(DocumentKey document) throws AccountException, ProtocolException, StoreException {
        DocumentStore.Header header = header(document);
        int head = header.headSequenceNumber();
        List<String> connected = clients.ids(document);
        JsonValue session = JsonNull.NULL;
        if (!connected.isEmpty()) {
            List<LoggedMessage> first = store.messages(document, -1, Integer.MAX_VALUE, 1);
            List<LoggedMessage> last = store.messages(document, head - 1, Integer.MAX_VALUE, 1);
            session = JsonObject.builder().put("tenant_id", document.tenantId())
                    .put("document_id", document.documentId()).put("current_sn", head)
                    .put("current_msn", last.isEmpty() ? 0 : last.get(0).read().minimumSequenceNumber())
                    .put("client_count", connected.size()).put("client_ids", JsonArray.ofStrings(connected))
                    .put("history_size", first.isEmpty() ? 0 : head - first.get(0).sequenceNumber() + 1).build();
        }
        return Response.json(200, JsonObject.of("document", document(document, header).build(), "session", session));
    }

    private List<LoggedMessage> messages(Request request, DocumentKey document) throws StoreException {
        int to = number(request, "to", Integer.MAX_VALUE - 1, Integer.MAX_VALUE - 1);
        return store.page(document, number(request, "from", -1, Integer.MAX_VALUE), to + 1,
                Math.max(0, number(request, "limit", DEFAULT, MESSAGES)), MESSAGE_CHARACTERS);
    }

    private static JsonObject delta(LoggedMessage logged) throws ProtocolException {
        SequencedMessage message = logged.read();
        return JsonObject.builder().put("sequence_number", message.sequenceNumber())
                .put("client_id", message.clientId() == null ? JsonNull.NULL : JsonValue.of(message.clientId()))
                .put("client_sequence_number", message.clientSequenceNumber())
                .put("reference_sequence_number", message.referenceSequenceNumber())
                .put("minimum_sequence_number", message.minimumSequenceNumber())
                .put("type", message.type().wireName()).put("timestamp", message.timestamp())
                .put("contents", MessageBody.payload(message.data() == null ? message.contents() : message.data())
                        .toJson())
                .put("metadata", message.metadata() == null ? "null" : message.metadata().text()).build();
    }

    // ---- summaries

    private record Summary(int sequenceNumber, JsonObject json) {}

    private List<Summary> summaries(Request request, DocumentKey document) throws ProtocolException, StoreException {
        List<Summary> found = new ArrayList<>();
        Version version = Version.latest(store, document);
        // The first version is the initial content and no summary.
        while (version != null && !version.commit().parents().isEmpty() && found.size() < SUMMARIES) {
            found.add(summary(version.sequenceNumber(), version.id(),
                    Creator.removeFrom(version.commit().message()).strip(),
                    version.commit().parents().get(0), version.commit().tree(), version.id()));
            version = version.previous(store, document);
        }
        for (LoggedMessage message : store.quorumMessages(document, -1, Integer.MAX_VALUE)) {
            NamedSummary named = NamedSummary.of(message);
            if (named != null) {
                found.add(summary(message.sequenceNumber(), named.handle(), named.message(), named.parent(), null,
                        null));
            }
        }
        int from = number(request, "from_sequence_number", 0, Integer.MAX_VALUE);
        return found.stream().filter(summary -> summary.sequenceNumber >= from)
                .sorted(Comparator.comparingInt(Summary::sequenceNumber))
                .limit(Math.max(0, number(request, "limit", DEFAULT, SUMMARIES))).toList();
    }

    private static Summary summary(int sequenceNumber, String handle, String message, @Nullable String parent,
            @Nullable String tree, @Nullable String commit) {
        return new Summary(sequenceNumber, JsonObject.builder().put("handle", handle)
                .put("sequence_number", sequenceNumber).put("message", message)
                .put("parent_handle", orNull(parent)).put("tree_sha", orNull(tree)).put("commit_sha", orNull(commit))
                .build());
    }

    private static JsonValue orNull(@Nullable String text) {
        return text == null ? JsonNull.NULL : JsonValue.of(text);
    }

    // ---- Git objects

    private Response refs(Request request, String tenantId) throws AccountException, ProtocolException, StoreException {
        List<Map.Entry<String, String>> refs = new ArrayList<>();
        for (DocumentKey document : requested(request, tenantId)) {
            String latest = store.ref(document, document.documentId());
            if (latest != null) {
                refs.add(Map.entry("refs/heads/" + document.documentId(), latest));
            }
        }
        return list("refs", refs, ref -> JsonObject.of("ref", JsonValue.of(ref.getKey()), "sha",
                JsonValue.of(ref.getValue())));
    }

    /* Objects belong to documents, but these routes do not name the document. */
    private Response object(Request request, String tenantId, String kind, String id)
            throws AccountException, ProtocolException, StoreException {
        if (GitObject.isId(id)) {
            for (DocumentKey document : requested(request, tenantId)) {
                GitObject object = store.objectInfo(document, id) == null ? null : store.object(document, id);
                JsonObject json = object == null ? null : json(request, document, kind, id, object);
                if (json != null) {
                    return Response.json(200, json);
                }
            }
        }
        throw new AccountException(404, "There is no object " + id + " in git/" + kind);
    }

    private @Nullable JsonObject json(Request request, DocumentKey document, String kind, String id, GitObject object)
            throws ProtocolException {
        JsonObject.Builder json = JsonObject.builder().put("sha", id);
        return switch (object) {
            case GitBlob blob when kind.equals("blobs") -> JsonObject.of("blob",
                    json.put("size", blob.body().length).put("content", Utf8.decode(blob.body())).build());
            case GitCommit commit when kind.equals("commits") -> JsonObject.of("commit", json
                    .put("tree", commit.tree()).put("parents", JsonArray.ofStrings(commit.parents()))
                    .put("message", Creator.removeFrom(commit.message()).strip()).build());
            case GitTree tree when kind.equals("trees") -> {
                boolean recursive = List.of("1", "true").contains(request.query().getOrDefault("recursive", ""));
                List<JsonValue> entries = new ArrayList<>();
                for (SummaryStore.Listed entry : new SummaryStore(new StagedObjects(store, document)).list(tree.id(),
                        recursive, null)) {
                    entries.add(JsonObject.builder().put("path", entry.path()).put("mode", entry.mode())
                            .put("sha", entry.id()).put("type", entry.kind()).build());
                }
                yield JsonObject.of("tree", json.put("tree", new JsonArray(entries)).build());
            }
            default -> null;
        };
    }
}
