package dev.thalweg.richtext.internal.markup;

import java.util.Arrays;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jspecify.annotations.Nullable;

/** Checks the version of jsoup, because a dependency of the application can replace that of this library. */
public final class JsoupVersion {
    private static final String OLDEST = "1.21.2";
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private JsoupVersion() {}

    /** Returns a message for the log if the version is too old, or else null. A shaded jsoup has no version. */
    public static @Nullable String problem() {
        return problem(Jsoup.class.getPackage().getImplementationVersion());
    }

    public static @Nullable String problem(@Nullable String version) {
        return version == null || Arrays.compare(numbers(version), numbers(OLDEST)) >= 0 ? null
                : "Linked HTML texts need jsoup " + OLDEST + " or later, but the application has " + version
                        + ". Raise or remove the version of its dependency org.jsoup:jsoup";
    }

    private static int[] numbers(String version) {
        return NUMBER.matcher(version).results().map(MatchResult::group).mapToInt(Integer::parseInt).toArray();
    }
}
