package dev.thalweg.spring.internal;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.server.internal.Postponement;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** A service in another process. The application also starts while it is unreachable. */
final class RemoteService implements Service {
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration REVOCATION_TIMEOUT = Duration.ofSeconds(20);

    private final String url;
    private final String tenant;
    private final JsonObject user;
    private final TokenIssuer issuer;
    private final ThalwegClient client;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicBoolean revokes = new AtomicBoolean(true);
    private final AtomicBoolean closed = new AtomicBoolean();

    RemoteService(ThalwegProperties properties, TokenIssuer issuer) {
        ServiceEndpoint endpoint = ServiceEndpoint.at(properties.url(), properties.tenant());
        this.issuer = issuer;
        url = endpoint.ordererUrl();
        tenant = properties.tenant();
        user = JsonObject.builder().put("id", properties.user()).put("name", properties.user()).build();
        client = ThalwegClient.at(endpoint,
                issuer.provider(user, List.of(Scopes.READ, Scopes.WRITE, Scopes.SUMMARY_WRITE, Scopes.MANAGE)));
    }

    @Override
    public String address() {
        return url;
    }

    @Override
    public ThalwegClient client() {
        return client;
    }

    @Override
    public ThalwegClient client(DocumentTokens.Grant grant) {
        return ThalwegClient.at(ServiceEndpoint.at(url, tenant), grant.signer().provider(grant.user(), grant.scopes()));
    }

    @Override
    public void revoke(String userId, @Nullable String documentId) {
        if (Postponement.takes(new Revocation.Target(userId, tenant, "", ""), this::endLogin)) {
            return;
        }
        String body = JsonObject.builder().put("user", userId).putIfPresent("document", documentId).build().toJson();
        String path = "/api/accounts/tenants/" + Percent.encode(tenant) + "/revocations";
        HttpResponse<String> response = send(HttpRequest.newBuilder(URI.create(url + path)).timeout(REVOCATION_TIMEOUT)
                .header("Authorization", "Bearer " + issuer.sign("", user, List.of(Scopes.READ, "tenant:revoke")))
                .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body)));
        int status = response.statusCode();
        if (status / 100 != 2) {
            String whose = userId.isEmpty() ? "the document " + documentId : userId;
            String message = "cannot revoke the tokens of " + whose + ": " + url + " responded with " + status + " "
                    + member(response, "message")
                    + (lacksRevocation(status) ? ". Revocation needs the production service with accounts" : "");
            throw new ServiceException(new Failure(status, message, status >= 500 || status == 429, 0));
        }
    }

    @Override
    public void endLogin(Revocation.Target login) {
        try {
            if (revokes.get()) {
                revoke(login.user(), null);
            }
        } catch (ServiceException e) {
            if (!lacksRevocation(e.failure().code())) {
                throw e;
            } else if (revokes.getAndSet(false)) {
                LogFactory.getLog(RemoteService.class).warn("After a logout, pages keep their access until their tokens"
                        + " expire, because " + url + " cannot revoke tokens. That needs the production service with"
                        + " accounts");
            }
        }
    }

    private static boolean lacksRevocation(int status) {
        return status == 404 || status == 405;
    }

    @Override
    public Status status() {
        boolean up = false;
        String message;
        try {
            HttpResponse<String> response = send(
                    HttpRequest.newBuilder(URI.create(url + "/health")).timeout(HEALTH_TIMEOUT));
            String status = member(response, "status");
            up = response.statusCode() == 200 && status.equals("ok");
            message = status.isEmpty() ? "unexpected response with the status " + response.statusCode() : status;
        } catch (ServiceException e) {
            message = e.failure().message();
        }
        return new Status(up, Map.of("service", "remote", "url", url, "message", message), List.of());
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new ServiceException(Failure.temporary(0, "cannot reach " + url + ": " + e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceException(Failure.temporary(0, "interrupted while waiting for " + url));
        }
    }

    /* Returns an empty text for other responses, such as the error pages of proxies. */
    private static String member(HttpResponse<String> response, String name) {
        try {
            return JsonValue.parse(response.body()) instanceof JsonObject body
                    && body.get(name) instanceof JsonString text
                            ? text.value() : "";
        } catch (ProtocolException e) {
            return "";
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            client.close();
            http.shutdownNow();
        }
    }
}
