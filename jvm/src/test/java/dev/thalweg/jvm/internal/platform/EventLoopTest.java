package dev.thalweg.jvm.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;

class EventLoopTest {
    private static final class Recorder implements System.Logger {
        private final List<String> messages = new ArrayList<>();

        @Override
        public String getName() {
            return "recorder";
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
            messages.add(level + " " + message);
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
            messages.add(level + " " + format);
        }
    }

    @Test
    void editsOnOtherThreadsAreLoggedOnceOrRejected() {
        Recorder log = new Recorder();
        EventLoop loop = new EventLoop("test", log);
        loop.requireThread();
        loop.requireThread();
        assertThat(log.messages).singleElement().asString().startsWith("WARNING").contains(
                Thread.currentThread().getName(), "SharedDocument.edit");
        assertThatThrownBy(() -> loop.strict().requireThread()).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Shared.edit");
        loop.end();
    }
}
