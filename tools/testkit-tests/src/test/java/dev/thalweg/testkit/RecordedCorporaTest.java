package dev.thalweg.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the structures with the behaviour of Fluid's own packages in the corpora of this repository, see
 * tools/scripts/corpus/README.md.
 */
class RecordedCorporaTest {
    @ParameterizedTest
    @ValueSource(strings = {"map", "directory", "cell", "counter", "registerCollection", "orderedCollection",
        "taskManager", "pactMap", "sharedString", "sharedStringIntervals", "sharedStringNewSnapshot",
        "sharedStringObliterate", "matrix"})
    void allScriptsBehaveAsRecorded(String structure) throws IOException {
        Path file = Repository.root()
                .resolve("tools/testkit-tests/src/test/resources/corpora/" + structure + ".jsonl.gz");
        List<String> differences = new ArrayList<>();
        CorpusFiles.Tally tally = CorpusFiles.play(file, differences::add, count -> {
        });
        assertThat(differences).isEmpty();
        assertThat(tally).isEqualTo(new CorpusFiles.Tally(20, 20));
    }
}
