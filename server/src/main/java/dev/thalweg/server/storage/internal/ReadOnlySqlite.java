package dev.thalweg.server.storage.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A connection to a SQLite database that does not change it, and needs no permission to do so. */
public final class ReadOnlySqlite implements AutoCloseable {
    private static final int MAX_PROBLEMS = 5;

    private final Path file;
    private final Connection connection;
    private final boolean locking;
    private final FileTime modified;

    private ReadOnlySqlite(Path file, String parameter, boolean locking) throws SQLException, IOException {
        this.file = file;
        this.locking = locking;
        modified = Files.getLastModifiedTime(file);
        connection = SqliteDriver.open(file.toUri() + "?" + parameter);
        try (Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA query_only = true");
            statement.execute("PRAGMA busy_timeout = 10000");
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Opens a database that another process may be writing to. */
    public static ReadOnlySqlite open(Path file) throws SQLException, IOException {
        if (hasWriteAheadLog(file)) {
            // A connection that may write would move the log of a crashed service into the database.
            return new ReadOnlySqlite(file, "mode=ro", true);
        }
        if (Files.isWritable(file) && Files.isWritable(file.toAbsolutePath().getParent())) {
            // Only such a connection removes the files again that SQLite creates for its locks.
            return new ReadOnlySqlite(file, "mode=rw", true);
        }
        return immutable(file);
    }

    /** Opens a database that nothing writes to. No other file is read or created. */
    public static ReadOnlySqlite immutable(Path file) throws SQLException, IOException {
        return new ReadOnlySqlite(file, "immutable=1", false);
    }

    /** Returns whether a database in write-ahead mode is open, or was open when its process was killed. */
    public static boolean hasWriteAheadLog(Path file) {
        return Files.exists(file.resolveSibling(file.getFileName() + "-wal"));
    }

    /** Returns the file of the database. */
    public Path file() {
        return file;
    }

    /** Returns the connection, which is closed with this object. */
    public Connection connection() {
        return connection;
    }

    /** Reads all tables and indexes, and returns the first inconsistencies in their structure. */
    public List<String> damage() {
        List<String> problems = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("PRAGMA integrity_check(" + MAX_PROBLEMS + ")")) {
            while (row.next()) {
                if (!row.getString(1).equals("ok")) {
                    problems.add(row.getString(1).replace('\n', ' '));
                }
            }
        } catch (SQLException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        return problems;
    }

    /** Throws if the database was read without locks and has changed meanwhile, so that results may be wrong. */
    public void requireUnchanged() throws IOException {
        if (!locking && !Files.getLastModifiedTime(file).equals(modified)) {
            throw new IOException(file + " has changed while it was read. Run the command again");
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
