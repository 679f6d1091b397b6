package dev.thalweg.service.internal.webhooks;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.accounts.Database.Transaction;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final String OF_DELIVERY = " WHERE webhook_id = ? AND event_id = ?";
    private static final String SWITCHED_OFF = "The webhook was switched off";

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

    private static Attempt attempt(ResultSet row) throws SQLException {
        return new Attempt(row.getString(1), row.getInt(2), row.getLong(3), row.getString(4), row.getInt(5),
                row.getString(6));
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

    /**
     * Changes the URL and events, and switches the webhook on or, with a reason, off. It stops failing if it gets another
     * URL or was off before.
     */
    void change(String id, String url, Set<EventType> events, Webhook.Details details, @Nullable String disabled)
            throws SQLException {
        database.write(work -> work.update("UPDATE account_webhook SET failing = CASE WHEN url = ?"
                + (disabled == null ? " AND disabled IS NULL" : "") + " THEN failing END, url = ?, events = ?,"
                + " disabled = ? WHERE id = ?", url, url, labels(events), disabled, id) + set(work, id, details));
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

    /** Returns the attempts of some deliveries by the ids of their events, the earliest first. */
    Map<String, List<Attempt>> attempts(String webhookId, List<String> eventIds) throws SQLException {
        if (eventIds.isEmpty()) {
            return Map.of();
        }
        return database.run(work -> work.list(WebhookStore::attempt, "SELECT event_id, number, started, url, status,"
                + " error FROM account_webhook_attempt WHERE webhook_id = ? AND event_id IN (?"
                + ", ?".repeat(eventIds.size() - 1) + ") ORDER BY started, number",
                Stream.concat(Stream.of(webhookId), eventIds.stream()).toArray())).stream()
                .collect(Collectors.groupingBy(Attempt::eventId));
    }

    /** Sends a delivery again, however often it was sent before. Returns false if it does not exist. */
    boolean repeat(String webhookId, String eventId, long now) throws SQLException {
        return database.write(work -> work.update("UPDATE account_webhook_delivery SET next_attempt = ?,"
                + " finished = NULL" + OF_DELIVERY, now, webhookId, eventId)
                + work.update("INSERT INTO account_webhook_repetition (webhook_id, event_id, requested, attempts)"
                        + " SELECT webhook_id, event_id, ?, attempts FROM account_webhook_delivery" + OF_DELIVERY
                        + " ON CONFLICT (webhook_id, event_id) DO UPDATE SET requested = excluded.requested,"
                        + " attempts = excluded.attempts", now, webhookId, eventId)) > 0;
    }

    /**
     * When a delivery was added, or last requested again.
     *
     * @param attempts how often it was sent before
     */
    record Start(long time, int attempts) {}

    Start start(Delivery delivery) throws SQLException {
        return database.run(work -> start(work, delivery));
    }

    private static Start start(Transaction work, Delivery delivery) throws SQLException {
        Start repeated = work.first(row -> new Start(row.getLong(1), row.getInt(2)), "SELECT requested, attempts"
                + " FROM account_webhook_repetition" + OF_DELIVERY, delivery.webhookId(), delivery.eventId());
        // A stored repetition is outdated if 0.1.0 has made a later one, which moved the creation and reset the attempts.
        return repeated == null || repeated.time() < delivery.created() ? new Start(delivery.created(), 0) : repeated;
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

    /* Also locks the delivery, so that no request to repeat it comes between this and what follows. */
    private static void add(Transaction work, Delivery claimed, Attempt attempt) throws SQLException {
        if (work.update("UPDATE account_webhook_delivery SET attempts = attempts" + OF_DELIVERY, claimed.webhookId(),
                claimed.eventId()) > 0) {
            work.update("INSERT INTO account_webhook_attempt (webhook_id, event_id, number, started, url, status,"
                    + " error) VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING", claimed.webhookId(),
                    claimed.eventId(), attempt.number(), attempt.started(), attempt.url(), attempt.status(),
                    attempt.error());
        }
    }

    /** Records a successful attempt. It completes the delivery, unless that was requested again meanwhile. */
    void succeeded(Delivery claimed, Attempt attempt, long now) throws SQLException {
        database.write(work -> {
            add(work, claimed, attempt);
            if (start(work, claimed).attempts() < attempt.number()) {
                work.update("UPDATE account_webhook_delivery SET next_attempt = NULL, finished = ?, status = ?,"
                        + " error = NULL" + OF_DELIVERY, now, attempt.status(), claimed.webhookId(), claimed.eventId());
            }
            return work.update("UPDATE account_webhook SET failing = NULL WHERE id = ? AND url = ?"
                    + " AND failing IS NOT NULL", claimed.webhookId(), attempt.url());
        });
    }

    /**
     * Records a failed attempt. That is all if the delivery was completed, given up, claimed or requested again meanwhile.
     *
     * @param next time of the next attempt, or 0 for none
     * @return since when the webhook is failing; 0 in that case, or if it has another URL by now
     */
    long failed(Delivery claimed, Attempt attempt, long now, long next) throws SQLException {
        return database.write(work -> {
            add(work, claimed, attempt);
            if (work.update("UPDATE account_webhook_delivery SET next_attempt = ?, finished = ?, status = ?, error = ?"
                    + OF_DELIVERY + " AND attempts = ? AND next_attempt = ?", next == 0 ? null : next,
                    next == 0 ? now : null, attempt.status() == 0 ? null : attempt.status(), attempt.error(),
                    claimed.webhookId(), claimed.eventId(), claimed.attempts(), claimed.nextAttempt()) == 0) {
                return 0L;
            }
            return Objects.requireNonNullElse(work.first(row -> row.getLong(1), "UPDATE account_webhook"
                    + " SET failing = COALESCE(failing, ?) WHERE id = ? AND url = ? RETURNING failing", now,
                    claimed.webhookId(), attempt.url()), 0L);
        });
    }

    /** Gives up a delivery that was claimed but not sent, because its webhook is off. It keeps its last result. */
    void giveUp(Delivery claimed, long now) throws SQLException {
        database.run(work -> work.update("UPDATE account_webhook_delivery SET attempts = attempts - 1,"
                + " next_attempt = NULL, finished = ?, error = COALESCE(error, ?)" + OF_DELIVERY
                + " AND attempts = ? AND next_attempt = ?", now, SWITCHED_OFF, claimed.webhookId(), claimed.eventId(),
                claimed.attempts(), claimed.nextAttempt()));
    }

    /** Switches a webhook off, and gives up its waiting deliveries. */
    void disable(String id, String reason, long now) throws SQLException {
        database.write(work -> work.update("UPDATE account_webhook SET disabled = ? WHERE id = ?", reason, id)
                + work.update("UPDATE account_webhook_delivery SET next_attempt = NULL, finished = ?,"
                        + " error = COALESCE(error, ?) WHERE webhook_id = ? AND next_attempt IS NOT NULL", now,
                        SWITCHED_OFF, id));
    }

    /** Removes deliveries that were completed or failed before, and webhooks of deleted tenants. */
    void clean(long before) throws SQLException {
        database.write(work -> work.update("DELETE FROM account_webhook_delivery WHERE finished < ?", before)
                + work.update("DELETE FROM account_webhook WHERE tenant_id IN"
                        + " (SELECT id FROM account_tenant WHERE deleted >= 0)"));
    }
}
