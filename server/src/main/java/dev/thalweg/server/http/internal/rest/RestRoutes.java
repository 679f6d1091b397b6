package dev.thalweg.server.http.internal.rest;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.session.Committer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StagedObjects;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.WholeSummary;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The REST routes that Fluid's clients use in addition to the WebSocket: documents and their sequenced messages.
 * Blocks.
 */
public final class RestRoutes {

    /* The delay after which clients try again while the store is not available. */
    private static final int RETRY_SECONDS = 5;

    private final DocumentStore store;
    private final DocumentStorage documents;
    private final RestAccess access;
    private final GitRoutes git;

    public RestRoutes(DocumentStore store, Committer committer, RestAccess access, DocumentStorage documents) {
        this.store = store;
        Writes writes = new Writes(committer);
        this.documents = documents;
        this.access = access;
        this.git = new GitRoutes(store, writes, documents, access);
    }

    /**
     * Returns the response, or null when there is no such route.
     *
     * @param reserved bytes of memory for a large object
     * @throws MemoryNeeded if it needs more
     */
    public @Nullable RestResponse answer(RestRequest request, long reserved) throws Refusal, MemoryNeeded {
        List<String> path = request.path();
        String full = request.method().equals("GET") ? null : store.full();
        if (full != null) {
            throw new Refusal(507, full);
        }
        try {
            return switch (path.isEmpty() ? "" : path.get(0)) {
                case "documents" -> documents(request, path);
                case "deltas" -> path.size() == 3 && request.method().equals("GET")
                        ? deltas(request, new DocumentKey(path.get(1), path.get(2)))
                        : null;
                case "repos" ->
                        path.size() >= 3
                                ? git.answer(request, path.get(1), path.subList(2, path.size()), reserved)
                                : null;
                default -> null;
            };
        } catch (ProtocolException e) {
            throw new Refusal(400, String.valueOf(e.getMessage()));
        } catch (StoreException | StagedObjects.ReadFailure e) {
            System.getLogger(RestRoutes.class.getName()).log(System.Logger.Level.ERROR, "cannot respond to "
                    + request.method() + " " + String.join("/", path), e);
            String problem = store.full();
            if (problem != null) {
                return RestResponse.busy(503, problem, RETRY_SECONDS);
            }
            throw new Refusal(500, "The stored documents cannot be accessed");
        }
    }

    private @Nullable RestResponse documents(RestRequest request, List<String> path)
            throws Refusal, ProtocolException, StoreException {
        if (path.size() == 2 && request.method().equals("POST")) {
            return create(request, path.get(1));
        }
        if (path.size() == 3 && request.method().equals("GET")) {
            return document(request, new DocumentKey(path.get(1), path.get(2)));
        }
        if (path.size() == 4 && path.get(2).equals("session") && request.method().equals("GET")) {
            access.forDocument(request, path.get(1), path.get(3));
            documents.existing(new DocumentKey(path.get(1), path.get(3)));
            return RestResponse.ok(ServiceAddresses.of(request, path.get(3)));
        }
        return null;
    }

    private RestResponse create(RestRequest request, String tenantId)
            throws Refusal, ProtocolException, StoreException {
        TokenClaims claims = access.forTenant(request, tenantId);
        if (!claims.allows(Scopes.WRITE)) {
            throw new Refusal(403, "Token missing required scope: " + Scopes.WRITE);
        }
        documents.requireQuota(tenantId);
        JsonObject body = request.json();
        String wished = body.optionalString("id");
        String id = DocumentStorage.idFor(wished == null ? "" : wished);
        boolean anyDocument = claims.documentId().isEmpty()
                || claims.documentId().equals(LeveeDialect.NEW_DOCUMENT);
        if (!anyDocument && !claims.documentId().equals(id)) {
            throw new Refusal(403,
                    "DocumentId and/or TenantId in token claims do not match requested resource");
        }
        body.optionalInteger("sequenceNumber", 0, 0, 0);
        JsonObject summary = LeveeDialect.of(request) ? body.optionalObject("summary") : body.object("summary");
        SummaryTreeJson.Parts parts = summary == null
                ? new SummaryTreeJson.Parts(SummaryNode.Tree.EMPTY, ProtocolState.initial())
                : SummaryTreeJson.is(summary) ? SummaryTreeJson.read(summary)
                        : new SummaryTreeJson.Parts(WholeSummary.read(summary), body.has("values")
                                ? ProtocolState.initial(ProtocolState.readValues(body.array("values")))
                                : ProtocolState.initial());
        documents.create(new DocumentKey(tenantId, id), parts.content(), parts.state());
        return RestResponse.created(created(request, body, claims, id));
    }

    /* Returns the id of a new document, and in an object the details that some drivers ask for. */
    private JsonValue created(RestRequest request, JsonObject body, TokenClaims claims, String id)
            throws ProtocolException {
        boolean session = body.optionalBool("enableDiscovery", false);
        boolean token = body.optionalBool("generateToken", false);
        if (!session && !token) {
            return JsonValue.of(id);
        }
        JsonObject.Builder result = JsonObject.builder().put("id", id);
        if (token) {
            result.put("token", access.creationToken(claims, id));
        }
        return (session ? result.put("session", ServiceAddresses.of(request, id)) : result).build();
    }

    private RestResponse document(RestRequest request, DocumentKey key) throws Refusal, StoreException {
        access.forDocument(request, key.tenantId(), key.documentId());
        DocumentStore.Header header = documents.existing(key);
        return RestResponse.ok(JsonObject.builder().put("documentId", key.documentId()).put("id", key.documentId())
                .put("tenantId", key.tenantId()).put("createTime", header.created()).put("existing", true)
                .put("sequenceNumber", header.headSequenceNumber()).build());
    }

    private RestResponse deltas(RestRequest request, DocumentKey key)
            throws Refusal, ProtocolException, StoreException {
        access.forDocument(request, key.tenantId(), key.documentId());
        boolean levee = LeveeDialect.ofDriver(request);
        int from = request.number("from", -1);
        int to = request.number("to", Integer.MAX_VALUE);
        if (levee && to < Integer.MAX_VALUE) {
            // Levee's driver relies on a range that includes both ends to load a document.
            from--;
            to++;
        }
        List<LoggedMessage> messages = documents.history(key, from, to);
        String json = "[" + String.join(",", messages.stream().map(LoggedMessage::json).toList()) + "]";
        return RestResponse.ok(levee ? "{\"value\":" + json + "}" : json);
    }
}
