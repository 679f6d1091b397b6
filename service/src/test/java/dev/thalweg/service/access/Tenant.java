package dev.thalweg.service.access;

import static dev.thalweg.testkit.async.Futures.get;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.SessionTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.service.internal.accounts.Secrets;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;

/** A new tenant and its users. These have sessions but no passwords, whose hashes would take most of the time. */
final class Tenant {
    private static final AtomicInteger COUNT = new AtomicInteger();

    final String id = "tenant" + COUNT.incrementAndGet();
    /** The path of its routes. */
    final String path = "/api/accounts/tenants/" + id;
    /** The key that signs its tokens. */
    final String key;
    private final Node node;

    /** A user with a session. */
    record User(String id, String session) {}

    Tenant(Node node) throws Exception {
        this.node = node;
        key = node.send("POST", "/api/accounts/tenants", Node.KEY, "{'id':'" + id + "'}").is(201).json().array("keys")
                .strings().get(0);
    }

    /** Adds a user who is no member. */
    User user() throws SQLException {
        String user = "user" + COUNT.incrementAndGet();
        node.tables
                .run(work -> work.update("INSERT INTO account_user (id, name, created) VALUES (?, ?, 1)", user, user));
        return login(user);
    }

    /** Starts another session. Its id is the same as its token. */
    User login(String user) throws SQLException {
        String session = "session" + COUNT.incrementAndGet();
        node.tables.run(work -> work.update("INSERT INTO account_session (hash, id, user_id, client, created, expires)"
                + " VALUES (?, ?, ?, '', 1, ?)", Secrets.hash(session), session, user,
                System.currentTimeMillis() + 86_400_000));
        return new User(user, session);
    }

    /** Adds a member of the tenant. */
    User member(String role) throws SQLException {
        User user = user();
        node.tables
                .run(work -> work.update("INSERT INTO account_member (tenant_id, user_id, role) VALUES (?, ?, ?)", id,
                        user.id(), role));
        return user;
    }

    /** Adds a user who has a role in one document only. */
    User guest(String document, String role) throws Exception {
        User user = user();
        share(Node.KEY, document, user, role).is(200);
        return user;
    }

    Node.Reply share(String session, String document, User user, String role) throws Exception {
        return node.send("PUT", members(document) + "/" + user.id(), session, "{'role':'" + role + "'}");
    }

    /** Returns the path of the members of a document. */
    String members(String document) {
        return path + "/documents/" + document + "/members";
    }

    Node.Reply requestToken(String session, String document) throws Exception {
        return node.send("POST", path + "/token", session, "{'document':'" + document + "'}");
    }

    String token(String session, String document) throws Exception {
        return requestToken(session, document).is(200).string("token");
    }

    /** Creates a service document with one blob, whose content is its id. */
    void create(String session, String document) throws Exception {
        node.send("POST", "/documents/" + id, token(session, ""), "{'id':'" + document + "','summary':{'type':'tree',"
                + "'entries':[{'path':'a','type':'blob','value':{'type':'blob','content':'" + document
                + "','encoding':'utf-8'}}]}}").is(201);
    }

    ThalwegClient client(String session) {
        String url = node.server.address();
        return ThalwegClient.at(ServiceEndpoint.at(url, id), new SessionTokenProvider(url, session));
    }

    /** Creates a local-first text, whose content is its id. */
    void write(String session, String document) throws Exception {
        try (ThalwegClient client = client(session)) {
            SharedDocument<RichText> text = get(client.openText(document));
            text.edit(now -> now.insert(0, document));
            get(text.synced());
        }
    }
}
