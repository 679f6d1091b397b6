package dev.thalweg.service.internal.webhooks;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.accounts.Database;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * Stores the {@link ReportedState} of documents. Each belongs to one service, which reports the next event. Thread-safe.
 * Blocks.
 */
final class ReportedStates {
    private static final String COLUMNS = "tenant_id, document_id, creating, created, edited, idle, summary";

    private final Database database;
    private final String service;

    /** @param service id of this service, new for each start */
    ReportedStates(Database database, String service) {
        this.database = database;
        this.service = service;
    }

    /**
     * The events of one document, and its state after they are stored.
     *
     * @param state to be stored
     */
    record Change(ReportedState state, List<Event> events) {
        Change {
            events = List.copyOf(events);
        }
    }

    private static ReportedState state(ResultSet row) throws SQLException {
        return new ReportedState(new DocumentKey(row.getString(1), row.getString(2)), row.getInt(3) != 0,
                row.getLong(4), row.getInt(5), row.getInt(6), row.getString(7));
    }

    /** Takes over a document. Returns its stored state, or stores and returns this one if there is none. */
    ReportedState claim(ReportedState initial) throws SQLException {
        DocumentKey document = initial.document();
        return database.run(work -> work.list(ReportedStates::state, "INSERT INTO account_webhook_document"
                + " (service, " + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (tenant_id, document_id)"
                + " DO UPDATE SET service = excluded.service RETURNING " + COLUMNS, service, document.tenantId(),
                document.documentId(), initial.creating() ? 1 : 0, initial.created(), initial.edited(), initial.idle(),
                initial.summary())).get(0);
    }

    /** Stores events and the states after them in one transaction. */
    void report(List<Change> changes, long now) throws SQLException {
        database.write(work -> {
            for (Change change : changes) {
                ReportedState state = change.state();
                work.update("UPDATE account_webhook_document SET creating = ?, created = ?, edited = ?, idle = ?,"
                        + " summary = ? WHERE tenant_id = ? AND document_id = ?", state.creating() ? 1 : 0,
                        state.created(), state.edited(), state.idle(), state.summary(), state.document().tenantId(),
                        state.document().documentId());
                for (Event event : change.events()) {
                    WebhookStore.add(work, event, now);
                }
            }
            return changes.size();
        });
    }

    /** Removes the state of a document, unless another service has taken it over. */
    void remove(DocumentKey document) throws SQLException {
        database.run(work -> work.update("DELETE FROM account_webhook_document WHERE tenant_id = ? AND document_id = ?"
                + " AND service = ?", document.tenantId(), document.documentId(), service));
    }

    /**
     * Tells other services that this one is running.
     *
     * @param before services that were seen before this time have failed
     * @return whether the other services assumed that this one had failed, or did not know it yet
     */
    boolean alive(long now, long before) throws SQLException {
        return database.write(work -> {
            int known = work.update("UPDATE account_webhook_service SET seen = ? WHERE id = ?", now, service);
            if (known == 0) {
                work.update("INSERT INTO account_webhook_service (id, seen) VALUES (?, ?)", service, now);
            }
            work.update("DELETE FROM account_webhook_service WHERE seen < ?", before);
            return known == 0;
        });
    }

    /** Takes over documents of services that have stopped or failed, and returns their states. */
    List<ReportedState> adopt(int limit) throws SQLException {
        return database.run(work -> work.list(ReportedStates::state, "UPDATE account_webhook_document SET service = ?"
                + " WHERE (tenant_id, document_id) IN (SELECT tenant_id, document_id FROM account_webhook_document"
                + " WHERE service NOT IN (SELECT id FROM account_webhook_service) LIMIT ?)"
                + " AND service NOT IN (SELECT id FROM account_webhook_service) RETURNING " + COLUMNS, service,
                limit));
    }

    /** Leaves all documents to other services, or to the next start. */
    void stop() throws SQLException {
        database.run(work -> work.update("DELETE FROM account_webhook_service WHERE id = ?", service));
    }
}
