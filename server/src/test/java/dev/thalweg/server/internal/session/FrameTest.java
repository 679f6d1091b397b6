package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FrameTest {
    @Test
    void isConvertedOnceForEachProtocol() {
        AtomicInteger conversions = new AtomicInteger();
        Frame frame = new Frame("text");
        for (int connection = 0; connection < 3; connection++) {
            for (String protocol : new String[] {"one", "two"}) {
                assertThat(frame.<String>in(protocol, whole -> whole + " " + conversions.incrementAndGet()))
                        .isEqualTo(protocol.equals("one") ? "text 1" : "text 2");
            }
        }
    }
}
