package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.journals.SqlJournal;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.service.internal.accounts.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/** A service with both kinds of documents and accounts in one database, and a client that edits. */
final class HostedService implements AutoCloseable {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));
    private static final int SECONDS = 120;

    final PostgresDatabase database;
    private final Database accounts;
    private final ThalwegServer server;
    private final ThalwegClient client;
    private final SharedDocument<SharedCounter> counter;
    private final SharedDocument<RichText> text;
    private QueuedJournal journal;
    private int users;

    HostedService(PostgresSettings settings) throws Exception {
        database = PostgresDatabase.open(settings);
        accounts = Database.open(database.pool());
        SqlJournal streams = SqlJournal.postgresql(database.pool());
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)),
                new PostgresStore(database), outcomes -> journal = new QueuedJournal(streams, outcomes));
        client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"));
        counter = client.open("votes", TYPE).get(SECONDS, TimeUnit.SECONDS);
        text = client.openText("notes").get(SECONDS, TimeUnit.SECONDS);
    }

    /** Edits both documents. */
    void edit() {
        counter.edit(edited -> edited.increment(1));
        text.edit(edited -> edited.insert(0, "€"));
    }

    /** Waits until the edits are stored. */
    void synced() throws Exception {
        counter.synced().get(SECONDS, TimeUnit.SECONDS);
        text.synced().get(SECONDS, TimeUnit.SECONDS);
    }

    /** Locks the rows of all documents in a transaction that never continues, and checks that edits are still stored. */
    void assertOutlastsTransactionOf(PostgresDatabase failed) throws Exception {
        Connection silent = failed.connect();
        silent.setAutoCommit(false);
        assertThat(TestDatabase.query(silent, "SHOW lock_timeout")).isEqualTo("20s");
        assertThat(TestDatabase.query(silent, "SELECT id FROM document FOR UPDATE")).isNotNull();
        edit();
        synced();
        assertThatThrownBy(silent::commit).isInstanceOf(SQLException.class);
    }

    /** Adds a user, without a second attempt. */
    void addUser() throws SQLException {
        accounts.run(transaction -> transaction
                .update("INSERT INTO account_user (id, name, created) VALUES (?, 'Ada', 1)", "user" + users++));
    }

    /** Checks with a new service that a database has a number of edits. */
    static void assertStored(PostgresSettings settings, int edits) throws Exception {
        try (HostedService service = new HostedService(settings)) {
            service.synced();
            await().atMost(SECONDS, TimeUnit.SECONDS).untilAsserted(() -> {
                assertThat(service.counter.<Long>read(SharedCounter::value)).isEqualTo(edits);
                assertThat(service.text.<String>read(RichText::text)).isEqualTo("€".repeat(edits));
            });
        }
    }

    @Override
    public void close() throws Exception {
        client.close();
        server.close();
        journal.close();
        database.close();
    }
}
