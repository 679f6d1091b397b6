package dev.thalweg.service.internal.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The quotes and comments that people add to settings. */
public final class Punctuation {
    private static final Pattern QUOTED = Pattern
            .compile("(?:\"([^\"]*)\"|'([^']*)'|[“„‘]([^”“’]*)[”“’])(\\h*[#;].*)?");
    private static final Pattern COMMENT = Pattern.compile("\\h+[#;].*|^#\\h.*");

    private Punctuation() {}

    /** Returns whether a line is empty or a comment. */
    public static boolean isComment(String line) {
        String text = line.strip();
        return text.isEmpty() || text.startsWith("#") || text.startsWith(";");
    }

    /** Returns a value without the quotes around it and the comment after it. */
    public static String remove(String value) {
        Matcher quoted = QUOTED.matcher(value);
        if (quoted.matches()) {
            return quoted.group(quoted.group(1) != null ? 1 : quoted.group(2) != null ? 2 : 3);
        }
        return COMMENT.matcher(value).replaceFirst("");
    }

    /**
     * Returns the warning for a value that is used with its quotes or its comment, or null if it has neither. It does
     * not contain the value, which may be secret.
     *
     * @param source for example {@code thalweg.conf, line 3}
     */
    public static @Nullable String warning(String source, String name, String value) {
        if (remove(value).equals(value)) {
            return null;
        }
        Matcher quoted = QUOTED.matcher(value);
        String cause = !quoted.matches() ? "what looks like a comment is"
                : quoted.group(4) == null ? "the quotes are" : "the quotes and the comment are";
        return "Warning: " + source + ": " + cause + " part of the value of " + name
                + ", which is used exactly as it is written.";
    }
}
