package dev.thalweg.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralLimits;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.Affinity;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.TextCursor;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.eventgraph.internal.TextJson;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.MemoryJournal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions whose service is restored, loses events, is another one, or deletes the document. */
@ParameterizedClass(name = "binary messages: {0}")
@ValueSource(booleans = {false, true})
class SyncRecoveryTest {
    private static final String STREAM = "t/d";
    private static final String TOKEN = "e30." + Base64.encodeForUrl(Utf8.encode("{}")) + ".key";
    private static final double MINUTE = 60_000;

    private final boolean binary;
    private SimulatedService service;

    SyncRecoveryTest(boolean binary) {
        this.binary = binary;
        service = newService();
    }

    private SimulatedService newService() {
        SimulatedService created = new SimulatedService();
        created.binary = binary;
        return created;
    }

    private final class Device implements SyncSession.Listener<TextChange> {
        final TextDocument text;
        final TextHistory history;
        final SyncSession<TextChange> session;
        /** The positions of the received cursors, and -1 for each that could not be resolved. */
        final List<Integer> cursors = new ArrayList<>();
        int closedWith;

        Device(String agent) {
            text = new TextDocument(agent);
            history = new TextHistory(text);
            session = new SyncSession<>(service.machine(0), "http://service", () -> TOKEN, text,
                    new EphemeralStore(agent), SyncLimits.DEFAULT, this);
        }

        Device start() {
            session.start();
            service.pass(500);
            return this;
        }

        Device write(String more) {
            text.insert(text.length(), more);
            session.send();
            return this;
        }

        void showCursor() {
            session.set("cursors", text.agent(), history.cursor(text.length(), Affinity.BEFORE).toJson());
        }

        boolean syncs() {
            RecordedOutcome<SyncClient.SyncReport> report = new RecordedOutcome<>();
            boolean[] synced = {false};
            session.whenSynced(Outcome.then(report, done -> synced[0] = true));
            service.pass(MINUTE);
            return synced[0];
        }

        @Override
        public void changed(TextChange changes) {}

        @Override
        public void present(List<EphemeralChange> changes) {
            for (EphemeralChange change : changes) {
                EphemeralEntry entry = change.after();
                JsonValue value = entry == null ? null : entry.value();
                try {
                    if (value != null) {
                        cursors.add(history.position(TextCursor.read(value)));
                    }
                } catch (ProtocolException | IllegalArgumentException e) {
                    cursors.add(-1);
                }
            }
        }

        @Override
        public void synced() {}

        @Override
        public void failed(Failure failure) {
            closedWith = failure.retryable() ? closedWith : failure.code();
        }
    }

    private List<byte[]> backup() {
        service.pass(500);
        RecordedOutcome<List<JournalEntry>> entries = new RecordedOutcome<>();
        service.journal.read(STREAM, 0, Integer.MAX_VALUE, entries);
        return entries.get().stream().map(entry -> ((JournalEntry.Intact) entry).bytes()).toList();
    }

    private static Journal restore(List<byte[]> backup, Journal journal) {
        journal.delete(STREAM, Outcome.ignored());
        if (!backup.isEmpty()) {
            journal.append(STREAM, 0, backup, Outcome.ignored());
        }
        return journal;
    }

