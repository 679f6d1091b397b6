package dev.thalweg.service.internal.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ObjectRow;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The table {@code attachment_key}, and the rows of {@code object} that refer to it. Thread-safe. */
/*
 * Only a pending key can become used, and bytes are deleted only after their key has been released or erased. So no
 * deletion removes the bytes of an object, whichever nodes write and delete at the same time.
 */
public final class AttachmentKeys {
    static final String MARKER = "database-";
    static final Pattern KEY = Pattern.compile("attachment-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private static final String DOCUMENT = "(SELECT key FROM document WHERE tenant = ? AND id = ?)";
    private static final String OLDER = "since < now() - ? * interval '1 millisecond'";
    private static final String PAGE = " AND key > ? ORDER BY key LIMIT 1000";
    private static final String OWNER = "tenant = ? AND ? IN (document, '')";

    /**
     * Where the bytes of an object are in the bucket.
     *
     * @param size in bytes
     */
    public record Location(String id, String key, int size) {
        /** Reads a row of {@code kind} and {@code bytes}, and returns null if it has the bytes itself. */
        public static @Nullable Location read(ResultSet row, String id) throws SQLException {
            String kind = row.getString(1);
            return kind == null || !kind.startsWith(ObjectRow.EXTERNAL) ? null
                    : new Location(id, new String(row.getBytes(2), UTF_8),
                            Integer.parseInt(kind.substring(ObjectRow.EXTERNAL.length())));
        }

        private String kind() {
            return ObjectRow.EXTERNAL + size;
        }

        private byte[] bytes() {
            return key.getBytes(UTF_8);
        }
    }

    @FunctionalInterface
    private interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    @FunctionalInterface
    private interface Change {
        boolean make(Connection connection, long document) throws SQLException;
    }

    private final DataSource pool;
    private volatile @Nullable String marker;

    AttachmentKeys(DataSource pool) {
        this.pool = pool;
    }

    String marker() throws StoreException {
        String known = marker;
        if (known == null) {
            known = texts("SELECT marker FROM attachment_bucket").getFirst();
            marker = known;
        }
        return known;
    }

    boolean anyUsed() throws StoreException {
        return !texts("SELECT key FROM attachment_key WHERE state = 'used' LIMIT 1").isEmpty();
    }

    boolean takesUploads() throws StoreException {
        return !texts("SELECT marker FROM attachment_bucket WHERE uploads").isEmpty();
    }

    /** Returns whether an upload belongs in the bucket: that is in use, and the database lacks these bytes. */
    boolean takesUpload(DocumentKey document, String id) throws StoreException {
        return !texts("SELECT marker FROM attachment_bucket WHERE uploads AND NOT EXISTS (SELECT FROM object WHERE"
                + " document = " + DOCUMENT + " AND id = ? AND NOT " + ObjectRow.IS_EXTERNAL + ")", document.tenantId(),
                document.documentId(), id).isEmpty();
    }

    /** Sets whether the new attachments of all services go to the bucket. */
    public void takeUploads(boolean toBucket) throws StoreException {
        update("UPDATE attachment_bucket SET uploads = ?", toBucket);
        if (!toBucket) {
            // An upload that is under way would otherwise arrive after its document has been moved.
            update("UPDATE attachment_key SET state = 'released' WHERE state = 'pending'");
        }
    }

    /** Returns the objects of a document that are in the bucket. */
    public List<Location> locations(DocumentKey document) throws StoreException {
        return locations("", document.tenantId(), document.documentId());
    }

    private List<Location> locations(String condition, Object... values) throws StoreException {
        return all("SELECT kind, bytes, id FROM object WHERE document = " + DOCUMENT + " AND " + ObjectRow.IS_EXTERNAL
                + condition, row -> Objects.requireNonNull(Location.read(row, row.getString(3))), values);
    }

    /** Returns null if an object is in the database, or does not exist. */
    public @Nullable Location location(DocumentKey document, String id) throws StoreException {
        return locations(" AND id = ?", document.tenantId(), document.documentId(), id).stream().findFirst()
                .orElse(null);
    }

    /** Records a new key as pending. It is random, so that no deletion of earlier bytes can overtake an upload. */
    Location begin(DocumentKey document, String id, int size) throws StoreException {
        String key = "attachment-" + UUID.randomUUID();
        update("INSERT INTO attachment_key (key, tenant, document, state) VALUES (?, ?, ?, 'pending')", key,
                document.tenantId(), document.documentId());
        return new Location(id, key, size);
    }

    /** Stores the object of an upload. Returns false if its document is gone, or its key is no longer pending. */
    boolean finishUpload(DocumentKey document, Location location) throws StoreException {
        return change(document, (connection, row) -> insert(connection, row, location) && execute(connection,
                "INSERT INTO upload (document, id, time) VALUES (?, ?, ?)"
                        + " ON CONFLICT (document, id) DO UPDATE SET time = excluded.time",
                row, location.id(), (double) System.currentTimeMillis()));
    }

    /** Stores an object in the caller's transaction, which has to be rolled back if this returns false. */
    public static boolean insert(Connection connection, long document, Location location) throws SQLException {
        return execute(connection, "INSERT INTO object (document, id, kind, bytes) VALUES (?, ?, ?, ?)"
                + " ON CONFLICT (document, id) DO UPDATE SET kind = excluded.kind, bytes = excluded.bytes", document,
                location.id(), location.kind(), location.bytes()) && use(connection, location);
    }

    /** Replaces the bytes of an object by their key, unless it was deleted or moved meanwhile. */
    boolean finishMove(DocumentKey document, Location location) throws StoreException {
        return change(document, (connection, row) -> execute(connection,
                "UPDATE object SET kind = ?, bytes = ? WHERE document = ? AND id = ? AND NOT " + ObjectRow.IS_EXTERNAL,
                location.kind(), location.bytes(), row, location.id()) && use(connection, location));
    }

    /** Does the opposite. */
    public boolean moveBack(DocumentKey document, String id, byte[] bytes) throws StoreException {
        return change(document, (connection, row) -> execute(connection,
                "UPDATE object SET kind = 'blob', bytes = ? WHERE document = ? AND id = ? AND " + ObjectRow.IS_EXTERNAL,
                bytes, row, id));
    }

    private static boolean use(Connection connection, Location location) throws SQLException {
        return execute(connection, "UPDATE attachment_key SET state = 'used' WHERE key = ? AND state = 'pending'",
                location.key());
    }

    /** Marks a key that no object has got for immediate deletion. A failover may have lost its row. */
    void abandon(String key) throws StoreException {
        update("INSERT INTO attachment_key (key, tenant, document, state) VALUES (?, '', '', 'erased')"
                + " ON CONFLICT (key) DO UPDATE SET state = 'erased' WHERE attachment_key.state <> 'used'", key);
    }

    /** Marks the unused keys of a document, or with an empty id those of a tenant, for immediate deletion. */
    void erase(String tenant, String document) throws StoreException {
        update("UPDATE attachment_key SET state = 'erased' WHERE state <> 'used' AND " + OWNER, tenant, document);
    }

    List<String> erased(String tenant, String document, String after) throws StoreException {
        return texts("SELECT key FROM attachment_key WHERE state = 'erased' AND " + OWNER + PAGE, tenant, document,
                after);
    }

    List<String> erased(String after) throws StoreException {
        return texts("SELECT key FROM attachment_key WHERE state = 'erased'" + PAGE, after);
    }

    /** Records that the bucket keeps versions of erased keys. They keep their owner, whose next erasure tries again. */
    void retained(Collection<String> keys) throws StoreException {
        update("UPDATE attachment_key SET state = 'retained' WHERE state = 'erased' AND key = ANY (?)",
                (Object) keys.toArray(String[]::new));
    }

    int countRetained(String tenant, String document) throws StoreException {
        return all("SELECT count(*) FROM attachment_key WHERE state = 'retained' AND " + OWNER, row -> row.getInt(1),
                tenant, document).getFirst();
    }

    /** Releases the keys that have been pending for a time. Their writers have failed or were killed. */
    void expire(Duration age) throws StoreException {
        update("UPDATE attachment_key SET state = 'released' WHERE state = 'pending' AND " + OLDER, age.toMillis());
    }

    List<String> due(Duration delay, String after) throws StoreException {
        return texts("SELECT key FROM attachment_key WHERE state IN ('released', 'retained') AND " + OLDER + PAGE,
                delay.toMillis(), after);
    }

    /**
     * Records that bytes were deleted. Erased keys are deleted once more after the delay, because an upload can have been
     * under way.
     */
    void deleted(Collection<String> keys) throws StoreException {
        Object array = keys.toArray(String[]::new);
        update("DELETE FROM attachment_key WHERE state = 'released' AND key = ANY (?)", array);
        update("UPDATE attachment_key SET state = 'released', tenant = '', document = '' WHERE key = ANY (?)", array);
    }

    /** Returns those of some keys that have no row. */
    List<String> unknown(List<String> keys) throws StoreException {
        return texts("SELECT listed FROM unnest(?::text[]) AS listed"
                + " WHERE NOT EXISTS (SELECT FROM attachment_key WHERE key = listed)",
                (Object) keys.toArray(String[]::new));
    }

    /* Like every upload, it locks the document first, so that a deletion of objects either sees it or precedes it. */
    private boolean change(DocumentKey document, Change change) throws StoreException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            try {
                List<Long> row = query(connection, "SELECT key FROM document WHERE tenant = ? AND id = ? FOR KEY SHARE",
                        found -> found.getLong(1), document.tenantId(), document.documentId());
                boolean made = !row.isEmpty() && change.make(connection, row.getFirst());
                if (made) {
                    connection.commit();
                }
                return made;
            } finally {
                connection.rollback();
            }
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    private void update(String sql, Object... values) throws StoreException {
        try (Connection connection = pool.getConnection()) {
            var _ = execute(connection, sql, values);
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    private List<String> texts(String sql, Object... values) throws StoreException {
        return all(sql, row -> row.getString(1), values);
    }

    private <T> List<T> all(String sql, Row<T> row, Object... values) throws StoreException {
        try (Connection connection = pool.getConnection()) {
            return query(connection, sql, row, values);
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    private static <T> List<T> query(Connection connection, String sql, Row<T> row, Object... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet rows = bind(statement, values).executeQuery()) {
            List<T> found = new ArrayList<>();
            while (rows.next()) {
                found.add(row.read(rows));
            }
            return found;
        }
    }

    private static boolean execute(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            return bind(statement, values).executeUpdate() > 0;
        }
    }

    private static PreparedStatement bind(PreparedStatement statement, Object[] values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    private static StoreException failed(SQLException cause) {
        return new StoreException("cannot access the keys of attachments: " + cause.getMessage(), cause);
    }
}
