package dev.thalweg.byzantine;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.platform.Outcome;

/**
 * A header with its signature: enough to prove that the author made the entry, without its content.
 *
 * @param header the signed header
 * @param signature the signature of {@link EntryHeader#bytes}, 128 lower-case hexadecimal digits
 */
public record SignedHeader(EntryHeader header, String signature) {
    /**
     * Checks the format of the signature.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public SignedHeader {
        byte[] bytes = Hex.decode(signature);
        if (bytes == null || bytes.length != Verifier.SIGNATURE) {
            throw new IllegalArgumentException(
                    "a signature must be 128 lower-case hexadecimal digits, was " + signature);
        }
    }

    /**
     * Checks the signature.
     *
     * @param outcome receives whether it is the author's
     */
    public void verify(Verifier verifier, Outcome<Boolean> outcome) {
        verifier.verify(header.key(), header.bytes(), EntryHeader.unhex(signature), outcome);
    }
}
