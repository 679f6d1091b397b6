package dev.thalweg.server.auth.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.auth.TokenError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TokenCheckTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final double LATER = NOW / 1000.0 + 60;
    private static final String MISMATCH = "DocumentId and/or TenantId in token claims do not match requested resource";

    private final TokenCheck check = new TokenCheck(Tenants.of(Map.of("t", "short", "u", "k".repeat(80))), () -> NOW);

    private static String token(String tenant, String document, double expires, String key) {
        return TestTokens.sign("HS256", TestTokens.claims(tenant, document, Scopes.ALL, expires), key);
    }

    private void denies(String token, int code, String message) {
        assertThat(check.forDocument(token, "t", "d")).isInstanceOfSatisfying(Access.Denied.class, denied -> {
            assertThat(denied.code()).isEqualTo(code);
            assertThat(denied.message()).isEqualTo(message);
            assertThat(denied.key()).isNotNull();
            assertThat(denied.canRetry()).isEqualTo(!message.matches("(Invalid token|Unknown tenant).*"));
        });
    }

    @Test
    void acceptsValidTokensWithKeysOfAnyLength() {
        assertThat(check.forDocument(token("t", "d", LATER, "short"), "t", "d")).isInstanceOf(Access.Granted.class);
        assertThat(check.forDocument(token("u", "d", LATER, "k".repeat(80)), "u", "d"))
                .isInstanceOfSatisfying(Access.Granted.class, granted -> {
                    assertThat(granted.claims().scopes()).isEqualTo(Scopes.ALL);
                    assertThat(granted.claims().user().get("name")).isEqualTo(JsonValue.of("Ada"));
                });
    }

    @Test
    void asksForAToken() {
        denies(null, 403, "Must provide an authorization token");
        denies("", 403, "Must provide an authorization token");
    }

    @Test
    void rejectsTextsThatAreNotTokens() {
        denies("nonsense", 401, "Invalid token");
        denies("a.b.c", 401, "Invalid token");
        denies(TestTokens.sign("HS256", JsonValue.of("text"), "short"), 401, "Invalid token");
        denies(TestTokens.sign("HS256", JsonObject.of("tenantId", JsonValue.of("t")), "short"), 401, "Invalid token");
        denies("x".repeat(20_000), 401, "Invalid token: 20000 characters, the limit is 16384");
    }

    @Test
    void rejectsAWrongSignature() {
        denies(token("t", "d", LATER, "wrong"), 401, "Invalid token signature");
        String sound = token("t", "d", LATER, "short");
        denies(sound.substring(0, sound.lastIndexOf('.') + 1) + "AAAA", 401, "Invalid token signature");
    }

    @Test
    void rejectsOtherAlgorithms() {
        JsonObject claims = TestTokens.claims("t", "d", Scopes.ALL, LATER);
        denies(TestTokens.sign("HS512", claims, "short"), 401, "Invalid token signature");
        denies(TestTokens.sign("none", claims, "short"), 401, "Invalid token");
    }

    @Test
    void rejectsExpiredTokensAndThoseWithoutExpiry() {
        denies(token("t", "d", NOW / 1000.0, "short"), 401, "Token has expired");
        JsonObject endless = JsonObject.builder().put("documentId", "d").put("tenantId", "t")
                .put("scopes", JsonArray.ofStrings(Scopes.ALL)).build();
        denies(TestTokens.sign("HS256", endless, "short"), 401, "Invalid token");
    }

    @Test
    void rejectsATokenForAnotherDocument() {
        denies(token("t", "other", LATER, "short"), 403, MISMATCH);
        denies(token("u", "d", LATER, "k".repeat(80)), 403, MISMATCH);
        denies(token("nobody", "d", LATER, "short"), 401, "Unknown tenant");
    }

    @Test
    void rejectsATokenWithoutTheRequiredScope() {
        denies(TestTokens.sign("HS256", TestTokens.claims("t", "d", List.of(), LATER), "short"), 403,
                "Missing scopes in token claims");
        denies(TestTokens.sign("HS256", TestTokens.claims("t", "d", List.of(Scopes.WRITE), LATER), "short"), 403,
                "Token missing required scope: doc:read");
    }

    private static TokenError error(TokenCheck check, String token) {
        return check.validate(token, "t", "d") instanceof TokenValidation.Invalid invalid ? invalid.error() : null;
    }

    @Test
    void namesTheReason() {
        double now = NOW / 1000.0;
        JsonObject claims = TestTokens.claims("t", "d", Scopes.ALL, LATER);
        assertThat(error(check, token("t", "d", now - 1, "short"))).isEqualTo(new TokenError.Expired(now - 1));
        assertThat(error(check, TestTokens.sign("HS256", claims.with("nbf", JsonValue.of(now + 600)), "short")))
                .isEqualTo(new TokenError.NotYetValid(now + 600));
        assertThat(error(check, token("u", "d", LATER, "k".repeat(80))))
                .isEqualTo(new TokenError.WrongTenant("u", "t"));
        assertThat(error(check, token("t", "e", LATER, "short"))).isEqualTo(new TokenError.WrongDocument("e", "d"));
        assertThat(error(check, TestTokens.sign("HS256", TestTokens.claims("t", "d", List.of(), LATER), "short")))
                .isEqualTo(new TokenError.MissingScope(Scopes.READ, List.of()));
        assertThat(error(check, TestTokens.sign("HS256", claims.with("tenantId", JsonValue.of(1)), "short")))
                .isEqualTo(new TokenError.InvalidClaim("tenantId must be a string, was number"));
        assertThat(error(check, token("t", "d", LATER, "wrong"))).isEqualTo(new TokenError.BadSignature("t"));
        assertThat(error(check, TestTokens.sign("HS256", JsonObject.of("tenantId", JsonValue.of("t")), "short")))
                .isEqualTo(new TokenError.MissingExpiry());
    }

    @Test
    void acceptsTokensOfMachinesWhoseClockIsSlightlyAhead() {
        JsonObject claims = TestTokens.claims("t", "d", Scopes.ALL, LATER);
        assertThat(check.forDocument(
                TestTokens.sign("HS256", claims.with("nbf", JsonValue.of(NOW / 1000.0 + 30)), "short"), "t", "d"))
                .isInstanceOf(Access.Granted.class);
        denies(TestTokens.sign("HS256", claims.with("nbf", JsonValue.of(NOW / 1000.0 + 61)), "short"), 401,
                "Token is not valid yet");
    }

    @Test
    void acceptsBothKeysOfATenant() {
        TokenCheck rotating = new TokenCheck(Tenants.withKeys(Map.of("t", List.of("one", "two"))), () -> NOW);
        assertThat(rotating.validate(token("t", "d", LATER, "one"), "t", "d"))
                .isInstanceOf(TokenValidation.Valid.class);
        assertThat(rotating.validate(token("t", "d", LATER, "two"), "t", "d"))
                .isInstanceOf(TokenValidation.Valid.class);
        assertThat(error(rotating, token("t", "d", LATER, "three"))).isEqualTo(new TokenError.BadSignature("t"));
        assertThatThrownBy(() -> Tenants.withKeys(Map.of("t", List.of("1", "2", "3"))))
                .hasMessage("a tenant can have 2 keys, 't' has 3");
    }

    @Test
    void looksUpTenantsForEachToken() {
        Map<String, List<String>> keys = new HashMap<>();
        TokenCheck changing = new TokenCheck(Tenants.of(Map.of("fixed", "key"))
                .withLookup(id -> keys.getOrDefault(id, List.of())), () -> NOW);
        String token = token("t", "d", LATER, "one");
        assertThat(error(changing, token)).isEqualTo(new TokenError.UnknownTenant("t"));
        assertThat(changing.validate(token("fixed", "d", LATER, "key"), "fixed", "d"))
                .isInstanceOf(TokenValidation.Valid.class);
        keys.put("t", List.of("one"));
        assertThat(changing.validate(token, "t", "d")).isInstanceOf(TokenValidation.Valid.class);
        keys.put("t", List.of("two", "one"));
        assertThat(changing.validate(token, "t", "d")).isInstanceOf(TokenValidation.Valid.class);
        keys.put("t", List.of("three", "two"));
        assertThat(error(changing, token)).isEqualTo(new TokenError.BadSignature("t"));
        keys.put("t", List.of(""));
        assertThat(error(changing, token)).isEqualTo(new TokenError.UnknownTenant("t"));
    }
}
