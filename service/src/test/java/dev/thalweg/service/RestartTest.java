package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts the service while a client edits. */
@Tag("processes")
class RestartTest {
    @TempDir
    Path folder;

    /** Each operation that a client has seen acknowledged is in the database. */
    @Test
    void losesNothingWhenItIsKilled() throws Exception {
        PostgresSettings database = TestDatabase.create();
        restart(ChildProcess::kill, Map.of("THALWEG_DATABASE_USER", "postgres", "THALWEG_DATABASE", database.url()));
    }

    @Test
    @Tag("deep")
    void losesNothingWhenItIsStopped() throws Exception {
        restart(process -> assertThat(process.terminate()).as(process.log()).isEqualTo(143),
                Map.of("THALWEG_DATA", folder.resolve("data").toString(), "THALWEG_DRAIN_TIME", "1"));
    }

    private static void restart(Consumer<ChildProcess> end, Map<String, String> environment) throws Exception {
        String port = String.valueOf(ChildProcess.freePort());
        ServiceProcess service = ServiceProcess.start(environment, "--port", port);
        try (ThalwegClient writer = CountedDocument.client(service); RepeatedBatch batch = new RepeatedBatch()) {
            batch.send(service.address());
            batch.assertRejected(service.address());
            SharedDocument<SharedCounter> document = CountedDocument.open(writer);
            AtomicInteger count = new AtomicInteger();
            AtomicBoolean ended = new AtomicBoolean();
            Thread load = new Thread(() -> {
                while (!ended.get()) {
                    document.edit(counter -> counter.increment(1));
                    count.incrementAndGet();
                    // On a busy machine, the restart takes a minute, and the service limits the rate afterwards.
                    LockSupport.parkNanos(2_000_000);
                }
            });
            load.start();
            await().until(() -> count.get() > 500);
            end.accept(service.process());
            service.close();
            service = ServiceProcess.start(environment, "--port", port);
            ended.set(true);
            load.join();
            batch.assertRejected(service.address());
            document.synced().get(60, TimeUnit.SECONDS);
            CountedDocument.increment(service, count.get() + 1);
        } finally {
            service.close();
        }
    }
}
