package dev.thalweg.sync.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.sync.DelegatingJournal;
import dev.thalweg.sync.SimulatedService;
import dev.thalweg.sync.SyncLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Events are persisted before they are sent, whatever the storage does. */
class LocalReplicaTest {
    private final SimulatedService machine = new SimulatedService();
    private final List<String> sent = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private boolean full;
    /* Whether a record is stored although the write reports a failure. */
    private boolean storesAnyway;
    private final Journal journal = new DelegatingJournal() {
        @Override
        public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
            if (!full || storesAnyway) {
                super.append(stream, expected, records, full ? Outcome.ignored() : outcome);
            }
            if (full) {
                outcome.failed(Failure.temporary(0, "the disk is full"));
            }
        }
    };

    private SyncJournal open() {
        RecordedOutcome<SyncJournal> opened = new RecordedOutcome<>();
        SyncJournal.open(journal, "text", "ada", SyncLimits.DEFAULT, opened);
        return opened.get();
    }

    private void writesThroughAFailure() throws Exception {
        SyncJournal records = open();
        TextDocument text = (TextDocument) records.declare(DocumentKind.TEXT);
        LocalReplica replica = new LocalReplica(text, 0, records::append, machine.machine(0).timers(),
                new LocalReplica.Listener() {
                    @Override
                    public void stored(StreamExtent extent) {}

                    @Override
                    public void failed(Failure failure) {
                        failures.add(failure.message());
                    }
                });
        text.insert(0, "one");
        replica.whenStored(() -> sent.add(text.text()));
        assertThat(sent).containsExactly("one");
        full = true;
        text.insert(3, " two");
        replica.whenStored(() -> sent.add(text.text()));
        text.insert(7, " three");
        replica.changed();
        assertThat(replica.stored()).isEqualTo(3);
        assertThat(sent).hasSize(1);
        machine.pass(3_000);
        assertThat(failures).hasSize(2);
        full = false;
        machine.pass(3_000);
        assertThat(replica.isStored()).isTrue();
        assertThat(sent).containsExactly("one", "one two three");
        assertThat(((TextDocument) open().declare(DocumentKind.TEXT)).text()).isEqualTo("one two three");
    }

    @Test
    void retriesWhenThereIsNoSpace() throws Exception {
        writesThroughAFailure();
    }

    @Test
    void continuesAfterARecordThatWasStoredDespiteAnError() throws Exception {
        storesAnyway = true;
        writesThroughAFailure();
    }
}
