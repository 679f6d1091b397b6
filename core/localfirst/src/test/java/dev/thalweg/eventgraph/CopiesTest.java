package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the ranges of {@link Copies} with a map of single units. */
class CopiesTest {
    @Test
    void rangesLeadToTheLatestCopyOfEachUnit() {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            Copies copies = new Copies();
            Map<Integer, Integer> originals = new HashMap<>();
            Map<Integer, Integer> latest = new HashMap<>();
            int units = 20;
            for (int step = 0; step < 30; step++) {
                int first = random.nextInt(units);
                int count = 1 + random.nextInt(Math.min(12, units - first));
                copies.add(first, units, count);
                for (int unit = first; unit < first + count; unit++) {
                    originals.put(units, originals.getOrDefault(unit, unit));
                    latest.put(originals.get(units), units++);
                }
                for (int unit = 0; unit < units; unit++) {
                    int last = copies.alike(unit, units - unit) - 1;
                    int original = originals.getOrDefault(unit, unit);
                    assertThat(copies.latest(unit)).as("seed %d", seed)
                            .isEqualTo(latest.getOrDefault(original, original))
                            .isEqualTo(copies.latest(unit + last) - last);
                }
            }
        }
    }

    @Test
    void aTextThatReturnsAgainAndAgainStaysOneRange() {
        Copies copies = new Copies();
        for (int round = 0; round < 3; round++) {
            copies.add(round * 1_000_000, (round + 1) * 1_000_000, 100_000);
        }
        assertThat(copies.alike(0, 200_000)).isEqualTo(100_000);
        assertThat(copies.latest(99_999)).isEqualTo(3_099_999);
    }
}
