package dev.thalweg.teavm.internal.backend;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.teavm.internal.page.PageLoop;

/**
 * Requests tokens from the route {@code token}.
 *
 * @param language that of the page, or an empty string
 */
public record BackendTokens(Routes routes, String language) implements TokenProvider {
    @Override
    public void token(Request request, Outcome<String> outcome) {
        if (request.documentId().isEmpty()) {
            // Such a token could create any document. After this refusal, `open` asks for that of its id.
            outcome.failed(Failure.permanent(403, "the backend has tokens only for documents with an id: use open"));
            return;
        }
        String route = "token?document=" + Percent.encode(request.documentId())
                + (language.isEmpty() ? "" : "&language=" + Percent.encode(language)) + "&tenant="
                + Percent.encode(request.tenantId());
        // In a task of its own, because the future would swallow an exception of the outcome.
        var _ = routes.get(route, Routes.TIMEOUT_MILLIS).whenComplete((body, error) -> new PageLoop().execute(() -> {
            if (error == null) {
                deliver(body, request.tenantId(), outcome);
            } else {
                outcome.failed(Routes.failure(error));
            }
        }));
    }

    private void deliver(JsonObject body, String tenant, Outcome<String> outcome) {
        if (!(body.get("token") instanceof JsonString token)) {
            outcome.failed(Failure.temporary(0, routes.base() + "token did not respond with a token"));
            return;
        }
        JsonObject claims = Tokens.claims(token.value());
        if (claims != null && claims.get("tenantId") instanceof JsonString named && !named.value().equals(tenant)) {
            // The service would refuse it with 403, after which a store hands its edits over.
            outcome.failed(Failure.permanent(401, "the user is not logged in to the tenant " + tenant));
        } else {
            outcome.succeeded(token.value());
        }
    }
}