    /** Returns the text that a new device receives after a restart of the service. */
    private String storedText() {
        service.restart(service.journal);
        Device reader = new Device("reader").start();
        reader.session.stop();
        return reader.text.text();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void connectedAndReturningDevicesSendWhatARestoredServiceLacks(boolean released) {
        service.released = released;
        Device connected = new Device("ann").start().write("kept ");
        List<byte[]> backup = backup();
        connected.write("lost ");
        Device away = new Device("bob").start().write("also lost");
        assertThat(away.syncs()).isTrue();
        connected.session.stop();
        away.session.stop();
        connected.start();

        service.restart(restore(backup, new MemoryJournal()));
        service.pass(MINUTE);
        assertThat(storedText()).isEqualTo("kept lost also lost");
        connected.session.stop();
        service.restart(restore(backup, new MemoryJournal()));
        assertThat(away.start().syncs()).isTrue();
        assertThat(storedText()).isEqualTo("kept lost also lost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"refresh", "pull", "push"})
    void aRunningHubNoticesThatItsJournalLagsBehind(String trigger) {
        Device ann = new Device("ann").start().write("one ");
        List<byte[]> standby = backup();
        assertThat(ann.write("two").syncs()).isTrue();
        restore(standby, service.journal);
        switch (trigger) {
            case "refresh" -> service.hub.refresh();
            case "pull" -> assertThat(ann.syncs()).isTrue();
            default -> ann.write("!");
        }
        service.pass(MINUTE);
        ann.session.stop();
        assertThat(storedText()).isEqualTo(ann.text.text());
    }

    /** Only the first character differs, and the agent is not that of the device that finds it out. */
    @ParameterizedTest
    @ValueSource(strings = {"Mail\n", "Mail\nand more", "M"})
    void differentEventsWithTheSameIdsCloseTheSessionBeforeAnythingIsMerged(String other) throws ProtocolException {
        assertThat(new Device("twin").start().write(other).syncs()).isTrue();
        Device device = new Device("ann");
        TextDocument twin = new TextDocument("twin");
        twin.insert(0, "Nail\n");
        device.text.merge(twin);
        assertThat(device.write("?").start().syncs()).isFalse();
        assertThat(device.closedWith).isEqualTo(409);
        assertThat(device.text.text()).isEqualTo("Nail\n?");
        assertThat(storedText()).isEqualTo(other);
    }

    @Test
    void allOwnEventsAreComparedWithAReleasedService() {
        service.released = true;
        Device first = new Device("twin").start().write("Mail\n");
        assertThat(first.syncs()).isTrue();
        Device second = new Device("twin").write("Nail\n").start();
        assertThat(second.syncs()).isFalse();
        assertThat(second.closedWith).isEqualTo(409);
    }

    @Test
    void nothingIsExchangedWithAServiceThatTheCheckRefuses() {
        Device ann = new Device("ann");
        List<String> ids = new ArrayList<>();
        ann.session.checkService(id -> {
            ids.add(id);
            return id.equals("first") ? null : Failure.permanent(412, "another service");
        });
        ann.start().write("secret").showCursor();
        assertThat(ann.syncs()).isTrue();
        ann.session.stop();

        service.id = "second";
        service.restart();
        Device stranger = new Device("stranger").start();
        ann.session.start();
        for (int i = 0; i < 20; i++) {
            stranger.write("x");
            service.pass(5);
        }
        service.pass(MINUTE);
        assertThat(ids).containsExactly("first", "second");
        assertThat(ann.closedWith).isEqualTo(412);
        assertThat(ann.text.text()).isEqualTo("secret");
        assertThat(stranger.text.text()).isEqualTo("x".repeat(20));
        assertThat(stranger.cursors).isEmpty();
    }

    @Test
    void devicesOfADeletedDocumentAreToldAndItsNameCanBeUsedAgain() {
        Device connected = new Device("ann").start().write("old");
        Device away = new Device("bob").start();
        Device typing = new Device("cy").start();
        away.session.stop();
        away.write(" offline");
        typing.write("!");
        service.hub.delete(Outcome.ignored());
        Device successor = new Device("dee").start().write("new");
        assertThat(successor.syncs()).isTrue();
        assertThat(away.start().syncs()).isFalse();

        assertThat(List.of(connected, away, typing)).allSatisfy(device -> {
            assertThat(device.closedWith).isEqualTo(SyncSession.DELETED);
            assertThat(device.session.state()).isEqualTo(SyncSession.State.CLOSED);
            assertThat(device.text.text()).startsWith("old").doesNotContain("new");
        });
        assertThat(storedText()).isEqualTo("new");
    }

    @Test
    void aCursorArrivesAfterItsText() {
        Device ann = new Device("ann").start();
        Device bob = new Device("bob").start();
        for (int i = 0; i < 30; i++) {
            ann.write("x").showCursor();
            service.pass(7);
        }
        assertThat(bob.cursors).as("cursors arrive while she types").hasSizeGreaterThan(3);
        service.pass(500);
        assertThat(bob.cursors).doesNotContain(-1).endsWith(30);
        assertThat(new Device("late").start().cursors).containsExactly(30);

        ann.session.stop();
        ann.write("offline").showCursor();
        ann.start();
        assertThat(bob.cursors).doesNotContain(-1).endsWith(37);
    }

    @Test
    void presenceWorksAfterManyOpeningsHaveLeft() {
        Device ann = new Device("ann").start();
        Device bob = new Device("bob").start();
        bob.write("x").showCursor();
        service.pass(500);
        ann.session.stop();
        bob.session.stop();
        service.restart(service.journal);
        Map<String, Integer> left = new HashMap<>();
        for (int i = 0; i < EphemeralLimits.DEFAULT.maxPeers(); i++) {
            left.put("opening" + i, 1);
        }
        service.hub.restoreDepartures(new EphemeralState(Map.of(), left));
        new Device("cy").start().write("y").showCursor();
        service.pass(500);
        assertThat(ann.start().cursors).containsExactly(1, 2);
    }

    private long trafficOfKeystrokes(int openings) throws ProtocolException {
        service = newService();
        Device ann = new Device("ann");
        for (int i = 0; i < openings; i++) {
            String agent = "opening-" + (100_000 + i);
            String run = "[{'peer':'" + agent
                    + "','counter_start':0,'ops':[{'type':'insert','pos':0,'text':'.'}],'deps':"
                    + (i == 0 ? "[]" : "[['opening-" + (99_999 + i) + "',0]]") + "}]";
            var unused = ann.text.merge(TextJson.readRuns(JsonValue.parse(run.replace('\'', '"'))));
        }
        ann.start().write("a");
        Device bob = new Device("bob").start();
        assertThat(ann.syncs() && bob.syncs()).isTrue();
        long before = service.traffic;
        for (Device device : List.of(ann, bob, ann, bob)) {
            device.text.insert(0, "k");
            device.session.send();
            device.session.whenSynced(Outcome.ignored());
            service.pass(100);
            assertThat(device.session.acknowledgedEvents()).isEqualTo(device.text.graph().size());
        }
        assertThat(bob.text.text()).isEqualTo(ann.text.text()).hasSize(openings + 5);
        return service.traffic - before;
    }

    @Test
    void keystrokesCostTheSameBytesAfterManyOpenings() throws ProtocolException {
        // Only some numbers have more digits.
        assertThat(trafficOfKeystrokes(10_000)).isLessThan(trafficOfKeystrokes(1) + 200);
    }

    @Test
    void devicesThatReportSyncedAreEqual() {
        for (int seed = 0; seed < 40; seed++) {
            service = newService();
            play(new Random(seed), "seed " + seed);
        }
    }

    private void play(Random random, String seed) {
        List<Device> devices = new ArrayList<>(List.of(new Device("d0").start(), new Device("d1").start()));
        List<byte[]> backup = List.of();
        for (int step = 0; step < 60; step++) {
            Device device = devices.get(random.nextInt(devices.size()));
            switch (random.nextInt(16)) {
                case 0 -> backup = backup();
                case 1 -> service.restart(restore(backup, service.journal));
                case 2 -> restore(backup.subList(0, lagging(backup)), service.journal);
                case 3 -> device.session.stop();
                case 4, 5 -> device.session.start();
                case 6 -> devices.add(new Device("d" + devices.size()).start());
                case 7 -> {
                    if (random.nextInt(3) == 0) {
                        service.hub.delete(Outcome.ignored());
                        backup = List.of();
                    }
                }
                default -> device.write(step + " ");
            }
            service.pass(random.nextInt(60));
        }
        devices.forEach(device -> device.start().syncs());
        @Nullable
        String expected = null;
        for (Device device : devices) {
            if (device.syncs()) {
                expected = expected == null ? storedText() : expected;
                assertThat(device.text.text()).as(seed).isEqualTo(expected);
            } else {
                assertThat(device.closedWith).as(seed).isEqualTo(SyncSession.DELETED);
            }
        }
    }

    /** Returns how many records a backup has in common with the journal: a standby has a prefix of the records. */
    private int lagging(List<byte[]> backup) {
        List<byte[]> current = backup();
        int common = 0;
        while (common < Math.min(backup.size(), current.size())
                && Arrays.equals(backup.get(common), current.get(common))) {
            common++;
        }
        return common;
    }
}
