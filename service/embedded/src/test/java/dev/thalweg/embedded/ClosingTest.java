package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.builder;
import static dev.thalweg.embedded.Services.get;
import static dev.thalweg.embedded.Services.next;
import static dev.thalweg.embedded.Services.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.ServerException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A service is closed by the threads that it waits for, and by several threads at once. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClosingTest {
    private static void close(EmbeddedService service) {
        try {
            service.close();
        } catch (ServerException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aClientThatClosesTheServiceKeepsItsEdits(@TempDir Path folder) throws Exception {
        try (EmbeddedService first = builder().folder(folder).start()) {
            get(first.client("backend").open("plan")).edit(map -> {
                map.set("ropes", JsonValue.of(12));
                close(first);
            });
            assertThat(first.health().up()).isFalse();
        }
        try (EmbeddedService second = builder().folder(folder).start()) {
            assertThat(get(second.client("backend").open("plan")).<Boolean>read(map -> map.has("ropes"))).isTrue();
        }
    }

    @Test
    void aListenerThatClosesTheServiceIsToldOfTheRemainingEdits() throws Exception {
        CompletableFuture<Void> edited = new CompletableFuture<>();
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        try (EmbeddedService service = builder().inMemory().start()) {
            ThalwegClient backend = service.client("backend");
            SharedDocument<SharedMap> plan = get(backend.open("plan"));
            service.onEdit(edits -> {
                get(edited);
                close(service);
                told.add(edits.documentId() + " " + plan.connectionState());
            });
            set(plan, "ropes");
            set(get(backend.open("stores")), "pumps");
            edited.complete(null);
            assertThat(next(told)).isEqualTo("plan CLOSED");
            assertThat(next(told)).isEqualTo("stores CLOSED");
        }
    }

    @Test
    void aSecondCallWaitsUnlessTheFirstWaitsForItsThread() throws Exception {
        CompletableFuture<Void> called = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<Void> listenerReturned = new CompletableFuture<>();
        try (EmbeddedService service = builder().inMemory().start()) {
            SharedDocument<SharedMap> plan = get(service.client("backend").open("plan"));
            service.onEdit(edits -> {
                called.complete(null);
                get(released);
                close(service);
                listenerReturned.complete(null);
            });
            set(plan, "ropes");
            get(called);
            Thread.ofPlatform().start(() -> close(service));
            await().atMost(Duration.ofMinutes(1)).until(() -> !service.health().up());
            plan.edit(map -> close(service));

            CompletableFuture<ConnectionState> afterwards = new CompletableFuture<>();
            Thread second = Thread.ofPlatform().start(() -> {
                close(service);
                afterwards.complete(plan.connectionState());
            });
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> second.getState() == Thread.State.WAITING || afterwards.isDone());
            released.complete(null);
            assertThat(get(afterwards)).isEqualTo(ConnectionState.CLOSED);
            assertThat(listenerReturned).isDone();
        }
    }
}
