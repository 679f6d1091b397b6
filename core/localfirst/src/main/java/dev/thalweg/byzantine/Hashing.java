package dev.thalweg.byzantine;

import dev.thalweg.bytes.internal.Sha256;

/** Computes SHA-256, for example with a faster implementation of the platform. */
/*
 * An entry needs its hash as its name before the document can change, so hashing is synchronous. WebCrypto is not, so
 * core computes SHA-256 itself in browsers. Headers have a few hundred bytes, and signatures dominate the cost.
 */
@FunctionalInterface
public interface Hashing {
    /** The implementation in pure Java. */
    Hashing CORE = Sha256::digest;

    /** Returns the digest, 32 bytes. */
    byte[] sha256(byte[] message);
}
