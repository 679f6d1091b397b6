package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.AccessRevoker;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.net.HttpCookie;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.event.LogoutSuccessEvent;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.util.UriComponentsBuilder;

/** What happens to tokens at the ends of a login. {@code LogoutIT} has browsers, Spring Session and two instances. */
@Tag("slow")
class LogoutsTest {
    private static final AtomicReference<Runnable> DURING_LOGOUT = new AtomicReference<>(() -> {});
    private static final AtomicReference<Runnable> DURING_AUTHORIZER = new AtomicReference<>(() -> {});
    private static final AtomicReference<HttpSession> REGISTERED = new AtomicReference<>();
    private static OidcProvider provider;
    private static ConfigurableApplicationContext shop;

    @EnableAutoConfiguration
    @RestController
    static class Shop {
        @Bean
        @Order(1)
        SecurityFilterChain keepingTheSession(HttpSecurity http) throws Exception {
            return http.securityMatcher("/logout-in-session").csrf(csrf -> csrf.disable())
                    .logout(logout -> logout.logoutUrl("/logout-in-session").invalidateHttpSession(false)
                            .deleteCookies("remember-me"))
                    .build();
        }

        @Bean
        @Order(2)
        SecurityFilterChain migratingTheSession(HttpSecurity http) throws Exception {
            return http.securityMatcher("/migrating-login").csrf(csrf -> csrf.disable())
                    .formLogin(login -> login.loginProcessingUrl("/migrating-login"))
                    .sessionManagement(sessions -> sessions.sessionFixation().migrateSession()).build();
        }

        @Bean
        SecurityFilterChain security(HttpSecurity http) throws Exception {
            return http.authorizeHttpRequests(all -> all.anyRequest().authenticated()).csrf(csrf -> csrf.disable())
                    .formLogin(Customizer.withDefaults()).httpBasic(Customizer.withDefaults())
                    .rememberMe(Customizer.withDefaults()).oauth2Login(Customizer.withDefaults())
                    .oidcLogout(logout -> logout.backChannel(Customizer.withDefaults())).build();
        }

        @Bean
        ClientRegistrationRepository providers() {
            return new InMemoryClientRegistrationRepository(provider.registration());
        }

        @Bean
        UserDetailsService users() {
            return name -> User.withUsername(name).password("{noop}secret").build();
        }

        @Bean
        DocumentAuthorizer access() {
            return (user, id) -> {
                DURING_AUTHORIZER.getAndSet(() -> {}).run();
                return Optional.of(DocumentRole.EDITOR);
            };
        }

        @EventListener
        void loggedOut(LogoutSuccessEvent event) {
            DURING_LOGOUT.getAndSet(() -> {}).run();
        }

        @PostMapping("/servlet-logout")
        void logOut(HttpServletRequest request) throws ServletException {
            request.logout();
        }

        @GetMapping("/stateless-logout")
        void logOutWithoutSession(HttpServletRequest request) throws ServletException {
            request.logout();
        }

        @PostMapping("/invalidate")
        void invalidate(HttpServletRequest request) {
            request.getSession().invalidate();
        }

        @PostMapping("/invalidate-and-fail")
        void invalidateAndFail(HttpServletRequest request) throws IOException {
            request.getSession().invalidate();
            throw new IOException("the controller of the test fails");
        }

        @PostMapping("/register")
        void register(HttpSession session) {
            REGISTERED.set(session);
        }

        @PostMapping("/end-registered")
        void endRegistered() {
            REGISTERED.get().invalidate();
        }

        @PostMapping("/new-id")
        String changeId(HttpServletRequest request) {
            return request.changeSessionId();
        }
    }

    /** The cookies of a browser. */
    private record Device(int port, Map<String, String> cookies) {
        Device(ConfigurableApplicationContext application) {
            this(application.getEnvironment().getRequiredProperty("local.server.port", Integer.class),
                    new ConcurrentHashMap<>());
        }

        Device logIn() {
            return logIn("ada");
        }

        Device logIn(String user) {
            post("/login", "username=" + user + "&password=secret&remember-me=on");
            assertThat(cookies).containsKey("remember-me");
            return this;
        }

        /** Returns the code. */
        String logInAtProvider() {
            Map<String, String> query = UriComponentsBuilder
                    .fromUriString(get("/oauth2/authorization/provider").headers().firstValue("location").orElseThrow())
                    .build().getQueryParams().toSingleValueMap();
            get("/login/oauth2/code/provider?code=" + query.get("nonce") + "&state=" + query.get("state"));
            return query.get("nonce");
        }

