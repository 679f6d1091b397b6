package dev.thalweg.server.storage.internal;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/** The columns {@code kind} and {@code bytes} of the table {@code object}, in which an object can be compressed. */
/*
 * The kind of a compressed object is followed by /deflate/ and its original size. With a column for that, the tables of
 * earlier releases could not be read without changing them, as a backup before an upgrade does.
 */
public final class ObjectRow {
    /** Begins the kind of a blob whose bytes are in a bucket. Its size follows, and the row has its key as bytes. */
    public static final String EXTERNAL = "blob/external/";
    /** An SQL condition for such a blob. */
    public static final String IS_EXTERNAL = "kind LIKE '" + EXTERNAL + "%'";
    /** An SQL expression for the original size in bytes, which does not read the object. */
    public static final String SIZE = "CASE WHEN substr(kind, 5, 9) = '/deflate/'"
            + " THEN CAST(substr(kind, 14) AS INTEGER) WHEN " + IS_EXTERNAL
            + " THEN CAST(substr(kind, 15) AS INTEGER) ELSE octet_length(bytes) END";

    private static final String SUFFIX = "/deflate/";
    private static final int MIN_BYTES = 256;
    /* Operations of other documents wait while an object is compressed, for about 30 ms per MiB. */
    private static final int MAX_BYTES = 4 * 1024 * 1024;
    /* Shows cheaply that an image or an archive is compressed already. */
    private static final int SAMPLE_BYTES = 4096;

    private static final int MIN_PREPARED = 16 * 1024;
    /* See prepare(). */
    private static final Map<GitObject, byte[]> PREPARED = Collections.synchronizedMap(new WeakHashMap<>());

    private ObjectRow() {}

    /** Compresses a large object that is about to be written, so that the writes of other documents do not wait for that. */
    public static void prepare(GitObject object) {
        if (object.body().length >= MIN_PREPARED) {
            PREPARED.put(object, smallest(object.body()));
        }
    }

    /**
     * Sets two parameters to the kind and the bytes of an object.
     */
    public static void bind(PreparedStatement statement, int first, GitObject object) throws SQLException {
        byte[] body = object.body();
        byte[] prepared = body.length < MIN_PREPARED ? null : PREPARED.remove(object);
        byte[] bytes = object.kind().equals("commit") ? body
                : prepared != null ? prepared : smallest(body);
        statement.setString(first, bytes.length < body.length ? object.kind() + SUFFIX + body.length : object.kind());
        statement.setBytes(first + 1, bytes);
    }

    private static byte[] smallest(byte[] body) {
        if (body.length < MIN_BYTES || body.length > MAX_BYTES || body.length > 4 * SAMPLE_BYTES
                && !isWorthwhile(Deflate.compress(body, SAMPLE_BYTES).length, SAMPLE_BYTES)) {
            return body;
        }
        byte[] compressed = Deflate.compress(body, body.length);
        return isWorthwhile(compressed.length, body.length) ? compressed : body;
    }

    private static boolean isWorthwhile(int compressed, int original) {
        return compressed < original - original / 10;
    }

    /**
     * Reads a row of {@code kind} and {@code bytes}.
     *
     * @throws SQLException also if the object is damaged
     */
    public static GitObject read(ResultSet row, DocumentKey document, String id) throws SQLException {
        String what = "object " + id + " of " + document;
        String kind = row.getString(1);
        byte[] bytes = row.getBytes(2);
        try {
            return GitObject.read(plain(kind), kind.contains(SUFFIX) ? Deflate.inflate(bytes, what) : bytes);
        } catch (ProtocolException e) {
            throw new SQLException(what + " is damaged: " + e.getMessage(), e);
        }
    }

    /** Reads a row of {@code kind} and {@link #SIZE}. */
    public static ObjectInfo info(ResultSet row) throws SQLException {
        return new ObjectInfo(plain(row.getString(1)), row.getInt(2));
    }

    private static String plain(String kind) {
        int end = kind.indexOf('/');
        return end < 0 ? kind : kind.substring(0, end);
    }
}
