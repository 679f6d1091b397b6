package dev.thalweg.service.internal.settings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line {@code name = value} of a file. The value is the rest of the line, so that passwords and paths need no quotes or
 * escapes.
 *
 * @param source for messages, for example {@code thalweg.conf, line 3}
 */
public record SettingLine(String name, String value, String source) {
    private static final Pattern LINE = Pattern.compile("\\h*([^=:\\h]+)\\h*=(.*)", Pattern.DOTALL);

    /**
     * Returns the lines of a file that are neither empty nor comments.
     *
     * @param example a valid line, for messages
     * @throws IllegalArgumentException if the file cannot be read, or has a line of another form
     */
    public static List<SettingLine> read(Path file, String example) {
        List<SettingLine> settings = new ArrayList<>();
        List<String> lines = TextFile.lines(file);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            String source = file + ", line " + (i + 1);
            if (Punctuation.isComment(line)) {
                continue;
            }
            Matcher setting = LINE.matcher(line);
            if (!setting.matches()) {
                // The line is not repeated, because it may contain a secret.
                throw new IllegalArgumentException(source + ": a setting must be like '" + example + "'");
            }
            settings.add(new SettingLine(setting.group(1), setting.group(2).strip(), source));
        }
        return settings;
    }
}
