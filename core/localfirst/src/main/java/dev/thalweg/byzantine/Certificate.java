package dev.thalweg.byzantine;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The statement of an author that another key writes a document for them. An author who uses a new key whenever they open the
 * document cannot equivocate by accident. The certificate is part of that key's first entry, so both keys have signed it.
 *
 * @param author    the author's public key in hexadecimal digits
 * @param signature the author's signature, in hexadecimal digits
 */
public record Certificate(String author, String signature) {
    /* Differs from that of entries in its first character, so that no signature is valid for both. */
    private static final String TAG = "certificate of thalweg 1\n";

    /**
     * Creates a certificate.
     *
     * @param agent    the other key in hexadecimal digits
     * @param document the name of the document
     */
    public static void issue(Signer author, String agent, String document, Outcome<Certificate> outcome) {
        author.sign(message(agent, document), Outcome.then(outcome,
                signature -> outcome.succeeded(new Certificate(SignedReplica.agent(author), Hex.encode(signature)))));
    }

    private static byte[] message(String agent, String document) {
        return Utf8.encode(TAG + agent + JsonValue.of(document).toJson());
    }

    /** Returns whether signed bytes are those of a certificate, and not of an entry. */
    public static boolean isMessage(byte[] message) {
        return message[0] == TAG.charAt(0);
    }

    /** Checks that it is for the author and document of an entry. */
    void verify(EntryHeader header, Verifier verifier, Outcome<Boolean> outcome) {
        byte[] key = Hex.decode(author);
        byte[] signed = Hex.decode(signature);
        if (key == null || key.length != Verifier.KEY || signed == null || signed.length != Verifier.SIGNATURE) {
            outcome.succeeded(false);
        } else {
            verifier.verify(key, message(header.author(), header.document()), signed, outcome);
        }
    }

    /** Returns the certificate as it is stored in an entry. */
    public JsonValue toJson() {
        return JsonArray.of(JsonValue.of(author), JsonValue.of(signature));
    }

    /** Returns null if the JSON is no certificate. Its entry is valid nevertheless, as it is for earlier releases. */
    public static @Nullable Certificate read(@Nullable JsonValue json) {
        return json instanceof JsonArray both && both.size() == 2 && both.get(0) instanceof JsonString author
                && both.get(1) instanceof JsonString signature ? new Certificate(author.value(), signature.value())
                        : null;
    }
}
