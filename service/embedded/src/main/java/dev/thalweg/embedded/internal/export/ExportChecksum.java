package dev.thalweg.embedded.internal.export;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The checksum of an export. It is the same for every spelling of the same JSON, and does not cover the name. */
final class ExportChecksum {
    private final MessageDigest messages = sha256();
    private final MessageDigest objects = sha256();

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    void addMessage(String json) throws ProtocolException {
        String canonical;
        try {
            canonical = CanonicalJson.of(JsonValue.parse(json));
        } catch (ProtocolException e) {
            // The service does not decode the contents of a message, which can have a number such as 1e999.
            canonical = JsonStream.compact(json);
        }
        messages.update(line(canonical));
    }

    void addObject(String id) {
        objects.update(line(id));
    }

    /** Returns the checksum in hexadecimal. It can be called once. */
    String finish(double created, String summary) {
        HexFormat hex = HexFormat.of();
        return hex.formatHex(sha256().digest(line(String.join("\n", JsonValue.of(created).toJson(), summary,
                hex.formatHex(messages.digest()), hex.formatHex(objects.digest())))));
    }

    private static byte[] line(String text) {
        return (text + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
