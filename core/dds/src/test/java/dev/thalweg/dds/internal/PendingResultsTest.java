package dev.thalweg.dds.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingResultsTest {
    private final PendingResults<String> results = new PendingResults<>();
    private final List<String> received = new ArrayList<>();

    private void wait(String name) {
        results.add(result -> received.add(name + " " + result));
    }

    @Test
    void completesOldestOnAcknowledgeAndNewestOnRollback() {
        wait("a");
        wait("b");
        wait("c");
        results.settleOldest("won");
        results.settleNewest("aborted");
        results.settleOldest("lost");
        assertThat(received).containsExactly("a won", "c aborted", "b lost");
    }

    @Test
    void closeCompletesAllOnceAndIgnoresLaterResults() {
        wait("a");
        wait("b");
        results.close("closed");
        results.settleOldest("won");
        results.settleNewest("aborted");
        results.close("closed");
        assertThat(received).containsExactly("a closed", "b closed");
    }

    @Test
    void rejectsResultWithoutListener() {
        assertThatThrownBy(() -> results.settleOldest("won")).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no listener");
    }

    @Test
    void listenerMayAddAnother() {
        results.add(result -> wait("again"));
        results.settleOldest("won");
        results.settleOldest("lost");
        assertThat(received).containsExactly("again lost");
    }
}
