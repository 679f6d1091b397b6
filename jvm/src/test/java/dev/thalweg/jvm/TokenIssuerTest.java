package dev.thalweg.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenIssuerTest {
    private static final JsonObject ADA = JsonObject.builder().put("id", "ada").put("name", "Adä 😀").build();
    private static final TokenIssuer ISSUER = new TokenIssuer("acme", "secret")
            .withClock(InstantSource.fixed(Instant.ofEpochMilli(1_800_000_000_900L)));

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 32, 33, 100})
    void signaturesAreThoseOfTheJdk(int characters) throws Exception {
        String key = "ü".repeat(characters);
        String token = new TokenIssuer("acme", key).sign("board", ADA, Scopes.ALL);
        int last = token.lastIndexOf('.');
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key.getBytes(UTF_8), "HmacSHA256"));
        assertThat(Base64.getUrlDecoder().decode(token.substring(last + 1)))
                .isEqualTo(mac.doFinal(token.substring(0, last).getBytes(UTF_8)));
    }

    @Test
    void tokensHaveTheUserTheScopesAndTheLifetime() throws Exception {
        assertThat(claims(ISSUER.sign("board", ADA, List.of(Scopes.READ))))
                .isEqualTo(new TokenClaims("board", "acme", List.of(Scopes.READ), ADA, 1_800_000_000, 1_800_003_600));
        assertThat(claims(ISSUER.withLifetime(Duration.ofMinutes(10)).sign("", ADA, Scopes.ALL)).expires())
                .isEqualTo(1_800_000_600);
    }

    @Test
    void aProviderSignsForTheRequestedDocument() {
        List<Object> results = new ArrayList<>();
        ISSUER.provider(ADA, Scopes.ALL).token(new TokenProvider.Request("acme", "board", false), new Outcome<>() {
            @Override
            public void succeeded(String token) {
                results.add(token);
            }

            @Override
            public void failed(Failure failure) {
                results.add(failure);
            }
        });
        assertThat(results).containsExactly(ISSUER.sign("board", ADA, Scopes.ALL));
    }

    @Test
    void invalidArgumentsAreRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> new TokenIssuer("acme", "")).withMessageContaining("key");
        assertThatIllegalArgumentException().isThrownBy(() -> new TokenIssuer("", "secret"))
                .withMessageNotContaining("secret");
        assertThatIllegalArgumentException().isThrownBy(() -> ISSUER.sign("board", JsonObject.EMPTY, Scopes.ALL))
                .withMessageContaining("id");
        assertThatIllegalArgumentException().isThrownBy(() -> ISSUER.provider(ADA, List.of(Scopes.WRITE)))
                .withMessageContaining("doc:read");
        assertThatIllegalArgumentException().isThrownBy(() -> ISSUER.withLifetime(Duration.ofMillis(999)))
                .withMessageContaining("PT0.999S");
    }

    private static TokenClaims claims(String token) throws Exception {
        return TokenClaims.read(Tokens.claims(token));
    }
}
