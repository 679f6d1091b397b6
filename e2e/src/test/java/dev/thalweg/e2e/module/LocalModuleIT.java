package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The ES module of local-first documents in Node.js: its exports and its behaviour. */
class LocalModuleIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Path MODULE = ROOT.resolve("web/target/module/thalweg-local.js");

    @Test
    void declarationsMatchExports() throws Exception {
        List<String> said = EsModuleIT.differences(MODULE, ROOT.resolve("web/target/module/thalweg-local.d.ts"));
        assertThat(said).containsExactly("167 names exported");
    }

    @Test
    void textsAndTablesConverge() throws Exception {
        String printed = ProcessCommand.of("node", ROOT.resolve("e2e/module/local.mjs").toString(),
                MODULE.toString()).run();
        assertThat(JsonValue.parse(printed)).isEqualTo(JsonValue
                .parse("""
                {"inherited":[{"bold":true},"none"],"edits":[{"retain":4},{"retain":10,"attributes":{"italic":true}},{"insert":" 😀"}],
                "contents":[{"insert":"The ","attributes":{"bold":true}},
                {"insert":"fox","attributes":{"bold":true,"italic":true}},
                {"insert":" jumped","attributes":{"italic":true}},{"insert":" 😀"}],
                "same":true,"place":7,"blame":["bob 3","ann 14","bob 3"],"deleted":"1. The jumped 😀",
                "undone":"1. The fox jumped 😀","redo":[true,true],
                "played":["The fox",[{"retain":3},{"delete":4}],"The"],"loaded":"1. The fox jumped 😀",
                "run":[{"peer":"bob","counter_start":0,"lamport_start":15,"deps":[["ann",13]],"ops":[
                {"type":"mark","name":"italic","value":true,"start":{"unit":["ann",4],"affinity":"after"},
                "end":{"unit":["ann",13],"affinity":"before"}},{"type":"insert","pos":14,"text":" 😀"}]}],
                "byRuns":[5,true,0],"bytes":true,"errors":["ThalwegError argument","ThalwegError unreadable","ThalwegError argument",
                "ThalwegError argument","ThalwegError unreadable","ThalwegError argument","ThalwegError argument",
                "ThalwegError unreadable"],
                "inserted":{"id":["one",0],"deps":[],"lamport":1,"op":{"type":"insert","tbl":"todo","row_id":"a",
                "values":[["title","boat"],["done",false]]}},
                "merged":[{"type":"insert_row","tbl":"todo","row_id":"a","values":[["done",true],["title","boat"]]}],
                "states":[{"frontier":[["two",0]],"versions":{"one":1,"two":0}},
                {"frontier":[["two",0]],"versions":{"one":1,"two":0}}],
                "entry":{"key":"one","value":5,"timestamp":1,"peer":"one","clock":1},
                "fresh":{"cursors":{"one":{"key":"one","value":5,"timestamp":1,"peer":"one","clock":1}}},"none":"null"}"""));
    }

    @Test
    void supportsDuplicateModulesAndMissingWebSockets() throws Exception {
        String printed = ProcessCommand.of("node", ROOT.resolve("e2e/module/environments.mjs").toString(),
                MODULE.toString()).run();
        JsonObject read = JsonCasts.object(JsonValue.parse(printed), "the result");
        assertThat(read.require("text")).isEqualTo(JsonValue.parse("[\"here\",4,4]"));
        assertThat(read.string("missing")).startsWith("argument: ").contains("webSocket is missing", "Node.js 26");
        assertThat(read.string("named")).isEqualTo("argument");
    }

    @Test
    void sourceLinesAreShortEnoughForErrorMessages() throws Exception {
        for (String file : List.of("local.js", "thalweg.js", "thalweg-full.js")) {
            assertThat(Files.readAllLines(MODULE.resolveSibling(file))).as(file)
                    .allMatch(line -> line.length() < 10_000);
        }
    }

    /* Without it, webpack and Vite omit the file, which adds the methods of texts. */
    @Test
    void packageDeclaresSideEffects() throws Exception {
        JsonObject description = JsonCasts.object(
                JsonValue.parse(Files.readString(MODULE.resolveSibling("package.json"))), "package.json");
        assertThat(description.array("sideEffects").strings()).containsExactly("./thalweg-local.js",
                "./document/index.js", "./editor/index.js", "./elements/index.js", "./elements/elements.css",
                "./inbox/index.js", "./peers/index.js", "./testing/index.js");
    }
}
