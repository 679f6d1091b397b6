package dev.thalweg.dds.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.RecordingHost;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.counter.internal.CounterOperation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperationObserverTest {
    private final RecordingHost host = new RecordingHost();
    private final SharedCounter counter = SharedCounter.TYPE.create("counter", "r");
    private final List<Object> events = new ArrayList<>();

    OperationObserverTest() {
        ChannelDriver.of(counter).bind(host);
        counter.subscribe(events::add);
    }

    /** An observer that throws an exception in every call except {@code making}. */
    private static final class Failing implements OperationObserver<CounterOperation> {
        @Override
        public void making(CounterOperation operation) {}

        @Override
        public void sequenced(CounterOperation operation, String clientId, boolean own) {
            throw new UnsupportedOperationException("sequenced");
        }

        @Override
        public void rolledBack(CounterOperation operation) {
            throw new UnsupportedOperationException("rolled back");
        }
    }

    @Test
    void notifiesListenersDespiteObserverException() {
        ChannelDriver.observe(counter, new Failing());
        assertThatThrownBy(() -> host.remote(counter, "{\"type\":\"increment\",\"incrementAmount\":2}"))
                .isInstanceOf(UnsupportedOperationException.class).hasMessage("sequenced");
        assertThat(counter.value()).isEqualTo(2);
        assertThat(events).hasSize(1);
        counter.increment(1);
        assertThatThrownBy(() -> host.rollback(counter)).hasMessage("rolled back");
        assertThat(counter.value()).isEqualTo(2);
        assertThat(events).hasSize(3);
    }
}
