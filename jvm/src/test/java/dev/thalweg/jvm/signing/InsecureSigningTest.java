package dev.thalweg.jvm.signing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.byzantine.Alert;
import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.Delivery;
import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.byzantine.Hashing;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.SignedText;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.byzantine.Verifier;
import dev.thalweg.byzantine.testing.InsecureSigning;
import dev.thalweg.platform.Outcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The hash and the signatures for tests work with each other, and never with real ones. */
class InsecureSigningTest {
    private static SignedReplica replica(Signer signer, Verifier verifier, Hashing hashing) {
        return new SignedReplica("plan", signer, verifier, hashing, new SignedText(SignedReplica.agent(signer)),
                ByzantineLimits.DEFAULT);
    }

    private static SignedEntry entry(Signer signer, Hashing hashing) {
        SignedReplica replica = replica(signer, InsecureSigning.VERIFIER, hashing);
        ((SignedText) replica.document()).text().insert(0, "Pay");
        replica.commit(Outcome.ignored());
        return replica.entries().get(0);
    }

    private static List<Alert.Kind> alerts(SignedEntry entry, Verifier verifier, Hashing hashing) {
        List<Delivery> results = new ArrayList<>();
        replica(InsecureSigning.signer("reader"), verifier, hashing).deliver(entry,
                Outcome.then(Outcome.ignored(), results::add));
        return results.get(0).alerts().stream().map(Alert::kind).toList();
    }

    @Test
    void theHashIsFnv1a() {
        Random random = new Random(1);
        for (int length = 0; length < 300; length++) {
            byte[] message = new byte[length];
            random.nextBytes(message);
            long hash = 0xcbf29ce484222325L;
            for (byte each : message) {
                hash = (hash ^ (each & 0xff)) * 0x100000001b3L;
            }
            assertThat(InsecureSigning.HASHING.sha256(message))
                    .isEqualTo(ByteBuffer.allocate(32).putLong(hash).array());
        }
    }

    @Test
    void testReplicasAcceptOnlyTheSignatureOfTheAuthor() {
        Signer ada = InsecureSigning.signer("ada");
        SignedEntry entry = entry(ada, InsecureSigning.HASHING);
        assertThat(alerts(entry, InsecureSigning.VERIFIER, InsecureSigning.HASHING)).isEmpty();
        assertThat(InsecureSigning.CHECK.refuse(entry)).isNull();
        SignedEntry forged = entry(new Signer() {
            @Override
            public byte[] publicKey() {
                return ada.publicKey();
            }

            @Override
            public void sign(byte[] message, Outcome<byte[]> outcome) {
                InsecureSigning.signer("eve").sign(message, outcome);
            }
        }, InsecureSigning.HASHING);
        assertThat(alerts(forged, InsecureSigning.VERIFIER, InsecureSigning.HASHING))
                .containsExactly(Alert.Kind.INVALID_SIGNATURE);
    }

    @Test
    void noPartWorksWithRealOnes() {
        for (int i = 0; i < 20; i++) {
            SignedEntry entry = entry(InsecureSigning.signer("author " + i), Hashing.CORE);
            assertThat(alerts(entry, JvmSignatures.VERIFIER, Hashing.CORE))
                    .containsExactly(Alert.Kind.INVALID_SIGNATURE);
        }
        SignedEntry hashed = entry(JvmSigner.generate(), InsecureSigning.HASHING);
        assertThat(alerts(hashed, JvmSignatures.VERIFIER, Hashing.CORE)).containsExactly(Alert.Kind.HASH_MISMATCH);
        assertThat(EntryCheck.FORM.refuse(hashed)).isNotNull();
        assertThat(alerts(entry(JvmSigner.generate(), Hashing.CORE), InsecureSigning.VERIFIER, Hashing.CORE))
                .containsExactly(Alert.Kind.INVALID_SIGNATURE);
    }
}
