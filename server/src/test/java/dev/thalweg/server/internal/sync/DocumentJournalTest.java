package dev.thalweg.server.internal.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.StreamExtent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DocumentJournalTest {
    @Test
    void recordsCanFollowASnapshotWhoseLastRecordsWereLostInAFailover() {
        Journal journal = new DocumentJournal(new MemoryJournal(), new Object(), Runnable::run, () -> null);
        List<Integer> versions = new ArrayList<>();
        Outcome<StreamExtent> noted = Outcome.then(Outcome.ignored(), extent -> versions.add(extent.version()));
        journal.append("t/a", 0, List.of(new byte[] {1}), noted);
        journal.save("t/a", 3, new byte[] {1, 2, 3}, noted);
        journal.append("t/a", 3, List.of(new byte[] {4}), noted);
        assertThat(versions).containsExactly(1, 3, 4);
    }
}
