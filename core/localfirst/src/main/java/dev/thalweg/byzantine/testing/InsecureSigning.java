package dev.thalweg.byzantine.testing;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.byzantine.Hashing;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.byzantine.Verifier;
import dev.thalweg.platform.Outcome;
import java.util.Arrays;

/**
 * Fast, deterministic hashes and signatures for tests. <b>Anyone can forge them.</b> Use all three together:
 *
 * <pre>{@code
 * Signer ada = InsecureSigning.signer("ada");
 * var replica = new SignedReplica("plan", ada, InsecureSigning.VERIFIER, InsecureSigning.HASHING,
 *         new SignedTables(SignedReplica.agent(ada)), ByzantineLimits.DEFAULT);
 * }</pre>
 *
 * <p>They cannot be mixed with real ones. Ed25519 rejects these signatures for every key and message, and
 * {@link #VERIFIER} rejects all real keys. No setting of the service selects them.
 */
public final class InsecureSigning {
    /** FNV-1a with 64 bits, in the first eight bytes of a digest whose other bytes are zero. */
    public static final Hashing HASHING = InsecureSigning::fnv1a;

    /** Accepts only the signatures of a {@link #signer}. */
    public static final Verifier VERIFIER = (key, message, signature, outcome) -> outcome
            .succeeded(isTestKey(key) && Arrays.equals(signature, signature(key, message)));

    /** The check for a service that a test embeds. Such a service rejects real entries. */
    public static final EntryCheck CHECK = new EntryCheck(VERIFIER, HASHING, ByzantineLimits.DEFAULT);

    private static final byte[] KEY_END = Utf8.encode("insecure key for testing");
    private static final int HASH_BYTES = 8;
    private static final int DIGEST_BYTES = 32;
    /* The prime is 2^40 + PRIME_LOW. */
    private static final int PRIME_LOW = 0x1b3;

    private InsecureSigning() {}

    /** Returns a signer whose key depends only on a name. It signs synchronously. */
    public static Signer signer(String name) {
        byte[] key = fnv1a(Utf8.encode(name));
        System.arraycopy(KEY_END, 0, key, HASH_BYTES, KEY_END.length);
        return new Signer() {
            @Override
            public byte[] publicKey() {
                return key.clone();
            }

            @Override
            public void sign(byte[] message, Outcome<byte[]> outcome) {
                outcome.succeeded(signature(key, message));
            }
        };
    }

    private static boolean isTestKey(byte[] key) {
        return key.length == Verifier.KEY && Arrays.equals(Arrays.copyOfRange(key, HASH_BYTES, key.length), KEY_END);
    }

    /* The second half exceeds the order of the group, which RFC 8032, section 5.1.7, requires verifiers to reject. */
    private static byte[] signature(byte[] key, byte[] message) {
        byte[] signed = Arrays.copyOf(key, key.length + message.length);
        System.arraycopy(message, 0, signed, key.length, message.length);
        byte[] signature = Arrays.copyOf(fnv1a(signed), Verifier.SIGNATURE);
        Arrays.fill(signature, DIGEST_BYTES, signature.length, (byte) 0xff);
        return signature;
    }

    /* Uses two ints, because arithmetic with long is slow in JavaScript. */
    private static byte[] fnv1a(byte[] message) {
        int high = 0xcbf29ce4;
        int low = 0x84222325;
        for (byte each : message) {
            low ^= each & 0xff;
            int carry = ((low >>> 16) * PRIME_LOW + ((low & 0xffff) * PRIME_LOW >>> 16)) >>> 16;
            high = high * PRIME_LOW + carry + (low << 8);
            low *= PRIME_LOW;
        }
        byte[] digest = new byte[DIGEST_BYTES];
        for (int i = 0; i < 4; i++) {
            digest[i] = (byte) (high >>> (24 - 8 * i));
            digest[4 + i] = (byte) (low >>> (24 - 8 * i));
        }
        return digest;
    }
}
