package dev.thalweg.server.internal.http.rest;

import static dev.thalweg.server.internal.http.route.Permission.DOCUMENT_CREATOR;
import static dev.thalweg.server.internal.http.route.Permission.DOCUMENT_READER;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.rules.internal.EditAuthor;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.internal.session.Committer;
import dev.thalweg.server.internal.session.FailureLog;
import dev.thalweg.server.internal.session.WatershedSummaries;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CopiedSummary;
import dev.thalweg.storage.internal.WholeSummary;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The REST routes that Fluid's clients use in addition to the WebSocket: documents and their sequenced messages.
 * Blocks.
 */
public final class RestRoutes {
    /** Responds to a permitted request. */
    interface Handler<T> {
        RestResponse answer(T routes, RestCall call) throws Refusal, ProtocolException, StoreException, MemoryNeeded;
    }

    private static final RouteTable<Handler<RestRoutes>> TABLE = new RouteTable<Handler<RestRoutes>>(DOCUMENT_READER,
            DOCUMENT_CREATOR)
            .add("POST", "/documents/{tenant}", DOCUMENT_CREATOR, RestRoutes::create)
            .add("GET", "/documents/{tenant}/{document}", DOCUMENT_READER, RestRoutes::document)
            .add("GET", "/documents/{tenant}/session/{document}", DOCUMENT_READER, RestRoutes::session)
            .add("GET", "/deltas/{tenant}/{document}", DOCUMENT_READER, RestRoutes::deltas)
            // Where the client of Floodgate, another Fluid service, asks for them.
            .add("GET", "/documents/{tenant}/{document}/deltas", DOCUMENT_READER, RestRoutes::deltas);
    private static final Set<String> FIRST_SEGMENTS = routes().stream().map(route -> route.path().split("/", -1)[1])
            .collect(Collectors.toUnmodifiableSet());
    /* The delay after which clients try again while the store is not available. */
    private static final int RETRY_SECONDS = 5;

    private final ServerStore store;
    private final DocumentStorage documents;
    private final RestAccess access;
    private final GitRoutes git;
    private final boolean leveeResponses;
    private final @Nullable Authority authority;
    private volatile @Nullable Management management;

    /**
     * @param leveeResponses whether scripts with a {@code Bearer} token receive messages as from Levee
     * @param maxAttachment bytes of the largest attachment in a request
     */
    public RestRoutes(ServerStore store, Committer committer, RestAccess access, DocumentStorage documents,
            boolean leveeResponses, @Nullable Authority authority, int maxAttachment) {
        this.authority = authority;
        this.leveeResponses = leveeResponses;
        this.store = store;
        Writes writes = new Writes(committer);
        this.documents = documents;
        this.access = access;
        this.git = new GitRoutes(store, writes, documents, maxAttachment);
    }

    /** Returns the routes, including those of Git objects. */
    public static List<Route> routes() {
        return Stream.of(TABLE.routes(), HistoryRoutes.TABLE.routes(), ManagementRoutes.TABLE.routes(),
                GitRoutes.TABLE.routes())
                .flatMap(List::stream).toList();
    }

    /** Enables the routes that manage documents. */
    public void serve(Management added) {
        management = added;
    }

    /** Returns whether the body of a request goes to the bucket of attachments. */
    public boolean uploadsToBucket(RestRequest request) {
        return store.externalBlobs().hasBucket() && request.isBinaryUpload();
    }

    /** Returns the threads for a request that would occupy one of the usual threads for too long, or else null. */
    public @Nullable Executor threads(RestRequest request, String tenant) {
        if (uploadsToBucket(request)) {
            return ExternalBlobs.THREADS;
        }
        Match<ManagementRequest> managing = ManagementRoutes.TABLE.find(request.method(), request.path());
        if (managing != null) {
            return managing.handler().waits() ? Management.WAITING : null;
        }
        Match<HistoryRequest> past = HistoryRoutes.TABLE.find(request.method(), request.path());
        Management manager = management;
        return past != null && manager != null && History.isSlow(past.handler()) ? manager.history().threads(tenant)
                : null;
    }

    /** Returns whether a path begins like those of the routes, so that a request with a body needs a token. */
    public static boolean covers(List<String> path) {
        return !path.isEmpty() && FIRST_SEGMENTS.contains(path.get(0));
    }

    /**
     * Returns the response, or null when there is no such route.
     *
     * @param reserved bytes of memory for a large object
     * @throws MemoryNeeded if it needs more
     */
    public @Nullable RestResponse answer(RestRequest request, long reserved) throws Refusal, MemoryNeeded {
        List<String> path = request.path();
        Match<ManagementRequest> managing = ManagementRoutes.TABLE.find(request.method(), path);
        Match<HistoryRequest> past = HistoryRoutes.TABLE.find(request.method(), path);
        // Deleting a document, a version or a history makes space.
        boolean frees = managing != null && managing.handler().frees()
                || past != null && (past.handler() == HistoryRequest.DELETE_VERSION
                        || past.handler() == HistoryRequest.ERASE);
        String full = request.method().equals("GET") || frees ? null : store.full();
        if (full != null) {
            throw new Refusal(507, full);
        }
        try {
            Management manager = management;
            if (managing != null && manager != null) {
                return ManagementRoutes.answer(manager, request, managing, access.check(request, managing));
            }
            if (past != null && manager != null) {
                return HistoryRoutes.answer(manager.history(), request, past, access.check(request, past));
            }
            RestResponse response = answer(TABLE, this, request, reserved);
            return response != null ? response : answer(GitRoutes.TABLE, git, request, reserved);
        } catch (ProtocolException e) {
            throw new Refusal(400, String.valueOf(e.getMessage()));
        } catch (StoreException | StagedObjects.ReadFailure e) {
            String ofBucket = ExternalBlobs.Unavailable.reason(e);
            if (ofBucket != null) {
                throw new Refusal(503, ofBucket, ExternalBlobs.Unavailable.RETRY_SECONDS);
            }
            String message = "cannot respond to " + request.method() + " " + String.join("/", path);
            if (FailureLog.SHARED.isNew(message, e)) {
                SafeLog.of(RestRoutes.class).log(System.Logger.Level.ERROR, message, e);
            }
            String problem = store.full();
            if (problem != null) {
                return RestResponse.busy(503, problem, RETRY_SECONDS);
            }
            throw new Refusal(500, "The stored documents cannot be accessed");
        }
    }

