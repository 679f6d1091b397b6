package dev.thalweg.released;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.released.StoredBoard.Board;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;

/** Starts a service on a database in which a standby has asked the holder for the lease. */
final class StoredStandby {
    private static final long LIMIT_SECONDS = 60;

    private StoredStandby() {}

    /** Returns a document after both have been killed, and who gets the lease if that standby still runs. */
    static JsonValue read(Path dump, JsonObject entry, EmbeddedPostgres server) throws Exception {
        String name = "standby_" + dump.getParent().getFileName();
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        }
        String url = "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/" + name;
        try (Connection database = DriverManager.getConnection(url, "postgres", "");
                Statement statement = database.createStatement()) {
            statement.execute(Files.readString(dump));
            // These rows have expired, but are too young to be deleted.
            statement.execute("UPDATE thalweg.single_service SET seen = now() - interval '1 minute'");
            JsonObject.Builder read = JsonObject.builder();
            try (EmbeddedService service = EmbeddedService.builder().port(0).tenant("vendor", StoredTenants.KEY)
                    .postgres(url, "postgres", null).start()) {
                read.put("contents", service.client("reader").read(entry.string("id"), Board.TYPE, Board::contents)
                        .get(LIMIT_SECONDS, SECONDS));
                // For 0.2.0: its standby still runs when this service stops.
                statement.execute("UPDATE thalweg.single_service SET seen = now() + interval '1 hour' WHERE waiting");
            }
            try (ResultSet holder = statement
                    .executeQuery("SELECT name FROM thalweg.single_service WHERE seen > now() AND NOT waiting")) {
                return read.put("next holder", holder.next() ? holder.getString(1) : "none").build();
            }
        }
    }
}
