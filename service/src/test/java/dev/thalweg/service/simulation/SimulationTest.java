package dev.thalweg.service.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The life of an application with all features together. {@code ./dev simulate} plays other seeds. */
class SimulationTest {
    private static final int USUAL_SEEDS = 250;
    private static final int SEEDS = Integer.getInteger("thalweg.simulation.seeds", USUAL_SEEDS);
    private static final long FIRST = Long.getLong("thalweg.simulation.first", 0);
    private static final Path REPORT = Path.of("target", "simulation.txt");

    @Test
    void keepsAllInvariants() throws IOException {
        Pairs pairs = new Pairs();
        long[] seeds = LongStream.range(FIRST, FIRST + SEEDS).toArray();
        Map<String, List<Long>> failures = Simulation.playSeeds(seeds, pairs);
        if (!failures.isEmpty()) {
            fail(Simulation.describe(failures));
        }
        if (SEEDS >= USUAL_SEEDS) {
            assertThat(pairs.atMost(0)).as("pairs of features that never met").isEmpty();
        }
        Files.writeString(REPORT, seeds.length + " seeds from " + FIRST + " pass. " + pairs + "\n");
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/simulation/scripts.txt", delimiter = '|')
    void passesTheScriptOfAnEarlierFault(String fault, String script) {
        Simulation.Run run = Simulation.play(Step.parse(script));
        assertThat(run.violation()).as("%s: %s", fault, run).isNull();
    }

    @Test
    void repeatsTheRunOfASeed() {
        for (int seed = 0; seed < 10; seed++) {
            Simulation.Run first = Simulation.play(Step.generate(seed));
            Simulation.Run second = Simulation.play(Step.parse(Step.format(first.steps())));
            assertThat(second.trace()).isEqualTo(first.trace());
            assertThat(second.tasks()).isEqualTo(first.tasks());
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "thalweg.simulation.script", matches = "(?s).+")
    void playsTheGivenScript() throws IOException {
        Simulation.Run run = Simulation.play(Step.parse(System.getProperty("thalweg.simulation.script")));
        if (run.violation() != null) {
            fail(run.toString(), run.violation());
        }
        Files.writeString(REPORT, run + "\n");
    }
}
