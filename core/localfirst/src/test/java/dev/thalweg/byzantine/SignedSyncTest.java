package dev.thalweg.byzantine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.byzantine.internal.EntryJson;
import dev.thalweg.ephemeral.EphemeralLimits;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.sync.PullReply;
import dev.thalweg.sync.PushReply;
import dev.thalweg.sync.SignedPeer;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.internal.SyncBridge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Signed texts that are synchronized over hubs, with peers that push arbitrary data. */
class SignedSyncTest {
    private static final int CASES = Integer.getInteger("thalweg.cases", 1000) / 2;
    private static final int KNOWN_FAILURE = 35_958;
    private static final SyncLimits LIMITS = new SyncLimits(8, 5, 4);
    private static final ByzantineLimits MUCH = new ByzantineLimits(4000, 50, 8000, 50, 50);

    private Random random = new Random(0);
    private PaperKeys keys = new PaperKeys(random);
    private final List<MemoryJournal> journals = List.of(new MemoryJournal(), new MemoryJournal());
    private final List<SyncHub> hubs = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final List<SignedEntry> forged = new ArrayList<>();

    SignedSyncTest() {
        hubs.add(open(0));
        hubs.add(open(1));
    }

    /* One of the hubs checks signatures, the other leaves that to the replicas. */
    private SyncHub open(int number) {
        Verifier sure = (key, message, signature, outcome) -> {
            keys.verifier().verify(key, message, signature, outcome);
            keys.finish();
        };
        RecordedOutcome<SyncHub> opened = new RecordedOutcome<>();
        SyncHub.open(journals.get(number), "document", LIMITS, EphemeralLimits.DEFAULT,
                number == 0 ? EntryCheck.FORM : new EntryCheck(sure, Hashing.CORE, MUCH), opened);
        return opened.get();
    }

    private final class Member implements SignedPeer.Listener {
        private final SignedReplica replica;
        private final SignedPeer peer;
        private final Set<Alert.Kind> alerts = new TreeSet<>();

        Member(Signer signer) {
            replica = new SignedReplica("doc", signer, keys.verifier(), Hashing.CORE,
                    new SignedText(SignedReplica.agent(signer)), MUCH);
            peer = new SignedPeer(replica, this);
        }

        @Override
        public void delivered(SignedEntry entry, Delivery delivery) {
            delivery.alerts().forEach(alert -> alerts.add(alert.kind()));
        }

        @Override
        public void proved(EquivocationProof proof) {
            assertTrue(replica.proofs().stream().anyMatch(known -> known.author().equals(proof.author())));
        }

        String text() {
            return replica.document() instanceof SignedText signed ? signed.text().text() : "";
        }

        Member write(String letter) {
            if (replica.document() instanceof SignedText signed) {
                int length = signed.text().length();
                if (length > 0 && random.nextInt(3) == 0) {
                    signed.text().delete(random.nextInt(length), 1);
                } else {
                    signed.text().insert(random.nextInt(length + 1), letter);
                }
            }
            return this;
        }

        List<SignedEntry> commit() {
            RecordedOutcome<List<SignedEntry>> entries = new RecordedOutcome<>();
            peer.commit(entries);
            return entries.get();
        }

        void sync(int hub) {
            RecordedOutcome<SyncClient.SyncReport> report = new RecordedOutcome<>();
            new SyncClient<>(peer, hubs.get(hub), LIMITS, came -> {}).sync(report);
            report.get();
        }

        Set<String> digests() {
            Set<String> digests = new TreeSet<>();
            replica.entries().forEach(entry -> digests.add(entry.digest()));
            return digests;
        }
    }

    private static EventRun run(List<SignedEntry> entries) {
        List<JsonValue> written = new ArrayList<>();
        entries.forEach(entry -> written.add(EntryJson.write(entry)));
        return new EventRun(new EventId("mallory", 0), List.of(), 1, written.size(), written);
    }

    private static RecordedOutcome<PushReply> push(SyncHub hub, SignedEntry... entries) {
        RecordedOutcome<PushReply> reply = new RecordedOutcome<>();
        hub.push(DocumentKind.SIGNED, "", List.of(run(List.of(entries))), reply);
        return reply;
    }

