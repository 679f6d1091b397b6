package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive messages that are compressed together: a row of the table {@code op_segment}, in SQLite and PostgreSQL.
 * The segments of a document precede its rows in {@code op}, where its last message always stays.
 */
public final class Segment {
    /** The columns that {@link #read} needs. */
    public static final String COLUMNS = "first_seq, last_seq, bytes";
    /** An SQL expression for the UTF-16 code units in the segments of the document {@code key}. */
    public static final String LENGTH = "(SELECT coalesce(sum(length), 0) FROM op_segment WHERE document = key)";

    private static final int MAX_MESSAGES = 1000;
    private static final int MAX_CHARACTERS = 1024 * 1024;
    /* Deflate looks back 32 KiB, so a larger minimum would hardly compress better. */
    private static final int MIN_MESSAGES = 100;
    private static final LogRange ALL = new LogRange(false, -1, Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE);

    private final int first;
    private final int last;
    private final boolean quorum;
    private final long length;
    private final byte[] bytes;

    private Segment(List<LoggedMessage> messages) {
        first = messages.getFirst().sequenceNumber();
        last = messages.getLast().sequenceNumber();
        quorum = messages.stream().anyMatch(LoggedMessage::shapesQuorum);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        long characters = 0;
        for (LoggedMessage message : messages) {
            byte[] json = message.json().getBytes(StandardCharsets.UTF_8);
            out.write(message.shapesQuorum() ? 1 : 0);
            out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(json.length).array());
            out.writeBytes(json);
            characters += message.json().length();
        }
        length = characters;
        bytes = Deflate.compress(out.toByteArray(), out.size());
    }

    /** Returns the messages for the next segment of a document with these first and last rows, or null for too few. */
    public static @Nullable LogRange next(int firstRow, int lastRow) {
        return lastRow - firstRow < MIN_MESSAGES ? null
                : new LogRange(false, firstRow - 1, lastRow, MAX_MESSAGES, MAX_CHARACTERS);
    }

    /** Compresses messages up to the first gap. Returns null if there are none. */
    public static @Nullable Segment of(List<LoggedMessage> messages) {
        int count = 0;
        while (count < messages.size()
                && messages.get(count).sequenceNumber() == messages.getFirst().sequenceNumber() + count) {
            count++;
        }
        return count == 0 ? null : new Segment(messages.subList(0, count));
    }

    /**
     * Returns those messages of a row with the {@link #COLUMNS} that a range asks for, and always the last one. A request
     * for the history reads single messages of many segments.
     *
     * @throws SQLException also if it is damaged
     */
    public static List<LoggedMessage> read(ResultSet row, DocumentKey document, LogRange range) throws SQLException {
        return read(row, " of " + document, range);
    }

    private static List<LoggedMessage> read(ResultSet row, String owner, LogRange range) throws SQLException {
        int first = row.getInt(1);
        int last = row.getInt(2);
        String what = "the segment with the operations " + first + " to " + last + owner;
        return Deflate.inflate(row.getBytes(3), what, original -> {
            DataInputStream in = new DataInputStream(new BufferedInputStream(original));
            List<LoggedMessage> messages = new ArrayList<>();
            int number = first;
            for (int flag = in.read(); flag >= 0; flag = in.read(), number++) {
                int length = Math.max(0, in.readInt());
                if (number == last || range.includes(number, flag != 0) && messages.size() < range.limit()) {
                    messages.add(new LoggedMessage(number, flag != 0,
                            new String(in.readNBytes(length), StandardCharsets.UTF_8)));
                } else {
                    in.skipNBytes(length);
                }
            }
            if (messages.isEmpty() || number != last + 1) {
                throw new IOException("it has " + (number - first));
            }
            return messages;
        });
    }

    /**
     * Stores this segment in place of the rows that it was made of. The caller commits.
     *
     * @return false if nothing was changed, because another service has stored this segment
     * @throws SQLException also if some of the rows were deleted meanwhile; the caller rolls back then
     */
    public boolean replaceRows(Connection connection, long document) throws SQLException {
        // First, so that PostgreSQL locks the document before its operations, as a deletion of the document does.
        if (!insert(connection, document)) {
            return false;
        }
        try (PreparedStatement delete = connection.prepareStatement("DELETE FROM op WHERE document = ?"
                + " AND seq BETWEEN ? AND ?")) {
            delete.setLong(1, document);
            delete.setInt(2, first);
            delete.setInt(3, last);
            if (delete.executeUpdate() != last - first + 1) {
                throw new SQLException("the operations were deleted meanwhile");
            }
        }
        return true;
    }

    private boolean insert(Connection connection, long document) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO op_segment (document, first_seq,"
                + " last_seq, quorum, length, bytes) VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING")) {
            insert.setLong(1, document);
            insert.setInt(2, first);
            insert.setInt(3, last);
            insert.setBoolean(4, quorum);
            insert.setLong(5, length);
            insert.setBytes(6, bytes);
            return insert.executeUpdate() == 1;
        }
    }

    /** Gives other contents to those of some sorted messages that are in segments. The caller commits. */
    static void replaceMessages(Connection connection, long document, List<LoggedMessage> messages)
            throws SQLException {
        try (PreparedStatement delete = connection.prepareStatement("DELETE FROM op_segment WHERE document = ?"
                + " AND last_seq >= ? AND first_seq <= ? RETURNING " + COLUMNS)) {
            for (int next = 0; next < messages.size();) {
                int wanted = messages.get(next).sequenceNumber();
                delete.setLong(1, document);
                delete.setInt(2, wanted);
                delete.setInt(3, wanted);
                List<LoggedMessage> stored;
                try (ResultSet row = delete.executeQuery()) {
                    if (!row.next()) {
                        next++;
                        continue;
                    }
                    stored = read(row, "", ALL);
                }
                int first = stored.getFirst().sequenceNumber();
                for (; next < messages.size() && messages.get(next).sequenceNumber() < first + stored.size(); next++) {
                    stored.set(messages.get(next).sequenceNumber() - first, messages.get(next));
                }
                var _ = new Segment(stored).insert(connection, document);
            }
        }
    }

    /**
     * Deletes the oldest messages of a document from both tables, but never the last one. The caller commits.
     *
     * @param before exclusive
     * @return how many were deleted; at most the limit
     */
    public static int deleteOldest(Connection connection, long document, int before, int limit) throws SQLException {
        long end;
        try (PreparedStatement select = connection.prepareStatement("SELECT coalesce((SELECT first_seq FROM op_segment"
                + " WHERE document = ? ORDER BY last_seq LIMIT 1), (SELECT min(seq) FROM op WHERE document = ?)),"
                + " (SELECT max(seq) FROM op WHERE document = ?)")) {
            for (int i = 1; i <= 3; i++) {
                select.setLong(i, document);
            }
            try (ResultSet row = select.executeQuery()) {
                row.next();
                end = Math.min(before, Math.min(row.getLong(1) + limit, row.getLong(2)));
            }
        }
        return deleteBefore(connection, document, end);
    }

    /** Deletes the messages of a document before a sequence number, and returns how many. The caller commits. */
    public static int deleteBefore(Connection connection, long document, long end) throws SQLException {
        int count;
        // Rows first: this waits for a transaction that is compressing them, whose segment is then deleted as well.
        try (PreparedStatement delete = connection.prepareStatement("DELETE FROM op WHERE document = ? AND seq < ?")) {
            delete.setLong(1, document);
            delete.setLong(2, end);
            count = delete.executeUpdate();
        }
        List<LoggedMessage> kept = List.of();
        try (PreparedStatement delete = connection.prepareStatement("DELETE FROM op_segment WHERE document = ?"
                + " AND first_seq < ? RETURNING first_seq, last_seq, CASE WHEN last_seq >= ? THEN bytes END")) {
            delete.setLong(1, document);
            delete.setLong(2, end);
            delete.setLong(3, end);
            try (ResultSet row = delete.executeQuery()) {
                while (row.next()) {
                    count += row.getInt(2) - row.getInt(1) + 1;
                    if (row.getInt(2) >= end) {
                        kept = read(row, "", ALL).stream().filter(message -> message.sequenceNumber() >= end).toList();
                    }
                }
            }
        }
        if (!kept.isEmpty()) {
            var _ = new Segment(kept).insert(connection, document);
        }
        return count - kept.size();
    }
}
