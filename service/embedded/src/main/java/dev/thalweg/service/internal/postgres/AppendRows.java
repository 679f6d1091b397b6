package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite.Append;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/** The appends of one group, which are written with one statement. */
final class AppendRows {
    /*
     * Updates the documents whose claim and sequence number are as expected, and inserts their messages. The messages of
     * other documents have no row to refer to, so that the statement fails and changes nothing. They name their document
     * by its position, because two claims can have the same key after a failover.
     */
    static final String SQL = """
            WITH owned AS (
                UPDATE document SET head = w.head, checkpoint = coalesce(w.checkpoint, document.checkpoint)
                FROM unnest(?::bigint[], ?::bigint[], ?::int[], ?::int[], ?::text[], ?::text[], ?::text[], ?::float8[])
                    WITH ORDINALITY AS w (key, epoch, expected, head, checkpoint, tenant, id, created, place)
                WHERE document.key = w.key AND document.epoch = w.epoch AND document.head = w.expected
                    AND document.tenant = w.tenant AND document.id = w.id AND document.created = w.created
                RETURNING document.key, w.place)
            INSERT INTO op (document, seq, quorum, length, message)
            SELECT owned.key, o.seq, o.quorum, o.length, o.message
            FROM unnest(?::bigint[], ?::int[], ?::boolean[], ?::int[], ?::text[])
                AS o (place, seq, quorum, length, message)
            LEFT JOIN owned ON owned.place = o.place""";

    /*
     * The same for one document, which is the most frequent group and cheaper to execute. Inserts
     * nothing if the document's claim or sequence number is not as expected.
     */
    static final String SQL_ONE = """
            WITH owned AS (
                UPDATE document SET head = ?, checkpoint = coalesce(?, checkpoint)
                WHERE %s AND head = ?
                RETURNING key)
            INSERT INTO op (document, seq, quorum, length, message)
            SELECT owned.key, o.seq, o.quorum, o.length, o.message
            FROM owned, unnest(?::int[], ?::boolean[], ?::int[], ?::text[]) AS o (seq, quorum, length, message)"""
            .formatted(Ownership.Claim.CONDITION);

    /* About the size up to which a larger statement is faster. */
    static final long MAX_CHARACTERS = 16L * 1024 * 1024;

    private static final class Row {
        final Ownership.Claim claim;
        /* Among the documents of the statement, from 1. */
        final int place;
        final int expected;
        int head;
        @Nullable
        String checkpoint;

        Row(Ownership.Claim claim, int place, int expected) {
            this.claim = claim;
            this.place = place;
            this.expected = expected;
            head = expected;
        }
    }

    private final Map<Ownership.Claim, Row> documents = new LinkedHashMap<>();
    private final List<Row> owners = new ArrayList<>();
    private final List<LoggedMessage> messages = new ArrayList<>();
    private long characters;

    void add(Ownership.Claim claim, Append append) throws StoreException {
        int first = append.messages().get(0).sequenceNumber();
        Row row = documents.computeIfAbsent(claim, absent -> new Row(claim, documents.size() + 1, first - 1));
        for (LoggedMessage message : append.messages()) {
            if (message.sequenceNumber() != row.head + 1) {
                throw PostgresWriter.wrongNumber(append.document(), row.head, message.sequenceNumber());
            }
            row.head++;
            owners.add(row);
            messages.add(message);
            characters += message.json().length();
        }
        if (append.checkpoint() != null) {
            row.checkpoint = append.checkpoint();
            characters += append.checkpoint().length();
        }
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    boolean isFull() {
        return characters >= MAX_CHARACTERS;
    }

    /** Sets the parameters of {@link #SQL}. */
    void bind(PGConnection connection, PreparedStatement statement) throws SQLException {
        int count = documents.size();
        long[] keys = new long[count];
        long[] epochs = new long[count];
        int[] expected = new int[count];
        int[] heads = new int[count];
        @Nullable
        String[] checkpoints = new @Nullable String[count];
        String[] tenants = new String[count];
        String[] ids = new String[count];
        double[] created = new double[count];
        int i = 0;
        for (Row row : documents.values()) {
            keys[i] = row.claim.row();
            epochs[i] = row.claim.epoch();
            expected[i] = row.expected;
            heads[i] = row.head;
            tenants[i] = row.claim.document().tenantId();
            ids[i] = row.claim.document().documentId();
            created[i] = row.claim.created();
            checkpoints[i++] = row.checkpoint;
        }
        statement.setArray(1, connection.createArrayOf("int8", keys));
        statement.setArray(2, connection.createArrayOf("int8", epochs));
        statement.setArray(3, connection.createArrayOf("int4", expected));
        statement.setArray(4, connection.createArrayOf("int4", heads));
        statement.setArray(5, connection.createArrayOf("text", checkpoints));
        statement.setArray(6, connection.createArrayOf("text", tenants));
        statement.setArray(7, connection.createArrayOf("text", ids));
        statement.setArray(8, connection.createArrayOf("float8", created));
        long[] places = new long[owners.size()];
        for (int j = 0; j < places.length; j++) {
            places[j] = owners.get(j).place;
        }
        statement.setArray(9, connection.createArrayOf("int8", places));
        bindMessages(connection, statement, 10);
    }

    boolean isOneDocument() {
        return documents.size() == 1;
    }

    int count() {
        return messages.size();
    }

    /** Sets the parameters of {@link #SQL_ONE}. */
    void bindOne(PGConnection connection, PreparedStatement statement) throws SQLException {
        Row row = documents.values().iterator().next();
        statement.setInt(1, row.head);
        statement.setString(2, row.checkpoint);
        row.claim.bind(statement, 3);
        statement.setInt(8, row.expected);
        bindMessages(connection, statement, 9);
    }

    private void bindMessages(PGConnection connection, PreparedStatement statement, int first) throws SQLException {
        int count = messages.size();
        int[] numbers = new int[count];
        boolean[] quorum = new boolean[count];
        int[] lengths = new int[count];
        String[] texts = new String[count];
        for (int i = 0; i < count; i++) {
            LoggedMessage message = messages.get(i);
            numbers[i] = message.sequenceNumber();
            quorum[i] = message.shapesQuorum();
            lengths[i] = message.json().length();
            texts[i] = message.json();
        }
        statement.setArray(first, connection.createArrayOf("int4", numbers));
        statement.setArray(first + 1, connection.createArrayOf("bool", quorum));
        statement.setArray(first + 2, connection.createArrayOf("int4", lengths));
        statement.setArray(first + 3, connection.createArrayOf("text", texts));
    }
}
