package dev.thalweg.service.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays the scripts of the simulation with comments on fields and their events. */
@Tag("slow")
class ReviewSimulationTest {
    private static final int SEEDS = Integer.getInteger("thalweg.simulation.seeds", 60);
    private static final long FIRST = Long.getLong("thalweg.simulation.first", 0);

    @Test
    void eachStoredCommentHasOneEvent() {
        long events = 0;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            Simulation.Run run = Simulation.play(Reviews.generate(seed));
            if (run.violation() != null) {
                fail("seed " + seed + ": " + Simulation.shrink(run), run.violation());
            }
            events += run.trace().stream().filter(line -> line.contains("the backend gets the mention")).count();
        }
        assertThat(events).isGreaterThanOrEqualTo(SEEDS);
    }
}
