package dev.thalweg.server.internal.session;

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
record Member(String clientId, Client client, Peer peer, List<String> declared) {}
