package dev.thalweg.byzantine;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.CanonicalJson;

/**
 * Consecutive events of one author, signed: the unit of replication of a {@link SignedReplica}.
 *
 * @param signed the signed header
 * @param digest the id of the entry; receivers verify it
 * @param content the operations, in the format of the {@link SignedDocument}
 */
public record SignedEntry(SignedHeader signed, String digest, JsonValue content) implements SignedItem {
    /** Returns the header. */
    public EntryHeader header() {
        return signed.header();
    }

    /** Returns the digest of content for a header. Equal content has equal digests. */
    static String digest(JsonValue content, Hashing hashing) {
        return Hex.encode(hashing.sha256(Utf8.encode(CanonicalJson.of(content))));
    }
}
