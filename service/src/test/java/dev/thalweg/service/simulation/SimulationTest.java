package dev.thalweg.service.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of an application with all features together. {@code ./dev simulate} plays other seeds. */
@Tag("gate")
class SimulationTest {
    private static final int USUAL_SEEDS = 200;
    private static final int SEEDS = Integer.getInteger("thalweg.simulation.seeds", USUAL_SEEDS);
    private static final long FIRST = Long.getLong("thalweg.simulation.first", 0);
    private static final Path REPORT = Path.of("target", "simulation.txt");

    @Test
    void keepsAllInvariants() throws IOException {
        Pairs pairs = new Pairs();
        long[] seeds = LongStream.range(FIRST, FIRST + SEEDS).toArray();
        Map<Excuse, Integer> excuses = new EnumMap<>(Excuse.class);
        Map<String, List<Long>> failures = Simulation.playSeeds(seeds, run -> {
            pairs.add(run.effects());
            run.excuses().forEach(excuse -> excuses.merge(excuse, 1, Integer::sum));
        });
        if (!failures.isEmpty()) {
            fail(Simulation.describe(failures));
        }
        if (SEEDS >= USUAL_SEEDS) {
            assertThat(pairs.atMost(0)).as("pairs of features that never met").isEmpty();
        }
        Files.writeString(REPORT, seeds.length + " seeds from " + FIRST + " pass. " + pairs
                + "\nSeeds that needed an excuse: " + excuses + "\n");
    }

    @Test
    void canPlantEachFault() throws IOException {
        List<PlantedFault> faults = PlantedFault.all();
        assertThat(faults).hasSizeGreaterThanOrEqualTo(30).allSatisfy(PlantedFault::plant);
    }

    @Test
    void documentsEachExcuse() throws IOException {
        assertThat(Files.readString(Path.of("../tools/testkit/README.md")))
                .contains(Stream.of(Excuse.values()).map(excuse -> "| `" + excuse + "` |").toList());
    }

    /** The property is a pattern for the names of the faults. */
    @Test
    @EnabledIfSystemProperty(named = "thalweg.simulation.faults", matches = ".+")
    void findsThePlantedFaults(@TempDir Path folder) throws IOException, ReflectiveOperationException {
        List<String> missed = new ArrayList<>();
        List<PlantedFault> faults = PlantedFault.all().stream()
                .filter(fault -> fault.name().matches(System.getProperty("thalweg.simulation.faults"))).toList();
        int early = 0;
        Files.writeString(REPORT, "");
        for (PlantedFault fault : faults) {
            Path classes = Files.createDirectory(folder.resolve(fault.name()));
            fault.compile(classes);
            long seed = PlantedFault.firstFailure(classes, FIRST, SEEDS);
            // A seed that also fails without the fault has not found it.
            while (seed >= 0 && Simulation.firstFailure(seed, 1) >= 0) {
                seed = PlantedFault.firstFailure(classes, seed + 1, (int) (FIRST + SEEDS - seed - 1));
            }
            if (seed < 0) {
                missed.add(fault.name());
            } else {
                early += seed - FIRST < USUAL_SEEDS ? 1 : 0;
            }
            Files.writeString(REPORT,
                    fault.name() + ": " + (seed < 0 ? "not found" : seed - FIRST + 1 + " seeds") + "\n",
                    StandardOpenOption.APPEND);
        }
        Files.writeString(REPORT, "Of " + faults.size() + " faults, " + USUAL_SEEDS + " seeds find " + early + ", and "
                + SEEDS + " seeds find " + (faults.size() - missed.size()) + "\n", StandardOpenOption.APPEND);
        assertThat(missed).as(Files.readString(REPORT)).isEmpty();
        assertThat(faults).as("faults with that name").isNotEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/simulation/scripts.txt", delimiter = '|')
    void passesTheScriptOfAnEarlierFault(String fault, String script) {
        Simulation.Run run = Simulation.play(Step.parse(script));
        assertThat(run.violation()).as("%s: %s", fault, run).isNull();
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/simulation/known-failures.txt", delimiter = '|')
    void knownFailure(String fault, String kind, String script) {
        Simulation.Run run = Simulation.play(Step.parse(script));
        assertThat(run.violation()).as("if this is fixed, move its script to scripts.txt: %s", fault).isNotNull();
        assertThat(run.violation().kind()).as("%s", run).isEqualToIgnoringWhitespace(kind);
    }

    /** The oracle alone would accept that the card or its title returns to its author instead. */
    @ParameterizedTest
    @ValueSource(strings = {"set_field 2 1 0", "remove_card 2 1 0", "move_card 2 1 0", "remove_card 2 1 1500",
        "move_card 2 1 1500"})
    void appliesAPendingUndoToARestoredColumn(String edit) {
        Simulation.Run run = Simulation.play(Step.parse("set_key 2 1 1500; " + edit
                + "; go_offline 2 0 10; undo 2 0 10; remove_column 1 1001 1500; restore 1 4 1500"));

        assertThat(run.violation()).isNull();
        assertThat(run.toString()).contains("(restore) adds [k002").doesNotContainPattern("gets back \\[\\w");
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
