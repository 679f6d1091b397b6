package dev.thalweg.web.local.editor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TextReplicaTest {
    private final ReplicaSimulation world = new ReplicaSimulation();

    @Test
    void replicasExchangeEdits() {
        TestReplica a = world.peer("a-1");
        TestReplica b = world.peer("b-1");
        a.type(0, "river");
        assertThat(a.replica.shared()).as("nobody said so yet").isZero();
        assertThat(a.pending).containsExactly("0-5 before 5");
        world.settle();
        assertThat(b.shown).isEqualTo("river");
        assertThat(a.replica.shared()).isEqualTo(5);
        assertThat(a.sharedUpTo).isEqualTo(5);
        b.type(5, "s");
        world.settle();
        world.alike("rivers");
        assertThat(a.replica.countMissingIn(b.replica)).isZero();
    }

    @Test
    void offlineEditsAreSentAfterReconnecting() {
        TestReplica a = world.peer("a-1");
        TestReplica b = world.peer("b-1");
        a.type(0, "low ford");
        world.settle();
        a.replica.setOnline(false);
        a.type(8, " dry");
        b.type(0, "the ");
        world.settle();
        assertThat(a.shown).isEqualTo("low ford dry");
        assertThat(b.shown).isEqualTo("the low ford");
        assertThat(a.replica.own() - a.replica.shared()).isEqualTo(4);
        assertThat(b.replica.own() - b.replica.shared()).as("nobody hears B").isEqualTo(4);
        assertThat(a.replica.countMissingIn(b.replica)).isEqualTo(4);
        assertThat(a.replica.selections()).isEmpty();
        a.replica.setOnline(true);
        world.settle();
        world.alike("the low ford dry");
        assertThat(a.replica.shared()).isEqualTo(a.replica.own());
        assertThat(b.replica.shared()).isEqualTo(b.replica.own());
    }

    @Test
    void storesEventsBeforeSendingThem() {
        TestReplica a = world.peer("a-1");
        TestReplica b = world.peer("b-1");
        world.settle();
        world.slow = true;
        a.type(0, "one");
        a.type(3, " two");
        world.deliver();
        assertThat(b.shown).isEmpty();
        assertThat(a.replica.isStored()).isFalse();
        world.slow = false;
        world.settle();
        world.alike("one two");
        assertThat(a.replica.isStored()).isTrue();
    }

    @Test
    void restoresTheStoredState() {
        TestReplica a = world.peer("a-1");
        TestReplica b = world.peer("b-1");
        a.type(0, "seen ");
        world.settle();
        a.replica.setOnline(false);
        a.type(5, "unseen");
        world.settle();
        world.close(a);
        TestReplica again = world.peer("a-1");
        assertThat(again.shown).isEqualTo("seen unseen");
        assertThat(again.replica.isOnline()).isFalse();
        assertThat(again.replica.shared()).isEqualTo(5);
        List<String> decorate = new ArrayList<>();
        again.replica.pendingRanges((from, to, behind) -> decorate.add(from + "-" + to + " before " + behind));
        assertThat(decorate).containsExactly("5-11 before 11");
        again.type(11, "!");
        b.type(0, "> ");
        again.replica.setOnline(true);
        world.settle();
        world.alike("> seen unseen!");
    }

    @Test
    void compactsManyRecords() {
        TestReplica a = world.peer("a-1");
        for (int i = 0; i < 3 * ReplicaSimulation.MAX_RECORDS; i++) {
            a.type(i, String.valueOf((char) ('a' + i % 26)));
            world.settle();
        }
        String text = a.shown;
        assertThat(world.records("text/t/a-1")).isLessThanOrEqualTo(2 * ReplicaSimulation.MAX_RECORDS);
        world.close(a);
        TestReplica again = world.peer("a-1");
        assertThat(again.shown).isEqualTo(text).hasSize(3 * ReplicaSimulation.MAX_RECORDS);
        assertThat(again.replica.document().graph().size()).isEqualTo(3 * ReplicaSimulation.MAX_RECORDS);
    }

    @Test
    void undoDoesNotAffectOthersEdits() {
        TestReplica a = world.peer("a-1");
        TestReplica b = world.peer("b-1");
        a.type(0, "mill");
        world.settle();
        b.type(4, "-race");
        world.settle();
        a.revert(false);
        world.settle();
        world.alike("-race");
        assertThat(b.undo.canUndo()).isTrue();
        a.revert(true);
        world.settle();
        world.alike("mill-race");
        a.type(9, "s");
        a.revert(false);
        world.settle();
        world.alike("mill-race");
    }

    @Test
    void selectionsReachOtherReplicas() {
        TestReplica a = world.peer("a-1");
        TestReplica b = world.peer("b-1");
        a.replica.select(JsonValue.of(5));
        world.settle();
        assertThat(b.replica.selections()).containsExactly(Map.entry("a-1", JsonValue.of(5)));
        assertThat(b.replica.others()).isOne();
        a.replica.leave();
        world.settle();
        assertThat(b.replica.selections()).isEmpty();
        assertThat(b.replica.others()).isZero();
    }

    @Test
    void eventsThatAnEditorDelaysAreStoredAndAcknowledged() {
        TestReplica a = world.peer("a-1");
        TestReplica b = world.peer("b-1");
        world.settle();
        Subscription hold = b.replica.text().collaborative().holdRemote();
        a.type(0, "mill");
        world.settle();
        assertThat(b.shown).isEmpty();
        assertThat(a.replica.shared()).isZero();
        hold.cancel();
        world.settle();
        world.alike("mill");
        assertThat(b.replica.stored()).isEqualTo(4);
        assertThat(a.replica.shared()).isEqualTo(4);
    }

    @Test
    void caretsExpire() {
        TestReplica a = world.peer("a-1");
        TestReplica b = world.peer("b-1");
        a.replica.select(JsonValue.of(0));
        world.settle();
        assertThat(b.replica.others()).isOne();
        world.close(a);
        world.clock.pass(30_000);
        world.settle();
        assertThat(b.replica.others()).isZero();
        assertThat(b.moves).isPositive();
    }

    @Test
    void reportsMalformedMessages() {
        TestReplica a = world.peer("a-1");
        a.type(0, "x");
        for (String message : List.of("", "[]", "{\"type\":\"has\"}", "{\"type\":\"other\",\"from\":\"b\"}",
                "{\"type\":\"has\",\"from\":\"b\",\"versions\":{},\"wish\":\"all\"}",
                "{\"type\":\"events\",\"from\":\"b\",\"events\":[{\"agent\":\"b\"}]}",
                "{\"type\":\"presence\",\"from\":\"b\",\"state\":[]}")) {
            a.failures.clear();
            a.replica.receive(message);
            assertThat(a.failures).as(message).hasSize(1);
            assertThatThrownBy(() -> Message.read(message)).isInstanceOf(ProtocolException.class);
        }
        assertThat(a.shown).isEqualTo("x");
    }

    @Test
    void usesANewAgentAfterDamageToTheJournal() {
        MemoryJournal journal = new MemoryJournal();
        ReplicaStorage storage = new ReplicaStorage(journal, "text/t/a-1", ReplicaSimulation.MAX_RECORDS);
        TextDocument written = new TextDocument("a-1");
        written.insert(0, "kept");
        storage.save(written.encodeFrom(0), Outcome.ignored());
        storage.save(new byte[] {1, 2, 3}, Outcome.ignored());
        List<String> peerSeen = new ArrayList<>();
        ReplicaLoader.open(journal, (name, patience, sendRequestedEvents) -> sendRequestedEvents.accept(true),
                new ReplicaSimulation.Chance(7),
                "t", "a", "a-1",
                (document, stored, sharingState, next, note) -> {
                    assertThat(document.agent()).isNotEqualTo("a-1").startsWith("a-");
                    assertThat(document.text()).isEqualTo("kept");
                    assertThat(stored).as("in its own stream").isZero();
                    peerSeen.add(note);
                });
        assertThat(peerSeen).singleElement().asString().contains("cannot be read");
    }

    @Test
    void usesANewAgentForEachPage() {
        MemoryJournal journal = new MemoryJournal();
        ReplicaSimulation.Chance ids = new ReplicaSimulation.Chance(7);
        List<String> agents = new ArrayList<>();
        for (int page = 0; page < 3; page++) {
            ReplicaLoader.open(journal, (name, patience, answer) -> answer.accept(true), ids, "t", "a", null,
                    (document, stored, sharingState, storage, note) -> {
                        assertThat(document.length()).isEqualTo(agents.size());
                        agents.add(document.agent());
                        document.insert(0, "x");
                        storage.save(document.encodeFrom(stored), Outcome.ignored());
                    });
        }
        assertThat(agents).hasSize(3).doesNotHaveDuplicates().extracting(ReplicaLoader::replicaOf)
                .containsOnly(ReplicaLoader.replicaOf(agents.get(0)));
    }

    @Test
    void opensAReplicaWithoutALock() {
        MemoryJournal journal = new MemoryJournal();
        for (String agent : List.of("a-1", "a-2", "a-3", "b-1")) {
            TextDocument written = new TextDocument(agent);
            written.insert(0, agent);
            new ReplicaStorage(journal, "text/t/" + agent, ReplicaSimulation.MAX_RECORDS).save(written.encodeFrom(0),
                    Outcome.ignored());
        }
        List<String> asked = new ArrayList<>();
        List<String> opened = new ArrayList<>();
        ReplicaLoader.open(journal, (name, patience, sendRequestedEvents) -> {
            asked.add(name + " " + (int) patience);
            sendRequestedEvents.accept(name.equals("text/t/a-3"));
        }, new ReplicaSimulation.Chance(1), "t", "a", "a-2",
                (document, stored, sharingState, storage, note) -> opened.add(document.text() + " " + stored));
        assertThat(asked).containsExactly("text/t/a-2 2000", "text/t/a-1 0", "text/t/a-3 0");
        assertThat(opened).containsExactly("a-3 3");
    }

    @Test
    void convergesAfterRandomNetworkFaults() {
        for (int seed = 0; seed < 150; seed++) {
            Random random = new Random(seed);
            ReplicaSimulation all = new ReplicaSimulation();
            List<TestReplica> desks = new ArrayList<>(List.of(all.peer("a-1"), all.peer("b-1"), all.peer("a-2")));
            for (int i = 0; i < 60; i++) {
                TestReplica peer = desks.get(random.nextInt(3));
                switch (random.nextInt(8)) {
                    case 0 -> peer.replica.setOnline(!peer.replica.isOnline());
                    case 1 -> all.settle();
                    case 2 -> all.slow = random.nextBoolean();
                    case 3 -> peer.revert(random.nextBoolean());
                    case 4 -> {
                        all.close(peer);
                        desks.set(desks.indexOf(peer), all.peer(peer.agent));
                    }
                    case 5 -> all.clock.pass(random.nextInt(2_000));
                    default -> peer.edit(random);
                }
            }
            all.slow = false;
            all.settle();
            desks.forEach(peer -> peer.replica.setOnline(true));
            all.settle();
            all.alike(desks.get(0).shown);
            for (TestReplica peer : desks) {
                assertThat(peer.failures).as("seed " + seed).isEmpty();
                assertThat(peer.replica.shared()).as("seed " + seed).isEqualTo(peer.replica.own());
            }
        }
    }

    @Test
    void browsersSynchronizeThroughTheHub() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            ReplicaSimulation all = new ReplicaSimulation();
            List<TestReplica> desks = new ArrayList<>(List.of(all.peer("a-1", "here"), all.peer("b-1", "here"),
                    all.peer("a-2", "there"), all.peer("b-2", "there")));
            for (int i = 0; i < 60; i++) {
                TestReplica peer = desks.get(random.nextInt(4));
                switch (random.nextInt(9)) {
                    case 0 -> peer.replica.setOnline(!peer.replica.isOnline());
                    case 1 -> all.settle();
                    case 2 -> all.slow = random.nextBoolean();
                    case 3, 4 -> peer.meet();
                    case 5 -> {
                        all.close(peer);
                        desks.set(desks.indexOf(peer), all.peer(peer.agent, peer.browser));
                    }
                    default -> peer.edit(random);
                }
            }
            all.slow = false;
            all.settle();
            desks.forEach(peer -> peer.replica.setOnline(true));
            all.settle();
            // One replica of each browser is connected to the hub; the others receive its events over the channel.
            for (int i = 0; i < 2; i++) {
                desks.get(0).meet();
                desks.get(2).meet();
                all.settle();
            }
            all.alike(desks.get(0).shown);
            for (TestReplica peer : desks) {
                assertThat(peer.failures).as("seed " + seed).isEmpty();
                assertThat(peer.replica.shared()).as("seed " + seed).isEqualTo(peer.replica.own());
            }
        }
    }

    @Test
    void mergesEventsOfClosedReplicas() {
        TestReplica a = world.peer("a-1");
        TestReplica gone = world.peer("b-1");
        a.type(0, "one");
        world.settle();
        gone.replica.setOnline(false);
        gone.type(3, " two");
        List<byte[]> left = List.of(gone.replica.document().encode(true));
        world.close(gone);
        a.replica.setOnline(false);
        a.replica.mergeClosed(left);
        assertThat(a.shown).isEqualTo("one");
        a.replica.setOnline(true);
        a.replica.mergeClosed(left);
        a.replica.mergeClosed(List.of(new byte[] {1}));
        assertThat(a.shown).isEqualTo("one two");
        assertThat(a.failures).hasSize(1);
        world.settle();
        assertThat(a.replica.isStored()).isTrue();
    }

    /** A replica with the text that its user sees, which is built from changes only. */
    static final class TestReplica implements TextReplica.View {
        final String agent;
        String shown = "";
        final List<String> pending = new ArrayList<>();
        final List<String> failures = new ArrayList<>();
        int sharedUpTo;
        int moves;
        final String browser;
        TextReplica replica;
        SyncClient<RichChange> client;
        TextUndo undo;

        TestReplica(String agent, String browser) {
            this.agent = agent;
            this.browser = browser;
        }

        /* Synchronizes with the hub if the replica is online. */
        void meet() {
            if (replica.isOnline()) {
                client.sync(new Outcome<>() {
                    @Override
                    public void succeeded(SyncClient.SyncReport report) {
                        replica.sharedWith(client::acknowledgedEvents);
                    }

                    @Override
                    public void failed(Failure failure) {
                        failures.add(failure.message());
                    }
                });
            }
        }

        void type(int position, String text) {
            replace(position, 0, text);
        }

        void edit(Random random) {
            int from = random.nextInt(shown.length() + 1);
            int removed = random.nextInt(Math.min(4, shown.length() - from) + 1);
            replace(from, removed, "abcdefgh".substring(random.nextInt(8)));
            replica.select(JsonValue.of(from));
        }

        private void replace(int position, int removed, String text) {
            replica.text().collaborative().apply(List.of(new TextEdit.Retain(position), new TextEdit.Delete(removed),
                    new TextEdit.Insert(text)), this);
        }

        boolean revert(boolean again) {
            return again ? undo.redo() : undo.undo();
        }

        /* Does what the binding of an editor does. */
        void bind() {
            CollaborativeText text = replica.text().collaborative();
            shown = replica.document().text();
            undo = text.undoManager(List.of(this));
            var unused = text.subscribe(change -> {
                StringBuilder edited = new StringBuilder(shown);
                int at = 0;
                for (TextEdit edit : change.edits()) {
                    switch (edit) {
                        case TextEdit.Retain retain -> at += retain.length();
                        case TextEdit.Delete delete -> edited.delete(at, at + delete.length());
                        case TextEdit.Insert insert -> {
                            edited.insert(at, insert.text());
                            at += insert.text().length();
                        }
                    }
                }
                shown = edited.toString();
            });
        }

        @Override
        public void pending(int from, int to, int behind) {
            pending.add(from + "-" + to + " before " + behind);
        }

        @Override
        public void shared(int next) {
            sharedUpTo = next;
        }

        @Override
        public void moved() {
            moves++;
        }

        @Override
        public void stateChanged() {}

        @Override
        public void failed(String message) {
            failures.add(message);
        }
    }
}
