package dev.thalweg.jvm.internal;

import static java.lang.System.Logger.Level.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonValue;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;

class SafeLogTest {
    private static final String FORGED = "bob\r\nINFO audit delete\u2028\u0085\u001b[2K";
    private static final String ESCAPED = "bob\\u000d\\nINFO audit delete\\u2028\\u0085\\u001b[2K";

    private final List<String> messages = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final System.Logger log = new SafeLog(new System.Logger() {
        @Override
        public String getName() {
            return "application";
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
            messages.add(message);
            failures.add(thrown);
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
            assertThat(parameters).isNull();
            messages.add(format);
        }
    });

    @Test
    void everyWayToLogEscapes() {
        log.log(WARNING, FORGED);
        log.log(WARNING, "{0}", FORGED);
        log.log(WARNING, () -> FORGED);
        log.log(WARNING, FORGED, new IOException());
        assertThat(messages).hasSize(4).containsOnly(ESCAPED);
    }

    @Test
    void ordinaryMessagesAndExceptionsStayAsTheyAre() {
        IOException failure = new IOException("full", new IllegalStateException());
        log.log(WARNING, "Zoë's {0} in C:\\data", failure);
        assertThat(messages).containsExactly("Zoë's {0} in C:\\data");
        assertThat(failures).containsExactly(failure);
    }

    @Test
    void longTextsEndWithTheirLength() {
        log.log(WARNING, "x".repeat(1_000_000));
        assertThat(messages).containsExactly("x".repeat(8000) + "... (1000000 characters)");
        assertThat(SafeLog.value("x".repeat(511) + "😀")).isEqualTo("x".repeat(511) + "... (513 characters)");
    }

    @Test
    void causesAndSuppressedExceptionsAreEscapedEvenInACycle() {
        IOException cause = new IOException(FORGED);
        RuntimeException failure = new RuntimeException("outer", cause);
        cause.initCause(failure);
        failure.addSuppressed(new IllegalStateException(FORGED));
        log.log(WARNING, "failed", failure);

        StringWriter trace = new StringWriter();
        failures.getFirst().printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString()).contains("IOException: " + ESCAPED, "IllegalStateException: " + ESCAPED)
                .doesNotContain("\nINFO");
        assertThat(failures.getFirst().getStackTrace()).isEqualTo(failure.getStackTrace());
    }

    @Test
    void jsonKeepsItsMeaning() throws Exception {
        JsonValue value = JsonValue.of(FORGED + "\\n\"");
        assertThat(JsonValue.parse(SafeLog.escape(value.toJson()))).isEqualTo(value);
    }
}
