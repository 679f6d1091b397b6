package dev.thalweg.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.byzantine.testing.InsecureSigning;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.internal.ConnectionCodec;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.SimulatedPeers.Peer;
import dev.thalweg.sync.internal.Frames;
import dev.thalweg.sync.internal.ListReplica;
import dev.thalweg.sync.internal.PeerTopology;
import dev.thalweg.sync.internal.PlainTextEditor;
import dev.thalweg.sync.internal.SignedContents;
import dev.thalweg.sync.internal.SigningSuite;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.sync.internal.TableEditor;
import dev.thalweg.sync.internal.TableReplica;
import dev.thalweg.sync.internal.TextReplica;
import dev.thalweg.sync.internal.VerifiedReplica;
import dev.thalweg.sync.internal.peers.PeerConnection;
import dev.thalweg.sync.internal.peers.PeerNetwork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerSessionTest {
    private static final int SEEDS = Integer.getInteger("thalweg.peerSeeds", 4);

    private SimulatedPeers network = new SimulatedPeers(1);
    private final Map<Peer, PlainTextEditor> signed = new HashMap<>();
    private int names;

    private List<Peer> texts(int count) {
        for (int i = 0; i < count; i++) {
            text(true);
        }
        network.pass(8_000);
        return network.peers;
    }

    private Peer text(boolean writes) {
        return network.add(new TextReplica("agent" + names++), writes);
    }

    private Peer signed(Signer signer) {
        SigningSuite suite = new SigningSuite(signer, (key, message, signature, outcome) -> network.timers.schedule(1,
                () -> InsecureSigning.VERIFIER.verify(key, message, signature, outcome)), InsecureSigning.HASHING);
        SignedContents.OfText contents = new SignedContents.OfText(suite.author());
        VerifiedReplica replica = new VerifiedReplica("d", suite, contents, network.timers);
        Peer peer = network.add(replica, true);
        replica.added = peer.link::send;
        contents.editor().edited = replica::edited;
        signed.put(peer, contents.editor());
        return peer;
    }

    private void type(Peer peer, String text) {
        if (peer.replica instanceof TextReplica replica) {
            replica.text().insert(0, text);
        } else if (peer.replica instanceof ListReplica replica) {
            replica.document().insert(0, List.of(JsonValue.of(text)));
        } else if (peer.replica instanceof TableReplica replica) {
            new TableEditor(replica.document()).upsert("t", text, JsonObject.of("v", JsonValue.of(1)));
        } else {
            signed.get(peer).insert(0, text);
        }
        peer.link.send();
    }

    private static void assertSame(List<Peer> peers, String... parts) {
        String first = peers.getFirst().replica.contents();
        assertThat(first).contains(parts);
        assertThat(peers).allSatisfy(peer -> assertThat(peer.replica.contents()).isEqualTo(first));
    }

    private static byte[] part(int type, JsonValue head, DocumentKind kind, List<EventRun> runs) {
        byte[] frame = new ConnectionCodec(kind).write(new SyncFrame(type, head, runs));
        byte[] part = new byte[frame.length + 1];
        System.arraycopy(frame, 0, part, 1, frame.length);
        return part;
    }

    @ParameterizedTest
    @EnumSource(PeerTopology.class)
    void peersOfAllKindsConvergeAfterRandomFaults(PeerTopology topology) {
        for (int i = 0; i < SEEDS; i++) {
            int seed = i * 3 + topology.ordinal();
            try {
                run(seed, topology);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private void run(int seed, PeerTopology topology) {
        network = new SimulatedPeers(seed);
        network.topology = topology;
        network.direct = seed % 5 != 4;
        Random random = network.random;
        Supplier<Peer> join = () -> switch (seed % 4) {
            case 0 -> text(true);
            case 1 -> network.add(new ListReplica("agent" + names++), true);
            case 2 -> network.add(new TableReplica("agent" + names++), true);
            default -> signed(InsecureSigning.signer("key" + names++));
        };
        Map<Peer, List<String>> typed = new HashMap<>();
        for (int step = 0; step < 80; step++) {
            Peer peer = network.peers.size() < 7 ? join.get() : network.peers.get(random.nextInt(7));
            switch (random.nextInt(24)) {
                case 0 -> peer.vanish();
                case 1, 2 -> peer.move(random.nextInt(2));
                case 3 -> peer.dropRelay();
                case 4 -> network.stopRelay();
                case 5, 6 -> network.relayRuns = true;
                case 7 -> network.hibernate();
                case 8 -> peer.link.stop();
                case 9, 10 -> peer.link.set("cursors", "shared", JsonValue.of(step));
                default -> {
                    String word = "<" + step + ">";
                    type(peer, word);
                    typed.computeIfAbsent(peer, absent -> new ArrayList<>()).add(word);
                }
            }
            network.pass(random.nextInt(8) == 0 ? random.nextInt(20_000) : random.nextInt(30));
        }
        network.relayRuns = true;
        List<RecordedOutcome<SyncClient.SyncReport>> synced = new ArrayList<>();
        for (Peer peer : network.peers) {
            peer.move(0);
            peer.link.start();
            peer.link.set("names", peer.id, JsonValue.of(true));
            synced.add(new RecordedOutcome<>());
            peer.link.whenSynced(synced.getLast());
        }
        network.pass(60_000);
        assertSame(network.peers, network.peers.stream().flatMap(peer -> typed.getOrDefault(peer, List.of()).stream())
                .toArray(String[]::new));
        synced.forEach(outcome -> assertThat(outcome.get()).isNotNull());
        assertThat(network.peers).allSatisfy(peer -> {
            assertThat(peer.failures).isEmpty();
            assertThat(peer.link.state()).isEqualTo(SyncSession.State.ONLINE);
            assertThat(peer.link.acknowledgedEvents()).isEqualTo(peer.replica.size());
            assertThat(peer.presence.getAll("names").keySet())
                    .containsExactlyInAnyOrderElementsOf(network.peers.stream().map(each -> each.id).toList());
        });
        assertThat(network.peers.stream().map(peer -> peer.presence.get("cursors", "shared"))
                .map(entry -> entry == null ? "" : entry.value().toJson()).distinct()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"10, mesh, 9, 9", "13, star, 12, 25", "26, gossip, 6, 156"})
    void theNumberOfPeersSelectsATopologyInWhichPushesReachAll(int count, String topology, int mostNeighbors,
            int mostPushes) {
        List<Peer> peers = texts(count);
        network.pass(8_000);
        assertThat(peers.getLast().link.describe().get("topology")).isEqualTo(JsonValue.of(topology));
        assertThat(peers.stream().mapToInt(peer -> peer.neighbors().size()).max()).hasValue(mostNeighbors);
        network.pushes = 0;
        type(peers.getLast(), "weir");
        network.pass(300);
        assertSame(peers, "weir");
        assertThat(network.pushes).isBetween(count - 1, mostPushes);
    }

    @ParameterizedTest
    @EnumSource(PeerTopology.class)
    void peersContinueWithoutTheRelayAndTheCentre(PeerTopology topology) {
        network.topology = topology;
        List<Peer> peers = texts(10);
        peers.forEach(peer -> peer.link.set("names", peer.id, JsonValue.of(1)));
        network.stopRelay();
        network.pass(60_000);
        Collections.min(peers, Comparator.comparing(peer -> peer.id)).vanish();
        peers.forEach(peer -> type(peer, peer.id));
        network.pass(7_000);
        assertSame(peers, peers.stream().map(peer -> peer.id).toArray(String[]::new));
        assertThat(peers).allSatisfy(peer -> {
            assertThat(peer.link.state()).isEqualTo(SyncSession.State.ONLINE);
            assertThat(peer.presence.getAll("names")).hasSize(9);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void largeEventsAreSplitAndALatePeerOpensWithThem(boolean direct) {
        network.direct = direct;
        Peer first = network.add(new ListReplica("first"), true);
        for (int i = 0; i < 3; i++) {
            type(first, Integer.toString(i).repeat(300_000));
        }
        network.pass(1_000);
        Peer late = network.add(new ListReplica("late"), true);
        for (int i = 0; i < 1_000 && !late.opened; i++) {
            network.pass(10);
        }
        assertThat(late.replica.size()).isEqualTo(3);
        assertThat(late.neighbors().getFirst().toJson()).contains("\"direct\":" + direct);
        type(late, "x".repeat(200_000));
        network.pass(1_000);
        assertThat(first.replica.contents().equals(late.replica.contents())).isTrue();
    }

    @Test
    void editsAreSyncedOnlyWhenAnotherEditorHasThem() {
        Peer first = texts(1).getFirst();
        assertThat(first.opened).isTrue();
        type(first, "weir");
        RecordedOutcome<SyncClient.SyncReport> synced = new RecordedOutcome<>();
        first.link.whenSynced(synced);
        Peer viewer = text(false);
        network.pass(5_000);
        assertThat(viewer.replica.contents()).isEqualTo("weir");
        assertThat(synced.isDone()).isFalse();
        text(true);
        network.pass(2_000);
        assertThat(synced.get()).isNotNull();
    }

    @Test
    void editsOfAViewerAreIgnoredButItsPresenceIsNot() {
        Peer editor = texts(2).getFirst();
        Peer viewer = text(false);
        viewer.cheats = true;
        network.pass(8_000);
        type(viewer, "forbidden");
        viewer.link.set("names", "viewer", JsonValue.of(1));
        type(editor, "weir");
        network.pass(8_000);
        assertThat(viewer.replica.contents()).contains("weir", "forbidden");
        assertThat(editor.replica.contents()).isEqualTo("weir");
        assertThat(editor.presence.getAll("names")).containsKey("viewer");
    }

    @Test
    void aPeerThatTheRelayNoLongerAcceptsIsDisconnected() {
        List<Peer> peers = texts(3);
        peers.getLast().refused = true;
        peers.getLast().dropRelay();
        network.pass(PeerNetwork.UNLISTED_LIMIT + 2_000);
        type(peers.getFirst(), "secret");
        network.pass(5_000);
        assertSame(peers.subList(0, 2), "secret");
        assertThat(peers.getLast().replica.contents()).isEmpty();
    }

    @Test
    void presenceCanBeRemovedByOthersAndHasALimit() {
        List<Peer> peers = texts(2);
        peers.getFirst().link.set("n", "k", JsonValue.of(1));
        network.pass(100);
        peers.getLast().link.remove("n", "k");
        network.pass(100);
        assertThat(peers.getFirst().presence.getAll("n")).isEmpty();
        assertThatThrownBy(() -> peers.getFirst().link.set("n", "k", JsonValue.of("x".repeat(70_000))))
                .hasMessageContaining("65536 characters");
    }

    @Test
    void aPeerThatSendsInvalidDataIsDisconnectedAndTheOthersContinue() throws ProtocolException {
        List<byte[]> invalid = new ArrayList<>(
                List.of(new byte[0], new byte[] {7, 1}, new byte[] {1, 1}, new byte[] {0, 1},
                        part(Frames.EVENTS, JsonNull.NULL, DocumentKind.TEXT,
                                List.of(new EventRun(new EventId("x", 0), List.of(),
                                        1, 1,
                                        List.of(JsonValue.parse("{\"type\":\"delete\",\"pos\":50,\"len\":1}")))))));
        for (int type : new int[] {Frames.PULL, Frames.STORED, PeerConnection.HAVE, PeerConnection.ANSWER,
            PeerConnection.NOTICE}) {
            invalid.add(part(type, JsonValue.of(99), DocumentKind.TEXT, List.of()));
        }
        for (byte[] part : invalid) {
            network = new SimulatedPeers(2);
            List<Peer> peers = texts(3);
            peers.getLast().inject(part);
            network.pass(20_000);
            type(peers.getFirst(), "weir");
            network.pass(100);
            assertSame(peers.subList(0, 2), "weir");
            assertThat(peers.getFirst().failures).singleElement().asString().contains(peers.getLast().id);
            assertThat(peers.getLast().neighbors()).isEmpty();
        }
    }

    @Test
    void damagedMessagesNeverThrowOrSeparateTheOtherPeers() throws ProtocolException {
        TextDocument other = new TextDocument("other");
        other.insert(0, "lock");
        List<byte[]> valid = List.of(part(Frames.EVENTS, JsonNull.NULL, DocumentKind.TEXT, other.eventsFrom(0)),
                part(Frames.PULL, SyncJson.pull(DocumentKind.TEXT, Map.of("agent0", 1), 5), DocumentKind.TEXT,
                        List.of()),
                part(PeerConnection.HAVE, JsonValue.parse("{\"heads\":{\"a\":1},\"size\":1,\"answers\":0,\"asks\":1}"),
                        DocumentKind.TEXT, List.of()),
                part(PeerConnection.NOTICE, JsonValue.parse("{\"peer\":\"p\",\"topic\":\"presence\",\"version\":9,"
                        + "\"body\":[{\"ns\":\"n\",\"key\":\"k\",\"clock\":0,\"value\":1}]}"), DocumentKind.TEXT,
                        List.of()));
        for (int seed = 0; seed < 20 * SEEDS; seed++) {
            network = new SimulatedPeers(seed);
            List<Peer> peers = texts(3);
            byte[] part = valid.get(seed % valid.size()).clone();
            part[network.random.nextInt(part.length)] ^= (byte) (1 << network.random.nextInt(8));
            peers.getLast().inject(part);
            network.pass(100);
            type(peers.getFirst(), "weir");
            network.pass(4_000);
            assertThat(peers.get(1).replica.contents()).as("seed " + seed).contains("weir");
        }
    }

    @Test
    void aForgedEntryIsRejectedAndItsSenderDisconnected() {
        Signer victim = InsecureSigning.signer("ada");
        Peer ada = signed(victim);
        Peer grace = signed(InsecureSigning.signer("grace"));
        Peer forger = signed(new Signer() {
            @Override
            public byte[] publicKey() {
                return victim.publicKey();
            }

            @Override
            public void sign(byte[] message, Outcome<byte[]> outcome) {
                InsecureSigning.signer("forger").sign(message, outcome);
            }
        });
        network.pass(3_000);
        type(forger, "forged");
        network.pass(3_000);
        type(ada, "weir");
        network.pass(3_000);
        assertThat(List.of(ada, grace)).allSatisfy(peer -> {
            assertThat(peer.replica.contents()).isEqualTo("weir");
            assertThat(peer.failures).singleElement().asString().contains(forger.id, "signature");
        });
    }

    @ParameterizedTest
    @EnumSource(PeerTopology.class)
    void equivocationIsReportedToAllPeers(PeerTopology topology) {
        network.topology = topology;
        Peer one = signed(InsecureSigning.signer("twice"));
        Peer other = signed(InsecureSigning.signer("twice"));
        for (int i = 0; i < 5; i++) {
            signed(InsecureSigning.signer("key" + i));
        }
        network.pass(3_000);
        type(one, "left");
        type(other, "right");
        network.pass(5_000);
        signed(InsecureSigning.signer("late"));
        network.pass(5_000);
        assertSame(network.peers, "left", "right");
        assertThat(network.peers).allSatisfy(peer -> assertThat(((VerifiedReplica) peer.replica).proofs())
                .extracting(EquivocationProof::author).containsExactly(one.replica.agent()));
    }
}
