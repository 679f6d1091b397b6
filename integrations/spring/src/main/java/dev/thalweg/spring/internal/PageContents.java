package dev.thalweg.spring.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.security.core.Authentication;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Responds to {@code /token?contents=1} with what a client reads first from the service, so that a page need not wait for
 * its token to request that. The response has no token, which would be compressed together with users' text.
 */
/* It shares the path with the tokens, so that the application's rules for that path apply. */
final class PageContents {
    /* The tenant and the user, which the page compares with those of its token. */
    private static final String READER = "Thalweg-Reader";
    /* A round trip matters little for more, and a slow client would occupy a thread of the application. */
    private static final int MAX_BYTES = 256 * 1024;

    private final EmbeddedService service;
    private final DocumentTokens tokens;

    PageContents(EmbeddedService service, DocumentTokens tokens) {
        this.service = service;
        this.tokens = tokens;
    }

    /** Returns the contents, or null if the page has to ask the service. The request for its token reports refusals. */
    @Nullable
    ServerResponse respond(ServerRequest request, @Nullable Authentication user, @Nullable String tenantId) {
        String documentId = request.param("document").orElse("");
        try {
            String tenant = Objects.requireNonNullElse(tokens.tenant(DocumentTokens.requireLogin(user), tenantId),
                    service.tenant());
            // The token's request creates a missing document. Only the creator learns which of its texts are editable.
            if (service.address().startsWith("https:")
                    || ServerAccess.replicas(service.server()).store().ref(new DocumentKey(tenant, documentId),
                            documentId) == null) {
                return null;
            }
            DocumentTokens.Grant grant = tokens.grant(user, tenantId, documentId, DocumentTokens.Use.CONTENTS);
            return read(request.servletRequest(), grant, documentId);
        } catch (DocumentTokens.Refusal refusal) {
            return null;
        } catch (IOException | StoreException e) {
            LogFactory.getLog(PageContents.class).debug("A page reads its document itself", SafeLog.failure(e));
            return null;
        }
    }

    /* The service checks this request like the one that it replaces. */
    private @Nullable ServerResponse read(HttpServletRequest request, DocumentTokens.Grant grant, String documentId)
            throws IOException {
        String tenant = Objects.requireNonNullElse(grant.tenantId(), service.tenant());
        Map<String, String> headers = new HashMap<>();
        headers.put("authorization",
                "Basic " + base64(tenant + ":" + grant.signer().sign(documentId, grant.user(), grant.scopes())));
        headers.put("accept-encoding", Objects.requireNonNullElse(request.getHeader("accept-encoding"), "identity"));
        ForwardedRequest forwarded = new ForwardedRequest(request);
        if (!ServerAccess.accept(service.server(), forwarded.channel())) {
            return null;
        }
        ForwardedRequest.Response response;
        try {
            response = forwarded.get(request, "/repos/" + URLEncoder.encode(tenant, UTF_8).replace("+", "%20")
                    + "/commits?count=1&contents=1&packed=1", headers, MAX_BYTES);
        } finally {
            forwarded.channel().end();
        }
        if (response == null) {
            return null;
        }
        String userId = grant.user().get("id") instanceof JsonString id ? id.value() : "";
        return ServerResponse.ok().cacheControl(CacheControl.noStore()).contentType(MediaType.APPLICATION_JSON)
                .header(READER, base64(tenant + "\n" + userId)).headers(all -> {
                    if (response.encoding() != null) {
                        all.set(HttpHeaders.CONTENT_ENCODING, response.encoding());
                    }
                }).body(response.body());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
