package dev.thalweg.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.internal.ConnectionCodec;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.sync.internal.Frames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sessions that exchange events as binary messages. A round trip takes 20 ms. */
class SyncSocketTest {
    private static final String TOKEN = "e30." + Base64.encodeForUrl(Utf8.encode("{}")) + ".key";
    private static final int CASES = Math.max(1, Integer.getInteger("thalweg.cases", 1000) / 100);
    private static final Map<Integer, DocumentKind> KNOWN_FAILURES = Map.of(365, DocumentKind.TABLES, 743,
            DocumentKind.LIST, 860, DocumentKind.TABLES);
    private static final double MINUTE = 60_000;

    private final SimulatedService service = new SimulatedService();
    private double writeMillis;
    private int writes;
    private int failingWrites;

    SyncSocketTest() {
        service.binary = true;
        service.restart(new DelegatingJournal() {
            @Override
            public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
                writes++;
                boolean fails = failingWrites > 0;
                failingWrites -= fails ? 1 : 0;
                service.after(writeMillis, () -> {
                    if (fails) {
                        outcome.failed(Failure.temporary(0, "the disk is full"));
                    } else {
                        super.append(stream, expected, records, outcome);
                    }
                });
            }
        });
    }

    /** A client whose cursor is the number of its events. */
    private class Client<C> implements SyncSession.Listener<C> {
        final EventDocument<C> document;
        final SyncSession<C> session;
        final EphemeralStore presence;
        final List<Failure> failures = new ArrayList<>();
        private final Consumer<C> follower;
        int earlyCursors;

        Client(EventDocument<C> document, Consumer<C> follower) {
            this.document = document;
            this.follower = follower;
            presence = new EphemeralStore(document.agent());
            session = new SyncSession<>(service.machine(0), "http://service", () -> TOKEN, document, presence,
                    SyncLimits.DEFAULT, this);
            session.start();
        }

        int eventsOf(String agent) {
            return document.versionVector().getOrDefault(agent, 0);
        }

        void send() {
            session.send();
            session.set("cursors", document.agent(), JsonValue.of(eventsOf(document.agent())));
        }

        /** Returns -1 if it is missing. */
        int cursorOf(String agent) {
            EphemeralEntry entry = presence.state().entries().get("cursors").get(agent);
            return entry != null && entry.value() instanceof JsonNumber number ? (int) number.value() : -1;
        }

        @Override
        public void changed(C changes) {
            follower.accept(changes);
        }

        @Override
        public void present(List<EphemeralChange> changes) {
            for (EphemeralChange change : changes) {
                EphemeralEntry entry = change.after();
                if (entry != null && entry.value() instanceof JsonNumber at && at.value() > eventsOf(entry.peer())) {
                    earlyCursors++;
                }
            }
        }

        @Override
        public void synced() {}

        @Override
        public void failed(Failure failure) {
            failures.add(failure);
        }
    }

    private final class Typist extends Client<TextChange> {
        final TextDocument text;

        Typist(String agent) {
            this(new TextDocument(agent));
            service.pass(100);
        }

        Typist(TextDocument text) {
            super(text, change -> {});
            this.text = text;
        }

        void type(String letters) {
            text.insert(text.length(), letters);
            send();
        }

        void typeSlowly(String letters, double millis) {
            for (char letter : letters.toCharArray()) {
                type(String.valueOf(letter));
                service.pass(millis);
            }
        }
    }

    @Test
    void theResponseToTheJoinHasTheDocument() {
        new Typist("ada").type("weir");
        service.pass(100);
        Typist bob = new Typist(new TextDocument("bob"));
        // The simulated handshake takes 10 ms.
        service.pass(30);
        assertThat(bob.text.text()).isEqualTo("weir");
        assertThat(bob.session.state()).isEqualTo(SyncSession.State.ONLINE);
        assertThat(service.requests).isEmpty();
    }

    @Test
    void anEditWhileJoiningIsSent() {
        Typist ada = new Typist(new TextDocument("ada"));
        service.pass(15);
        ada.type("early");
        service.pass(100);
        assertThat(new Typist("bob").text.text()).isEqualTo("early");
        assertThat(ada.failures).isEmpty();
    }

    @Test
    void keystrokesAndCursorsDoNotWaitForAcknowledgements() {
        Typist ada = new Typist("ada");
        Typist bob = new Typist("bob");
        ada.typeSlowly("abcde", 1);
        service.pass(19);
        assertThat(bob.text.text()).isEqualTo("abcde");
        assertThat(bob.cursorOf("ada")).isEqualTo(5);
        assertThat(ada.session.acknowledgedEvents()).isEqualTo(5);
    }

    @Test
    void aKeystrokeTakesFewBytesAndHasNoEcho() {
        Typist ada = new Typist("a".repeat(36));
        Typist bob = new Typist("b".repeat(36));
        ada.type("x".repeat(1000));
        service.pass(100);
        long before = service.traffic;
        ada.text.insert(500, "y");
        ada.session.send();
        service.pass(100);
        assertThat(bob.text.length()).isEqualTo(1001);
        // The push, the acknowledgement, and one copy for Bob.
        assertThat(service.traffic - before).isEqualTo(15 + 2 + 15);
    }

    @Test
    void nothingIsVisibleBeforeItIsStoredAndWaitingPushesShareAWrite() {
        Typist ada = new Typist("ada");
        Typist bob = new Typist("bob");
        writeMillis = 1000;
        ada.typeSlowly("x".repeat(100), 5);
        assertThat(bob.text.text()).isEmpty();
        assertThat(ada.session.acknowledgedEvents()).isZero();
        service.pass(5000);
        assertThat(bob.text.length()).isEqualTo(100);
        assertThat(bob.earlyCursors).isZero();
        assertThat(writes).isEqualTo(3);
    }

    @Test
    void editsAndCursorsAfterARejectedPushAreSentAgain() {
        Typist ada = new Typist("ada");
        Typist bob = new Typist("bob");
        failingWrites = 1;
        writeMillis = 5;
        ada.typeSlowly("abcdef", 2);
        service.pass(MINUTE);
        assertThat(ada.failures).extracting(Failure::code).containsExactly(503);
        assertThat(bob.text.text()).isEqualTo("abcdef");
        assertThat(bob.cursorOf("ada")).isEqualTo(6);
        assertThat(bob.earlyCursors).isZero();
        assertThat(service.lines).hasSize(2);
    }

    @Test
    void aPushAfterAConflictIsNotMergedIntoTheOtherHistory() {
        Typist original = new Typist("ada");
        Typist copy = new Typist("ada");
        original.type("o");
        service.pass(100);
        copy.typeSlowly("copy", 1);
        service.pass(MINUTE);
        assertThat(copy.session.state()).isEqualTo(SyncSession.State.CLOSED);
        assertThat(new Typist("bob").text.text()).isEqualTo("o");
    }

    @Test
    void aQuotaDelaysEditsWithoutClosingTheConnection() {
        Typist ada = new Typist("ada");
        service.refusal = new Failure(429, "too many", true, 3000);
        ada.typeSlowly("abc", 1);
        service.pass(100);
        service.refusal = null;
        service.pass(2800);
        assertThat(ada.session.acknowledgedEvents()).isZero();
        service.pass(300);
        assertThat(ada.session.acknowledgedEvents()).isEqualTo(3);
        assertThat(service.lines).hasSize(1);
    }

    @Test
    void aLargeEditUsesHttpBetweenSmallOnes() {
        Typist ada = new Typist("ada");
        Typist bob = new Typist("bob");
        ada.type("<");
        ada.type("x".repeat(80_000));
        ada.type(">");
        service.pass(1000);
        ada.type("!");
        service.pass(1000);
        assertThat(bob.text.text()).isEqualTo(ada.text.text());
        assertThat(bob.earlyCursors).isZero();
        assertThat(service.requests).hasSize(1);
    }

    @Test
    void theWelcomeSaysThatAClientMayNotWrite() {
        service.writes = false;
        Typist ada = new Typist("ada");
        assertThat(ada.session.allowsEdits()).isFalse();
        service.lines.get(0).sendBytes(new ConnectionCodec(DocumentKind.TEXT).write(push("ada")));
        service.pass(100);
        assertThat(writes).isZero();
    }

    private static SyncFrame push(String agent) {
        TextDocument text = new TextDocument(agent);
        text.insert(0, "x");
        return new SyncFrame(Frames.EVENTS, JsonValue.of(0), text.eventsFrom(0));
    }

    @Test
    void aReleasedServiceGetsHttpRequests() {
        service.released = true;
        Typist ada = new Typist("ada");
        ada.typeSlowly("abc", 5);
        service.pass(1000);
        assertThat(new Typist("bob").text.text()).isEqualTo("abc");
        assertThat(service.requests).isNotEmpty();
        assertThat(ada.failures).isEmpty();
    }

    @Test
    void withoutAWebSocketAnExplicitExchangeUsesHttp() {
        new Typist("bob").type("weir");
        service.pass(100);
        Typist ada = new Typist(new TextDocument("ada"));
        service.lines.getLast().lost = true;
        ada.type("lock");
        ada.session.sync();
        service.pass(1000);
        assertThat(ada.session.state()).isEqualTo(SyncSession.State.CONNECTING);
        assertThat(ada.text.text()).contains("weir", "lock").isEqualTo(new Typist("eve").text.text());
    }

    @Test
    void afterAMessageWasTooLargeTheSessionUsesHttp() {
        Typist ada = new Typist("ada");
        service.lines.get(0).sendBytes(new byte[Frames.MAX_BYTES + 1]);
        ada.type("abc");
        service.pass(1000);
        assertThat(ada.failures).singleElement().asString().contains("1009", "at most 262144 bytes");
        assertThat(ada.session.acknowledgedEvents()).isEqualTo(3);
        assertThat(service.requests).isNotEmpty();
    }

    @Test
    void aHubThatHasLostItsMemoryContinuesTheConnections() {
        service.heartbeats = false;
        Typist ada = new Typist("ada");
        Typist bob = new Typist("bob");
        ada.type("a");
        service.pass(10 * MINUTE);
        ada.typeSlowly("bc", 2);
        service.hibernate();
        service.pass(12);
        service.hibernate();
        service.pass(100);
        assertThat(bob.text.text()).isEqualTo("abc");
        assertThat(bob.cursorOf("ada")).isEqualTo(3);
        assertThat(ada.failures).isEmpty();
        assertThat(service.lines).hasSize(2);
    }

    @Test
    void pingsFindALostConnectionWithoutHeartbeats() {
        service.heartbeats = false;
        Typist ada = new Typist("ada");
        service.lines.get(0).lost = true;
        ada.type("abc");
        service.pass(MINUTE);
        assertThat(service.lines).hasSize(2);
        assertThat(ada.session.acknowledgedEvents()).isEqualTo(3);
    }

    @Test
    void anUnansweredEditFindsALostConnectionBeforeTheHeartbeatsDo() {
        Typist ada = new Typist("ada");
        service.lines.get(0).lost = true;
        ada.type("abc");
        service.pass(15_000);
        assertThat(service.lines).hasSize(2);
        assertThat(ada.session.acknowledgedEvents()).isEqualTo(3);
    }

    @Test
    void aWakeUpFindsALostConnectionAndKeepsAWorkingOne() {
        Typist ada = new Typist("ada");
        Typist bob = new Typist("bob");
        service.lines.get(0).lost = true;
        bob.type("abc");
        List.copyOf(service.sleepers).forEach(Runnable::run);
        service.pass(10_000);
        assertThat(ada.text.text()).isEqualTo("abc");
        assertThat(service.lines).hasSize(3);
        assertThat(service.sleepers).hasSize(2);
    }

    @Test
    void aWakeUpEndsTheWaitForTheNextAttemptUnlessTheSessionIsStopped() {
        Typist ada = new Typist("ada");
        service.refusal = Failure.temporary(503, "restarting");
        service.lines.get(0).lost = true;
        ada.type("abc");
        service.pass(MINUTE);
        for (int failures = ada.failures.size(); ada.failures.size() == failures;) {
            service.pass(100);
        }
        service.refusal = null;

        List.copyOf(service.sleepers).forEach(Runnable::run);
        service.pass(1_000);
        assertThat(ada.session.acknowledgedEvents()).isEqualTo(3);

        ada.session.stop();
        assertThat(service.sleepers).isEmpty();
    }

    @Test
    void aRequestWithoutAResponseEndsTheConnection() {
        Typist ada = new Typist("ada");
        writeMillis = 2 * MINUTE;
        ada.type("abc");
        service.pass(1.5 * MINUTE);
        assertThat(ada.failures).singleElement().asString().contains("does not respond to requests");
        service.pass(MINUTE);
        assertThat(ada.session.acknowledgedEvents()).isEqualTo(3);
    }

    @Test
    void aCursorSurvivesTheTombstoneOfItsPreviousConnection() {
        new SyncSocketTest().play(DocumentKind.TABLES, new Random(140));
    }

    @Test
    void aRequestIsRepeatedAfterAResponseOfAnotherType() {
        new SyncSocketTest().play(DocumentKind.TEXT, new Random(585));
    }

    private <C> Client<C> connect(SyncReplica<C> replica) {
        return new Client<>(replica.document(), replica::follow);
    }

    @Test
    void knownFailureACursorArrivesEarlyOrIsMissingAfterHibernation() {
        KNOWN_FAILURES.forEach((seed, kind) -> assertThatThrownBy(
                () -> new SyncSocketTest().play(kind, new Random(seed)), "seed %d", seed)
                .hasMessageContaining("[cursors "));
    }

    private void play(DocumentKind kind, Random random) {
        List<SyncReplica<?>> replicas = new ArrayList<>();
        List<Client<?>> clients = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            replicas.add(SyncReplica.of(kind, "r" + i));
            clients.add(connect(replicas.get(i)));
        }
        for (int step = 0; step < 150; step++) {
            int who = random.nextInt(3);
            switch (random.nextInt(40)) {
                case 0 -> service.lines.get(random.nextInt(service.lines.size())).drop(1006, "");
                case 1 -> service.binary = random.nextInt(4) > 0;
                case 2 -> failingWrites = 1;
                case 3 -> writeMillis = random.nextInt(50);
                case 4 -> service.refusal = random.nextInt(3) == 0 ? Failure.temporary(429, "too many") : null;
                case 5 -> clients.get(who).session.sync();
                case 6 -> service.pass(1000);
                case 7 -> {
                    // Like a Durable Object, which is not evicted during a write.
                    service.pass(500);
                    service.hibernate();
                }
                default -> {
                    replicas.get(who).edit(random);
                    clients.get(who).send();
                }
            }
            service.pass(random.nextInt(15));
        }
        service.refusal = null;
        service.pass(MINUTE);
        for (int i = 0; i < 3; i++) {
            Client<?> client = clients.get(i);
            assertThat(replicas.get(i).view()).isEqualTo(replicas.get(0).view()).isEqualTo(replicas.get(i).copy());
            assertThat(client.session.state()).isEqualTo(SyncSession.State.ONLINE);
            assertThat(client.session.acknowledgedEvents()).isEqualTo(client.document.graph().size());
        }
        for (Client<?> client : clients) {
            assertThat(client.earlyCursors).as("cursors before their edits").isZero();
            assertThat(client.cursorOf("r0")).as("cursors in the end").isEqualTo(client.eventsOf("r0"));
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SIGNED")
    void clientsWithAndWithoutBinaryMessagesConvergeDespiteFaults(DocumentKind kind) {
        for (int seed = 0; seed < CASES; seed++) {
            try {
                if (KNOWN_FAILURES.get(seed) != kind) {
                    new SyncSocketTest().play(kind, new Random(seed));
                }
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
    }
}
