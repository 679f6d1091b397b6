package dev.thalweg.server.storage.internal.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Put;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppendLogTest {
    private static final DocumentKey KEY = new DocumentKey("tenant/ü", "a");

    @TempDir
    Path directory;

    private Path file;
    private AppendLog log;

    @BeforeEach
    void setUp() throws Exception {
        file = directory.resolve(AppendLog.NAME);
        log = AppendLog.open(file);
    }

    @AfterEach
    void tearDown() throws Exception {
        log.close();
    }

    private static Append append(int number, String text) {
        return new Append(KEY, List.of(new LoggedMessage(number, number % 2 == 0, text)), null, null);
    }

    private void reopen() throws Exception {
        log.close();
        log = AppendLog.open(file);
    }

    @Test
    void returnsWhatWasAdded() throws Exception {
        assertThat(log.read()).isEmpty();
        log.clear();
        log.add(List.of(append(1, "{\"text\":\"ü😀\"}"), append(2, "")));
        log.add(List.of(append(3, "x".repeat(1000))));
        reopen();
        assertThat(log.read()).containsExactly(append(1, "{\"text\":\"ü😀\"}"), append(2, ""),
                append(3, "x".repeat(1000)));
    }

    @Test
    void ignoresAnUnfinishedRecord() throws Exception {
        log.add(List.of(append(1, "first")));
        log.add(List.of(append(2, "second")));
        log.close();
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        for (int missing = 1; missing < 10; missing++) {
            try (RandomAccessFile damaged = new RandomAccessFile(file.toFile(), "rw")) {
                damaged.seek(end - missing);
                damaged.write(new byte[missing]);
            }
            reopen();
            assertThat(log.read()).containsExactly(append(1, "first"));
        }
    }

    @Test
    void ignoresRecordsFromBeforeTheLastCommit() throws Exception {
        log.add(List.of(append(1, "same")));
        log.add(List.of(append(2, "same")));
        long run = AppendLog.run(file);
        log.clear();
        assertThat(AppendLog.run(file)).isZero();
        assertThat(log.read()).isEmpty();
        log.clear();
        log.add(List.of(append(3, "same")));
        assertThat(AppendLog.run(file)).isNotEqualTo(run).isNotZero();
        assertThat(log.read()).containsExactly(append(3, "same"));
    }

    @Test
    void acceptsFewMessagesOfManyDocuments() throws Exception {
        List<StoreWrite> group = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            group.add(new Append(new DocumentKey("acme", "plan " + i), append(1, "€".repeat(500)).messages(), null,
                    null));
        }
        assertThat(log.fits(group)).isTrue();
        log.add(group);
        assertThat(log.read()).isEqualTo(group);

        group.addAll(List.copyOf(group));
        assertThat(log.fits(group)).isFalse();
    }

    @Test
    void acceptsOnlySmallGroupsOfMessages() throws Exception {
        assertThat(log.fits(List.of(append(1, "")))).isTrue();
        assertThat(log.fits(List.of(append(1, "x".repeat(5_000))))).isFalse();
        assertThat(log.fits(List.of(append(1, ""), new Put(KEY, List.of())))).isFalse();
        assertThat(log.fits(List.of(new Append(KEY, List.of(), "{}", null)))).isFalse();
        assertThat(log.fits(List.of(new Append(KEY, List.of(), null, "0")))).isFalse();
        int added = 0;
        while (log.fits(List.of(append(added, "€".repeat(1000))))) {
            log.add(List.of(append(added++, "€".repeat(1000))));
        }
        assertThat(log.filling()).isTrue();
        assertThat(log.read()).hasSize(added).hasSizeGreaterThan(10);
    }
}
