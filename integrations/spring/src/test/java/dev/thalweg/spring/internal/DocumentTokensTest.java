package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.platform.Failure;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.core.OAuth2AccessToken;

class DocumentTokensTest {
    private static final DocumentAuthorizer EVERYONE = (user, documentId) -> Optional.of(DocumentRole.EDITOR);

    private Instant now = Instant.ofEpochSecond(1000);

    @Test
    void withoutAnAuthorizerThereAreNoTokens() {
        assertThat(refusal(null, user("ada"), "plan")).satisfies(failure -> {
            assertThat(failure.code()).isEqualTo(403);
            assertThat(failure.message()).contains("DocumentAuthorizer");
        });
    }

    @Test
    void anonymousUsersAreRefusedWhateverTheAuthorizerSays() {
        var anonymous = new AnonymousAuthenticationToken("key", "anonymousUser",
                AuthorityUtils.createAuthorityList("NONE"));

        assertThat(refusal(EVERYONE, anonymous, "plan").code()).isEqualTo(401);
        assertThat(refusal(EVERYONE, null, "plan").code()).isEqualTo(401);
        assertThat(refusal(EVERYONE, UsernamePasswordAuthenticationToken.unauthenticated("ada", ""), "plan").code())
                .isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "__new__", "_objects"})
    void idsThatReachOtherDocumentsAreRefused(String id) {
        assertThat(refusal(EVERYONE, user("ada"), id).code()).isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"thalweg#internal:plan", "thalweg#other:plan"})
    void anAuthorizerThatAdmitsEverybodyYieldsNoReservedToken(String id) {
        assertThat(refusal(EVERYONE, user("ada"), id).code()).isEqualTo(403);
    }

    @Test
    void staffNeedARoleInBothDocuments() throws Exception {
        DocumentAuthorizer authorizer = DocumentAuthorizer
                .of((user, id) -> Optional.of(DocumentRole.EDITOR).filter(role -> id.equals("plan")))
                .withInternal(
                        (user, id) -> Optional.of(DocumentRole.VIEWER).filter(role -> user.getName().equals("ada")));

        JsonObject claims = TestApplication
                .claims(tokens(authorizer).issue(user("ada"), null, "thalweg#internal:plan"));
        assertThat(claims.string("documentId")).isEqualTo("thalweg#internal:plan");
        assertThat(claims.array("scopes").strings()).containsExactly("doc:read", "doc:internal");
        // Other users see the scopes in the shared document.
        assertThat(TestApplication.claims(tokens(authorizer).issue(user("ada"), null, "plan")).array("scopes")
                .strings()).doesNotContain("doc:internal");
        assertThat(refusal(authorizer, user("bob"), "thalweg#internal:plan"))
                .isEqualTo(refusal(authorizer, user("bob"), "other"))
                .isEqualTo(refusal(authorizer, user("ada"), "thalweg#internal:other"));
        assertThat(refusal(EVERYONE.withInternal(EVERYONE), user("ada"), "thalweg#internal:thalweg#internal:plan")
                .code()).isEqualTo(403);
    }

    @Test
    void withInternalKeepsAllOtherDecisionsAndTheTenant() throws Exception {
        DocumentAuthorizer staff = DocumentAuthorizer.perTenant(tenant -> tenant.equals("north") ? EVERYONE
                : (user, id) -> Optional.empty());
        DocumentAuthorizer authorizer = DocumentAuthorizer.perTenant(tenant -> EVERYONE).withInternal(staff);

        assertThat(authorizer.forTenant("north").internalRoleOf(user("ada"), "plan")).isPresent();
        assertThat(authorizer.forTenant("south").internalRoleOf(user("ada"), "plan")).isEmpty();
        for (Method method : DocumentAuthorizer.class.getMethods()) {
            if (!Modifier.isStatic(method.getModifiers()) && !method.getName().equals("withInternal")) {
                assertThat(authorizer.getClass().getMethod(method.getName(), method.getParameterTypes())
                        .getDeclaringClass()).as(method.getName()).isEqualTo(authorizer.getClass());
            }
        }
    }

    @Test
    void longIdsAreRefused() {
        assertThat(refusal(EVERYONE, user("ada"), "x".repeat(257)).message()).contains("257", "256");
    }

    @Test
    void noUserCanActAsTheBackend() {
        assertThat(refusal(EVERYONE, user("backend"), "plan").message()).contains("thalweg.user");
    }

    @Test
    void aTokenIsOlderThanARevocationDuringItsAuthorization() throws Exception {
        String token = tokens((user, documentId) -> {
            now = now.plusSeconds(5);
            return Optional.of(DocumentRole.EDITOR);
        }).issue(user("ada"), null, "plan");

        assertThat(TestApplication.claims(token).number("iat")).isEqualTo(1000);
    }

    @Test
    void aViewerCanHaveWritableParts() throws Exception {
        String token = tokens(new DocumentAuthorizer() {
            @Override
            public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
                return Optional.of(DocumentRole.VIEWER);
            }

            @Override
            public Set<String> writableParts(Authentication user, String documentId) {
                return Set.of("comments");
            }

            @Override
            public Set<String> suggestibleParts(Authentication user, String documentId) {
                return Set.of("terms");
            }

            @Override
            public Optional<Instant> historySince(Authentication user, String documentId) {
                return Optional.of(Instant.ofEpochMilli(86_400_500));
            }
        }).issue(user("ada"), null, "plan");
        assertThat(TestApplication.claims(token).array("scopes").strings()).containsExactly("doc:read",
                "part:write:comments", "part:suggest:terms", "history:since:86400");
    }

    @Test
    void theAuthorizerDescribesTheUser() throws Exception {
        record Describing(JsonObject claim) implements DocumentAuthorizer {
            @Override
            public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
                return Optional.of(DocumentRole.VIEWER);
            }

            @Override
            public JsonObject user(Authentication user) {
                return claim;
            }
        }
        JsonObject claim = JsonObject.builder().put("id", "17").put("name", "Ada").build();

        assertThat(
                TestApplication.claims(tokens(new Describing(claim)).issue(user("ada"), null, "plan")).object("user"))
                .isEqualTo(claim);
        assertThatIllegalStateException()
                .isThrownBy(() -> tokens(new Describing(JsonObject.EMPTY)).issue(user("ada"), null, "plan"))
                .withMessageContaining("must return an id");
    }

    @Test
    void aTokenExpiresWithTheBearerTokenForWhichItWasIssued() throws Exception {
        assertThat(TestApplication.claims(tokens(EVERYONE).issue(bearer(1090), null, "plan")).number("exp"))
                .isEqualTo(1090);
        assertThat(TestApplication.claims(tokens(EVERYONE).issue(bearer(9000), null, "plan")).number("exp"))
                .isEqualTo(1600);
        assertThat(refusal(EVERYONE, bearer(1000), "plan").code()).isEqualTo(401);
    }

    /* The authentications of a resource server have the token as their credentials. */
    private static Authentication bearer(long expires) {
        return UsernamePasswordAuthenticationToken.authenticated("ada", new OAuth2AccessToken(
                OAuth2AccessToken.TokenType.BEARER, "opaque", Instant.EPOCH, Instant.ofEpochSecond(expires)),
                List.of());
    }

    private DocumentTokens tokens(DocumentAuthorizer authorizer) {
        return new DocumentTokens(new TokenIssuer("acme", "k".repeat(32)), authorizer, "backend",
                Duration.ofMinutes(10),
                () -> now, () -> false, null, (tenantId, documentId, scopes, endsRequest) -> scopes);
    }

    private Failure refusal(DocumentAuthorizer authorizer, Authentication user, String documentId) {
        return catchThrowableOfType(DocumentTokens.Refusal.class,
                () -> tokens(authorizer).issue(user, null, documentId))
                .failure();
    }

    private static Authentication user(String name) {
        return UsernamePasswordAuthenticationToken.authenticated(name, "", List.of());
    }
}
