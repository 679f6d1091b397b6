package dev.thalweg.spring.internal.rows.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ValueSetsTest {
    @Test
    void aRefreshKeepsTheSecondCopyOfAnElementUntilTheTableLosesIt() {
        List<String> tickedTwice = List.of("b", "a", "a");

        assertThat(ValueSets.withCopies(List.of("a", "b"), tickedTwice)).isEqualTo(tickedTwice);
        assertThat(ValueSets.withCopies(List.of("a", "c"), tickedTwice)).isEqualTo(List.of("a", "a", "c"));
        assertThat(ValueSets.withCopies(List.of("c", "b"), tickedTwice)).isEqualTo(List.of("c", "b"));
        assertThat(ValueSets.withCopies(List.of("a", "b", "b"), tickedTwice)).isEqualTo(List.of("b", "a", "a", "b"));
    }
}
