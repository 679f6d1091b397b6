package dev.thalweg.stub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.byzantine.Alert;
import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.Delivery;
import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedItem;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.SignedText;
import dev.thalweg.byzantine.internal.EntryJson;
import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.signing.JvmSignatures;
import dev.thalweg.jvm.signing.JvmSigner;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.PushReply;
import dev.thalweg.sync.SignedPeer;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.sync.internal.HttpSyncTransport;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients edit a signed text through a service in another process, with real keys. */
@Tag("slow")
class SignedServiceTest {
    private static final InsecureTokens TOKENS = new InsecureTokens("12345",
            JsonObject.builder().put("id", "u").put("name", "u").build());

    @TempDir
    Path data;

    private static String token() {
        return TOKENS.sign("tinylicious", "signed", System.currentTimeMillis());
    }

    /** A client with a key. */
    private static final class Writer
            implements AutoCloseable, SignedPeer.Listener, SyncSession.Listener<List<SignedItem>> {
        private final JvmPlatform machine = new JvmPlatform();
        private final SignedReplica replica;
        private final SignedPeer peer;
        private final SyncSession<List<SignedItem>> session;
        private final List<Alert> alerts = new CopyOnWriteArrayList<>();
        private final List<EquivocationProof> proofs = new CopyOnWriteArrayList<>();

        Writer(String base, JvmSigner signer) {
            String agent = SignedReplica.agent(signer);
            replica = new SignedReplica("doc", signer, JvmSignatures.VERIFIER, JvmSignatures.HASHING,
                    new SignedText(agent), ByzantineLimits.DEFAULT);
            peer = new SignedPeer(replica, this);
            session = new SyncSession<>(machine.platform(), base, SignedServiceTest::token, peer,
                    new EphemeralStore(agent), SyncLimits.DEFAULT, this);
            var unused = machine.run(session::start);
        }

        void write(String text) throws Exception {
            machine.run(() -> {
                if (replica.document() instanceof SignedText signed) {
                    signed.text().insert(signed.text().length(), text);
                }
                peer.commit(Outcome.ignored());
                session.send();
            }).get(60, TimeUnit.SECONDS);
        }

        String text() throws Exception {
            return machine.call(() -> replica.document() instanceof SignedText signed ? signed.text().text() : "")
                    .get(60, TimeUnit.SECONDS);
        }

        void reads(String text) {
            await().atMost(Duration.ofSeconds(40)).pollInterval(Duration.ofMillis(50)).until(() -> text().equals(text));
        }

        @Override
        public void delivered(SignedEntry entry, Delivery delivery) {
            alerts.addAll(delivery.alerts());
        }

        @Override
        public void proved(EquivocationProof proof) {
            proofs.add(proof);
        }

        @Override
        public void changed(List<SignedItem> items) {}

        @Override
        public void present(List<EphemeralChange> changes) {}

        @Override
        public void synced() {}

        @Override
        public void failed(Failure failure) {}

        @Override
        public void close() {
            machine.close();
        }
    }

    private static PushReply push(JvmPlatform machine, String base, SignedEntry entry) throws Exception {
        CompletableFuture<PushReply> reply = new CompletableFuture<>();
        EventRun run = new EventRun(new EventId("mallory", 0), List.of(), 1, 1, List.of(EntryJson.write(entry)));
        machine.run(() -> new HttpSyncTransport(machine.platform().http(), base, SignedServiceTest::token)
                .push(DocumentKind.SIGNED, "", List.of(run), new Outcome<>() {
                    @Override
                    public void succeeded(PushReply answer) {
                        reply.complete(answer);
                    }

                    @Override
                    public void failed(Failure failure) {
                        reply.completeExceptionally(new AssertionError(failure.toString()));
                    }
                })).get(60, TimeUnit.SECONDS);
        return reply.get(60, TimeUnit.SECONDS);
    }

    @Test
    void writersConvergeAndEquivocationIsDetected() throws Exception {
        int port = ChildProcess.freePort();
        String base = "http://127.0.0.1:" + port;
        ServerProcess first = ServerProcess.start(port, data);
        JvmSigner twice = JvmSigner.generate();
        try (Writer alice = new Writer(base, JvmSigner.generate());
                Writer bob = new Writer(base, JvmSigner.generate());
                JvmPlatform mallory = new JvmPlatform()) {
            alice.write("Down the river. ");
            bob.reads("Down the river. ");
            bob.write("Up the hill. ");
            alice.reads("Down the river. Up the hill. ");

            // The service rejects a modified entry and reports the failed check.
            SignedEntry genuine = alice.machine.call(() -> alice.replica.entries().get(0)).get(60, TimeUnit.SECONDS);
            SignedEntry changed = new SignedEntry(genuine.signed(), "0".repeat(64), JsonValue.of("x"));
            assertThat(push(mallory, base, changed).refused()).hasSize(1)
                    .allMatch(why -> why.startsWith("HASH_MISMATCH: entry 0000"));

            first.process().kill();
            try (ServerProcess again = ServerProcess.start(port, data);
                    Writer one = new Writer(base, twice);
                    Writer carol = new Writer(base, JvmSigner.generate())) {
                assertThat(again.address()).startsWith(base);
                carol.reads("Down the river. Up the hill. ");
                one.reads("Down the river. Up the hill. ");
                one.write("One. ");
                carol.reads("Down the river. Up the hill. One. ");

                // A second replica with the same key, which has received nothing, writes a conflicting entry.
                SignedReplica other = new SignedReplica("doc", twice, JvmSignatures.VERIFIER, JvmSignatures.HASHING,
                        new SignedText(SignedReplica.agent(twice)), ByzantineLimits.DEFAULT);
                if (other.document() instanceof SignedText signed) {
                    signed.text().insert(0, "Two. ");
                }
                CompletableFuture<List<SignedEntry>> entries = new CompletableFuture<>();
                other.commit(new Outcome<>() {
                    @Override
                    public void succeeded(List<SignedEntry> made) {
                        entries.complete(made);
                    }

                    @Override
                    public void failed(Failure failure) {
                        entries.completeExceptionally(new AssertionError(failure.toString()));
                    }
                });
                assertThat(push(mallory, base, entries.get().get(0)).refused()).isEmpty();
                for (Writer each : List.of(alice, bob, carol)) {
                    await().atMost(Duration.ofSeconds(40)).until(() -> !each.proofs.isEmpty());
                    assertThat(each.proofs.get(0).author()).isEqualTo(SignedReplica.agent(twice));
                }
                assertThat(alice.text()).contains("One. ").contains("Two. ").isEqualTo(bob.text())
                        .isEqualTo(carol.text());
            }
        } finally {
            first.close();
        }
    }
}