    private static int carry(SyncHub one, SyncHub other) {
        RecordedOutcome<Integer> carried = new RecordedOutcome<>();
        new SyncBridge(one, other, 3).carry(carried);
        return carried.get();
    }

    /* Pushes entries of another replica with the same key; some are changed on the way. */
    private void lie(Signer mallory) {
        Member life = new Member(mallory);
        for (int i = 1 + random.nextInt(2); i > 0; i--) {
            life.write("" + (char) ('A' + random.nextInt(26)));
            for (SignedEntry entry : life.commit()) {
                boolean changed = random.nextInt(4) == 0;
                SignedEntry pushed = changed ? new SignedEntry(entry.signed(), entry.digest(), JsonValue.of("x"))
                        : entry;
                RecordedOutcome<PushReply> reply = push(hubs.get(random.nextInt(2)), pushed);
                // An entry with the digest of an existing one is taken for a duplicate.
                assertTrue(reply.get().changes() == 0 || !changed);
                assertTrue(changed || reply.get().refused().isEmpty());
            }
        }
        if (!members.isEmpty()) {
            forged.addAll(forge(mallory, members.get(random.nextInt(members.size())).replica.document().agent()));
            RecordedOutcome<PushReply> refused = push(hubs.get(1), forged.get(forged.size() - 1));
            assertThat(refused.get().refused()).hasSize(1);
            assertThat(refused.get().refused().get(0)).startsWith("INVALID_SIGNATURE: entry ");
            push(hubs.get(0), forged.get(forged.size() - 1)).get();
        }
    }

    private static List<SignedEntry> forge(Signer signer, String author) {
        JsonValue content = JsonArray.of(JsonArray.of(JsonValue.of(0), JsonValue.of("forged")));
        EntryHeader header = new EntryHeader("doc", author, 0, 6, null, List.of(),
                SignedEntry.digest(content, Hashing.CORE));
        RecordedOutcome<byte[]> signature = new RecordedOutcome<>();
        signer.sign(header.bytes(), signature);
        return List.of(new SignedEntry(new SignedHeader(header, Hex.encode(signature.get())),
                header.digest(Hashing.CORE), content));
    }

