package dev.thalweg.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the load program against real services and checks that all operations are delivered. */
final class LoadRunTest {
    @TempDir
    private Path work = Path.of("");

    @ParameterizedTest
    @EnumSource(names = {"THALWEG", "THALWEG_MEMORY", "BARE"})
    void allOperationsAreDeliveredInAClosedLoop(Target target) throws Exception {
        Preset preset = new Preset("small", 2, 2, 1, new Pace.Window(4), 100);

        Figures figures = run(target, preset);

        assertThat(figures.faults()).isEmpty();
        assertThat(figures.operations()).isPositive();
        assertThat(figures.deliveries()).isGreaterThan(figures.operations());
        assertThat(figures.p50()).isPositive().isLessThanOrEqualTo(figures.p99());
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"THALWEG", "BARE"})
    void allOperationsAreDeliveredAtAFixedRate(Target target) throws Exception {
        Figures figures = run(target, new Preset("small", 1, 3, 0, new Pace.Rate(20), 100));

        assertThat(figures.faults()).isEmpty();
        assertThat(figures.operations()).isPositive();
    }

    private Figures run(Target target, Preset preset) throws Exception {
        try (ServiceProcess service = target.start(work);
                LoadRun run = new LoadRun(service, preset, target, 50)) {
            // A service that has just started may not respond at all for half a second.
            return run.measureAtLeast(50).perform(0.2, 0.5);
        }
    }
}
