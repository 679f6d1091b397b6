package dev.thalweg.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RoundsTest {
    @Test
    void theMedianOfTwoRoundsIsNotTheBetterOne() {
        assertThat(Rounds.median(30, 10)).isEqualTo(20);
        assertThat(Rounds.median(90, 10, 30)).isEqualTo(30);
    }

    @Test
    void theRangeHasTheLowestAndTheHighestValue() {
        assertThat(Rounds.range("%,.0f", 1500, 20, 300)).isEqualTo("20–1,500");
    }

    @Test
    void publishedFiguresNeedThreeRounds() {
        Rounds.check(2, null);
        Rounds.check(3, Path.of("page.md"));
        assertThatIllegalArgumentException().isThrownBy(() -> Rounds.check(2, Path.of("page.md")))
                .withMessageContaining("is 2, but must be at least 3");
    }
}
