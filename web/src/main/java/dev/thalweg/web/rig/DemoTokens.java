package dev.thalweg.web.rig;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Requests tokens from the server of the demo, so that the page does not contain a key. */
public final class DemoTokens implements TokenProvider {
    private static final String PATH = "/api/demo/token";

    private final Http http;
    private final String address;
    private final String name;
    private @Nullable Grant held;

    /**
     * A token.
     *
     * @param documentId the document, or an empty text for one that is yet to be created
     * @param name the name of the user
     */
    public record Grant(String documentId, String name, String tenant, String token) {}

    /**
     * Creates a token provider.
     *
     * @param address the address of the service
     * @param name the name of the user, which others will see. It also determines the id
     */
    public DemoTokens(Http http, String address, String name) {
        this.http = http;
        this.address = address;
        this.name = name;
    }

    /** Uses a token for the first request, if it is for the same user and document. */
    DemoTokens holding(Grant grant) {
        if (grant.name().equals(name)) {
            held = grant;
        }
        return this;
    }

    @Override
    public void token(Request request, Outcome<String> outcome) {
        Grant first = held;
        held = null;
        if (first != null && !request.refresh() && first.documentId().equals(request.documentId())) {
            outcome.succeeded(first.token());
            return;
        }
        grant(request.documentId(), Outcome.then(outcome, grant -> outcome.succeeded(grant.token())));
    }

    /**
     * Requests a token.
     *
     * @param documentId the document, or an empty text for one that is yet to be created
     */
    public void grant(String documentId, Outcome<Grant> outcome) {
        String body = JsonObject.builder().put("document", documentId).put("name", name).put("fixedId", true)
                .build().toJson();
        http.send(new Http.Request("POST", address + PATH, Map.of("Content-Type", "application/json"), body),
                Outcome.then(outcome, response -> {
                    if (!response.ok()) {
                        outcome.failed(response.status() >= 500
                                ? Failure.temporary(response.status(), "no token: status " + response.status())
                                : Failure.permanent(response.status(), "no token: status " + response.status()));
                        return;
                    }
                    read(documentId, response.body(), outcome);
                }));
    }

    private void read(String documentId, String body, Outcome<Grant> outcome) {
        Grant grant;
        try {
            JsonObject object = JsonCasts.object(JsonValue.parse(body), "token answer");
            grant = new Grant(documentId, name, object.string("tenantId"), object.string("token"));
        } catch (ProtocolException e) {
            // A static web server may respond to any address with its front page.
            outcome.failed(Failure.permanent(0, "no token: the answer cannot be read"));
            return;
        }
        outcome.succeeded(grant);
    }
}
