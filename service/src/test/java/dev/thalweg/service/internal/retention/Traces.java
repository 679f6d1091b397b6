package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.server.storage.internal.NamedVersions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.InflaterInputStream;

/** Everything that can be found of the document "plan": in the storage of a service, and through its routes. */
final class Traces {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{16,}={0,2}");
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Traces() {}

    /** Returns all cells of all tables, decompressed, and for a folder also the bytes of its files. */
    static String stored(Place place) throws Exception {
        StringBuilder found = new StringBuilder();
        switch (place) {
            case Place.Folder(var folder) -> {
                try (Connection connection = DriverManager
                        .getConnection("jdbc:sqlite:" + folder.resolve("documents.sqlite"))) {
                    readTables(connection, "SELECT name FROM sqlite_schema WHERE type = 'table'", found);
                }
                for (String name : List.of("documents.sqlite", "documents.sqlite-wal", "appends.log")) {
                    // Closing a file in this process would end the locks that SQLite has on it.
                    Process cat = new ProcessBuilder("cat", folder.resolve(name).toString()).start();
                    found.append(new String(cat.getInputStream().readAllBytes(), ISO_8859_1));
                }
            }
            case Place.Database(var database, var bucket) -> {
                try (Connection connection = DriverManager.getConnection(database.url(), database.user(),
                        database.password())) {
                    readTables(connection, "SELECT schemaname || '.' || tablename FROM pg_tables"
                            + " WHERE schemaname NOT IN ('pg_catalog', 'information_schema')", found);
                }
            }
        }
        return found.toString();
    }

    private static void readTables(Connection connection, String query, StringBuilder found) throws SQLException {
        try (Statement listing = connection.createStatement();
                Statement reading = connection.createStatement();
                ResultSet tables = listing.executeQuery(query)) {
            while (tables.next()) {
                try (ResultSet row = reading.executeQuery("SELECT * FROM " + tables.getString(1))) {
                    while (row.next()) {
                        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                            Object cell = row.getObject(i);
                            found.append(cell instanceof byte[] bytes ? inflated(bytes) : cell).append('\n');
                        }
                    }
                }
            }
        }
    }

    private static String inflated(byte[] bytes) {
        try {
            return new String(new InflaterInputStream(new ByteArrayInputStream(bytes)).readAllBytes(), ISO_8859_1);
        } catch (IOException uncompressed) {
            return new String(bytes, ISO_8859_1);
        }
    }

    /**
     * Returns the responses of all routes that read the document, for each of its points and for some objects. Text in
     * Base64 is decoded.
     */
    static String responses(String address, List<String> scopes, int head, Collection<String> ids) throws Exception {
        String deltas = "/deltas/acme/plan";
        List<String> paths = new ArrayList<>(List.of(deltas, deltas + "/history?limit=1000",
                deltas + "/history/versions", "/documents/acme/plan", "/repos/acme/commits?count=100",
                "/repos/acme/commits?contents=1", "/repos/acme/git/summaries/latest", "/repos/acme/git/refs",
                "/repos/acme/commits?contents=1&sha=" + NamedVersions.REF));
        for (int point = 0; point < head; point += 1 + point / 8) {
            paths.add(deltas + "?from=" + point);
            paths.add(deltas + "/history/changes?from=" + point + "&to=" + head);
        }
        for (String id : ids) {
            for (String route : List.of("git/blobs/%s", "git/trees/%s?recursive=1&blobs=1", "git/commits/%s",
                    "git/summaries/%s", "commits?contents=1&sha=%s")) {
                paths.add("/repos/acme/" + route.formatted(id));
            }
        }
        String token = new TokenIssuer("acme", VersionedPlan.KEY).sign(PLAN.documentId(),
                JsonObject.of("id", JsonValue.of("guest")), scopes);
        StringBuilder found = new StringBuilder();
        for (String path : paths) {
            HttpResponse<String> response = HTTP.send(HttpRequest.newBuilder(URI.create(address + path))
                    .header("Authorization", "Basic " + token).build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 500) {
                throw new AssertionError(path + ": " + response.body());
            }
            found.append(response.body());
            BASE64.matcher(response.body()).results().map(MatchResult::group).filter(text -> text.length() % 4 == 0)
                    .forEach(text -> found.append(new String(Base64.getDecoder().decode(text), ISO_8859_1)));
        }
        return found.toString();
    }

    /** Returns those of some words that a text contains. A failed assertion would otherwise print all of the text. */
    static List<String> in(String text, List<String> words) {
        return words.stream().filter(text::contains).toList();
    }
}
