package dev.thalweg.loopback.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.storage.internal.SummaryBuilder;
import org.junit.jupiter.api.Test;

/** Tests automatic delivery, which the static demo uses. */
class LoopbackAutomaticTest {
    private final LoopbackTimers clock = new LoopbackTimers();
    private final LoopbackService service = LoopbackService.automatic(clock, new LoopbackIds(2),
            LoopbackOptions.DEFAULT);
    private final LoopbackLink link = service.link();
    private final RecordingClient client = new RecordingClient(link.open("doc"));

    private void connect() {
        service.create("doc", new SummaryBuilder().text("content", "0").build(), new RecordedOutcome<>());
        clock.advance(0);
        client.connect();
    }

    @Test
    void eachDeliveryTakesLinkLatency() {
        link.latency(300, 0);
        connect();
        clock.advance(599);
        assertThat(client.received).isEmpty();
        clock.advance(1);
        assertThat(client.received).containsExactly("connected", "signal", "join 1");
        client.op("x");
        clock.advance(300);
        assertThat(service.sequenceNumber("doc")).isEqualTo(2);
        assertThat(client.last()).isEqualTo(1);
        clock.advance(300);
        assertThat(client.last()).isEqualTo(2);
    }

    @Test
    void jitterPreservesOrder() {
        link.latency(10, 50);
        connect();
        clock.advance(200);
        for (int i = 0; i < 50; i++) {
            client.op("x");
            clock.advance(3);
        }
        clock.advance(200);
        assertThat(client.operations).hasSize(51);
        for (int i = 0; i < 51; i++) {
            assertThat(client.operations.get(i).sequenceNumber()).isEqualTo(i + 1);
        }
        assertThat(client.nacks).isEmpty();
    }

    @Test
    void pauseDelaysAndCutDropsDeliveries() {
        link.latency(100, 0);
        connect();
        clock.advance(200);
        client.op("x");
        link.pause();
        clock.advance(1000);
        assertThat(service.sequenceNumber("doc")).isEqualTo(1);
        link.resume();
        clock.advance(0);
        assertThat(service.sequenceNumber("doc")).isEqualTo(2);
        link.cut();
        clock.advance(0);
        assertThat(client.received).endsWith("join 1", "disconnected 0");
        assertThat(service.checkpoint("doc").writers()).isEmpty();
        link.restore();
        client.connect();
        clock.advance(200);
        assertThat(client.received).endsWith("connected", "signal", "join 4");
    }

    @Test
    void automaticServiceRejectsAdvance() {
        assertThatThrownBy(() -> service.advance(1)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> link.latency(-1, 0)).isInstanceOf(IllegalArgumentException.class);
    }
}
