package dev.thalweg.server.internal.session;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.storage.DocumentKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks the owner of a document to lock or unlock it.
 *
 * @param id differs for each request, because a cluster may deliver one twice
 * @param checked the sequence number after which there must be no edit, or {@link #ANY}
 * @param except the parts that the lock exempts
 */
/*
 * It travels as the claims of a request to connect, which reaches the owner on any node. No token can have these claims,
 * because they do not permit reading. The owner responds by refusing the connection with one of the codes below, or with
 * its usual ones.
 */
public record LockRequest(String id, boolean lock, int checked, List<String> except) {
    /** Locks the document whatever its edits. */
    public static final int ANY = Integer.MAX_VALUE;
    /** The change is stored. The message is the sequence number of the lock, or the last one after unlocking. */
    public static final int DONE = 200;
    /** There is a later edit. The message is its sequence number. */
    public static final int EDITED = 409;
    /** The owner has loaded the document after {@link #checked}, so the log must be checked further. */
    public static final int UNCHECKED = 412;
    private static final List<String> SCOPES = List.of("service:lock");
    /* An owner of an earlier release, which would lock all parts, does not take these for a request. */
    private static final List<String> SCOPES_WITH_PARTS = List.of("service:lock-except");

    /** Returns the claims that stand for this request. */
    public TokenClaims claims(DocumentKey document) {
        return new TokenClaims(document.documentId(), document.tenantId(),
                except.isEmpty() ? SCOPES : SCOPES_WITH_PARTS, JsonObject.builder().put("id", id).put("lock", lock)
                        .put("checked", checked).put("except", JsonArray.ofStrings(except)).build(),
                0, 1);
    }

    /** Returns the request that claims stand for, or null if they are those of a client. */
    public static @Nullable LockRequest of(TokenClaims claims) {
        if (!claims.scopes().equals(SCOPES) && !claims.scopes().equals(SCOPES_WITH_PARTS)) {
            return null;
        }
        JsonObject json = claims.user();
        try {
            return new LockRequest(json.string("id"), json.optionalBool("lock", true), json.integer("checked", 0, ANY),
                    json.optionalArray("except").strings());
        } catch (ProtocolException e) {
            throw new IllegalArgumentException("not a request for a lock: " + json, e);
        }
    }
}
