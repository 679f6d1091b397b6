package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** When one of two services behind a load balancer stops, its clients continue with the other one. */
class MovingClientsTest {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));

    private static ThalwegServer service(PostgresDatabase database) throws Exception {
        return ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), new PostgresStore(database),
                outcomes -> new MemoryJournal());
    }

    @Test
    void continueWithoutLosingEdits() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                ThalwegServer first = service(database);
                ThalwegServer second = service(database);
                Balancer balancer = new Balancer(List.of(first.port(), second.port()));
                ThalwegClient client = ThalwegClient.at(balancer.address(),
                        new InsecureTokenProvider("12345", "Ada"))) {
            SharedDocument<SharedCounter> document = client.open("poll", TYPE).get(60, TimeUnit.SECONDS);
            AtomicInteger count = new AtomicInteger();
            AtomicBoolean ended = new AtomicBoolean();
            Thread load = new Thread(() -> {
                while (!ended.get()) {
                    document.edit(counter -> counter.increment(1));
                    count.incrementAndGet();
                    LockSupport.parkNanos(1_000_000);
                }
            });
            load.start();
            await().until(() -> count.get() > 100);
            balancer.exclude(first.port());
            first.close(Duration.ofMillis(200));
            await().until(() -> second.clients() > 0);
            ended.set(true);
            load.join();
            document.synced().get(60, TimeUnit.SECONDS);
            try (ThalwegClient other = ThalwegClient.at(second.address(), new InsecureTokenProvider("12345", "Bob"))) {
                SharedDocument<SharedCounter> same = other.open("poll", TYPE).get(60, TimeUnit.SECONDS);
                assertThat(same.<Long>read(SharedCounter::value)).isEqualTo(count.get());
            }
        }
    }
}
