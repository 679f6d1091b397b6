package dev.thalweg.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.CompactToken;
import dev.thalweg.protocol.internal.TokenRules;
import dev.thalweg.server.auth.internal.TokenCheck;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The parser of the services on Cloudflare and Deno, compared with the library that this one uses. */
class CompactTokenTest {
    private static final JsonObject CLAIMS = TestTokens.claims("t", "d", Scopes.ALL, 60);

    @Test
    void acceptsAndRejectsTheSameTokens() {
        for (String key : List.of("short", "schlüssel".repeat(20))) {
            TokenCheck check = new TokenCheck(Tenants.of(Map.of("t", key)), () -> 0);
            TokenRules rules = new TokenRules(CompactToken::parse, tenant -> List.of(Utf8.encode(key)));
            String valid = TestTokens.sign("HS256", CLAIMS, key);
            String unsigned = valid.substring(0, valid.lastIndexOf('.') + 1);
            assertThat(rules.verify(valid)).isInstanceOf(TokenRules.Verified.class);
            for (String token : List.of("x", ".", "..", "a.b.c", unsigned, unsigned + "AAAA", valid + ".x",
                    valid.substring(1), TestTokens.sign("HS256", CLAIMS, "other"),
                    TestTokens.sign("HS512", CLAIMS, key), TestTokens.sign("none", CLAIMS, key),
                    TestTokens.sign("none", CLAIMS, key) + "AAAA")) {
                assertThat(rules.verify(token)).as(token).isInstanceOfSatisfying(TokenRules.Rejected.class,
                        rejected -> assertThat(
                                new Access.Denied(rejected.problem().status(), rejected.reason().sentence(),
                                        rejected.reason().key()))
                                .as(token).isEqualTo(check.forAny(token)));
            }
        }
    }
}
