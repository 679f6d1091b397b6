package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.storage.StoreException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureLogTest {
    private final ArrayDeque<Runnable> minutes = new ArrayDeque<>();
    private final List<String> summaries = new ArrayList<>();
    private final FailureLog log = new FailureLog(minutes::add, summaries::add);

    private static Exception failure(String cause) {
        return new StoreException("cannot write", new IOException(cause));
    }

    @Test
    void logsACauseOnceAndSummarizesItWhileItContinues() {
        Exception first = failure("away");
        assertThat(log.isNew("a", first)).isTrue();
        assertThat(log.isNew("a", first)).as("for the next monitor").isFalse();
        assertThat(log.isNew("b", failure("away"))).isFalse();
        assertThat(log.isNew("c", failure("away"))).isFalse();
        minutes.remove().run();
        assertThat(summaries).containsExactly(
                "Further failures in the last minute: 2, because of java.io.IOException: away. For example: b; c");
        assertThat(log.isNew("d", failure("away"))).isFalse();
        minutes.remove().run();
        minutes.remove().run();
        assertThat(summaries).hasSize(2);
        assertThat(minutes).isEmpty();
        assertThat(log.isNew("e", failure("away"))).isTrue();
        assertThat(log.isNew("e", failure("damaged"))).isTrue();
    }
}
