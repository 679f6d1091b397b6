package dev.thalweg.journals;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.BlockingJournal.Written;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.testkit.replication.JournalContract;
import dev.thalweg.testkit.replication.ReplicaLogSimulation;
import dev.thalweg.testkit.replication.SynchronousJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests that every database journal must pass. */
abstract class SqlJournalContract {
    /** Opens a journal in the test's database. */
    abstract SqlJournal open() throws IOException;

    /** Opens a connection to it. */
    abstract Connection connect() throws SQLException;

    private final class Bench implements JournalContract.Bench {
        /* A case is not thread-safe, so its calls and their outcomes all run here. */
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private QueuedJournal journal = queued();

        private QueuedJournal queued() {
            try {
                return new QueuedJournal(open(), thread);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Journal journal() {
            return journal;
        }

        @Override
        public void reopen(Runnable then) {
            thread.execute(() -> {
                journal.close();
                journal = queued();
                then.run();
            });
        }
    }

    static JournalWrite append(String stream, int expected, String record) {
        return new JournalWrite.Append(stream, expected, List.of(Utf8.encode(record)));
    }

    @Test
    void addsUpTheSameBytesAsAJournalThatReadsThem() throws IOException {
        try (SqlJournal journal = open()) {
            journal.write(List.of(new JournalWrite.Append("a", 0, Collections.nCopies(300, new byte[10])),
                    new JournalWrite.Save("a", 1, new byte[7]), new JournalWrite.Truncate("a", 1),
                    new JournalWrite.Append("b", 0, List.of(new byte[3])),
                    new JournalWrite.Append("other", 0, List.of(new byte[5]))));
            BlockingJournal reading = (BlockingJournal) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {BlockingJournal.class}, (proxy, method, arguments) -> method.isDefault()
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : method.invoke(journal, arguments));
            List<String> streams = List.of("a", "b", "missing");
            assertThat(List.of(journal.bytes(streams), reading.bytes(streams))).containsOnly(3000L);
        }
    }

    @Test
    void fulfilsTheJournalContract() throws Exception {
        Bench bench = new Bench();
        for (JournalContract.Case contract : JournalContract.cases(20)) {
            CompletableFuture<String> verdict = new CompletableFuture<>();
            bench.thread.execute(() -> contract.run(bench, verdict::complete));
            assertThat(verdict.get(1, TimeUnit.MINUTES)).isEmpty();
        }
        bench.journal.close();
        bench.thread.shutdown();
    }

    @Test
    @Tag("slow")
    void replicaLogsConverge() throws Exception {
        BlockingQueue<Runnable> outcomes = new LinkedBlockingQueue<>();
        try (QueuedJournal journal = new QueuedJournal(open(), outcomes::add)) {
            for (int seed = 1; seed <= 6; seed++) {
                assertThat(ReplicaLogSimulation.run(seed, new SynchronousJournal(journal, outcomes)))
                        .isEqualTo(ReplicaLogSimulation.run(seed));
            }
        }
    }

    @Test
    void detectsDamagedRows() throws Exception {
        try (SqlJournal journal = open()) {
            journal.write(List.of(append("wrong", 0, "one"), append("wrong", 1, "two"), append("wrong", 2, "three"),
                    new JournalWrite.Save("wrong", 3, Utf8.encode("snapshot"))));
            try (Connection connection = connect(); Statement statement = connection.createStatement()) {
                statement.execute("UPDATE thalweg_record SET sum = sum + 1 WHERE version = 2 AND stream ="
                        + " (SELECT id FROM thalweg_stream WHERE name = 'wrong')");
                statement.execute("UPDATE thalweg_stream SET snapshot_version = 4 WHERE name = 'wrong'");
            }
            List<JournalEntry> entries = journal.read("wrong", 0, 9);
            assertThat(entries).extracting(JournalEntry::version).containsExactly(1, 2, 3);
            assertThat(entries.get(0)).isInstanceOf(JournalEntry.Intact.class);
            assertThat(entries.get(1)).isInstanceOf(JournalEntry.Damaged.class);
            assertThat(entries.get(2)).isInstanceOf(JournalEntry.Intact.class);
            assertThat(journal.snapshot("wrong")).isInstanceOf(JournalEntry.Damaged.class);
        }
    }

    @Test
    void concurrentProcessesNeverReuseAVersion() throws Exception {
        int each = 30;
        List<CompletableFuture<Integer>> processes = new ArrayList<>();
        for (int process = 0; process < 2; process++) {
            int number = process;
            processes.add(CompletableFuture.supplyAsync(() -> {
                int made = 0;
                try (SqlJournal journal = open()) {
                    while (made < each) {
                        int version = journal.extent("shared").version();
                        // The processes write both streams in different orders, which must not cause a deadlock.
                        JournalWrite claim = append("shared", version, "by " + number);
                        JournalWrite other = append("other", Journal.ANY, "by " + number);
                        List<Written> written = journal.write(number == 0 ? List.of(claim, other)
                                : List.of(other, claim));
                        made += written.get(number).stale() < 0 ? 1 : 0;
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                return made;
            }));
        }
        for (CompletableFuture<Integer> process : processes) {
            assertThat(process.get(1, TimeUnit.MINUTES)).isEqualTo(each);
        }
        try (SqlJournal journal = open()) {
            assertThat(journal.extent("shared")).isEqualTo(new StreamExtent(0, 2 * each));
            assertThat(journal.read("shared", 0, 99)).hasSize(2 * each);
        }
    }
}
