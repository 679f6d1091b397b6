package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.ObservedCall;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.test.ThalwegTest;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.test.annotation.DirtiesContext;

/** What an application sees of its rules, projections and listeners. */
@ThalwegTest(classes = {TestApplication.class,
    CallObservationsTest.Code.class}, webEnvironment = WebEnvironment.RANDOM_PORT, properties = {
        "thalweg.embedded.shared-port=true", "logging.level.dev.thalweg.rules=debug"})
@ExtendWith(OutputCaptureExtension.class)
@DirtiesContext
class CallObservationsTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    static class Code {
        final Set<String> seen = ConcurrentHashMap.newKeySet();
        @Autowired
        ObservationRegistry observations;

        @Bean
        EditRule<SharedMap> noSecrets() {
            return EditRule.of(TYPE, id -> true, edit -> {
                note();
                if (edit.after().has("secret")) {
                    edit.reject("secret", "private", "Do not write " + edit.after().get("secret"));
                }
            });
        }

        @Bean
        Projection<SharedMap> search() {
            return Projection.of("search", TYPE, id -> true, state -> note());
        }

        @EventListener(DocumentEdited.class)
        void note() {
            Observation current = observations.getCurrentObservation();
            seen.add(Stream.of("kind", "name", "tenant", "document", "user").map(key -> MDC.get("thalweg." + key))
                    .collect(Collectors.joining(" ")) + (current == null || current.isNoop() ? "" : " observed"));
        }
    }

    @Autowired
    MeterRegistry meters;

    @Test
    void callsHaveAContextAndATimerAndRejectionsAreLogged(@Autowired ThalwegClient client, @Autowired Code code,
            CapturedOutput log) {
        Consumer<SharedMap> forbidden = map -> map.set("secret", JsonValue.of("swordfish"));
        assertThatThrownBy(() -> client.open("new", TYPE, forbidden).join()).hasMessageContaining("Do not write");
        var plan = client.open("plan", TYPE).join();
        plan.edit(map -> map.set("ropes", JsonValue.of(12)));
        plan.synced().join();
        plan.edit(forbidden);

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(code.seen).contains("rule noSecrets test new backend", "rule noSecrets test plan backend",
                    "projection search test plan backend observed",
                    "listener DocumentEdited test plan backend observed");
            assertThat(count("thalweg.rule.calls", "name", "noSecrets", "outcome", "rejected")).isEqualTo(2);
            assertThat(count("thalweg.projection.calls", "name", "search", "outcome", "success")).isPositive();
            assertThat(count("thalweg.listener.calls", "outcome", "success")).isEqualTo(1);
            assertThat(log.getAll()).contains("The rule noSecrets objects", "Rejected the creation of test/new",
                    "Rejected an edit of test/plan by the user backend with the code private");
        });
        assertThat(log.getAll().lines().filter(line -> line.contains("DEBUG")))
                .noneMatch(line -> line.contains("swordfish"));
        assertThat(meters.getMeters()).flatExtracting(meter -> meter.getId().getTags())
                .noneMatch(tag -> Set.of("plan", "backend").contains(tag.getValue()));
    }

    @Test
    void aTracedRuleThatFailsLeavesNothingOnItsThread(@Autowired ObjectProvider<ObservationRegistry> registries) {
        CallObservations calls = new CallObservations(registries, true);
        calls.afterSingletonsInstantiated();
        assertThatThrownBy(() -> new ObservedCall("rule", "traced", "test", "a\nb", "ada").run(List.of(calls), () -> {
            throw new IllegalStateException(MDC.get("thalweg.document"));
        })).hasMessage("a\\nb");
        assertThat(count("thalweg.rule.calls", "name", "traced", "outcome", "failed")).isEqualTo(1);
        assertThat(MDC.getCopyOfContextMap()).isNullOrEmpty();
        assertThat(registries.getObject().getCurrentObservation()).isNull();
    }

    @Test
    void requestsOnTheSharedPortHaveAPatternWithoutIds(@LocalServerPort int port) throws Exception {
        TestApplication.send(TestApplication.request(port, "/thalweg/deltas/test/plan"));
        TestApplication.send(TestApplication.request(port, "/thalweg/plan"));
        await().atMost(PATIENCE).until(() -> count("http.server.requests", "uri", "/thalweg/deltas/**") == 1
                && count("http.server.requests", "uri", "/thalweg/**") == 1);
    }

    private long count(String name, String... tags) {
        return meters.find(name).tags(tags).timers().stream().mapToLong(Timer::count).sum();
    }
}
