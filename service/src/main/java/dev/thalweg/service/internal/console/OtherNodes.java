package dev.thalweg.service.internal.console;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.accounts.Secrets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/** Sends requests of the console to the other nodes of a cluster, and responds to theirs. Thread-safe. Blocks. */
/*
 * They are rows of a table, because nodes of the previous release drop their link after a message of an unknown type. A
 * request has an empty node, and each response that of its sender. The node that asks deletes them all. Times are only
 * used to delete what a node that has failed left behind, so clocks may differ by some minutes.
 */
public final class OtherNodes {
    /** How often each node must call {@link #respond}. */
    public static final int INTERVAL_MILLIS = 250;

    private static final System.Logger LOG = SafeLog.of(OtherNodes.class);
    private static final int POLL_MILLIS = 50;
    private static final long ABANDONED_MILLIS = 600_000;

    private final Database database;
    private final IntSupplier nodes;
    private final Duration patience;
    private final String self = Secrets.id();
    private volatile boolean failing;

    /** Handles a request of another node. */
    public interface Responder {
        /** Returns the response. */
        JsonObject respond(JsonObject request) throws ProtocolException;
    }

    /**
     * The result of a request.
     *
     * @param silent the number of nodes that have not responded in time
     */
    public record Responses(List<JsonObject> received, int silent) {}

    /**
     * @param nodes returns the number of nodes, including this one
     * @param patience for how long to wait for responses
     */
    public OtherNodes(Database database, IntSupplier nodes, Duration patience) {
        this.database = database;
        this.nodes = nodes;
        this.patience = patience;
    }

    /** Sends a request, and waits until all other nodes have responded or the time is up. */
    public Responses ask(JsonObject request) throws SQLException, ProtocolException {
        int others = nodes.getAsInt() - 1;
        if (others <= 0) {
            return new Responses(List.of(), 0);
        }
        String id = self + Secrets.id();
        insert(id, "", request);
        List<String> bodies = List.of();
        try {
            long end = System.nanoTime() + patience.toNanos();
            while (bodies.size() < others && System.nanoTime() - end < 0) {
                Thread.sleep(POLL_MILLIS);
                bodies = database.run(work -> work.list(row -> row.getString(1),
                        "SELECT body FROM account_console WHERE id = ? AND node <> ''", id));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            database.run(work -> work.update("DELETE FROM account_console WHERE id = ? OR created < ?", id,
                    System.currentTimeMillis() - ABANDONED_MILLIS));
        }
        List<JsonObject> received = new ArrayList<>();
        for (String body : bodies) {
            received.add(parse(body));
        }
        return new Responses(received, Math.max(0, others - received.size()));
    }

    /** Responds to the new requests of other nodes. Logs failures. */
    public void respond(Responder responder) {
        try {
            for (List<String> request : database.run(work -> work.list(
                    row -> List.of(row.getString(1), row.getString(2)),
                    "SELECT id, body FROM account_console r WHERE node = '' AND NOT EXISTS"
                            + " (SELECT 1 FROM account_console WHERE id = r.id AND node = ?)",
                    self))) {
                if (!request.get(0).startsWith(self)) {
                    insert(request.get(0), self, responder.respond(parse(request.get(1))));
                }
            }
            failing = false;
        } catch (SQLException | ProtocolException | RuntimeException e) {
            if (!failing) {
                LOG.log(System.Logger.Level.WARNING, "The consoles of other nodes get no response: {0}", e.toString());
            }
            failing = true;
        }
    }

    private void insert(String id, String node, JsonObject body) throws SQLException {
        database.run(work -> work.update("INSERT INTO account_console (id, node, body, created) VALUES (?, ?, ?, ?)",
                id, node, body.toJson(), System.currentTimeMillis()));
    }

    private static JsonObject parse(String body) throws ProtocolException {
        return JsonCasts.object(JsonValue.parse(body), "body");
    }
}
