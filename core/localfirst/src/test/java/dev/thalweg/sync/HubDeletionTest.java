package dev.thalweg.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A hub whose document is deleted, or whose journal loses records. */
class HubDeletionTest {
    private boolean deletes = true;
    private Runnable beforeSave = () -> {};
    private final DelegatingJournal journal = new DelegatingJournal() {
        @Override
        public void delete(String stream, Outcome<StreamExtent> outcome) {
            if (deletes) {
                super.delete(stream, outcome);
            } else {
                outcome.failed(Failure.temporary(0, "the disk is gone"));
            }
        }

        @Override
        public void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
            beforeSave.run();
            super.save(stream, version, snapshot, outcome);
        }
    };
    private final SyncHub hub = HubFixture.open(journal);
    private final TableDocument alice = new TableDocument("alice");

    private static RecordedOutcome<Boolean> delete(SyncHub hub) {
        RecordedOutcome<Boolean> deleted = new RecordedOutcome<>();
        hub.delete(deleted);
        return deleted;
    }

    private void write(SyncHub to, String row) {
        HubFixture.push(to, List.of(HubFixture.write(alice, row, 1)));
    }

    private static int code(@Nullable Failure failure) {
        return failure == null ? 0 : failure.code();
    }

    @Test
    void refusesWhatContainsOrDependsOnDeletedEventsAlsoAfterARestart() {
        assertThat(delete(hub).get()).isFalse();
        write(hub, "r");
        TableDocument bob = new TableDocument("bob");
        HubFixture.sync(bob, hub);
        assertThat(delete(hub).get()).isTrue();
        assertThat(hub.isEmpty()).isTrue();
        HubFixture.write(bob, "s", 1);

        for (SyncHub each : List.of(hub, HubFixture.open(journal))) {
            assertThat(code(HubFixture.refused(each, alice.eventsFrom(0)))).isEqualTo(410);
            assertThat(code(HubFixture.refused(each, bob.eventsFrom(1)))).isEqualTo(410);
            RecordedOutcome<PullReply> pulled = new RecordedOutcome<>();
            each.pull(HubFixture.TABLES, bob.versionVector(), 10, pulled);
            assertThat(code(pulled.failure())).isEqualTo(410);
        }
        assertThat(delete(hub).get()).isFalse();
    }

    @Test
    void remembersAllDeletedDocumentsOfAName() {
        write(hub, "r");
        delete(hub);
        TableDocument second = new TableDocument("second");
        HubFixture.push(hub, List.of(HubFixture.write(second, "r", 2)));
        delete(hub);
        assertThat(code(HubFixture.refused(hub, alice.eventsFrom(0)))).isEqualTo(410);
        assertThat(code(HubFixture.refused(hub, second.eventsFrom(0)))).isEqualTo(410);
    }

    @Test
    void aHubNoticesADeletionByAnotherProcess() {
        write(hub, "r");
        Subscriber subscriber = new Subscriber();
        hub.join("bob", null, subscriber);
        delete(HubFixture.open(journal));
        assertThat(HubFixture.state(hub).versions()).isEmpty();
        assertThat(subscriber.reason).contains("deleted");
        assertThat(code(HubFixture.refused(hub, alice.eventsFrom(0)))).isEqualTo(410);
    }

    @Test
    void aSnapshotDoesNotBringBackADocumentThatWasDeletedMeanwhile() {
        beforeSave = () -> delete(HubFixture.open(journal));
        for (int i = 0; i < HubFixture.LIMITS.maxRecords(); i++) {
            write(hub, "r" + i);
        }
        assertThat(HubFixture.state(HubFixture.open(journal)).versions()).isEmpty();
    }

    @Test
    void aSnapshotOfRecordsThatTheJournalHasJustLostCanBeContinued() {
        beforeSave = () -> {
            journal.delete("t/d", Outcome.ignored());
            journal.append("t/d", 0, List.of(alice.encodeFrom(0)), Outcome.ignored());
        };
        for (int i = 0; i < HubFixture.LIMITS.maxRecords(); i++) {
            write(hub, "r" + i);
        }
        HubFixture.write(alice, "s", 1);
        HubFixture.sync(alice, hub);
        assertThat(HubFixture.state(HubFixture.open(journal)).versions()).isEqualTo(alice.versionVector());
    }

    @Test
    void aDocumentWhoseDeletionFailedStaysUsable() {
        write(hub, "r");
        deletes = false;
        assertThat(code(delete(hub).failure())).isEqualTo(503);
        write(hub, "s");
        deletes = true;
        assertThat(delete(hub).get()).isTrue();
        assertThat(code(HubFixture.refused(hub, alice.eventsFrom(0)))).isEqualTo(410);
    }

    @Test
    void aDocumentThatIsCopiedBackFromABackupIsNotDeleted() {
        write(hub, "r");
        RecordedOutcome<List<JournalEntry>> backup = new RecordedOutcome<>();
        journal.read("t/d", 0, 1, backup);
        delete(hub);
        journal.append("t/d", 0, List.of(((JournalEntry.Intact) backup.get().get(0)).bytes()), Outcome.ignored());
        HubFixture.write(alice, "s", 1);
        HubFixture.sync(alice, hub);
        assertThat(HubFixture.state(hub).versions()).isEqualTo(Map.of("alice", 2));
    }
}
