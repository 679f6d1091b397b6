package dev.thalweg.stub;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.http.Endpoint;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Issues tokens of one tenant to the demo page, so that the page contains no key. Everyone can request one. */
final class DemoTokens implements Endpoint {
    static final String PATH = "/api/demo/token";

    private static final int LONGEST_NAME = 40;

    /** @param fixedId whether the user's id is {@code demo-} and the name. Otherwise each token has a new user */
    record Request(@Nullable String document, @Nullable String name, boolean fixedId) {}

    record Answer(String tenantId, String token) {}

    private final String tenant;
    private final String key;

    /**
     * @param tenant of the demo's documents
     * @param key that signs its tokens
     */
    DemoTokens(String tenant, String key) {
        this.tenant = tenant;
        this.key = key;
    }

    @Override
    public JsonObject answer(JsonObject body) throws ProtocolException {
        Request request = Bodies.read(body, Request.class);
        String name = Objects.requireNonNullElse(request.name(), "");
        // The prefix prevents a visitor from choosing the id of another user of the tenant.
        InsecureTokenProvider provider = request.fixedId() ? provider("demo-" + cut(name), name) : provider(name);
        return Bodies
                .write(new Answer(tenant, provider.sign(tenant, Objects.requireNonNullElse(request.document(), ""))));
    }

    /** Returns a provider of tokens for a user name. */
    InsecureTokenProvider provider(String name) {
        return provider(UUID.randomUUID().toString(), name);
    }

    /** Returns a provider of tokens for a user with a fixed id. */
    InsecureTokenProvider provider(String id, String name) {
        return provider(id, name, Scopes.ALL);
    }

    /** Returns a provider for a client in this process that also manages documents. No page may get its tokens. */
    InsecureTokenProvider backend(String id, String name) {
        return provider(id, name, List.of(Scopes.READ, Scopes.WRITE, Scopes.SUMMARY_WRITE, Scopes.MANAGE));
    }

    private InsecureTokenProvider provider(String id, String name, List<String> scopes) {
        JsonObject user = JsonObject.builder().put("id", id).put("name", cut(name)).build();
        return new InsecureTokenProvider(key, user, scopes, InstantSource.system());
    }

    private static String cut(String name) {
        if (name.length() <= LONGEST_NAME) {
            return name;
        }
        // The limit must not split a surrogate pair.
        boolean halves = Character.isHighSurrogate(name.charAt(LONGEST_NAME - 1));
        return name.substring(0, halves ? LONGEST_NAME - 1 : LONGEST_NAME);
    }

    /** Returns the tenant of the demo's documents. */
    String tenant() {
        return tenant;
    }
}
