package dev.thalweg.spring.internal;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.spring.EmbeddedServiceCustomizer;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.EventListener;

@Timeout(120)
class LifecycleTest {
    private static final String KEY = "the-key-of-the-tenant-in-this-test";

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
            .withPropertyValues("thalweg.tenant=acme", "thalweg.embedded.port=0");

    /** Edits while it is created, before it is registered as a listener. */
    static class Importer implements DisposableBean {
        final List<String> calls = new CopyOnWriteArrayList<>();

        Importer(ThalwegClient client) {
            var early = client.open("early").join();
            early.edit(items -> items.set("ropes", JsonValue.of(12)));
            early.synced().join();
        }

        @EventListener
        void edited(DocumentEdited event) {
            calls.add(event.documentId());
        }

        @Override
        public void destroy() {
            calls.add("destroyed");
        }
    }

    @Test
    void editsAtTheStartAndTheEndAreStoredAndReported(@TempDir Path folder) {
        var onFolder = runner.withPropertyValues("thalweg.embedded.data=" + folder);
        Importer[] importer = new Importer[1];
        onFolder.withBean(Importer.class).run(context -> {
            importer[0] = context.getBean(Importer.class);
            await().atMost(60, SECONDS).until(() -> importer[0].calls.contains("early"));
            // Spring's test framework does this with the contexts in its cache.
            context.stop();
            context.start();
            context.getBean(ThalwegClient.class).open("late").get().edit(items -> items.set("pumps", JsonValue.of(4)));
        });

        assertThat(importer[0].calls).containsExactly("early", "late", "destroyed");
        onFolder.run(context -> {
            boolean stored = context.getBean(ThalwegClient.class).open("late").get().read(items -> items.has("pumps"));
            assertThat(stored).isTrue();
        });
    }

    @Test
    void aRandomKeyLastsUnlessItIsDamaged(@TempDir Path folder) throws Exception {
        List<String> keys = new ArrayList<>();
        Runnable start = () -> runner.withPropertyValues("thalweg.embedded.data=" + folder)
                .run(context -> keys.add(context.getBean(TenantKey.class).value));

        start.run();
        start.run();
        Files.writeString(folder.resolve("tenant.key"), "");
        start.run();

        assertThat(keys.get(1)).isEqualTo(keys.get(0));
        assertThat(keys.get(2)).hasSize(64).isNotEqualTo(keys.get(0))
                .isEqualTo(Files.readString(folder.resolve("tenant.key")));
    }

    @Test
    void aFailedStartReleasesTheFolder(@TempDir Path folder) {
        var onFolder = runner.withPropertyValues("thalweg.embedded.data=" + folder);
        onFolder.withBean(Importer.class).withBean(Runnable.class, () -> {
            throw new IllegalStateException("a bean of the test fails");
        }).run(context -> assertThat(context).getFailure().hasRootCauseMessage("a bean of the test fails"));

        onFolder.run(first -> {
            assertThat(first).hasNotFailed();
            onFolder.run(second -> assertThat(second).getFailure().hasMessageContaining("Set thalweg.embedded.data"));
        });
    }

    @Test
    void aPortInUseNamesTheProperty() {
        var inMemory = runner.withPropertyValues("thalweg.embedded.in-memory=true");
        inMemory.run(first -> inMemory
                .withPropertyValues("thalweg.embedded.port=" + first.getBean(EmbeddedService.class).port())
                .run(second -> assertThat(second).getFailure().hasMessageContaining("Set thalweg.embedded.port")));
    }

    @Test
    void customizersComeAfterTheProperties() {
        runner.withPropertyValues("thalweg.embedded.in-memory=true", "thalweg.embedded.port=1")
                .withBean(EmbeddedServiceCustomizer.class, () -> builder -> builder.port(0))
                .run(context -> assertThat(context.getBean(EmbeddedService.class).port()).isGreaterThan(1));
    }

    @Test
    void aRemoteServiceThatStopsIsDown() throws Exception {
        try (var service = EmbeddedService.builder().inMemory().port(0).tenant("acme", KEY).start()) {
            runner.withPropertyValues("thalweg.url=" + service.address(), "thalweg.key=" + KEY).run(context -> {
                HealthIndicator health = context.getBean(HealthIndicator.class);
                await().atMost(60, SECONDS).until(() -> health.health().getStatus().equals(Status.UP));
                service.close();
                assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
            });
        }
    }
}
