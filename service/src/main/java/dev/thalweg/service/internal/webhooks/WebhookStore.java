package dev.thalweg.service.internal.webhooks;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.accounts.Database.Transaction;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Webhooks and their deliveries in SQLite or PostgreSQL. Thread-safe. Blocks. */
final class WebhookStore {
    /* A negative time marks a tenant of the configuration. */
    private static final String EXISTS = "COALESCE(t.deleted, -1) < 0";
    private static final String WITH_DETAILS = " FROM account_webhook w"
            + " LEFT JOIN account_webhook_details d ON d.webhook_id = w.id";
    private static final String WEBHOOKS = "SELECT w.id, w.tenant_id, w.url, w.events, w.secret, w.former_secret,"
            + " w.former_expires, w.created, w.failing, w.disabled, d.local_first, d.users" + WITH_DETAILS
            + " JOIN account_tenant t ON t.id = w.tenant_id WHERE " + EXISTS;
    private static final String DELIVERY = "webhook_id, event_id, type, payload, created, attempts, next_attempt,"
            + " finished, status, error";

    private final Database database;

    WebhookStore(Database database) {
        this.database = database;
    }

    private static Webhook webhook(ResultSet row) throws SQLException {
        try {
            return new Webhook(row.getString(1), row.getString(2), row.getString(3),
                    EventType.read(List.of(row.getString(4).split(" "))), row.getString(5), row.getString(6),
                    row.getLong(7), row.getLong(8), row.getLong(9), row.getString(10),
                    new Webhook.Details(row.getInt(11) != 0, row.getInt(12) != 0));
        } catch (ProtocolException e) {
            throw new SQLException("the database contains an unknown event; a later version has written it", e);
        }
    }

    private static Delivery delivery(ResultSet row) throws SQLException {
        return new Delivery(row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getLong(5),
                row.getInt(6), row.getLong(7), row.getLong(8), row.getInt(9), row.getString(10));
    }

    private static String labels(Set<EventType> events) {
        return events.stream().sorted().map(type -> type.label() + " ").collect(Collectors.joining());
    }

    // ---- webhooks

    /**
     * Returns the tenants with webhooks that are switched on.
     *
     * @param localFirst whether only those count that receive events about local-first documents
     */
    Set<String> tenants(boolean localFirst) throws SQLException {
        return new HashSet<>(database.run(work -> work.list(row -> row.getString(1), "SELECT DISTINCT w.tenant_id"
                + WITH_DETAILS + " JOIN account_tenant t ON t.id = w.tenant_id"
                + " WHERE " + EXISTS + " AND w.disabled IS NULL AND COALESCE(d.local_first, 0) >= ?",
                localFirst ? 1 : 0)));
    }

    /** Returns the webhooks of a tenant, the oldest first. */
    List<Webhook> webhooks(String tenantId) throws SQLException {
        return database.run(work -> work.list(WebhookStore::webhook, WEBHOOKS
                + " AND w.tenant_id = ? ORDER BY w.created, w.id", tenantId));
    }

    /** Returns a webhook, or null if it or its tenant was deleted. */
    @Nullable
    Webhook webhook(String id) throws SQLException {
        return database.run(work -> work.first(WebhookStore::webhook, WEBHOOKS + " AND w.id = ?", id));
    }

    void add(Webhook webhook) throws SQLException {
        database.write(work -> work.update("INSERT INTO account_webhook (id, tenant_id, url, events, secret, created)"
                + " VALUES (?, ?, ?, ?, ?, ?)", webhook.id(), webhook.tenantId(), webhook.url(),
                labels(webhook.events()), webhook.secret(), webhook.created())
                + set(work, webhook.id(), webhook.details()));
    }

    private static int set(Transaction work, String id, Webhook.Details details) throws SQLException {
        return work.update("INSERT INTO account_webhook_details (webhook_id, local_first, users)"
                + " SELECT id, ?, ? FROM account_webhook WHERE id = ?"
                + " ON CONFLICT (webhook_id) DO UPDATE SET local_first = excluded.local_first, users = excluded.users",
                details.localFirst() ? 1 : 0, details.users() ? 1 : 0, id);
    }

    /** Changes the URL and events, and switches the webhook on or, with a reason, off. */
    void change(String id, String url, Set<EventType> events, Webhook.Details details, @Nullable String disabled)
            throws SQLException {
        database.write(
                work -> work.update("UPDATE account_webhook SET url = ?, events = ?, disabled = ?, failing = NULL"
                        + " WHERE id = ?", url, labels(events), disabled, id) + set(work, id, details));
    }

    /** Replaces the secret, which remains valid for some time. */
    void rotate(String id, String secret, long formerExpires) throws SQLException {
        database.run(work -> work.update("UPDATE account_webhook SET former_secret = secret, former_expires = ?,"
                + " secret = ? WHERE id = ?", formerExpires, secret, id));
    }

    void remove(String id) throws SQLException {
        database.run(work -> work.update("DELETE FROM account_webhook WHERE id = ?", id));
    }

    // ---- deliveries

    /** Adds deliveries of an event to the webhooks that select it, unless they have them already. */
    static void add(Transaction work, Event event, long now) throws SQLException {
        work.update("INSERT INTO account_webhook_delivery (webhook_id, event_id, type, payload, created, attempts,"
                + " next_attempt) SELECT id, ?, ?, CASE d.users WHEN 1 THEN ? ELSE ? END, ?, 0, ?" + WITH_DETAILS
                + " WHERE tenant_id = ? AND disabled IS NULL AND events LIKE ? AND COALESCE(d.local_first, 0) >= ?"
                + " ON CONFLICT DO NOTHING",
                event.id(), event.type().label(), event.payload(true), event.payload(false), now, now, event.tenantId(),
                "%" + event.type().label() + " %", event.localFirst() ? 1 : 0);
    }

