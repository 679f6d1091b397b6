package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.format.Rebasing;
import dev.thalweg.protocol.Client;
import java.util.List;

/**
 * A connection that a document has accepted.
 *
 * @param clientId its id, which is new for every connection
 * @param client the user with the granted mode and scopes
 * @param peer sends to the client
 * @param declared the scopes that it has stated when it connected, which tell what it can do with a deferred edit
 */
record Member(String clientId, Client client, Peer peer, List<String> declared) {
    /** Returns whether its edits follow the copies of removed content. */
    boolean rebases() {
        return declared.contains(Rebasing.SCOPE);
    }

    /** Returns whether it returns the edits that would destroy what their author has not seen. */
    boolean returnsLateEdits() {
        return declared.contains(Rebasing.RETURNS_LATE);
    }
}
