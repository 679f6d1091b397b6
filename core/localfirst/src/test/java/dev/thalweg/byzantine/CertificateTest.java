package dev.thalweg.byzantine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.byzantine.testing.InsecureSigning;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.sync.internal.PlainTextEditor;
import dev.thalweg.sync.internal.SignedContents;
import dev.thalweg.sync.internal.SigningSuite;
import dev.thalweg.sync.internal.TableEditor;
import dev.thalweg.sync.internal.VerifiedReplica;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Authors who write with another key for each opening. */
class CertificateTest {
    private static final Signer ADA = InsecureSigning.signer("ada");
    private static final String AUTHOR = SignedReplica.agent(ADA);

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final Timers timers = new Timers() {
        @Override
        public double now() {
            return 0;
        }

        @Override
        public Subscription schedule(double delayMillis, Runnable task) {
            tasks.add(task);
            return () -> tasks.remove(task);
        }
    };

    private static Certificate certificate(String opening, String document) {
        List<Certificate> issued = new ArrayList<>();
        Certificate.issue(ADA, agent(opening), document, Outcome.then(Outcome.ignored(), issued::add));
        return issued.get(0);
    }

    private static String agent(String opening) {
        return SignedReplica.agent(InsecureSigning.signer(opening));
    }

    private final class Device {
        final SignedContents<?> contents;
        final VerifiedReplica replica;

        Device(boolean text, String opening, @Nullable Certificate certificate) {
            contents = text ? new SignedContents.OfText(agent(opening)) : new SignedContents.OfTables(agent(opening));
            replica = new VerifiedReplica("plan", new SigningSuite(InsecureSigning.signer(opening),
                    InsecureSigning.VERIFIER, InsecureSigning.HASHING, certificate), contents, timers);
            contents.editor().check = replica::requireEdits;
            contents.editor().edited = replica::edited;
            replica.alerted = alert -> {
                throw new AssertionError(alert);
            };
        }

        Device write(String word) {
            if (contents.editor() instanceof PlainTextEditor text) {
                text.insert(0, word);
            } else {
                ((TableEditor) contents.editor()).upsert("words", word, JsonObject.EMPTY);
            }
            return settle();
        }

        Device receive(Device other) {
            replica.deliver(other.replica.itemsSince(List.of()), Outcome.ignored());
            return settle();
        }

        private Device settle() {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
            return this;
        }
    }

    @Test
    void twoOfflineDevicesOfOneAuthorDoNotEquivocate() {
        for (boolean text : List.of(true, false)) {
            Device desk = new Device(text, "desk", certificate("desk", "plan")).write("weir").write("mill");
            Device phone = new Device(text, "phone", certificate("phone", "plan")).write("ford");
            Device bob = new Device(text, "bob", null).receive(desk).receive(phone);
            assertThat(bob.replica.contents()).contains("weir", "mill", "ford").doesNotContain(AUTHOR)
                    .isEqualTo(desk.receive(phone).replica.contents());
            assertThat(bob.replica.proofs()).isEmpty();
            assertThat(List.of("desk", "phone", "bob")).map(opening -> bob.replica.author(agent(opening)))
                    .containsExactly(AUTHOR, AUTHOR, agent("bob"));
        }
    }

    @Test
    void anOpeningWithoutEditsWritesNothingAndUndoLeavesTheCertificate() {
        Device desk = new Device(true, "desk", certificate("desk", "plan"));
        assertThat(desk.receive(new Device(true, "bob", null).write("a")).replica.size()).isOne();
        assertThat(desk.write("b").contents.editor().undo()).isTrue();
        assertThat(desk.contents.editor().canUndo()).isFalse();
        assertThat(desk.replica.contents()).isEqualTo("a");
    }

    @Test
    void aCertificateForAnotherKeyOrDocumentCountsNeitherNowNorFromTheStore() throws ProtocolException {
        for (Certificate wrong : List.of(certificate("desk", "plan"), certificate("eve", "other"),
                new Certificate(AUTHOR, "no signature"))) {
            Device bob = new Device(false, "bob", null).receive(new Device(false, "eve", wrong).write("forged"))
                    .receive(new Device(false, "desk", certificate("desk", "plan")).write("weir"));
            VerifiedReplica stored = bob.replica.empty();
            stored.merge(bob.replica.encode());
            for (VerifiedReplica replica : List.of(bob.replica, stored)) {
                assertThat(replica.contents()).contains("forged");
                assertThat(replica.author(agent("eve"))).isEqualTo(agent("eve"));
                assertThat(replica.author(agent("desk"))).isEqualTo(AUTHOR);
            }
        }
    }

    @Test
    void aCertificateThatWasStoredUncheckedIsCheckedWhenItArrivesAgain() throws ProtocolException {
        Device desk = new Device(true, "desk", certificate("desk", "plan")).write("weir");
        Device bob = new Device(true, "bob", null);
        bob.replica.merge(Utf8.encode(VerifiedReplica.toJson(desk.replica.itemsSince(List.of())).toJson()));
        assertThat(bob.replica.author(agent("desk"))).isEqualTo(agent("desk"));
        assertThat(bob.receive(desk).replica.author(agent("desk"))).isEqualTo(AUTHOR);
    }
}
