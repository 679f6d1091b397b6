package dev.thalweg.byzantine;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.byzantine.Alert.Kind;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The checks that need only the entry itself, so that a hub can make them: whether the hashes match and the author has
 * signed. {@link SignedReplica} makes these and all others.
 *
 * @param verifier checks signatures; if it does not respond synchronously, the signature is assumed to be valid
 * @param hashing computes digests
 * @param limits the limits for an entry
 */
public record EntryCheck(Verifier verifier, Hashing hashing, ByzantineLimits limits) {
    /** Checks hashes and sizes but no signatures. */
    public static final EntryCheck FORM = new EntryCheck((key, message, signature, outcome) -> {}, Hashing.CORE,
            ByzantineLimits.DEFAULT);

    /** Returns the first violation of an entry, or null if there is none. */
    public @Nullable Alert refuse(SignedEntry entry) {
        Alert alert = digest(entry, hashing);
        if (alert == null) {
            alert = content(entry, hashing, limits);
        }
        return alert != null || isSigned(entry.signed()) ? alert
                : Alert.of(Kind.INVALID_SIGNATURE, entry, "the author did not sign it");
    }

    /** Returns whether a proof is valid, as far as that is known synchronously. */
    public boolean proves(EquivocationProof proof) {
        return proof.equals(EquivocationProof.of(proof.one(), proof.other(), hashing)) && isSigned(proof.one())
                && isSigned(proof.other());
    }

    private boolean isSigned(SignedHeader signed) {
        Result result = new Result();
        signed.verify(verifier, result);
        return !result.isForged;
    }

    private static final class Result implements Outcome<Boolean> {
        private boolean isForged;

        @Override
        public void succeeded(Boolean valid) {
            isForged = !valid;
        }

        @Override
        public void failed(Failure failure) {
            // The replicas check the signature anyway.
        }
    }

    /** Checks the digest of an entry against its header. */
    static @Nullable Alert digest(SignedEntry entry, Hashing hashing) {
        String digest = entry.header().digest(hashing);
        return digest.equals(entry.digest()) ? null
                : Alert.of(Kind.HASH_MISMATCH, entry, "the actual digest is " + digest);
    }

    /** Checks the size of the content and its digest in the header. */
    static @Nullable Alert content(SignedEntry entry, Hashing hashing, ByzantineLimits limits) {
        String content = CanonicalJson.of(entry.content());
        if (content.length() > limits.maxContent()) {
            return Alert.of(Kind.TOO_LARGE, entry, "the content has " + content.length() + " characters, the limit is "
                    + limits.maxContent());
        }
        String hash = Hex.encode(hashing.sha256(Utf8.encode(content)));
        return hash.equals(entry.header().content()) ? null
                : Alert.of(Kind.HASH_MISMATCH, entry, "the actual digest of the content is " + hash);
    }
}
