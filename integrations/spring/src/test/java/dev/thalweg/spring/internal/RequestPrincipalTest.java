package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import java.security.Principal;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.servlet.function.RouterFunction;

class RequestPrincipalTest {
    private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
            .withPropertyValues("thalweg.tenant=a", "thalweg.embedded.in-memory=true", "thalweg.embedded.port=0")
            .withBean(DocumentAuthorizer.class, () -> (user, id) -> Optional.of(DocumentRole.EDITOR));

    @AfterEach
    void logOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void thePrincipalCountsOnlyWithoutAnAuthentication() {
        var anonymous = new AnonymousAuthenticationToken("key", "guest", AuthorityUtils.createAuthorityList("GUEST"));
        runner.run(context -> {
            assertThat(userOrStatus(context, () -> "ada")).isEqualTo("ada");
            assertThat(userOrStatus(context, anonymous)).isEqualTo(401);

            SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("bob", "", "USER"));
            assertThat(userOrStatus(context, () -> "ada")).isEqualTo("bob");
            SecurityContextHolder.getContext().setAuthentication(anonymous);
            assertThat(userOrStatus(context, () -> "ada")).isEqualTo(401);
        });
    }

    @Test
    void itNeverCountsWithTheFiltersOfSpringSecurity() {
        runner.withConfiguration(AutoConfigurations.of(ServletWebSecurityAutoConfiguration.class))
                .run(context -> assertThat(userOrStatus(context, () -> "ada")).isEqualTo(401));
    }

    private static Object userOrStatus(ApplicationContext context, Principal principal) throws Exception {
        var response = MockMvcBuilders.routerFunctions(context.getBean(RouterFunction.class)).build()
                .perform(MockMvcRequestBuilders.get("/thalweg/token?document=plan").principal(principal)).andReturn()
                .getResponse();
        return response.getStatus() != 200 ? response.getStatus()
                : TestApplication.claims(TestApplication.json(response.getContentAsString()).string("token"))
                        .object("user").string("id");
    }
}
