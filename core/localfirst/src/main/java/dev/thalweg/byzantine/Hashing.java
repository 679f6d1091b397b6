package dev.thalweg.byzantine;

import dev.thalweg.bytes.internal.Sha256;

/** Computes SHA-256, for example with a faster implementation of the platform. */
@FunctionalInterface
public interface Hashing {
    /** The implementation in pure Java. */
    Hashing CORE = Sha256::digest;

    /** Returns the digest, 32 bytes. */
    byte[] sha256(byte[] message);
}
