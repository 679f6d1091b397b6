package dev.thalweg.service.internal.webhooks;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.accounts.Database;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Stores what has been reported about local-first documents, as {@link ReportedStates} does. Thread-safe. Blocks. */
final class LocalFirstStates {
    private static final String COLUMNS = "tenant_id, document_id, since, edited, idle";
    private static final String OWN = " WHERE tenant_id = ? AND document_id = ? AND service = ?";

    private final Database database;
    private final String service;

    /**
     * The last events of a document that were reported.
     *
     * @param since distinguishes events from those of a deleted document with the same name
     * @param edited the size of the document, in events, when it was reported as edited
     * @param idle its size when it was reported as idle
     */
    record State(DocumentKey document, long since, int edited, int idle) {}

    /** The events of one document, and its state after them. */
    record Change(State state, List<Event> events) {}

    /** @param service the id that this service has in {@link ReportedStates} */
    LocalFirstStates(Database database, String service) {
        this.database = database;
        this.service = service;
    }

    private static State state(ResultSet row) throws SQLException {
        return new State(new DocumentKey(row.getString(1), row.getString(2)), row.getLong(3), row.getInt(4),
                row.getInt(5));
    }

    /** Takes over a document. Returns its stored state, or stores and returns this one if there is none. */
    State claim(State initial) throws SQLException {
        return database.run(work -> work.list(LocalFirstStates::state,
                "INSERT INTO account_webhook_local_first (service, "
                        + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (tenant_id, document_id)"
                        + " DO UPDATE SET service = excluded.service RETURNING " + COLUMNS,
                service,
                initial.document().tenantId(), initial.document().documentId(), initial.since(), initial.edited(),
                initial.idle())).getFirst();
    }

    /** Stores events and the states after them in one transaction. */
    void report(List<Change> changes, long now) throws SQLException {
        database.write(work -> {
            for (Change change : changes) {
                State state = change.state();
                work.update("UPDATE account_webhook_local_first SET since = ?, edited = ?, idle = ?" + OWN,
                        state.since(),
                        state.edited(), state.idle(), state.document().tenantId(), state.document().documentId(),
                        service);
                for (Event event : change.events()) {
                    WebhookStore.add(work, event, now);
                }
            }
            return changes.size();
        });
    }

    /** Removes the state of a document, unless another service has taken it over. */
    void remove(DocumentKey document) throws SQLException {
        database.run(work -> work.update("DELETE FROM account_webhook_local_first" + OWN, document.tenantId(),
                document.documentId(), service));
    }

    /** Takes over the documents of services that have stopped or failed, and returns their states. */
    List<State> adopt() throws SQLException {
        return database.run(work -> work.list(LocalFirstStates::state,
                "UPDATE account_webhook_local_first SET service = ?"
                        + " WHERE service NOT IN (SELECT id FROM account_webhook_service) AND service <> ? RETURNING "
                        + COLUMNS,
                service, service));
    }
}
