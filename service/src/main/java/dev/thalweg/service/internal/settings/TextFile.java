package dev.thalweg.service.internal.settings;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads text files that people write, with any line endings, in UTF-8 or UTF-16. */
public final class TextFile {
    /* Room for the keys of many thousand tenants. */
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    private TextFile() {}

    /**
     * Returns the lines of a file.
     *
     * @throws IllegalArgumentException if the file cannot be read, is too large, or is not text
     */
    public static List<String> lines(Path file) {
        try (InputStream input = Files.newInputStream(file)) {
            byte[] bytes = input.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException(
                        file + " is larger than the limit of " + MAX_BYTES + " bytes for a file with settings");
            }
            StringWriter text = new StringWriter();
            UnicodeText.reader(new ByteArrayInputStream(bytes)).transferTo(text);
            return text.toString().lines().toList();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(file + " is not a text file in UTF-8 or UTF-16", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " cannot be read: " + e, e);
        }
    }
}
