package dev.thalweg.e2e.support;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The state of a demo at one moment, read from the page in one call.
 *
 * @param stamp the text of the status display
 * @param said the result of the last control
 * @param rule the merge rule of the selected structure
 * @param log its lines, newest first
 */
public record Snapshot(String state, int sequenceNumber, String target, String stamp, String said, String rule,
        List<String> log, Map<String, Client> clients) {
    /** Reads a demo, passed as {@code shown}. */
    static final String SCRIPT = """
            shown => {
              const text = (at, query) => at.querySelector(query)?.textContent ?? "";
              const clients = {};
              for (const client of shown.querySelectorAll("[data-client]")) {
                const rows = {};
                for (const row of client.querySelectorAll("[data-key]")) {
                  rows[row.dataset.key] = {
                    value: row.dataset.value,
                    pending: row.dataset.pending,
                    delta: text(row, ".delta"),
                    note: text(row, ".row-note"),
                    actions: [...row.querySelectorAll("[data-action]:not([aria-disabled])")].map(a => a.dataset.action),
                  };
                }
                clients[client.dataset.client] = {
                  pending: client.dataset.pending,
                  connection: client.dataset.connection,
                  digest: client.dataset.digest,
                  rows,
                };
              }
              return {
                state: shown.dataset.state,
                sequenceNumber: shown.dataset.sequenceNumber,
                target: shown.dataset.target ?? "",
                stamp: text(shown, ".stamp"),
                said: text(shown, ".said"),
                rule: text(shown, ".rule"),
                log: [...shown.querySelectorAll(".log-line")].map(line => line.textContent),
                clients,
              };
            }""";

    /** The state of a client. */
    public record Client(int pending, String connection, String digest, Map<String, Row> rows) {
        public Row row(String key) {
            Row row = rows.get(key);
            if (row == null) {
                throw new AssertionError("no row " + key + " among " + rows.keySet());
            }
            return row;
        }
    }

    /**
     * The state of a row.
     *
     * @param actions the names of the enabled buttons
     */
    public record Row(String value, boolean pending, String delta, String note, List<String> actions) {}

    public Client client(String name) {
        Client client = clients.get(name);
        if (client == null) {
            throw new AssertionError("no client " + name + " among " + clients.keySet());
        }
        return client;
    }

    /** Returns the value of a row of a client. */
    public String value(String client, String key) {
        return client(client).row(key).value();
    }

    /** Returns the distinct digests of all clients: one when they are equal. */
    public List<String> digests() {
        return clients.values().stream().map(Client::digest).distinct().toList();
    }

    /** Returns a description for failure messages. */
    String description() {
        return "%s at %d on %s: %s%n%s%n%s%n%s".formatted(state, sequenceNumber, target, stamp, said,
                clients.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n")),
                String.join("\n", log));
    }

    static Snapshot of(Object read) {
        Map<?, ?> shown = (Map<?, ?>) read;
        Map<String, Client> clients = new LinkedHashMap<>();
        map(shown, "clients").forEach((name, client) -> clients.put((String) name, client((Map<?, ?>) client)));
        return new Snapshot(text(shown, "state"), Integer.parseInt(text(shown, "sequenceNumber")),
                text(shown, "target"),
                text(shown, "stamp"), text(shown, "said"), text(shown, "rule"), texts(shown, "log"), clients);
    }

    private static Client client(Map<?, ?> client) {
        Map<String, Row> rows = new LinkedHashMap<>();
        map(client, "rows").forEach((key, row) -> rows.put((String) key, row((Map<?, ?>) row)));
        return new Client(Integer.parseInt(text(client, "pending")), text(client, "connection"),
                text(client, "digest"), rows);
    }

    private static Row row(Map<?, ?> row) {
        return new Row(text(row, "value"), text(row, "pending").equals("true"), text(row, "delta"), text(row, "note"),
                texts(row, "actions"));
    }

    private static Map<?, ?> map(Map<?, ?> of, String name) {
        return (Map<?, ?>) get(of, name);
    }

    private static String text(Map<?, ?> of, String name) {
        return (String) get(of, name);
    }

    private static List<String> texts(Map<?, ?> of, String name) {
        return ((List<?>) get(of, name)).stream().map(String.class::cast).toList();
    }

    private static Object get(Map<?, ?> of, String name) {
        Object value = of.get(name);
        if (value == null) {
            throw new AssertionError("the shown has no " + name + ": " + of);
        }
        return value;
    }
}
