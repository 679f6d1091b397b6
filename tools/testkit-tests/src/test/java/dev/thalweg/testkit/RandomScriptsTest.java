package dev.thalweg.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.cli.Replays;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that every structure, and a document with all of them, converges in random scripts.
 * {@code -Dthalweg.fuzz.seed} sets the first seed, {@code -Dthalweg.cases} the number. A failing script is minimized
 * and saved as a replay file.
 */
class RandomScriptsTest {
    private static final int SEED = Integer.getInteger("thalweg.fuzz.seed", 1);
    private static final int CASES = Integer.getInteger("thalweg.cases", 1000);
    private static final String STRING = "sharedString";
    private static final int KNOWN_FAILURE = 10_984;

    @TestFactory
    Stream<DynamicTest> allReplicasConverge() {
        return Subjects.all().stream().map(subject -> DynamicTest.dynamicTest(subject.name(), () -> run(subject)));
    }

    @Test
    void knownFailureAnEditAfterAnObliterateIsReadAtShiftedPositions() {
        Subject strings = Subjects.all().stream().filter(each -> each.name().equals(STRING)).findAny().orElseThrow();
        assertThat(strings.generate(KNOWN_FAILURE).failure()).asString().contains("the edit refers to position");
    }

    private static void run(Subject subject) throws IOException {
        int passed = 0;
        for (int seed = SEED; seed < SEED + CASES; seed++) {
            RandomRunner.Run run = subject.generate(seed);
            if (run.failure() == null) {
                passed++;
            } else if (seed != KNOWN_FAILURE || !subject.name().equals(STRING)) {
                Path file = Replays.keep(subject, run, Repository.root().resolve(Replays.FOLDER));
                Assertions.fail(subject.name() + ", seed " + seed + ": " + run.failure() + "; kept in " + file);
            }
        }
        Evidence.record(RandomScriptsTest.class, "Random scripts after which all replicas are equal", subject.name(),
                passed + " of " + CASES);
    }
}
