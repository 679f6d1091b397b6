package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.user.DefaultOAuth2User;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.servlet.function.RouterFunction;

/** Which tokens say that their id is fixed. */
class FixedIdsTest {
    private static final Authentication ADA = account("ada");
    private static final Authentication WITH_PSEUDONYMS = account("hidden");

    private static final class Authorizer implements DocumentAuthorizer {
        @Override
        public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
            return Optional.of(DocumentRole.EDITOR);
        }

        @Override
        public JsonObject user(Authentication user) {
            return JsonObject.builder().put("name", "Somebody")
                    .put("id", user.equals(WITH_PSEUDONYMS) ? UUID.randomUUID().toString() : user.getName()).build();
        }
    }

    private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
            .withBean(DocumentAuthorizer.class, Authorizer::new).withPropertyValues("thalweg.tenant=acme",
                    "thalweg.embedded.in-memory=true", "thalweg.embedded.port=0");

    @AfterEach
    void logOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void accountsAndBearerTokensHaveFixedIds() {
        Authentication external = login(new DefaultOAuth2User(List.of(), Map.of("sub", "ben"), "sub"), "");
        Authentication bearer = login("cleo",
                new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, "opaque", Instant.EPOCH, Instant.MAX));
        runner.run(context -> {
            assertThat(isFixed(context, ADA, inSession(ADA))).isTrue();
            assertThat(isFixed(context, ADA, request().header("Authorization", "Basic YWRhOnNlY3JldA=="))).isTrue();
            assertThat(isFixed(context, external, inSession(external))).isTrue();
            assertThat(isFixed(context, bearer, request())).isTrue();
        });
    }

    @Test
    void guestsAndIdsThatTheApplicationChoosesDoNot() {
        Authentication guest = login("guest-1", "");
        runner.run(context -> {
            assertThat(isFixed(context, guest, inSession(guest))).isFalse();
            // A filter has made these up for one request.
            assertThat(isFixed(context, account("guest-2"), request())).isFalse();
            assertThat(isFixed(context, account("guest-3"), inSession(account("guest-2")))).isFalse();
            assertThat(isFixed(context, WITH_PSEUDONYMS, inSession(WITH_PSEUDONYMS))).isFalse();
        });
    }

    private static Authentication account(String name) {
        return login(User.withUsername(name).password("").build(), "");
    }

    private static Authentication login(Object principal, Object credentials) {
        return UsernamePasswordAuthenticationToken.authenticated(principal, credentials, List.of());
    }

    private static MockHttpServletRequestBuilder request() {
        return MockMvcRequestBuilders.get("/thalweg/token?document=plan");
    }

    private static MockHttpServletRequestBuilder inSession(Authentication user) {
        return request().sessionAttr(HttpSessionSecurityContextRepository.SPRING_SECURITY_CONTEXT_KEY,
                new SecurityContextImpl(user));
    }

    private static boolean isFixed(ApplicationContext context, Authentication user,
            MockHttpServletRequestBuilder request) throws Exception {
        SecurityContextHolder.getContext().setAuthentication(user);
        String body = MockMvcBuilders.routerFunctions(context.getBean(RouterFunction.class)).build().perform(request)
                .andReturn().getResponse().getContentAsString();
        JsonObject claims = TestApplication.claims(TestApplication.json(body).string("token"));
        assertThat(claims.object("user").size()).isEqualTo(2);
        return JsonValue.of(true).equals(claims.get("fixedUserId"));
    }
}
