package dev.thalweg.server.storage.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** The zlib format (RFC 1950), whose checksum detects damage. */
final class Deflate {
    /** Reads the original bytes. */
    interface Reading<T> {
        T from(InputStream original) throws IOException;
    }

    /* Higher levels save a few percent and take up to three times as long. */
    private static final int LEVEL = 5;
    private static final int BUFFER = 16 * 1024;

    private Deflate() {}

    /** Compresses the first bytes of an array. */
    static byte[] compress(byte[] bytes, int length) {
        try (Deflater deflater = new Deflater(LEVEL)) {
            deflater.setInput(bytes, 0, length);
            deflater.finish();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            byte[] buffer = new byte[BUFFER];
            while (!deflater.finished()) {
                out.write(buffer, 0, deflater.deflate(buffer));
            }
            return out.toByteArray();
        }
    }

    /**
     * Returns the original bytes.
     *
     * @param what names the data in the exception
     * @throws SQLException if they are damaged
     */
    static byte[] inflate(byte[] bytes, String what) throws SQLException {
        return inflate(bytes, what, InputStream::readAllBytes);
    }

    /** Does the same for a caller that keeps only some of them. It must read or skip all, or damage goes unnoticed. */
    static <T> T inflate(byte[] bytes, String what, Reading<T> reading) throws SQLException {
        try (Inflater inflater = new Inflater();
                InputStream in = new InflaterInputStream(InputStream.nullInputStream(), inflater, 1)) {
            inflater.setInput(bytes);
            T result = reading.from(in);
            if (!inflater.finished() || inflater.getRemaining() > 0) {
                throw new IOException("the compressed data does not end with the bytes");
            }
            return result;
        } catch (IOException e) {
            throw new SQLException(what + " is damaged: " + e.getMessage(), e);
        }
    }
}
