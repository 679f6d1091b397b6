package dev.thalweg.server.session;

import dev.thalweg.protocol.Client;

/**
 * A connection that a document has accepted.
 *
 * @param clientId its id, which is new for every connection
 * @param client the user with the granted mode and scopes
 * @param peer sends to the client
 * @param rebases whether it has declared that its edits follow the copies of removed content
 */
record Member(String clientId, Client client, Peer peer, boolean rebases) {}
