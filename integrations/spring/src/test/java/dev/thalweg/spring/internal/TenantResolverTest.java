package dev.thalweg.spring.internal;

import static dev.thalweg.spring.internal.TestApplication.claims;
import static dev.thalweg.spring.internal.TestApplication.get;
import static dev.thalweg.spring.internal.TestApplication.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.platform.Failure;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.AccessRevoker;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.TenantResolver;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.test.TestClients;
import dev.thalweg.spring.test.ThalwegTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.test.annotation.DirtiesContext;

@ThalwegTest(classes = TenantResolverTest.Application.class, webEnvironment = WebEnvironment.RANDOM_PORT)
@DirtiesContext
@Timeout(120)
class TenantResolverTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @LocalServerPort
    int port;
    @Autowired
    Application application;
    @Autowired
    ThalwegTenants tenants;
    @Autowired
    TestClients clients;

    @EnableAutoConfiguration
    static class Application {
        final Map<String, String> organizations = new ConcurrentHashMap<>();
        final Set<String> seen = ConcurrentHashMap.newKeySet();

        /* It depends on the tenants, as an application's accounts do. */
        @Bean
        TenantResolver resolver(ThalwegTenants tenants) {
            return new TenantResolver() {
                @Override
                public Optional<String> tenantOf(Authentication user) {
                    return Optional.ofNullable(organizations.get(user.getName()));
                }

                @Override
                public boolean permits(Authentication user, String tenantId) {
                    return user.getName().equals("guest") || TenantResolver.super.permits(user, tenantId);
                }
            };
        }

        @Bean
        DocumentAuthorizer access() {
            return DocumentAuthorizer.perTenant(tenant -> (user, id) -> Optional
                    .of(tenant.equals("museum") ? DocumentRole.VIEWER : DocumentRole.EDITOR));
        }

        @Bean
        Projection<SharedMap> keys() {
            return Projection.of("keys", TYPE, "plan"::equals,
                    state -> seen.add(state.tenantId() + (state.deleted() ? "" : state.read(SharedMap::keys))));
        }

        @Bean
        UserDetailsService users() {
            return name -> User.withUsername(name).password("{noop}secret").build();
        }

        @EventListener
        void edited(DocumentEdited event) {
            seen.add(event.users() + " in " + event.tenantId());
        }
    }

    private Tenant join(String user, String organization) {
        application.organizations.put(user, organization);
        return tenants.create(organization);
    }

    @Test
    void theRoutesFollowTheResolver() throws Exception {
        assertThat(get(port, "ada", "/thalweg/service").statusCode()).isEqualTo(403);
        assertThat(get(port, "ada", "/thalweg/token?document=a").statusCode()).isEqualTo(403);
        join("ada", "before");
        join("ada", "after");

        assertThat(get(port, "ada", "/thalweg/service").body()).contains("\"tenant\":\"after\",\"multiTenant\":true");
        assertThat(claims(json(get(port, "ada", "/thalweg/token?document=a").body()).string("token"))
                .string("tenantId")).isEqualTo("after");
        assertThat(get(port, "ada", "/thalweg/token?document=a&tenant=after").statusCode()).isEqualTo(200);
        assertThat(get(port, "ada", "/thalweg/token?document=a&tenant=before").statusCode()).isEqualTo(401);
        assertThat(get(port, "ada", "/thalweg/token?document=a&tenant=none").statusCode()).isEqualTo(401);
        assertThat(get(port, "ada", "/thalweg/service?tenant=before").statusCode()).isEqualTo(403);
        assertThat(get(port, "guest", "/thalweg/service?tenant=before").body()).contains("\"before\"");
        assertThat(get(port, "guest", "/thalweg/token?document=a&tenant=none").statusCode()).isEqualTo(403);
    }

    @Test
    void equalIdsAreDifferentDocumentsForUsersGuestsProjectionsAndListeners() {
        for (String organization : List.of("north", "south", "test")) {
            join("bob", organization);
            try (var plan = clients.of("bob").open("plan").join()) {
                plan.edit(map -> map.set(organization, JsonValue.of(1)));
            }
        }
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(application.seen).contains("north[north]",
                "south[south]", "test[test]", "[bob] in north", "[bob] in south"));
        assertThatThrownBy(() -> clients.inTenant("north", "bob")).isInstanceOf(ServiceException.class);
        tenants.create("museum").client().open("plan").join().close();
        assertThat(clients.inTenant("museum", "guest").open("plan").join().isReadOnly()).isTrue();
        assertThat(clients.inTenant("north", "guest").read("plan", SharedMap::keys).join()).containsExactly("north");
    }

    @Test
    void editsDuringASuspensionArriveAfterItAndADeletionClosesTheDocuments() throws Exception {
        Tenant late = join("eve", "late");
        var plan = clients.of("eve").open("plan").join();
        var notes = clients.of("eve").openText("notes").join();
        List<SharedDocument<?>> both = List.of(plan, notes);
        await().atMost(PATIENCE).until(() -> count(both, ConnectionState.CONNECTED) == 2);

        late.suspend();
        plan.edit(map -> map.set("waiting", JsonValue.of(1)));
        notes.edit(text -> text.insert(0, "waiting"));
        await().atMost(PATIENCE).until(() -> count(both, ConnectionState.CONNECTED) == 0);
        assertThat(get(port, "eve", "/thalweg/token?document=plan").statusCode()).isEqualTo(503);
        assertThat(late.client().read("plan", SharedMap::keys).join()).isEmpty();

        late.resume();
        both.forEach(document -> document.synced().join());
        assertThat(late.client().read("plan", SharedMap::keys).join()).containsExactly("waiting");

        late.delete();
        await().atMost(PATIENCE).until(() -> count(both, ConnectionState.CLOSED) == 2);
    }

    /* Like a page of an earlier release, or like a present one whose first token was preloaded. */
    private ThalwegClient page(EmbeddedService service, String tenant, boolean namesTenantLater) {
        return ThalwegClient.at(ServiceEndpoint.at(service.address(), tenant), (request, outcome) -> {
            try {
                outcome.succeeded(json(get(port, "kim", "/thalweg/token?document=" + request.documentId()
                        + (namesTenantLater && request.refresh() ? "&tenant=" + tenant : "")).body()).string("token"));
            } catch (Exception e) {
                outcome.failed(Failure.permanent(500, e.toString()));
            }
        });
    }

    @Test
    void aPageThatNamesNoTenantNeverReachesTheOneToWhichItsUserHasSwitched(@Autowired EmbeddedService service) {
        join("kim", "left");
        try (var old = page(service, "left", false); var preloading = page(service, "left", true)) {
            tenants.get("left").client().open("mine", TYPE, map -> map.set("left", JsonValue.of(1))).join().close();
            assertThat(old.read("mine", SharedMap::keys).join()).containsExactly("left");
            var notes = preloading.openText("notes").join();
            notes.edit(text -> text.insert(0, "left"));
            notes.synced().join();
        }
        Tenant right = join("kim", "right");
        try (var old = page(service, "left", false)) {
            assertThatThrownBy(() -> old.open("mine").join()).hasMessageContaining("do not match");
            assertThatThrownBy(() -> old.openText("notes").join()).hasMessageContaining("the parameter tenant");
        }
        assertThat(right.client().documents().join().documents()).isEmpty();
    }

    private static long count(List<SharedDocument<?>> documents, ConnectionState state) {
        return documents.stream().filter(document -> document.connectionState() == state).count();
    }

    @Test
    void thereAreNoBeansThatNameNoTenant(@Autowired ConfigurableApplicationContext context) {
        assertThat(context.getBeanNamesForType(ThalwegClient.class)).isEmpty();
        assertThat(context.getBeanNamesForType(AccessRevoker.class)).isEmpty();
        assertThatThrownBy(() -> tenants.get("test").revoke("backend")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aRemoteServiceIsRefused() {
        new WebApplicationContextRunner().withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                .withBean(TenantResolver.class, () -> user -> Optional.empty())
                .withPropertyValues("thalweg.tenant=a", "thalweg.url=http://127.0.0.1:" + port, "thalweg.key=k")
                .run(context -> assertThat(context.getStartupFailure()).hasMessageContaining("has a TenantResolver"));
    }
}
