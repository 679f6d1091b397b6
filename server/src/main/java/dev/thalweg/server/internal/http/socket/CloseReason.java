package dev.thalweg.server.internal.http.socket;

import java.nio.charset.StandardCharsets;

/** The reason in the closing frame of a WebSocket. */
final class CloseReason {
    /** A control frame has at most 125 bytes, and two are for the status (RFC 6455, section 5.5). */
    static final int MAX_BYTES = 123;

    private CloseReason() {}

    /** Returns the longest prefix of a reason that fits, without a partial character at its end. */
    static String fitting(String reason) {
        byte[] bytes = reason.getBytes(StandardCharsets.UTF_8);
        if (bytes.length <= MAX_BYTES) {
            return reason;
        }
        int end = MAX_BYTES;
        while ((bytes[end] & 0xC0) == 0x80) {
            end--;
        }
        return new String(bytes, 0, end, StandardCharsets.UTF_8);
    }
}
