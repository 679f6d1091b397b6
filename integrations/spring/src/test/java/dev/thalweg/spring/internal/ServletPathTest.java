package dev.thalweg.spring.internal;

import static dev.thalweg.spring.internal.TestApplication.get;
import static dev.thalweg.spring.internal.TestApplication.json;
import static dev.thalweg.spring.internal.TestApplication.request;
import static dev.thalweg.spring.internal.TestApplication.send;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.event.LogoutSuccessEvent;
import org.springframework.test.annotation.DirtiesContext;

/** An application whose Spring MVC lies below a path of its own, inside a context path. */
@SpringBootTest(classes = TestApplication.class, webEnvironment = WebEnvironment.RANDOM_PORT, properties = {
    "thalweg.url=", "thalweg.key=", "thalweg.embedded.in-memory=true", "server.servlet.context-path=/shop",
    "spring.mvc.servlet.path=/app"})
@DirtiesContext
class ServletPathTest {
    private static final String PATH = "/shop/app/thalweg";

    @LocalServerPort
    int port;
    @Autowired
    TestApplication application;
    @Autowired
    StaleCookieFilter staleCookies;

    @Test
    void aDocumentOpensAtTheAddressThatPagesGet() throws Exception {
        application.roles.put("ada plan", DocumentRole.EDITOR);
        String url = json(get(port, "ada", PATH + "/service").body()).string("url");
        String token = json(get(port, "ada", PATH + "/token?document=plan").body()).string("token");
        assertThat(url).isEqualTo(PATH);

        try (ThalwegClient ada = ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port + url, "acme"),
                (request, outcome) -> outcome.succeeded(token))) {
            var plan = ada.open("plan").get();
            plan.edit(map -> map.set("tents", JsonValue.of(2)));
            plan.synced().get();
        }
    }

    @Test
    void aPreloadIsNotTakenForThePageThatTheVisitorWants() throws Exception {
        var response = send(request(port, PATH + "/service").setHeader("Accept", "*/*"));

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().allValues("Set-Cookie")).as("a session with a saved request").isEmpty();
    }

    @Test
    void theCookiesOfALogoutAreHidden() throws Exception {
        staleCookies.doFilter(withCookie("/shop/app/logout"), new MockHttpServletResponse(), (_, _) -> staleCookies
                .onApplicationEvent(new LogoutSuccessEvent(new TestingAuthenticationToken("ada", ""))));
        MockFilterChain chain = new MockFilterChain();

        staleCookies.doFilter(withCookie(PATH + "/token"), new MockHttpServletResponse(), chain);

        assertThat(((HttpServletRequest) chain.getRequest()).getCookies()).isEmpty();
    }

    private static MockHttpServletRequest withCookie(String uri) {
        MockHttpServletRequest request = new MockHttpServletRequest("GET", uri);
        request.setContextPath("/shop");
        request.setRequestedSessionId("ended");
        request.setCookies(new Cookie("remember-me", "ada"));
        return request;
    }

    @ParameterizedTest
    @CsvSource({"/, /thalweg", "/app/, /app/thalweg", "/büro, /b%C3%BCro/thalweg"})
    void webhooksArriveBelowIt(String servletPath, String prefix) {
        new WebApplicationContextRunner().withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                .withPropertyValues("thalweg.tenant=a", "thalweg.url=http://127.0.0.1:" + port, "thalweg.key=k",
                        "thalweg.webhook-secret=whsec_" + "a".repeat(32), "spring.mvc.servlet.path=" + servletPath)
                .run(context -> {
                    MockHttpServletResponse response = new MockHttpServletResponse();
                    context.getBean(WebhookFilter.class).doFilter(
                            new MockHttpServletRequest("POST", prefix + "/webhook"), response, new MockFilterChain());
                    assertThat(response.getStatus()).as("it has no signature").isEqualTo(401);
                });
    }
}
