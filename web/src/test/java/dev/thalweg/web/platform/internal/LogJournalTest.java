package dev.thalweg.web.platform.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.testkit.replication.JournalContract;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class LogJournalTest {
    /** A file in memory, on a disk that can be full. */
    private static final class Disk implements LogJournal.LogFile {
        private byte[] content = {};
        private boolean full;
        private boolean failed;

        @Override
        public void append(byte[] bytes, Outcome<Boolean> outcome) {
            if (full || failed) {
                failed = true;
                // Half of a write may reach the disk.
                write(content, Arrays.copyOf(bytes, bytes.length / 2));
                outcome.failed(Failure.temporary(0, "no space"));
            } else {
                write(content, bytes);
                outcome.succeeded(true);
            }
        }

        @Override
        public void replace(byte[] bytes, Outcome<Boolean> outcome) {
            failed = full;
            if (full) {
                outcome.failed(Failure.temporary(0, "no space"));
            } else {
                content = bytes;
                outcome.succeeded(true);
            }
        }

        private void write(byte[] before, byte[] more) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            all.writeBytes(before);
            all.writeBytes(more);
            content = all.toByteArray();
        }

        LogJournal open() {
            try {
                return new LogJournal(this, content);
            } catch (ProtocolException e) {
                throw new AssertionError(e);
            }
        }
    }

    private static final class Bench implements JournalContract.Bench {
        private final Disk disk = new Disk();
        private LogJournal journal = disk.open();

        @Override
        public Journal journal() {
            return journal;
        }

        @Override
        public void reopen(Runnable then) {
            journal = disk.open();
            assertThat(journal.isWhole()).isTrue();
            then.run();
        }
    }

    @TestFactory
    Stream<DynamicTest> fulfilsTheJournalContract() {
        return JournalContract.cases(200).stream().map(told -> DynamicTest.dynamicTest(told.name(), () -> {
            List<String> verdicts = new ArrayList<>();
            told.run(new Bench(), verdicts::add);
            assertThat(verdicts).containsExactly("");
        }));
    }

    private static List<String> append(Journal journal, String record) {
        List<String> results = new ArrayList<>();
        journal.append("s", Journal.ANY, List.of(record.getBytes(StandardCharsets.UTF_8)), new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                results.add("version " + extent.version());
            }

            @Override
            public void failed(Failure failure) {
                results.add(failure.message());
            }
        });
        return results;
    }

    private static List<String> read(Journal journal) {
        List<String> records = new ArrayList<>();
        journal.read("s", 0, 99, Outcome.then(Outcome.ignored(), entries -> {
            for (JournalEntry entry : entries) {
                records.add(new String(((JournalEntry.Intact) entry).bytes(), StandardCharsets.UTF_8));
            }
        }));
        return records;
    }

    @Test
    void anIncompleteLastWriteIsIgnored() {
        Disk disk = new Disk();
        LogJournal journal = disk.open();
        append(journal, "first");
        int complete = disk.content.length;
        append(journal, "second");
        byte[] whole = disk.content;
        for (int length = complete + 1; length < whole.length; length++) {
            disk.content = Arrays.copyOf(whole, length);
            LogJournal reopened = disk.open();
            assertThat(reopened.isWhole()).isFalse();
            assertThat(read(reopened)).containsExactly("first");
            assertThat(append(reopened, "third")).containsExactly("version 2");
            assertThat(read(disk.open())).containsExactly("first", "third");
            assertThat(disk.open().isWhole()).isTrue();
        }
    }

    @Test
    void damageDoesNotAffectLaterRecords() {
        Disk disk = new Disk();
        LogJournal journal = disk.open();
        append(journal, "first");
        int from = disk.content.length;
        append(journal, "second");
        int to = disk.content.length;
        append(journal, "third");
        byte[] intact = disk.content;
        for (int place = from; place < to; place++) {
            disk.content = intact.clone();
            disk.content[place] ^= 0x55;
            LogJournal reopened = disk.open();
            assertThat(reopened.isWhole()).isFalse();
            assertThat(read(reopened)).containsExactly("first", "third");
            append(reopened, "fourth");
            assertThat(read(disk.open())).containsExactly("first", "third", "fourth");
        }
    }

    @Test
    void writesContinueWhenThereIsSpaceAgain() {
        Disk disk = new Disk();
        LogJournal journal = disk.open();
        append(journal, "first");
        disk.full = true;
        assertThat(append(journal, "second")).containsExactly("no space");
        assertThat(append(journal, "third")).containsExactly("no space");
        disk.full = false;
        assertThat(append(journal, "fourth")).containsExactly("version 4");
        assertThat(read(disk.open())).containsExactly("first", "second", "third", "fourth");
    }

    @Test
    void aDamagedHeaderCostsNoRecord() {
        Disk disk = new Disk();
        append(disk.open(), "first");
        byte[] intact = disk.content;
        for (int place = 0; place < "thalweg journal 1\n".length(); place++) {
            disk.content = intact.clone();
            disk.content[place] ^= 0x55;
            LogJournal reopened = disk.open();
            assertThat(reopened.isWhole()).isFalse();
            append(reopened, "second");
            assertThat(read(disk.open())).containsExactly("first", "second");
            assertThat(disk.open().isWhole()).isTrue();
        }
    }

    @Test
    void damageCostsOneRecordAfterTheFileWasReplaced() {
        Disk disk = new Disk();
        LogJournal journal = disk.open();
        append(journal, "first");
        append(journal, "second");
        append(journal, "third");
        journal.delete("other", Outcome.ignored());
        disk.content[new String(disk.content, StandardCharsets.ISO_8859_1).indexOf("second")] ^= 1;
        assertThat(read(disk.open())).containsExactly("first", "third");
    }

    @Test
    void filesOfLaterVersionsAreRejected() {
        assertThatThrownBy(() -> new LogJournal(new Disk(), "thalweg journal 2\n".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(ProtocolException.class).hasMessageContaining("not a journal of this version");
    }
}