    private <T> @Nullable RestResponse answer(RouteTable<Handler<T>> table, T routes, RestRequest request,
            long reserved) throws Refusal, ProtocolException, StoreException, MemoryNeeded {
        Match<Handler<T>> match = table.find(request.method(), request.path());
        return match == null ? null
                : match.handler().answer(routes, new RestCall(request, match, access.check(request, match), reserved));
    }

    private static DocumentKey key(RestCall call) {
        return new DocumentKey(call.parameter("tenant"), call.parameter("document"));
    }

    private RestResponse session(RestCall call) throws Refusal, ProtocolException, StoreException {
        documents.requireExisting(key(call));
        return RestResponse.ok(ServiceAddresses.of(call.request(), call.parameter("document")));
    }

    private RestResponse create(RestCall call) throws Refusal, ProtocolException, StoreException, MemoryNeeded {
        RestRequest request = call.request();
        TokenClaims claims = call.claims();
        String tenantId = call.parameter("tenant");
        JsonObject body = request.json();
        String wished = body.optionalString("id");
        String id = DocumentStorage.idFor(wished == null ? "" : wished);
        boolean anyDocument = !ReservedIds.isReserved(id)
                && (claims.documentId().isEmpty() || claims.documentId().equals(LeveeDialect.NEW_DOCUMENT));
        if (!anyDocument && !claims.documentId().equals(id)) {
            throw new Refusal(403,
                    "DocumentId and/or TenantId in token claims do not match requested resource");
        }
        body.optionalInteger("sequenceNumber", 0, 0, 0);
        DocumentKey key = new DocumentKey(tenantId, id);
        EditAuthor author = new EditAuthor(claims.user(), claims.scopes());
        String sourceToken = body.optionalString("sourceToken");
        if (sourceToken == null) {
            JsonObject summary = LeveeDialect.of(request) ? body.optionalObject("summary") : body.object("summary");
            SummaryTreeJson.Parts parts = summary == null
                    ? new SummaryTreeJson.Parts(SummaryNode.Tree.EMPTY, ProtocolState.initial())
                    : SummaryTreeJson.is(summary) ? SummaryTreeJson.read(summary)
                            : new SummaryTreeJson.Parts(WholeSummary.read(summary), initialState(body));
            documents.create(key, parts.content(), parts.state(), author);
        } else {
            if (call.reserved() == 0 && store.externalBlobs().hasBucket()) {
                // The bucket copies the attachments itself, so this only changes the thread.
                throw new MemoryNeeded(1, true);
            }
            TokenClaims source = access.forObjects(sourceToken, tenantId);
            documents.createCopy(key,
                    new CopiedSummary(source.documentId(), WholeSummary.readUpload(body.object("summary")).tree()),
                    source.scopes(), initialState(body), author);
        }
        if (authority != null) {
            authority.created(key, Credential.user(claims));
        }
        return RestResponse.created(created(request, body, claims, id));
    }

    private static ProtocolState initialState(JsonObject body) throws ProtocolException, Refusal {
        return body.has("values") ? SummaryTreeJson.initialState(body.array("values").toJson())
                : ProtocolState.initial();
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

    private RestResponse document(RestCall call) throws Refusal, StoreException {
        DocumentKey key = key(call);
        DocumentStore.Header header = documents.existing(key);
        return RestResponse.ok(JsonObject.builder().put("documentId", key.documentId()).put("id", key.documentId())
                .put("tenantId", key.tenantId()).put("createTime", header.created()).put("existing", true)
                .put("sequenceNumber", header.headSequenceNumber()).build());
    }

    private RestResponse deltas(RestCall call) throws Refusal, ProtocolException, StoreException {
        RestRequest request = call.request();
        boolean driver = LeveeDialect.ofDriver(request);
        boolean levee = driver || leveeResponses && LeveeDialect.of(request);
        int from = request.number("from", -1);
        int to = request.number("to", Integer.MAX_VALUE);
        if (levee && to < Integer.MAX_VALUE) {
            to++;
            if (driver) {
                // It relies on a range that includes both ends to load a document.
                from--;
            }
        }
        StringJoiner json = new StringJoiner(",", "[", "]");
        for (LoggedMessage message : documents.history(key(call), call.claims().scopes(), from, to)) {
            // watershed's client expects the same types as on its socket.
            RawJson summary = levee && !driver && message.shapesQuorum() ? WatershedSummaries.forClient(message.read())
                    : null;
            json.add(summary == null ? message.json() : summary.text());
        }
        return RestResponse.ok(levee ? "{\"value\":" + json + "}" : json.toString());
    }
}
