package dev.thalweg.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the structures with the behaviour of Fluid's own packages in the large corpora of the shared data. */
@Tag("slow")
class FluidCorporaTest {
    @ParameterizedTest
    @ValueSource(strings = {"map", "directory", "cell", "counter", "registerCollection", "orderedCollection",
        "taskManager", "pactMap", "sharedString", "sharedStringIntervals", "sharedStringNewSnapshot",
        "sharedStringObliterate", "matrix", "matrixPolicies", "sharedTree"})
    void allScriptsBehaveAsRecorded(String structure) throws IOException {
        Path file = CorpusFiles.folder().resolve("fluid-corpora").resolve(structure + ".jsonl.gz");
        if (!Files.exists(file)) {
            System.out.println("Skipped: there is no " + file + "; LARGE_CORPORA says where the large corpora are.");
            Assumptions.abort("no " + file);
        }
        List<String> differences = new ArrayList<>();
        CorpusFiles.Tally tally = CorpusFiles.play(file, differences::add, count -> {
        });
        assertThat(differences).isEmpty();
        assertThat(tally.scripts()).isEqualTo(tally.holding())
                .isEqualTo(
                        structure.equals("sharedStringObliterate") ? 149 : structure.equals("sharedTree") ? 299 : 150);
        System.out.println(structure + ": " + tally.holding() + " of " + tally.scripts() + " scripts hold");
        Evidence.record(FluidCorporaTest.class,
                "Scripts recorded from Fluid's own packages that run identically here", structure,
                tally.holding() + " of " + tally.scripts());
    }
}
