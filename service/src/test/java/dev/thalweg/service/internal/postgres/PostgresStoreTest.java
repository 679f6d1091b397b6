package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStoreContract;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class PostgresStoreTest {
    private static PostgresDatabase database;
    private static PostgresStore first;
    private static PostgresStore second;

    @BeforeAll
    static void open() throws Exception {
        database = PostgresDatabase.open(TestDatabase.create());
        first = new PostgresStore(database);
        second = new PostgresStore(database);
    }

    @AfterAll
    static void close() {
        first.close();
        second.close();
        database.close();
    }

    private static StoreWrite append(DocumentKey key, int number, String writer) {
        return new Append(key, List.of(new LoggedMessage(number, false, "{\"by\":\"" + writer + "\"}")), null, null);
    }

    @TestFactory
    Stream<DynamicTest> fulfilsTheContract() {
        return DocumentStoreContract.cases(PostgresStore.class).stream()
                .map(test -> DynamicTest.dynamicTest(test.name(), () -> test.run(first)));
    }

    @Test
    void rejectsAFormerOwner() throws Exception {
        DocumentKey key = new DocumentKey("owners", "a");
        first.write(List.of(new Create(key, List.of(), "ref", 1)));
        assertThat(first.claim(key).headSequenceNumber()).isZero();
        first.write(List.of(append(key, 1, "first")));
        assertThat(second.claim(key).headSequenceNumber()).isEqualTo(1);
        // The sequence number is right, but the other service may already have given it to another operation.
        assertThatThrownBy(() -> first.write(List.of(append(key, 2, "first")))).isInstanceOf(StoreException.class)
                .hasMessageContaining("Another service has taken over the document owners/a");
        assertThatThrownBy(() -> first.write(List.of(append(key, 2, "first")))).isInstanceOf(StoreException.class);
        second.write(List.of(append(key, 2, "second")));
        assertThat(first.claim(key).headSequenceNumber()).isEqualTo(2);
        first.write(List.of(append(key, 3, "first")));
        assertThat(first.messages(key, 0, 9, 9)).extracting(LoggedMessage::json)
                .containsExactly("{\"by\":\"first\"}", "{\"by\":\"second\"}", "{\"by\":\"first\"}");
        assertThat(first.claim(new DocumentKey("owners", "none"))).isNull();
    }

    /** Without claims, so that only the sequence number protects the document. */
    @Test
    void oneOfTwoConcurrentWritersSucceeds() throws Exception {
        DocumentKey key = new DocumentKey("race", "a");
        first.write(List.of(new Create(key, List.of(), "ref", 1)));
        CyclicBarrier barrier = new CyclicBarrier(2);
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            for (int number = 1; number <= 100; number++) {
                int next = number;
                Future<Boolean> one = threads.submit(() -> succeeds(barrier, first, append(key, next, "first")));
                Future<Boolean> other = threads.submit(() -> succeeds(barrier, second, append(key, next, "second")));
                assertThat(one.get()).isNotEqualTo(other.get());
                assertThat(first.messages(key, number - 1, 999, 9)).singleElement().extracting(LoggedMessage::json)
                        .isEqualTo("{\"by\":\"" + (one.get() ? "first" : "second") + "\"}");
            }
        } finally {
            threads.shutdown();
        }
    }

    private static boolean succeeds(CyclicBarrier barrier, PostgresStore store, StoreWrite write) throws Exception {
        barrier.await();
        try {
            store.write(List.of(write));
            return true;
        } catch (StoreException e) {
            assertThat(e).hasMessageContaining("has the sequence number");
            return false;
        }
    }

    @Test
    void writesGroupsThatExceedOneStatement() throws Exception {
        DocumentKey key = new DocumentKey("large", "a");
        String text = "\"" + "x".repeat(3_000_000) + "\"";
        first.write(List.of(new Create(key, List.of(), "ref", 1)));
        StoreWrite[] group = new StoreWrite[9];
        for (int i = 0; i < group.length; i++) {
            group[i] = new Append(key, List.of(new LoggedMessage(i + 1, false, text)), "{}", null);
        }
        first.write(List.of(group));
        assertThat(first.header(key).headSequenceNumber()).isEqualTo(9);
        assertThat(first.page(key, 0, 99, 99, 7_000_000)).hasSize(2);
    }

    @Test
    void namesWithNulDoNotExist() throws Exception {
        DocumentKey key = new DocumentKey("nul", "a");
        first.write(List.of(new Create(key, List.of(), "ref", 1)));
        assertThat(first.header(new DocumentKey("nul", "a\0"))).isNull();
        assertThat(first.claim(new DocumentKey("nul", "a\0"))).isNull();
        assertThat(first.ref(key, "a\0")).isNull();
        assertThat(first.full()).isNull();
    }

    @Test
    void onlyOneServiceDeletesOldData() throws Exception {
        try (AutoCloseable reservation = first.reserveCleaning()) {
            assertThat(reservation).isNotNull();
            assertThat(second.reserveCleaning()).isNull();
        }
        try (AutoCloseable reservation = second.reserveCleaning()) {
            assertThat(reservation).isNotNull();
        }
    }
}
