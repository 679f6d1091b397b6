package dev.thalweg.spring.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.internal.ClusterAddress;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import jakarta.servlet.ServletContext;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockServletContext;

class SetupTest {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tenant=a                                                             | Set one of thalweg.embedded.data
            embedded.in-memory=true                                              | thalweg.tenant is not set
            tenant=a embedded.data=x url=http://127.0.0.1:1                      | thalweg.url and thalweg.embedded.data
            tenant=a embedded.data=~/documents                                   | only a shell replaces
            tenant=a url=http://127.0.0.1:1                                      | thalweg.key is not set
            tenant=a url=http://127.0.0.1:1 key=${MISSING}                       | thalweg.key refers to ${MISSING}
            tenant=a embedded.in-memory=true user=${MISSING}                     | thalweg.user refers to ${MISSING}
            tenant=a url=127.0.0.1:1 key=hidden                                  | thalweg.url is '127.0.0.1:1'
            tenant=a url=http://ada:hidden@127.0.0.1:1 key=hidden                | without a user
            tenant=a url=http://127.0.0.1:1 key=hidden webhook-secret=hidden!    | thalweg.webhook-secret
            tenant=a embedded.in-memory=true key=hidden                          | thalweg.key has 6 characters
            tenant=a embedded.in-memory=true webhook-secret=hidden               | needs no webhooks
            tenant=a embedded.in-memory=true embedded.port=70000                 | thalweg.embedded.port is 70000
            tenant=a embedded.in-memory=true embedded.origins=app                | thalweg.embedded.origins is invalid
            tenant=a embedded.in-memory=true embedded.retention=0                | thalweg.embedded.retention is invalid
            tenant=a embedded.in-memory=true embedded.retention=6M               | 6 minutes or 6 months
            tenant=a embedded.in-memory=true embedded.collectAfter=6M            | 6 minutes or 6 months
            tenant=a embedded.in-memory=true embedded.cluster.enabled=true       | share no database
            tenant=a embedded.in-memory=true embedded.collect-after=0            | thalweg.embedded.collect-after is invalid
            tenant=a embedded.in-memory=true embedded.listener-threads=0         | thalweg.embedded.listener-threads is invalid
            tenant=a embedded.in-memory=true embedded.link-connections=0         | thalweg.embedded.link-connections is 0
            tenant=a embedded.in-memory=true token-lifetime=10                   | thalweg.token-lifetime is 10s
            tenant=a embedded.in-memory=true path=tokens/                        | thalweg.path is 'tokens/'
            tenant=a embedded.in-memory=true public-url=ws://127.0.0.1           | thalweg.public-url is
            tenant=a embedded.database.url=jdbc:h2:mem:;password=hidden          | jdbc:postgresql
            tenant=a embedded.database.url=jdbc:postgresql://127.0.0.1:1/app     | thalweg.key is not set
            """)
    void invalidPropertiesSayWhatToSet(String properties, String expected) {
        runner.withPropertyValues(properties.replaceAll("(^| )", "$1thalweg.").split(" ")).run(context -> {
            FailureAnalysis analysis = new SetupException.Analyzer().analyze(context.getStartupFailure());

            assertThat(analysis.getDescription() + " " + analysis.getAction()).contains(expected)
                    .doesNotContain("hidden");
        });
    }

    @Test
    void aWebFluxApplicationStartsWithoutRoutesAndIsWarned() {
        new ReactiveWebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                .withPropertyValues("thalweg.tenant=a", "thalweg.embedded.in-memory=true", "thalweg.embedded.port=0")
                .run(context -> assertThat(context).hasSingleBean(ServiceBeans.WebFlux.class)
                        .hasBean("thalwegClient").doesNotHaveBean("thalwegRoutes"));
    }

    @Test
    void servletsWithoutSpringMvcStartWithoutRoutesAndAreWarned() {
        runner.withClassLoader(new FilteredClassLoader("org.springframework.web.servlet"))
                .withPropertyValues("thalweg.tenant=a", "thalweg.embedded.in-memory=true", "thalweg.embedded.port=0")
                .run(context -> assertThat(context).hasSingleBean(ServiceBeans.OtherServlets.class)
                        .hasBean("thalwegClient").doesNotHaveBean("thalwegRoutes"));
    }

    @Test
    void theServiceSharesThePortOfTomcatUnlessItHasAnAddress() {
        var plain = runner.withPropertyValues("thalweg.tenant=a", "thalweg.embedded.in-memory=true");
        plain.run(context -> {
            assertThat(context.getBean(Service.class).sharesPort()).isTrue();
            assertThat(context.getBean(Service.class).address()).doesNotContain(":7070/");
        });
        for (String property : List.of("embedded.port=7070", "embedded.host=127.0.0.1", "public-url=/documents",
                "embedded.shared-port=false")) {
            // Only the choice is made, because another program may have that port.
            PortChoice choice = new PortChoice(Binder
                    .get(new MockEnvironment().withProperty("thalweg.tenant", "a")
                            .withProperty("thalweg.embedded.in-memory", "true")
                            .withProperty("thalweg." + property.split("=", 2)[0], property.split("=", 2)[1]))
                    .bind("thalweg", ThalwegProperties.class).get(), true);
            assertThat(choice.apply(ServerSettings.of(ServerOptions.DEFAULT)).options().port()).isEqualTo(7070);
            assertThat(choice.isShared()).as(property).isFalse();
        }
    }

    @Test
    void inAnotherServerTomcatsClassesDoNotShareThePort() {
        ServletContext mock = new MockServletContext();
        ServletContext other = (ServletContext) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {ServletContext.class}, (_, method, arguments) -> method.invoke(mock, arguments));
        var war = runner.withInitializer(context -> context.setServletContext(other))
                .withPropertyValues("thalweg.tenant=a", "thalweg.embedded.in-memory=true");
        // Another program may have the default port.
        war.withPropertyValues("thalweg.embedded.port=0")
                .run(context -> assertThat(WebBeans.runsInTomcat(context.getSourceApplicationContext())).isFalse());
        war.withPropertyValues("thalweg.embedded.shared-port=true")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("needs Tomcat"));
    }

    @Test
    void anEmptyValueCountsAsNotSet() {
        String[] set = {"thalweg.tenant=a", "thalweg.embedded.in-memory=true"};
        String[] empty = names("thalweg", ThalwegProperties.class).stream()
                .filter(name -> !name.equals("thalweg.mcp.required-scopes")).map(name -> name + "=")
                .toArray(String[]::new);
        runner.withPropertyValues(set).run(expected -> runner.withPropertyValues(empty).withPropertyValues(set)
                .withPropertyValues("thalweg.embedded.port=${NO_PORT:}")
                .run(context -> assertThat(context.getBean(ThalwegProperties.class))
                        .isEqualTo(expected.getBean(ThalwegProperties.class))));
    }

    @Test
    void healthNamesAProjectionThatMakesNoProgress() {
        DocumentType<SharedMap> type = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
        Semaphore destination = new Semaphore(0);
        runner.withPropertyValues("thalweg.tenant=a", "thalweg.embedded.in-memory=true", "thalweg.embedded.port=0")
                .withBean(Projection.class,
                        () -> Projection.of("index", type, id -> true, state -> destination.acquireUninterruptibly())
                                .withPause(Duration.ZERO).withTimeLimit(Duration.ofMillis(100)))
                .run(context -> {
                    HealthIndicator indicator = context.getBean("thalwegHealthIndicator", HealthIndicator.class);
                    context.getBean(ThalwegClient.class).open("plan", type).join().close();
                    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                        Health health = indicator.health();
                        assertThat(health.getStatus().getCode()).isEqualTo("DEGRADED");
                        assertThat(health.getDetails()).containsEntry("warnings",
                                List.of("The projection index makes no progress with the document plan"));
                    });
                    destination.release(10);
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> indicator.health().getStatus().getCode().equals("UP"));
                });
    }

    @Test
    void aMisspeltPropertyFails() {
        runner.withPropertyValues("thalweg.tenant=a", "thalweg.embedded.in-memory=true", "thalweg.embedded.prot=0")
                .run(context -> assertThat(context).getFailure().rootCause()
                        .hasMessageContaining("thalweg.embedded.prot"));
    }

    @Test
    void aClusterWithoutItsLibraryNamesTheDependency() {
        ClassLoader without = new FilteredClassLoader(ClusterAddress.CLASS);

        assertThat(LocalService.isClustered(new ThalwegProperties.Cluster(null, "", 0, null, null), without)).isFalse();
        assertThat(LocalService.isClustered(new ThalwegProperties.Cluster(false, "", 7072, null, null), without))
                .isFalse();
        for (var cluster : List.of(new ThalwegProperties.Cluster(true, "", 0, null, null),
                new ThalwegProperties.Cluster(null, "127.0.0.1", 0, null, null))) {
            assertThatExceptionOfType(SetupException.class).isThrownBy(() -> LocalService.isClustered(cluster, without))
                    .withMessageContaining("Add dev.thalweg:thalweg-service-cluster");
        }
    }

    @Test
    void theMetadataAndTheManualHaveEveryProperty() throws Exception {
        List<String> described = new ArrayList<>();
        for (JsonValue property : TestApplication.json(Files.readString(ROOT.resolve(
                "integrations/spring/src/main/resources/META-INF/spring-configuration-metadata.json"), UTF_8))
                .array("properties").values()) {
            described.add(((JsonObject) property).string("name"));
        }
        List<String> names = names("thalweg", ThalwegProperties.class);

        assertThat(described).filteredOn(name -> name.startsWith("thalweg."))
                .containsExactlyInAnyOrderElementsOf(names);
        assertThat(Files.readString(ROOT.resolve("docs/reference/spring-boot.md")))
                .contains(names.stream().map(name -> "`" + name.substring("thalweg.".length()) + "`").toList());
    }

    private static List<String> names(String prefix, Class<?> type) {
        List<String> names = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            String name = prefix + "." + DataObjectPropertyName.toDashedForm(component.getName());
            names.addAll(component.getType().isRecord() ? names(name, component.getType()) : List.of(name));
        }
        return names;
    }
}
