package dev.thalweg.server.internal.http.socket;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class CloseReasonTest {
    @Test
    void isTruncatedToAControlFrameBetweenTwoCharacters() {
        assertThat(CloseReason.fitting("a".repeat(123))).hasSize(123);
        assertThat(CloseReason.fitting("a".repeat(124))).hasSize(123);
        assertThat(CloseReason.fitting("a\u6c34".repeat(60))).isEqualTo("a\u6c34".repeat(30) + "a");
        for (int before = 0; before < 4; before++) {
            String cut = CloseReason.fitting("a".repeat(before) + "\ud83c\udf0a".repeat(60));
            assertThat(cut).isEqualTo("a".repeat(before) + "\ud83c\udf0a".repeat(30));
            assertThat(cut.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(CloseReason.MAX_BYTES);
        }
    }
}
