package dev.thalweg.spring.internal.rows.model;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Writes any key with characters that the id of a document may have. Each key has exactly one encoding. */
public final class KeyEncoding {
    /* Ids cannot have the percent sign, and URLs need not escape this character. */
    private static final char ESCAPE = '~';
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private KeyEncoding() {}

    /** @throws IllegalArgumentException if the key has an unpaired surrogate, which UTF-8 would replace */
    public static String encode(String key) {
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(key)) {
            throw new IllegalArgumentException("the key '" + key + "' has an unpaired surrogate");
        }
        StringBuilder encoded = new StringBuilder();
        for (byte each : key.getBytes(StandardCharsets.UTF_8)) {
            if (each > 0 && (Character.isLetterOrDigit(each) || "-_.".indexOf(each) >= 0)) {
                encoded.append((char) each);
            } else {
                encoded.append(ESCAPE).append(HEX.toHexDigits(each));
            }
        }
        return encoded.toString();
    }

    /** Returns null unless {@link #encode} has this result for some key. */
    public static @Nullable String decode(String encoded) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int index = 0;
        while (index < encoded.length()) {
            boolean escaped = encoded.charAt(index) == ESCAPE && index + 2 < encoded.length()
                    && HexFormat.isHexDigit(encoded.charAt(index + 1))
                    && HexFormat.isHexDigit(encoded.charAt(index + 2));
            bytes.write(escaped ? HexFormat.fromHexDigits(encoded, index + 1, index + 3) : encoded.charAt(index));
            index += escaped ? 3 : 1;
        }
        String key = bytes.toString(StandardCharsets.UTF_8);
        // Another spelling would give a row a second document, and could get past an authorizer that compares ids.
        return encode(key).equals(encoded) ? key : null;
    }
}
