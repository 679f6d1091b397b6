package dev.thalweg.server.internal.embedded;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.internal.ForwardingService;
import dev.thalweg.jvm.internal.LocalFirstService;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.Limit;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.internal.http.rest.Management;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.internal.Link;
import dev.thalweg.sync.internal.ServiceLink;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.sync.internal.SyncRequests;
import dev.thalweg.sync.internal.SyncRoute;
import java.net.URI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Opens documents of both kinds for one client. Local-first documents use the same session as over a network, whose
 * WebSockets and requests this class passes to the service.
 */
final class EmbeddedLocalFirst implements LocalFirstService, ForwardingService {
    /* Never resolved. */
    private static final String URL = "http://embedded.invalid";
    /* The session only reads its permissions from the token, and nobody verifies it. */
    private static final byte[] NO_KEY = new byte[1];

    private final EmbeddedDocuments documents;
    private final SyncHost host;
    private final Management management;
    private final Grant grant;
    private final Timers timers;
    private final Ids ids;
    private final ServiceFactory ordered;

    EmbeddedLocalFirst(EmbeddedDocuments documents, SyncHost host, Management management, Grant grant, Timers timers,
            Ids ids) {
        this.management = management;
        this.documents = documents;
        this.host = host;
        this.grant = grant;
        this.timers = timers;
        this.ids = ids;
        ordered = new EmbeddedServiceFactory(documents, management.history(), grant, timers);
    }

    @Override
    public ServiceFactory service() {
        return ordered;
    }

    @Override
    public boolean manages() {
        return Scopes.contain(grant.access().scopes(), Scopes.MANAGE);
    }

    @Override
    public void manage(ManagementRequest request, String target, JsonObject arguments, Outcome<JsonObject> outcome) {
        documents.manage(management, grant, timers, request, target, arguments, outcome);
    }

    @Override
    public String userName() {
        return grant.access().user().get("name") instanceof JsonString name ? name.value() : "";
    }

    @Override
    public Link.Transport transport(String name) {
        DocumentKey key = new DocumentKey(grant.access().tenantId(), name);
        int maxQueued = documents.limits().getInt(Limit.MAX_QUEUED);
        Platform inside = new Platform(timers, ids,
                (url, listener) -> new EmbeddedSyncSocket(host, grant, key, timers, maxQueued, url, listener),
                (request, outcome) -> request(key, request, outcome));
        return ServiceLink.transport(inside, URL, (request, outcome) -> {
            Failure refusal = refusal(key, false);
            if (refusal == null) {
                outcome.succeeded(TokenIssuer.sign(grant.credential(name).claims(), NO_KEY));
            } else {
                outcome.failed(refusal);
            }
        }, new TokenProvider.Request(key.tenantId(), name, false));
    }

    private @Nullable Failure refusal(DocumentKey key, boolean writes) {
        Failure revoked = grant.revoked(key.documentId());
        return revoked != null ? revoked : SyncRequests.refusal(grant.credential(key.documentId()).claims(), writes);
    }

    private void request(DocumentKey key, Http.Request request, Outcome<Http.Response> outcome) {
        Outcome<JsonObject> response = new Outcome<>() {
            @Override
            public void succeeded(JsonObject answer) {
                respond(new Http.Response(200, answer.toJson(), 0));
            }

            @Override
            public void failed(Failure failure) {
                respond(new Http.Response(failure.code(), SyncRequests.error(failure).toJson(),
                        failure.retryAfterMillis() / 1000));
            }

            private void respond(Http.Response result) {
                timers.schedule(0, () -> outcome.succeeded(result));
            }
        };
        SyncRoute route = Objects.requireNonNull(SyncRoute.find(request.method(), URI.create(request.url()).getPath()));
        Failure refusal = refusal(key, route.writes());
        if (refusal != null) {
            response.failed(refusal);
            return;
        }
        String text = request.body();
        try {
            JsonObject body = text == null ? JsonObject.EMPTY
                    : JsonCasts.object(JsonValue.parse(text, SyncJson.LIMITS), "the body");
            host.request(key, route.request(), SyncRequests.from(Credential.user(grant.access().user()), body),
                    documents.threads(), response);
        } catch (ProtocolException e) {
            response.failed(Failure.permanent(400, String.valueOf(e.getMessage())));
        }
    }
}