    /** Adds a delivery for one webhook. */
    void add(Delivery delivery) throws SQLException {
        database.run(work -> work.update("INSERT INTO account_webhook_delivery (webhook_id, event_id, type, payload,"
                + " created, attempts, next_attempt) VALUES (?, ?, ?, ?, ?, 0, ?)", delivery.webhookId(),
                delivery.eventId(), delivery.type(), delivery.payload(), delivery.created(), delivery.nextAttempt()));
    }

    /**
     * Returns deliveries of a webhook, the latest first.
     *
     * @param before returns only those created before
     * @param after the id of an event, or null; also returns those created at that very time that follow it
     * @param failed returns only those whose last attempt failed
     */
    List<Delivery> deliveries(String webhookId, long before, @Nullable String after, boolean failed, int limit)
            throws SQLException {
        return database.run(work -> work.list(WebhookStore::delivery, "SELECT " + DELIVERY
                + " FROM account_webhook_delivery WHERE webhook_id = ? AND created <= ?"
                + " AND (created < ? OR event_id > CAST(? AS TEXT))" + (failed ? " AND error IS NOT NULL" : "")
                + " ORDER BY created DESC, event_id LIMIT ?", webhookId, before, before, after, limit));
    }

    /** Sends a delivery again, however often it was sent before. Returns false if it does not exist. */
    boolean repeat(String webhookId, String eventId, long now) throws SQLException {
        return database.run(work -> work.update("UPDATE account_webhook_delivery SET created = ?, next_attempt = ?,"
                + " attempts = 0, finished = NULL WHERE webhook_id = ? AND event_id = ?", now, now, webhookId,
                eventId)) > 0;
    }

    /** Returns the number of deliveries that are neither complete nor failed. */
    long waiting() throws SQLException {
        return database.run(work -> work.list(row -> row.getLong(1),
                "SELECT count(*) FROM account_webhook_delivery WHERE next_attempt IS NOT NULL")).get(0);
    }

    /**
     * Returns deliveries that are due, and postpones them, so that no other service sends them at the same time. If this
     * service fails, another one sends them then.
     *
     * @param busy webhooks to skip
     * @param until the next attempt unless the result is stored before
     */
    List<Delivery> claim(long now, long until, Collection<String> busy, int limit) throws SQLException {
        String skipped = busy.isEmpty() ? "" : " AND webhook_id NOT IN ("
                + busy.stream().map(id -> "?").collect(Collectors.joining(", ")) + ")";
        Object[] values = new Object[busy.size() + 3];
        int count = 0;
        values[count++] = now;
        for (String id : busy) {
            values[count++] = id;
        }
        values[count++] = limit;
        values[count] = until;
        return database.write(work -> work.list(WebhookStore::delivery, "WITH due AS MATERIALIZED (SELECT webhook_id,"
                + " event_id FROM account_webhook_delivery WHERE next_attempt <= ?" + skipped
                + " ORDER BY next_attempt LIMIT ?" + (database.exclusive() ? "" : " FOR UPDATE SKIP LOCKED")
                + ") UPDATE account_webhook_delivery SET next_attempt = ?, attempts = attempts + 1"
                + " WHERE (webhook_id, event_id) IN (SELECT webhook_id, event_id FROM due) RETURNING " + DELIVERY,
                values));
    }

    /** Records a successful attempt. */
    void succeeded(Delivery delivery, int status, long now) throws SQLException {
        database.write(work -> work.update("UPDATE account_webhook_delivery SET next_attempt = NULL, finished = ?,"
                + " status = ?, error = NULL WHERE webhook_id = ? AND event_id = ?", now, status, delivery.webhookId(),
                delivery.eventId())
                + work.update("UPDATE account_webhook SET failing = NULL WHERE id = ? AND failing IS NOT NULL",
                        delivery.webhookId()));
    }

    /**
     * Records a failed attempt.
     *
     * @param status of the response, or 0
     * @param next time of the next attempt, or 0 for none
     */
    void failed(Delivery delivery, int status, String error, long now, long next) throws SQLException {
        database.write(work -> work.update("UPDATE account_webhook_delivery SET next_attempt = ?, finished = ?,"
                + " status = ?, error = ? WHERE webhook_id = ? AND event_id = ?", next == 0 ? null : next,
                next == 0 ? now : null, status == 0 ? null : status, error, delivery.webhookId(), delivery.eventId())
                + work.update("UPDATE account_webhook SET failing = ? WHERE id = ? AND failing IS NULL", now,
                        delivery.webhookId()));
    }

    /** Switches a webhook off, and gives up its waiting deliveries. */
    void disable(String id, String reason, long now) throws SQLException {
        database.write(work -> work.update("UPDATE account_webhook SET disabled = ? WHERE id = ?", reason, id)
                + work.update("UPDATE account_webhook_delivery SET next_attempt = NULL, finished = ?,"
                        + " error = COALESCE(error, ?) WHERE webhook_id = ? AND next_attempt IS NOT NULL", now,
                        "The webhook was switched off", id));
    }

    /** Removes deliveries that were completed or failed before, and webhooks of deleted tenants. */
    void clean(long before) throws SQLException {
        database.write(work -> work.update("DELETE FROM account_webhook_delivery WHERE finished < ?", before)
                + work.update("DELETE FROM account_webhook WHERE tenant_id IN"
                        + " (SELECT id FROM account_tenant WHERE deleted >= 0)"));
    }
}
