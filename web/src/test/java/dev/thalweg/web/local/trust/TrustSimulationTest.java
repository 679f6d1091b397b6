package dev.thalweg.web.local.trust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.byzantine.Verifier;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.web.local.trust.Verdict.End;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TrustSimulationTest {
    /* Signs with a hash of a secret and the message. The verifier knows all secrets and responds asynchronously. */
    private static final class Paper implements KeyProvider {
        private final Map<String, byte[]> secrets = new HashMap<>();
        private final ArrayDeque<Runnable> late = new ArrayDeque<>();
        private int made;

        private static byte[] signature(byte[] secret, byte[] message) {
            byte[] once = Sha256.hmac(secret, message);
            byte[] all = Arrays.copyOf(once, Verifier.SIGNATURE);
            System.arraycopy(once, 0, all, once.length, once.length);
            return all;
        }

        @Override
        public void make(Outcome<Signer> outcome) {
            byte[] secret = Sha256.digest(Utf8.encode("secret " + ++made));
            byte[] key = Sha256.digest(secret);
            secrets.put(Hex.encode(key), secret);
            late.add(() -> outcome.succeeded(new Signer() {
                @Override
                public byte[] publicKey() {
                    return key;
                }

                @Override
                public void sign(byte[] message, Outcome<byte[]> signed) {
                    late.add(() -> signed.succeeded(signature(secret, message)));
                }
            }));
        }

        @Override
        public Verifier verifier() {
            return (key, message, signature, outcome) -> late.add(() -> {
                byte[] secret = secrets.get(Hex.encode(key));
                outcome.succeeded(secret != null && Arrays.equals(signature(secret, message), signature));
            });
        }

        void settle() {
            for (Runnable next = late.poll(); next != null; next = late.poll()) {
                next.run();
            }
        }
    }

    private final Paper keys = new Paper();
    private final TrustSimulation simulation = simulation();

    private TrustSimulation simulation() {
        List<TrustSimulation> made = new ArrayList<>();
        TrustSimulation.make(keys, () -> {}, made::add, why -> {
            throw new AssertionError(why);
        });
        keys.settle();
        return made.get(0);
    }

    private void act(Attack attack) {
        simulation.act(attack);
        keys.settle();
        assertThat(simulation.isIdle()).isTrue();
        assertThat(simulation.trouble()).isEmpty();
        assertThat(simulation.isAlike()).as("%s", attack).isTrue();
    }

    private Verdict last() {
        return simulation.verdicts().get(0);
    }

    private void refused(Attack attack, Check check, String detail, String... replicas) {
        act(attack);
        assertThat(last().label()).isEqualTo(attack.label());
        assertThat(last().end()).isEqualTo(End.REFUSED);
        assertThat(last().check()).isEqualTo(check);
        assertThat(last().detail()).contains(detail);
        assertThat(last().replicas()).containsExactly(replicas);
    }

    @Test
    void startsWithAnEntryOfEachPeer() {
        assertThat(simulation.isIdle()).isTrue();
        assertThat(simulation.isAlike()).isTrue();
        assertThat(simulation.verdicts()).isEmpty();
        assertThat(simulation.text(1)).isEqualTo("a1 b1 c1 m1 ");
        assertThat(simulation.replica(2).entries()).hasSize(4);
        simulation.write(1);
        keys.settle();
        assertThat(simulation.text(0)).isEqualTo("a1 b1 c1 m1 b2 ");
    }

    @Test
    void forgeriesFailTheExpectedCheck() {
        refused(Attack.CHANGE, Check.CONTENT, "the actual digest of the content is", "C");
        assertThat(simulation.text(2)).as("the true one came, too").contains("a2 ");
        refused(Attack.REHASH, Check.SIGNATURE, "not the author's", "C");
        refused(Attack.IMPERSONATE, Check.SIGNATURE, "not the author's", "A", "B", "C");
        refused(Attack.BORROW, Check.BINDING, "it continues at event", "A", "B", "C");
        refused(Attack.TRANSPLANT, Check.DOCUMENT, "another levee log", "A", "B", "C");
        refused(Attack.NONSENSE, Check.SENSE, "", "A", "B", "C");
        refused(Attack.NONSENSE, Check.SIZE, "refused before", "A", "B", "C");
        assertThat(simulation.text(0)).isEqualTo("a1 b1 c1 m1 a2 a3 ");
        assertThat(simulation.replica(0).proofs()).isEmpty();
    }

    @Test
    void allReplicasDetectEquivocation() {
        act(Attack.EQUIVOCATE);
        assertThat(last().end()).isEqualTo(End.FOUND_OUT);
        assertThat(last().replicas()).containsExactlyInAnyOrder("A", "B", "C");
        assertThat(simulation.text(2)).contains("m2 ").contains("m2? ");
        for (int i = 0; i < TrustSimulation.HONEST; i++) {
            assertThat(simulation.replica(i).proofs()).hasSize(1);
        }
        // She can still write, and equivocate again.
        act(Attack.WRITE);
        assertThat(simulation.text(0)).contains("m3 ");
        act(Attack.EQUIVOCATE);
        assertThat(simulation.replica(1).proofs()).hasSize(1);
    }

    @Test
    void newReplicaAcceptsAProof() {
        act(Attack.EQUIVOCATE);
        String proof = TrustSimulation.json(simulation.replica(0).proofs().get(0)).toJson();
        assertThat(verify(proof)).isEqualTo("true Mallory signed two entries from event 3 on.");
        assertThat(verify(proof.replace("\"first\":3", "\"first\":4"))).startsWith("false A new replica rejects it");
        assertThat(verify("{}")).startsWith("false This is not a proof");
        assertThat(verify("nothing")).startsWith("false This is not a proof");
    }

    private String verify(String json) {
        List<String> told = new ArrayList<>();
        simulation.verify(json,
                (believed, said) -> told.add(believed + " " + said.substring(said.indexOf("Mallory signed") < 0
                        ? 0 : said.indexOf("Mallory signed"))));
        keys.settle();
        return told.get(0);
    }

    @Test
    void ignoresDuplicates() {
        String before = simulation.digest(0);
        act(Attack.REPLAY);
        assertThat(last().end()).isEqualTo(End.KNOWN);
        assertThat(last().count()).isEqualTo(9);
        assertThat(simulation.digest(0)).isEqualTo(before);
    }

    @Test
    void entriesWithMissingDependenciesWait() {
        for (int i = 1; i <= 4; i++) {
            act(Attack.WITHHOLD);
            assertThat(last().end()).isEqualTo(End.WAITS);
            assertThat(simulation.waiting(0)).hasSize(i);
        }
        refused(Attack.WITHHOLD, Check.CAUSES, "the limits are 4", "A", "B", "C");
        assertThat(simulation.text(0)).isEqualTo("a1 b1 c1 m1 ");
        assertThat(simulation.withheld()).isEqualTo(1);
        act(Attack.RELEASE);
        assertThat(simulation.text(0)).isEqualTo("a1 b1 c1 m1 m2 m3 m4 m5 m6 m7 ");
        assertThat(simulation.waiting(0)).isEmpty();
        assertThat(simulation.withheld()).isZero();
    }

    @Test
    void floodExhaustsOnlyItsAuthorsBuffer() {
        act(Attack.FLOOD);
        assertThat(simulation.verdicts()).extracting(Verdict::check).containsExactly(Check.CAUSES, null, Check.SIZE);
        assertThat(simulation.verdicts()).extracting(Verdict::count).containsExactly(3 * 7, 3 * 4, 3);
        simulation.write(0);
        act(Attack.WRITE);
        assertThat(simulation.text(2)).isEqualTo("a1 b1 c1 m1 a2 m2 ");
        refused(Attack.WITHHOLD, Check.CAUSES, "4 entries of this peer", "A", "B", "C");
    }

    /** Performs random attacks while honest peers write. */
    @Test
    void honestReplicasConvergeUnderRandomAttacks() {
        Random random = new Random(7);
        for (int i = 0; i < 150; i++) {
            simulation.act(Attack.values()[random.nextInt(Attack.values().length)]);
            if (random.nextBoolean()) {
                simulation.write(random.nextInt(TrustSimulation.HONEST));
            }
            keys.settle();
            assertThat(simulation.isAlike()).as("after act %s", i).isTrue();
            assertThat(simulation.trouble()).isEmpty();
        }
        for (int i = 0; i < TrustSimulation.HONEST; i++) {
            assertThat(simulation.text(2)).contains("c1 ").doesNotContain("mine").doesNotContain("changed");
            assertThat(simulation.replica(i).proofs()).hasSize(1);
            assertThat(simulation.name(simulation.replica(i).proofs().get(0).author())).isEqualTo("Mallory");
        }
    }

    @Test
    void reportsMissingKeySupport() {
        List<String> said = new ArrayList<>();
        TrustSimulation.make(new KeyProvider() {
            @Override
            public void make(Outcome<Signer> outcome) {
                outcome.failed(Failure.permanent(0, "there is no WebCrypto here"));
            }

            @Override
            public Verifier verifier() {
                return keys.verifier();
            }
        }, () -> {}, made -> said.add("made"), said::add);
        assertThat(said).containsOnly("there is no WebCrypto here");
    }
}
