package dev.thalweg.embedded.internal;

import dev.thalweg.jvm.internal.SafeLog;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds values that are valid, but probably mean something else than their author intended. */
public final class DoubtfulSettings {
    private static final System.Logger LOG = SafeLog.of(DoubtfulSettings.class);
    /* Durations ignore the case of their units, but ISO 8601 and backup programs write months like this. */
    private static final Pattern MONTHS = Pattern.compile("\\s*\\+?([\\d.,]+)\\h*M\\s*");
    private static final Pattern UNEXPANDED = Pattern.compile("(?:^|(?<=[/\\\\]))~(?=$|[/\\\\])|\\$\\{[^}]*}");

    private DoubtfulSettings() {}

    /**
     * Throws an {@link IllegalArgumentException} if the age at which data is deleted could mean minutes or months.
     *
     * @param text the value as it was written
     */
    public static void requireUnambiguous(String name, String text) {
        Matcher months = MONTHS.matcher(text);
        if (months.matches()) {
            String number = months.group(1);
            throw new IllegalArgumentException(name + " is " + number + "M, which can mean " + number + " minutes or "
                    + number + " months. Write " + number + "m for minutes, or a number of days such as 90d");
        }
    }

    /** Warns if a path contains {@code ~} or a variable, which only a shell would have replaced. */
    public static void checkPath(Path path) {
        Matcher literal = UNEXPANDED.matcher(path.toString());
        if (literal.find()) {
            LOG.log(System.Logger.Level.WARNING, "The path " + path + " contains " + literal.group()
                    + ", which is not replaced. It stands for " + path.toAbsolutePath().normalize() + ".");
        }
    }
}
