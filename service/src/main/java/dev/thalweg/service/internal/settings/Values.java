package dev.thalweg.service.internal.settings;

import dev.thalweg.server.Limit;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;

/** The values that each setting accepts. */
final class Values {
    /* The value of --limit or --quota. */
    private static final Pattern NAMED_LIMIT = Pattern.compile("((?:.*:)?([a-z-]+))\\h*=\\h*(.*)");
    /* The client of a login provider can be any text, but not the URL of its issuer. */
    private static final Pattern LOGIN = Pattern.compile("[\\w-]+=([^@]*|.*@\\S*)");

    private Values() {}

    static boolean isLimit(String name) {
        return Stream.of(Limit.values()).anyMatch(limit -> limit.label().equals(name));
    }

    /** Returns whether a value with quotes or a comment is valid as it is written, for a setting that is no secret. */
    static boolean isLiteral(String name, @Nullable OptionSpec option, String text) {
        return switch (name) {
            case "tenant" -> true;
            case "data" -> exists(text, false);
            case "login" -> LOGIN.matcher(text).matches();
            case "audit-log" -> exists(text, true);
            default -> option != null && option.type() == Path.class && exists(text, false);
        };
    }

    /** Returns whether a file exists, or only the folder in which it would be created. */
    static boolean exists(String text, boolean folder) {
        try {
            Path path = Path.of(text).toAbsolutePath();
            return Files.exists(folder && path.getParent() != null ? path.getParent() : path);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /**
     * Replaces a number with a unit by the plain number that the option expects. Other values are not changed.
     *
     * @throws IllegalArgumentException if the number or its unit is invalid
     */
    static String withoutUnit(String name, @Nullable OptionSpec option, String text) {
        if (option != null && text.matches("[-+]?\\d+")) {
            // The option checks its own range.
            return text;
        }
        if (isLimit(name)) {
            return Long.toString(Quantities.limit(name, Limit.named(name), text));
        }
        Matcher named = NAMED_LIMIT.matcher(text);
        if ((name.equals("limit") || name.equals("quota")) && named.matches() && isLimit(named.group(2))
                && !named.group(3).matches("[-+]?\\d+")) {
            return named.group(1) + "=" + Quantities.limit(name, Limit.named(named.group(2)), named.group(3));
        }
        String unit = option == null ? "" : option.paramLabel().toLowerCase(Locale.ROOT);
        return unit.endsWith("s") && Quantities.isTimeUnit(unit) ? Long.toString(Quantities.time(name, text, unit))
                : text;
    }
}
