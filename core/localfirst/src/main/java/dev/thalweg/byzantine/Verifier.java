package dev.thalweg.byzantine;

import dev.thalweg.platform.Outcome;

/** Checks Ed25519 signatures (RFC 8032). */
/*
 * All implementations agree on the signatures of honest authors, but RFC 8032 permits two verification equations, which
 * can differ for specially crafted signatures. The JVM and WebCrypto both have the equation without the cofactor. Check
 * that for a third platform.
 */
@FunctionalInterface
public interface Verifier {
    /** The length of a public key in bytes. */
    int KEY = 32;
    /** The length of a signature in bytes. */
    int SIGNATURE = 64;

    /**
     * Checks the signature of a message.
     *
     * @param publicKey {@value #KEY} bytes; no signature is valid for bytes that are not a key
     * @param message the signed bytes
     * @param signature {@value #SIGNATURE} bytes
     * @param outcome receives whether the signature is valid; fails only if the check could not be made
     */
    void verify(byte[] publicKey, byte[] message, byte[] signature, Outcome<Boolean> outcome);
}