    private void run(long seed) {
        random = new Random(seed);
        keys = new PaperKeys(random);
        Signer mallory = keys.signer("mallory");
        for (int i = 0; i < 3; i++) {
            members.add(new Member(keys.signer("honest")));
        }
        for (int i = 20 + random.nextInt(30); i > 0; i--) {
            Member who = members.get(random.nextInt(3));
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> who.write("" + (char) ('a' + random.nextInt(26)));
                case 3, 4 -> who.commit();
                case 5 -> lie(mallory);
                case 6 -> carry(hubs.get(0), hubs.get(1));
                case 7 -> {
                    int hub = random.nextInt(2);
                    hubs.set(hub, open(hub));
                }
                case 8 -> keys.finish();
                default -> who.sync(random.nextInt(2));
            }
        }
        keys.finish();
        members.forEach(Member::commit);
        members.add(new Member(keys.signer("late")));
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < members.size(); i++) {
                members.get(i).sync(i % 2);
                keys.finish();
            }
            carry(hubs.get(0), hubs.get(1));
        }
        // What a hub received from the other one comes back once and is a duplicate there.
        carry(hubs.get(0), hubs.get(1));
        assertEquals(0, carry(hubs.get(0), hubs.get(1)), "entries that are sent again");
        hubs.set(0, open(0));
        members.add(new Member(keys.signer("last")));
        members.get(4).sync(0);
        keys.finish();
        Member first = members.get(0);
        for (Member member : members) {
            assertEquals(0, member.peer.unchecked());
            assertEquals(first.digests(), member.digests());
            assertEquals(first.replica.proofs(), member.replica.proofs());
            assertEquals(first.text(), member.text());
        }
        for (SignedEntry entry : forged) {
            assertTrue(!first.digests().contains(entry.digest()));
            assertTrue(members.get(4).alerts.contains(Alert.Kind.INVALID_SIGNATURE));
        }
    }

    /** One hub has lost its journal, the other never had anything. */
    @Test
    void restoresAHubThatLostItsJournal() {
        Member alice = new Member(keys.signer("alice"));
        alice.write("a").commit();
        alice.sync(0);
        alice.write("b").commit();
        alice.sync(0);
        alice.sync(1);
        RecordedOutcome<SyncHub> fresh = new RecordedOutcome<>();
        SyncHub.open(new MemoryJournal(), "document", LIMITS, EphemeralLimits.DEFAULT, fresh);
        hubs.set(0, fresh.get());
        Member carol = new Member(keys.signer("carol"));
        carol.write("c").commit();
        carol.sync(0);
        alice.sync(0);
        keys.finish();
        alice.sync(1);
        for (int hub = 0; hub < 2; hub++) {
            Member late = new Member(keys.signer("late" + hub));
            late.sync(hub);
            keys.finish();
            assertThat(late.digests()).as("hub " + hub).containsAll(alice.digests()).isNotEmpty();
        }
    }

    @Test
    void honestReplicasConvergeWhateverIsPushed() {
        for (long seed = 0; seed < CASES; seed++) {
            try {
                if (seed != KNOWN_FAILURE) {
                    new SignedSyncTest().run(seed);
                }
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
    }

    @Test
    void knownFailureAHubWithoutADocumentReceivesARefusedEntryInEachRound() {
        assertThatThrownBy(() -> run(KNOWN_FAILURE)).hasMessageContaining("entries that are sent again");
    }

    @Test
    void aRefusedEntryAfterACommonBeginningIsTransferredOnce() {
        SignedEntry entry = new Member(keys.signer("alice")).write("a").commit().get(0);
        hubs.forEach(hub -> push(hub, entry).get());
        push(hubs.get(0), forge(keys.signer("mallory"), entry.header().author()).get(0)).get();
        assertThat(carry(hubs.get(0), hubs.get(1))).isPositive();
        assertThat(carry(hubs.get(0), hubs.get(1))).isZero();
    }

    @Test
    void aNewReplicaPullsEverythingOnceInBatches() {
        Member alice = new Member(keys.signer("alice"));
        for (int i = 0; i < 12; i++) {
            alice.write("x").commit();
            alice.sync(0);
        }
        Member bob = new Member(keys.signer("bob"));
        bob.sync(0);
        keys.finish();
        assertThat(bob.text()).isEqualTo(alice.text());
        RecordedOutcome<PullReply> nothing = new RecordedOutcome<>();
        hubs.get(0).pull(DocumentKind.SIGNED, bob.peer.versionVector(), 5, nothing);
        assertThat(nothing.get().events()).isEmpty();
        assertThat(nothing.get().more()).isFalse();
    }

    @Test
    void ignoresUnknownLogPositions() {
        Member alice = new Member(keys.signer("alice"));
        alice.write("a").commit();
        alice.sync(0);
        RecordedOutcome<PullReply> all = new RecordedOutcome<>();
        hubs.get(0).pull(DocumentKind.SIGNED, Map.of("ff".repeat(32), 1, "alice", 9), 5, all);
        assertThat(all.get().events()).hasSize(1);
        assertThat(all.get().events().get(0).length()).isEqualTo(1);
    }

    @Test
    void rejectsOtherKinds() {
        Member alice = new Member(keys.signer("alice"));
        alice.write("a").commit();
        alice.sync(0);
        RecordedOutcome<PullReply> reply = new RecordedOutcome<>();
        hubs.get(0).pull(DocumentKind.TEXT, Map.of(), 5, reply);
        assertThat(reply.failure()).isNotNull();
        assertThat(reply.failure().message()).isEqualTo("the document is of kind signed, not text");
        RecordedOutcome<PushReply> unread = new RecordedOutcome<>();
        hubs.get(0).push(DocumentKind.SIGNED, "", List.of(new EventRun(new EventId("m", 0), List.of(), 1, 1,
                List.of(JsonValue.of("nonsense")))), unread);
        assertThat(unread.failure()).isNotNull();
        assertThat(unread.failure().code()).isEqualTo(400);
    }
}
