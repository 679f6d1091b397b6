package dev.thalweg.driver;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.RestClient.Authorization;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CopiedSummary;
import dev.thalweg.storage.internal.WholeSummary;
import org.jspecify.annotations.Nullable;

/**
 * Connects to services that use Socket.IO 4 and the REST API of Routerlicious: Thalweg's own, tinylicious and
 * Routerlicious. It sends plain REST requests, not the form that puts the method into the body.
 */
public final class SocketIoServiceFactory implements ServiceFactory {
    private final Platform platform;
    private final ServiceEndpoint endpoint;
    private final TokenProvider tokens;
    private final DriverOptions options;
    /* The last new document, which is usable before its own token has come, and the user who has created it. */
    private String created = "";
    private JsonObject creator = JsonObject.EMPTY;

    /** Creates a factory with {@link DriverOptions#DEFAULT}. */
    public SocketIoServiceFactory(Platform platform, ServiceEndpoint endpoint, TokenProvider tokens) {
        this(platform, endpoint, tokens, DriverOptions.DEFAULT);
    }

    /** Creates a factory. */
    public SocketIoServiceFactory(Platform platform, ServiceEndpoint endpoint, TokenProvider tokens,
            DriverOptions options) {
        this.platform = platform;
        this.endpoint = endpoint;
        this.tokens = tokens;
        this.options = options;
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        post(documentId, WholeSummary.toJson(summary), null, outcome);
    }

    @Override
    public void createCopy(String documentId, String sourceId, SummaryNode.Tree tree, Outcome<String> outcome) {
        CopiedSummary summary = new CopiedSummary(sourceId, tree);
        JsonObject json = summary.toJson();
        Tokens source = tokens(sourceId);
        RestClient rest = new RestClient(platform.http(), endpoint.tenant(), source);
        new AttachmentTransfers(endpoint, rest, sourceId).askLimit(Outcome.then(outcome, limit -> {
            if (limit < 0) {
                outcome.failed(CopiedSummary.UNSUPPORTED);
            } else {
                post(documentId, json, source.last(), outcome);
            }
        }));
    }

    private void post(String documentId, JsonObject summary, @Nullable String sourceToken, Outcome<String> outcome) {
        // A token for no document does not create a reserved one.
        Tokens creation = ReservedIds.isReserved(documentId) ? tokens(documentId)
                : new Tokens((request, token) -> creationToken(request, documentId, token), platform.timers(),
                        endpoint.tenant(), "");
        RestClient rest = new RestClient(platform.http(), endpoint.tenant(), creation);
        JsonObject.Builder body = JsonObject.builder();
        if (!documentId.isEmpty()) {
            body.put("id", documentId);
        }
        if (sourceToken != null) {
            body.put("sourceToken", sourceToken);
        }
        body.put("summary", summary).put("sequenceNumber", 0)
                .put("values", JsonArray.of(codeProposal())).put("enableDiscovery", false).put("generateToken", false)
                .put("isEphemeralContainer", false).put("enableAnyBinaryBlobOnFirstSummary", true);
        rest.post(Authorization.ORDERER, endpoint.documents(), body.build(), answer -> {
            created = createdId(answer);
            creator = creation.user();
            return created;
        }, outcome);
    }

    /*
     * Fluid's token for creating a document contains no id, so it can create any document. If the provider refuses such a
     * token, that of the chosen id is used. A route with the id in its path refuses it with 404.
     */
    private void creationToken(TokenProvider.Request request, String documentId, Outcome<String> outcome) {
        tokens.token(request, new Outcome<>() {
            @Override
            public void succeeded(String token) {
                outcome.succeeded(token);
            }

            @Override
            public void failed(Failure failure) {
                if (documentId.isEmpty() || failure.retryable() && failure.code() != 404) {
                    outcome.failed(failure);
                } else {
                    tokens.token(new TokenProvider.Request(request.tenantId(), documentId, request.refresh()), outcome);
                }
            }
        });
    }

    @Override
    public DocumentService open(String documentId) {
        Tokens own = tokens(documentId);
        if (documentId.equals(created)) {
            own.firstUser = creator;
            created = "";
        }
        return new SocketIoDocumentService(platform, endpoint, options, own, documentId);
    }

    /**
     * Requests a page of the documents that the user may open, from a Thalweg service with accounts.
     *
     * @param after   the member {@code next} of the previous page, or empty
     * @param limit   the maximum number of documents, or 0 for the default of the service
     * @param outcome receives the body of {@code GET /api/accounts/tenants/TENANT/documents}
     */
    public void documents(String after, int limit, Outcome<JsonObject> outcome) {
        new RestClient(platform.http(), endpoint.tenant(), tokens("")).get(Authorization.ACCOUNTS,
                endpoint.ordererUrl() + "/api/accounts/tenants/" + Percent.encode(endpoint.tenant())
                        + "/documents?after="
                        + Percent.encode(after) + (limit == 0 ? "" : "&limit=" + limit),
                body -> JsonCasts.object(body.value(), "page"), outcome);
    }

    private Tokens tokens(String documentId) {
        return new Tokens(tokens, platform.timers(), endpoint.tenant(), documentId);
    }

    /** The only initial quorum value: the code package of the document. Fluid's client rejects documents without it. */
    private static JsonValue codeProposal() {
        JsonObject details = JsonObject.builder().put("package", "no-dynamic-package").put("config", JsonObject.EMPTY)
                .build();
        JsonObject proposal = JsonObject.builder().put("key", "code").put("value", details)
                .put("approvalSequenceNumber", 0).put("commitSequenceNumber", 0).put("sequenceNumber", 0).build();
        return JsonArray.of(new JsonString("code"), proposal);
    }

    private static String createdId(JsonReader body) throws ProtocolException {
        JsonValue id = body.value();
        return id instanceof JsonObject object ? object.string("id") : JsonCasts.string(id, "document id");
    }
}
