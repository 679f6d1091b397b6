package dev.thalweg.sync.internal;

import dev.thalweg.byzantine.Hashing;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.byzantine.Verifier;

/** A key, with the algorithms that belong to it. */
public record SigningSuite(Signer signer, Verifier verifier, Hashing hashing) {
    /** Returns the public key in hexadecimal digits. */
    public String author() {
        return SignedReplica.agent(signer);
    }
}
