package dev.thalweg.teavm.internal.page;

import java.time.Duration;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;

/** The bodies of the methods that {@code MissingMethods} adds to the JDK. */
public final class JdkMethods {
    private JdkMethods() {}

    public static void log(System.Logger logger, System.Logger.Level level, String format, Object[] values) {
        logger.log(level, (ResourceBundle) null, format, values);
    }

    @SuppressWarnings("JavaDurationGetSecondsToToSeconds") // This is that method.
    public static long toSeconds(Duration duration) {
        return duration.getSeconds();
    }

    @SuppressWarnings("JavaDurationGetSecondsGetNano") // Likewise.
    public static int toNanosPart(Duration duration) {
        return duration.getNano();
    }

    public static Stream<Object> ofNullable(@Nullable Object element) {
        return element == null ? Stream.empty() : Stream.of(element);
    }

    public static boolean isIdeographic(int codePoint) {
        return matches("\\p{Ideographic}", codePoint);
    }

    /** Asks a regular expression of the browser, which has Unicode's tables. */
    @JSBody(params = {"pattern", "code"}, script = "return new RegExp(pattern, 'u').test(String.fromCodePoint(code));")
    public static native boolean matches(String pattern, int codePoint);
}
