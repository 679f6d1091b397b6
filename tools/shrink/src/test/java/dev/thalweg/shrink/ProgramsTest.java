package dev.thalweg.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.javascript.jscomp.CodePrinter;
import com.google.javascript.rhino.Node;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles {@link Tides} like a module of the npm package, and runs it in Node.js. */
@Tag("slow")
class ProgramsTest {
    @TempDir
    static Path folder;
    /** The program after each pass, and the passes that have changed nothing. */
    private static final Map<Class<?>, String> RESULTS = new HashMap<>();
    private static final List<Class<?>> IDLE = new ArrayList<>();
    private static Node shrunk;

    @BeforeAll
    static void compile() throws Exception {
        Path file = folder.resolve("small.mjs");
        var program = new BrowserProgram("module", Tides.class.getName(), BrowserProgram.Target.JS, "module/small.mjs",
                false, "");
        List<String> classPath = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
        new Teavm(folder.resolve("cache"), classPath, List.of()).compile(program, file);
        Files.copy(file, folder.resolve("plain.mjs"));
        // StringArrays needs more constants than Tides has.
        Files.writeString(file, Files.readString(file).replaceFirst("(?s)(\\$rt_stringPool\\(\\[.*?)]\\);",
                "$1" + ", \"{high, low;} tide\"".repeat(100) + "]);"));
        Shrink.shrink(file, true, Shrink.Names.SHORT, (pass, tree, rewrite) -> {
            String before = new CodePrinter.Builder(tree).build();
            rewrite.run();
            shrunk = tree;
            RESULTS.put(pass, new CodePrinter.Builder(tree).build());
            if (before.equals(RESULTS.get(pass))) {
                IDLE.add(pass);
            }
        });
    }

    /* Another TeaVM or Closure Compiler can write a pattern differently, and programs then only grow. */
    @Tag("gate")
    @Test
    void eachPassFindsItsPattern() {
        assertThat(IDLE).isEmpty();
        assertThat(RESULTS.get(Cases.class)).contains("switch(jl_String_hashCode(");
        assertThat(RESULTS.get(StringSwitches.class)).doesNotContain("switch(jl_String_hashCode(");
        assertThat(RESULTS.get(TypeSwitches.class)).contains(" instanceof dts_Tides$Ebb?0:");
        // Temporaries is a part of Locals. It skips functions with syntax that Liveness does not know.
        List<Node> switches = new ArrayList<>();
        Trees.walk(shrunk, node -> {
            if (node.isSwitch()) {
                switches.add(node);
            }
        });
        assertThat(switches).isNotEmpty().anyMatch(choice -> Liveness.supports(choice, List.of()));
    }

    @Tag("gate")
    @Test
    void boxedValuesPrintAsOnTheJvm() throws Exception {
        assertThat(run("small.mjs", "console.log(tides.boxed(0)); console.log(tides.boxed(7));").lines())
                .containsExactly(Tides.boxed(0), Tides.boxed(7));
    }

    @Tag("gate")
    @Test
    void lambdasShareOneClassAndBehaveAsOnTheJvm() throws Exception {
        assertThat(RESULTS.get(Lambdas.class)).contains("$$lambda(dts_Currents$lambdas$lambda",
                "$$lambda(dts_Currents_difference)");
        assertThat(run("small.mjs", "console.log(tides.lambdas(7, 'ebb'));").lines())
                .containsExactly(Tides.lambdas(7, "ebb"));
    }

    @Tag("gate")
    @Test
    void recordsAreEqualAsOnTheJvm() throws Exception {
        assertThat(RESULTS.get(RecordMethods.class)).doesNotContain("$rt_cls(dts_Currents$Sample)");
        assertThat(run("small.mjs", "console.log(tides.records(7));").lines()).containsExactly(Tides.records(7));
    }

    @Test
    void onlyARecordWithItsOwnTextPrintsItsComponents() throws Exception {
        assertThat(
                run("small.mjs", "console.log(tides.describe('ebb')); console.log(tides.describe('flood'));").lines())
                .containsExactly("ebb of 1", "[record]");
    }

    @Test
    void theResultsAreThoseOfTheJvmWithAndWithoutShrinking() throws Exception {
        List<String> expected = new ArrayList<>();
        StringBuilder calls = new StringBuilder();
        for (String kind : List.of("ebb", "flood", "slack", "surge")) {
            for (int depth : new int[] {-2, 0, 1, 6, 8, 27, 41, Integer.MAX_VALUE}) {
                expected.add(Tides.report(kind, depth));
                calls.append("console.log(tides.report('" + kind + "', " + depth + "));");
            }
        }
        assertThat(run("plain.mjs", calls.toString()).lines()).containsExactlyElementsOf(expected);
        assertThat(run("small.mjs", calls.toString()).lines()).containsExactlyElementsOf(expected);
    }

