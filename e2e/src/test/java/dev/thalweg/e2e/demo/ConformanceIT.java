package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.BrowserProgram;
import dev.thalweg.e2e.support.Seeds;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.programs.conformance.Conformance;
import dev.thalweg.testkit.CorpusFiles;
import dev.thalweg.testkit.Subject;
import dev.thalweg.testkit.Subjects;
import dev.thalweg.testkit.cli.Replays;
import dev.thalweg.testkit.laws.LatticeModel;
import dev.thalweg.testkit.laws.LatticeModels;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The shared code behaves identically in JavaScript, in WebAssembly and on the JVM: random scenarios have equal
 * digests.
 */
@Tag("random")
class ConformanceIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final int SEEDS = Integer.getInteger("thalweg.conformance.seeds", Seeds.scaled(2));

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    /* One page for all scenarios of a target: starting one takes as long as all seeds of a structure. */
    private final Map<String, BrowserProgram> programs = new HashMap<>();
    private final Map<List<String>, List<String>> here = new HashMap<>();

    @TestFactory
    Stream<DynamicTest> targetsAgree() {
        return Stream.of("js", "wasm").flatMap(target -> Stream.concat(
                Subjects.all().stream().map(subject -> DynamicTest.dynamicTest(
                        target + ", " + subject.name() + " at random", () -> agree(target, random(subject)))),
                Stream.of(DynamicTest.dynamicTest(target + ", scripts on file", () -> agree(target, scripts())),
                        DynamicTest.dynamicTest(target + ", lattices", () -> agree(target, lattices())),
                        DynamicTest.dynamicTest(target + ", spelling", () -> agree(target, seeds("spelling"))),
                        DynamicTest.dynamicTest(target + ", texts", () -> agree(target, seeds("text"))),
                        DynamicTest.dynamicTest(target + ", trees", () -> agree(target, trees())),
                        DynamicTest.dynamicTest(target + ", lists", () -> agree(target, seeds("list"))))));
    }

    private void agree(String target, List<String> scenarios) {
        BrowserProgram program = programs.computeIfAbsent(target,
                name -> browser.conformance(name));
        assertThat(program.call("run", scenarios)).isEqualTo(
                here.computeIfAbsent(scenarios, all -> all.stream().map(Conformance::run).toList()));
    }

    private static List<String> random(Subject subject) {
        return seeds("random/" + subject.name());
    }

    private static List<String> seeds(String name) {
        List<String> names = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            names.add(name + "/seed/" + seed);
        }
        return names;
    }

    private static List<String> lattices() {
        List<String> names = new ArrayList<>();
        for (LatticeModel<?> model : LatticeModels.all()) {
            names.addAll(seeds("lattice/" + model.name()));
        }
        return names;
    }

    /**
     * Returns the replay files and the scripts recorded with Fluid's own packages, except those of registers and
     * queues. Their ids and their order of keys are supported only by the corpus player.
     */
    private static List<String> scripts() throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> replays = Files.list(ROOT.resolve(Replays.FOLDER))) {
            for (Path replay : replays.sorted().toList()) {
                names.add("script/" + Files.readString(replay));
            }
        }
        try (Stream<Path> corpora = Files.list(ROOT.resolve("tools/testkit-tests/src/test/resources/corpora"))) {
            for (Path corpus : corpora.filter(ConformanceIT::anyoneCanPlay).sorted().toList()) {
                try (BufferedReader lines = CorpusFiles.open(corpus)) {
                    lines.lines().filter(line -> line.length() < 50_000).forEach(line -> names.add("script/" + line));
                }
            }
        }
        return names;
    }

    /** Returns random scenarios, and the first scripts of the large corpus if it is there. */
    private static List<String> trees() throws IOException {
        List<String> names = seeds("trees");
        Path corpus = CorpusFiles.folder().resolve("fluid-corpora/sharedTree.jsonl.gz");
        if (Files.exists(corpus)) {
            try (BufferedReader lines = CorpusFiles.open(corpus)) {
                lines.lines().limit(Integer.getInteger("thalweg.tree.scripts", 20))
                        .forEach(line -> names.add("tree/" + line));
            }
        }
        return names;
    }

    private static boolean anyoneCanPlay(Path corpus) {
        String name = corpus.getFileName().toString();
        return !name.startsWith("orderedCollection") && !name.startsWith("registerCollection");
    }
}
