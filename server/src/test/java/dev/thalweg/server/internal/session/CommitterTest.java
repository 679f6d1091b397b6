package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.ServerStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitterTest {
    @TempDir
    Path directory;

    private static StoreWrite append(String document, int number) {
        return new StoreWrite.Append(new DocumentKey("t", document),
                List.of(new LoggedMessage(number, false, "{}")), null, null);
    }

    @Test
    void anInvalidWriteFailsAloneAndResultsArriveInOrder() throws Exception {
        try (SqliteStore store = SqliteStore.open(directory)) {
            Committer committer = new Committer(ServerStore.of(store));
            List<String> results = Collections.synchronizedList(new ArrayList<>());
            for (String document : List.of("a", "b")) {
                committer.submit(new StoreWrite.Create(new DocumentKey("t", document), List.of(), "ref", 1),
                        failure -> results.add("create " + Optional.ofNullable(failure)));
            }
            for (int i = 1; i <= 500; i++) {
                String name = "a" + i;
                committer.submit(append("a", i), failure -> results.add(failure == null ? name : name + " failed"));
                if (i % 100 == 0) {
                    committer.submit(append("b", 7), failure -> results.add(failure == null ? "b" : "b failed"));
                }
            }
            assertThat(committer.stop(20_000)).isTrue();
            assertThat(store.header(new DocumentKey("t", "a")).headSequenceNumber()).isEqualTo(500);
            assertThat(store.header(new DocumentKey("t", "b")).headSequenceNumber()).isZero();
            assertThat(results).hasSize(507).doesNotContain("b").contains("b failed").noneMatch(line -> line
                    .startsWith("a") && line.endsWith("failed"));
            assertThat(results.stream().filter(line -> line.startsWith("a")).toList())
                    .isEqualTo(java.util.stream.IntStream.rangeClosed(1, 500).mapToObj(i -> "a" + i).toList());
        }
    }

    @Test
    void aCallerThatWritesAlsoWritesWhatArrivesMeanwhile() throws Exception {
        try (SqliteStore store = SqliteStore.open(directory)) {
            store.write(List.of(new StoreWrite.Create(new DocumentKey("t", "a"), List.of(), "ref", 1)));
            Committer committer = new Committer(ServerStore.of(store));
            List<Thread> writers = Collections.synchronizedList(new ArrayList<>());
            committer.submitOrWrite(append("a", 1),
                    first -> committer.submit(append("a", 2), second -> writers.add(Thread.currentThread())));
            committer.submit(append("a", 3), third -> writers.add(Thread.currentThread()));
            assertThat(committer.stop(20_000)).isTrue();
            assertThat(writers).hasSize(2).containsOnlyOnce(Thread.currentThread()).startsWith(Thread.currentThread());
            assertThat(store.header(new DocumentKey("t", "a")).headSequenceNumber()).isEqualTo(3);
        }
    }

    @Test
    void writesToAClosedStoreFailWithoutEndingTheThread() throws Exception {
        SqliteStore store = SqliteStore.open(directory);
        Committer committer = new Committer(ServerStore.of(store));
        store.close();
        List<StoreException> failures = Collections.synchronizedList(new ArrayList<>());
        committer.submit(append("a", 1), failures::add);
        committer.submit(append("a", 2), failures::add);
        assertThat(committer.stop(20_000)).isTrue();
        assertThat(failures).hasSize(2).doesNotContainNull();
    }
}
