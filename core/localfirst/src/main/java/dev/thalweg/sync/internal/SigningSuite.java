package dev.thalweg.sync.internal;

import dev.thalweg.byzantine.Certificate;
import dev.thalweg.byzantine.Hashing;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.byzantine.Verifier;
import dev.thalweg.platform.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * A key, with the algorithms that belong to it.
 *
 * @param certificate of the author for whom the key writes, or null if it is its own author
 */
public record SigningSuite(Signer signer, Verifier verifier, Hashing hashing, @Nullable Certificate certificate) {
    /** Creates the suite of a key that is its own author. */
    public SigningSuite(Signer signer, Verifier verifier, Hashing hashing) {
        this(signer, verifier, hashing, null);
    }

    /** Returns the public key in hexadecimal digits. */
    public String agent() {
        return SignedReplica.agent(signer);
    }

    /** Returns the public key of the author in hexadecimal digits. */
    public String author() {
        return certificate == null ? agent() : certificate.author();
    }

    /** Returns the suite of a new key that writes one document for this one. */
    public void delegate(Signer next, String document, Outcome<SigningSuite> outcome) {
        Certificate.issue(signer, SignedReplica.agent(next), document, Outcome.then(outcome,
                issued -> outcome.succeeded(new SigningSuite(next, verifier, hashing, issued))));
    }
}