    @Test
    void stringsAreSearchedAndHashedAsOnTheJvm() throws Exception {
        String text = "ebb, flood \uD83C\uDF0A and ebb again";
        List<String> expected = new ArrayList<>();
        StringBuilder calls = new StringBuilder();
        for (String part : List.of("ebb", "again", "surge", "", text + "!")) {
            for (int from : new int[] {-1, 0, 1, 18, text.length(), Integer.MAX_VALUE}) {
                expected.add(Tides.search(text, part, from));
                calls.append("console.log(tides.search('" + text + "', '" + part + "', " + from + "));");
            }
        }
        assertThat(run("small.mjs", calls.toString()).lines()).containsExactlyElementsOf(expected);
        assertThat(folder.resolve("small.mjs")).content().contains(".lastIndexOf(", ".charCodeAt.call(");
    }

    @Tag("gate")
    @Test
    void viewsFindAKeyWithAsFewComparisonsAsOnTheJvm() throws Exception {
        assertThat(run("small.mjs", "console.log(tides.lookUp(1000));").lines()).containsExactly(Tides.lookUp(1000));
    }

    @Test
    void theProgramIsInOneFunctionAndExportsTheSameNames() throws Exception {
        assertThat(RESULTS.get(Enclosure.class)).matches("(?s)var [\\w$,]+;\\s*\\(function\\(\\)\\{.*}\\)\\(\\);?\\s*");
        String names = "console.log(Object.keys(tides).join());";
        assertThat(run("small.mjs", names)).contains("report").isEqualTo(run("plain.mjs", names));
    }

    @Test
    void onlyABusyProgramKeepsOneObjectOfEachClass() throws Exception {
        assertThat(run("small.mjs", """
                import { queryObjects } from "node:v8";
                process.removeAllListeners("warning");
                for (const count of [100, 10_000, 10_000]) {
                    for (let i = 0; i < count; i++) tides.describe("ebb");
                    console.log(queryObjects(tides.reading("flood").constructor));
                }""").lines()).containsExactly("0", "1", "1");
    }

    /* A known failure of Initializers. This test fails once it is fixed. */
    @Test
    void anInitializerReadsAMutableStaticFieldTooEarly() throws Exception {
        String calls = "tides.report('ebb', 1); console.log(tides.callsBeforeFirstUse());";
        assertThat(run("plain.mjs", calls).lines()).containsExactly("1");
        assertThat(run("small.mjs", calls).lines()).containsExactly("0");
    }

    @Test
    void aStackTraceNamesTheLinesInJava() throws Exception {
        List<String> source = Files.readAllLines(Path.of("src/test/java/dev/thalweg/shrink/Tides.java"));
        int thrown = 1 + IntStream.range(0, source.size()).filter(i -> source.get(i).contains("unknown: ")).findFirst()
                .orElseThrow();

        assertThat(run("small.mjs", "try { tides.check('surge'); } catch (error) { console.log(error.stack); }"))
                .contains("src/dev/thalweg/shrink/Tides.java:" + thrown + ":");
        assertThat(folder.resolve("small.mjs.map")).content().doesNotContain(folder.getFileName().toString());
    }

    @Test
    void aReadableProgramNamesItsFunctionsAndLambdas() throws Exception {
        Path file = Files.copy(folder.resolve("plain.mjs"), folder.resolve("readable.mjs"));
        Shrink.shrink(file, true, Shrink.Names.READABLE);

        assertThat(file).content().contains("$$lambda(dts_Currents$lambdas$lambda");
        assertThat(run("readable.mjs", "console.log(tides.lambdas(7, 'ebb'));").lines())
                .containsExactly(Tides.lambdas(7, "ebb"));
        assertThat(run("readable.mjs", "try { tides.check('surge'); } catch (error) { console.log(error.stack); }"))
                .contains("at dts_Tides_read ");
    }

    private static String run(String module, String statements) throws Exception {
        Files.writeString(folder.resolve("main.mjs"), "import * as tides from './" + module + "';" + statements);
        Process node;
        try {
            node = new ProcessBuilder("node", "--enable-source-maps", "main.mjs").directory(folder.toFile())
                    .redirectErrorStream(true).start();
        } catch (IOException e) {
            return Assumptions.abort("Node.js is missing");
        }
        String output = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(node.waitFor()).as(output).isZero();
        return output;
    }
}