        HttpResponse<String> askForToken() {
            return send(TestApplication.request(port, "/thalweg/token?document=plan").header("X-Requested-With",
                    "XMLHttpRequest"));
        }

        String token() throws Exception {
            HttpResponse<String> response = askForToken();
            assertThat(response.statusCode()).isEqualTo(200);
            return TestApplication.json(response.body()).string("token");
        }

        boolean opens(String token) {
            int status = send(TestApplication.request(port, "/thalweg/documents/acme/plan").header("Authorization",
                    "Bearer " + token)).statusCode();
            assertThat(status).isIn(200, 403);
            return status == 200;
        }

        void awaitRevoked(String token) {
            await().atMost(Duration.ofMinutes(1)).until(() -> !opens(token));
        }

        HttpResponse<String> get(String path) {
            return send(TestApplication.request(port, path));
        }

        HttpResponse<String> post(String path, String form) {
            return send(TestApplication.request(port, path).header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(form)));
        }

        private HttpResponse<String> send(HttpRequest.Builder request) {
            if (!cookies.isEmpty()) {
                request.header("Cookie",
                        cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")));
            }
            try {
                HttpResponse<String> response = TestApplication.send(request);
                for (String header : response.headers().allValues("Set-Cookie")) {
                    HttpCookie cookie = HttpCookie.parse(header).getFirst();
                    cookies.compute(cookie.getName(),
                            (name, old) -> cookie.getValue().isEmpty() ? null : cookie.getValue());
                }
                return response;
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @BeforeAll
    static void startShop() throws Exception {
        provider = new OidcProvider();
        shop = start("thalweg.embedded.in-memory=true");
    }

    @AfterAll
    static void stopShop() {
        shop.close();
        provider.close();
    }

    private static SpringApplicationBuilder application() {
        return new SpringApplicationBuilder(Shop.class)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "server.address=127.0.0.1", "server.port=0", "server.shutdown=immediate",
                        "spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
                        "thalweg.tenant=acme");
    }

    private static ConfigurableApplicationContext start(String... properties) {
        ConfigurableApplicationContext context = application().properties("thalweg.embedded.shared-port=true")
                .properties(properties).run();
        context.getBean(ThalwegClient.class)
                .open("plan", DocumentType.of(parts -> parts.object("root", SharedMap.TYPE))).join().close();
        return context;
    }

    @ParameterizedTest
    @CsvSource({"204, 2", "404, 1"})
    void aRemoteServiceIsAskedToRevokeTheUserUnlessItCannot(int status, int requests) throws Exception {
        List<String> revoked = new CopyOnWriteArrayList<>();
        HttpServer remote = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        remote.createContext("/api/accounts/tenants/acme/revocations", exchange -> {
            revoked.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        remote.start();
        try (var application = application().properties("thalweg.key=of the tenant",
                "thalweg.url=http://127.0.0.1:" + remote.getAddress().getPort()).run()) {
            for (int i = 0; i < 2; i++) {
                Device laptop = new Device(application).logIn();
                assertThat(TestApplication.claims(laptop.token()).has("thalweg")).isFalse();
                laptop.post("/logout", "");
                await().until(() -> !revoked.isEmpty());
            }
            // Stopping the application revokes what still waits.
        } finally {
            remote.stop(0);
        }
        assertThat(revoked).hasSize(requests).containsOnly("{\"user\":\"ada\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/logout", "/servlet-logout", "/logout-in-session"})
    void aLogoutEndsTheTokensOfItsSessionOnly(String path) throws Exception {
        Device laptop = new Device(shop).logIn();
        Device phone = new Device(shop).logIn();
        String first = laptop.token();
        String other = phone.token();
        laptop.post("/new-id", "");
        String second = laptop.token();
        assertThat(List.of(first, second)).allMatch(laptop::opens);

        laptop.post(path, "");
        laptop.awaitRevoked(first);

        assertThat(laptop.opens(second)).isFalse();
        assertThat(laptop.askForToken().statusCode()).isEqualTo(401);
        assertThat(phone.opens(other)).isTrue();
        assertThat(laptop.opens(laptop.logIn().token())).as("after the next login").isTrue();
    }

    @Test
    void aSessionThatAnotherRequestEndsLosesItsTokens() throws Exception {
        Device laptop = new Device(shop).logIn();
        Device administrator = new Device(shop).logIn();
        String token = laptop.token();
        String other = administrator.token();
        laptop.post("/register", "");

        administrator.post("/end-registered", "");

        laptop.awaitRevoked(token);
        assertThat(administrator.opens(other)).isTrue();
    }

    @Test
    void aLoginThatMigratesTheSessionKeepsItsTokens() throws Exception {
        Device laptop = new Device(shop).logIn();
        Device phone = new Device(shop).logIn();
        String token = laptop.token();
        String later = phone.token();

        laptop.post("/migrating-login", "username=ada&password=secret");
        phone.post("/logout", "");

        phone.awaitRevoked(later);
        assertThat(laptop.opens(token)).isTrue();
    }

    @Test
    void aLogoutWithoutASessionEndsTheTokensOfItsUser() throws Exception {
        Device device = new Device(shop);
        String token = TestApplication
                .json(TestApplication.get(device.port(), "dora", "/thalweg/token?document=plan").body())
                .string("token");
        assertThat(device.opens(token)).isTrue();

        HttpResponse<String> response = TestApplication.get(device.port(), "dora", "/stateless-logout");

        assertThat(response.headers().allValues("Set-Cookie")).noneMatch(cookie -> cookie.startsWith("JSESSIONID"));
        device.awaitRevoked(token);
    }

    @ParameterizedTest
    @CsvSource({"1800, 600", "120, 120", "0, 600"})
    void theResponseNamesTheTimeoutOfTheSessionWhichNoTokenOutlasts(int timeout, int lifetime) throws Exception {
        Device laptop = new Device(shop).logIn();
        laptop.post("/register", "");
        REGISTERED.get().setMaxInactiveInterval(timeout);

        JsonObject body = TestApplication.json(laptop.askForToken().body());

        JsonObject claims = TestApplication.claims(body.string("token"));
        assertThat(body.get("sessionTimeout")).isEqualTo(timeout == 0 ? null : JsonValue.of(timeout));
        assertThat(claims.number("exp") - claims.number("iat")).isEqualTo(lifetime);
    }

    @Test
    void aRequestThatFailsStillEndsTheTokensOfItsEndedSession() throws Exception {
        Device laptop = new Device(shop).logIn();
        String token = laptop.token();

        assertThat(laptop.post("/invalidate-and-fail", "").statusCode()).isEqualTo(500);

        laptop.awaitRevoked(token);
    }

    @Test
    void aLogoutEventOutsideOfARequestEndsTheTokensOfARememberedUser() throws Exception {
        // A revocation of a whole user can also reach the tokens of the next test.
        Device laptop = new Device(shop).logIn("cleo");
        String token = laptop.token();

        shop.publishEvent(new LogoutSuccessEvent(new RememberMeAuthenticationToken("key", "cleo", List.of())));

        laptop.awaitRevoked(token);
        await().until(() -> laptop.opens(laptop.token()));
    }

    @Test
    void rememberMeContinuesAfterOnlyTheSessionHasEnded() throws Exception {
        Device laptop = new Device(shop).logIn();
        String token = laptop.token();

        laptop.post("/invalidate", "");
        laptop.awaitRevoked(token);

        assertThat(laptop.opens(laptop.token())).isTrue();
    }

    @Test
    void aLogoutAfterRememberMeHasReplacedASessionEndsTheTokensOfTheLostOnes() throws Exception {
        // A revocation of a whole user can also reach the tokens of the next test.
        Device laptop = new Device(shop).logIn("emil");
        Device phone = new Device(shop).logIn("emil");
        List<String> tokens = new ArrayList<>();
        for (int restarts = 0; restarts < 2; restarts++) {
            tokens.add(laptop.token());
            laptop.cookies().remove("JSESSIONID");
        }
        laptop.get("/thalweg/service");

        laptop.post("/logout", "");

        tokens.forEach(laptop::awaitRevoked);
        assertThat(laptop.askForToken().statusCode()).isEqualTo(401);
        await().atMost(Duration.ofMinutes(1)).until(() -> phone.opens(phone.token()));
    }

    @Test
    void aLogoutHereOrAtTheIdentityProviderEndsTheTokensOfThatLogin() throws Exception {
        List<Device> devices = List.of(new Device(shop), new Device(shop), new Device(shop));
        List<String> codes = devices.stream().map(Device::logInAtProvider).toList();
        List<String> tokens = List.of(devices.get(0).token(), devices.get(1).token(), devices.get(2).token());

        devices.get(0).post("/logout", "");
        assertThat(new Device(shop).post("/logout/connect/back-channel/provider",
                "logout_token=" + provider.logoutToken(codes.get(1))).statusCode()).isEqualTo(200);

        devices.get(0).awaitRevoked(tokens.get(0));
        devices.get(1).awaitRevoked(tokens.get(1));
        assertThat(devices.get(2).opens(tokens.get(2))).isTrue();
    }

    @Test
    void aLogoutWhileTheAuthorizerRunsLeavesNoValidToken() throws Exception {
        Device laptop = new Device(shop).logIn();
        DURING_AUTHORIZER.set(() -> laptop.post("/logout", ""));
        assertThat(laptop.askForToken().statusCode()).as("the first one of a session").isEqualTo(401);

        laptop.logIn().token();
        DURING_AUTHORIZER.set(() -> laptop.post("/logout", ""));
        laptop.awaitRevoked(laptop.token());
    }

    @Test
    void aLoginThatMigratesTheSessionBesideARequestLeavesNewTokensValid() throws Exception {
        Device laptop = new Device(shop).logIn();
        String earlier = laptop.token();
        DURING_AUTHORIZER.set(() -> laptop.post("/migrating-login", "username=ada&password=secret"));
        laptop.token();
        laptop.awaitRevoked(earlier);

        String later = laptop.token();
        assertThat(laptop.opens(later)).isTrue();
        laptop.post("/logout", "");
        laptop.awaitRevoked(later);
    }

    @Test
    void aRequestWithoutASessionGetsNone() throws Exception {
        HttpResponse<String> response = TestApplication.get(new Device(shop).port(), "ada",
                "/thalweg/token?document=plan");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(response.body()).doesNotContain("sessionTimeout");
    }

    @Test
    void aLogoutJustBeforeAShutdownHoldsAfterTheRestart(@TempDir Path folder) throws Exception {
        String[] properties = {"thalweg.embedded.data=" + folder};
        List<String> tokens = new ArrayList<>();
        try (var first = start(properties)) {
            Device laptop = new Device(first).logIn();
            tokens.addAll(List.of(laptop.token(), new Device(first).logIn().token()));
            laptop.post("/logout", "");
        }
        try (var second = start(properties)) {
            assertThat(tokens).map(new Device(second)::opens).containsExactly(false, true);
        }
    }

    /* A revocation makes pages ask for tokens, also at instances that do not know of the logout. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatAListenerRevokesEndsOnlyAfterTheResponseThatDeletesTheCookies(boolean atTheService) throws Exception {
        try (var plain = start("thalweg.embedded.in-memory=true")) {
            Device laptop = new Device(plain).logIn();
            Device phone = new Device(plain).logIn();
            String token = phone.token();
            assertThat(phone.opens(token)).isTrue();
            List<Boolean> opens = new CopyOnWriteArrayList<>();
            DURING_LOGOUT.set(() -> {
                assertThatCode(atTheService ? () -> plain.getBean(EmbeddedService.class).revoke("ada")
                        : () -> plain.getBean(AccessRevoker.class).revoke("ada")).doesNotThrowAnyException();
                opens.add(phone.opens(token));
            });

            laptop.post("/logout", "");

            assertThat(opens).containsExactly(true);
            phone.awaitRevoked(token);
        }
    }

    /* As if a page renewed its token. The browser still has the cookies that the logout deletes. */
    @Test
    void noRequestDuringALogoutLogsInAgain() throws Exception {
        try (var plain = start("thalweg.embedded.in-memory=true")) {
            Device phone = new Device(plain).logIn();
            for (String path : List.of("/logout", "/servlet-logout", "/logout-in-session")) {
                Device laptop = new Device(plain).logIn();
                List<Integer> statuses = new ArrayList<>();
                DURING_LOGOUT.set(() -> statuses
                        .addAll(List.of(laptop.askForToken().statusCode(), phone.askForToken().statusCode())));

                laptop.post(path, "");

                assertThat(statuses).as(path).containsExactly(401, 200);
                assertThat(laptop.askForToken().statusCode()).as(path).isEqualTo(401);
                assertThat(laptop.logIn().askForToken().statusCode()).as(path).isEqualTo(200);
            }
        }
    }
}
