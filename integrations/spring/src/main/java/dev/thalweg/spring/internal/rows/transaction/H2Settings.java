package dev.thalweg.spring.internal.rows.transaction;

import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/** Finds an H2 that loses commits when its process is killed. The link would copy the old values into the forms. */
public final class H2Settings {
    private static final String FAULTY_VERSION = "2.5.252";

    private H2Settings() {}

    /** Returns one warning or none. */
    public static List<String> warnings(JdbcTemplate jdbc) {
        String product = Objects.requireNonNull(jdbc.execute((ConnectionCallback<String>) connection -> {
            DatabaseMetaData database = connection.getMetaData();
            return database.getDatabaseProductName() + " " + database.getDatabaseProductVersion();
        }));
        // Nobody expects a database in memory to keep its rows.
        if (!product.startsWith("H2 ") || jdbc.queryForObject("select database_path()", String.class) == null) {
            return List.of();
        }
        return warnings(product, jdbc.queryForList(
                "select setting_value from information_schema.settings where setting_name = 'WRITE_DELAY'",
                String.class).stream().anyMatch(delay -> !"0".equals(delay)));
    }

    static List<String> warnings(String product, boolean delaysWrites) {
        List<String> remedies = new ArrayList<>();
        if (product.contains(FAULTY_VERSION)) {
            remedies.add("set the Maven property h2.version to 2.6.260");
        }
        if (delaysWrites) {
            remedies.add("add ;WRITE_DELAY=0 to its URL");
        }
        return remedies.isEmpty() ? List.of() : List.of("The database " + product + " can lose committed rows if the"
                + " application is killed, and with them edits that users have seen as saved. To prevent that, "
                + String.join(", and ", remedies));
    }
}
