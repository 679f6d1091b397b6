package dev.thalweg.service.internal.settings;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Decodes text in UTF-8 or UTF-16. Without a byte order mark, UTF-16 must begin with an ASCII character. */
public final class UnicodeText {
    private UnicodeText() {}

    /** Returns a reader that skips the byte order mark, and throws {@link CharacterCodingException} at invalid bytes. */
    public static BufferedReader reader(InputStream input) throws IOException {
        BufferedInputStream bytes = new BufferedInputStream(input);
        bytes.mark(2);
        byte[] start = bytes.readNBytes(2);
        bytes.reset();
        BufferedReader reader = new BufferedReader(new InputStreamReader(bytes, charset(start).newDecoder()));
        reader.mark(1);
        if (reader.read() != '\uFEFF') {
            reader.reset();
        }
        return reader;
    }

    /* Text in UTF-8 contains none of the bytes 0, 0xFE and 0xFF. */
    private static Charset charset(byte[] start) {
        if (start.length < 2) {
            return StandardCharsets.UTF_8;
        }
        if (start[0] == (byte) 0xFF || start[1] == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return start[0] == (byte) 0xFE || start[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }
}
