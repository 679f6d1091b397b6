package dev.thalweg.service.settings;

import dev.thalweg.service.settings.internal.UnicodeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads text files that people write, with any line endings, in UTF-8 or UTF-16. */
public final class TextFile {
    private TextFile() {}

    /**
     * Returns the lines of a file.
     *
     * @throws IllegalArgumentException if the file cannot be read or is not text
     */
    public static List<String> lines(Path file) {
        try (InputStream bytes = Files.newInputStream(file); BufferedReader text = UnicodeText.reader(bytes)) {
            List<String> lines = new ArrayList<>();
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                lines.add(line);
            }
            return List.copyOf(lines);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(file + " is not a text file in UTF-8", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " cannot be read: " + e, e);
        }
    }
}
