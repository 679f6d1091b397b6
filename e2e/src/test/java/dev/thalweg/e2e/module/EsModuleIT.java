package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.e2e.support.Tinylicious;
import dev.thalweg.json.JsonValue;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The ES module of the client library: its exports, and its behaviour in a browser with both services. */
@Tag("interop")
class EsModuleIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Path MODULE = ROOT.resolve("web/target/module/thalweg.js");
    private static final Path DECLARATIONS = ROOT.resolve("web/target/module/thalweg.d.ts");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void declarationsMatchExports() throws Exception {
        List<String> said = differences(MODULE, DECLARATIONS);
        assertThat(said).hasSize(1);
        assertThat(Integer.parseInt(said.get(0).replace(" names exported", ""))).isGreaterThan(250);
    }

    @Test
    void declarationsOfTheFullModuleMatchExports() throws Exception {
        assertThat(differences(MODULE.resolveSibling("thalweg-full.js"), MODULE.resolveSibling("thalweg-full.d.ts")))
                .singleElement().asString().endsWith(" names exported");
    }

    @Test
    void onlyTheFullModuleContainsTheString() throws Exception {
        assertThat(Files.readString(MODULE).contains("types/mergeTree")).isFalse();
        assertThat(Files.readString(MODULE.resolveSibling("thalweg-full.js")).contains("types/mergeTree")).isTrue();
    }

    @Test
    void wrongDeclarationsAreDetected() throws Exception {
        Path wrong = Files.createDirectories(TestBrowser.output().resolve("module")).resolve("wrong.d.ts");
        Files.writeString(wrong, Files.readString(DECLARATIONS).replace("undoOperation(): UndoOutcome;",
                "undo(): UndoOutcome;").replace("readonly dirty: boolean;", "dirty(): boolean;"));
        assertThat(differences(MODULE, wrong)).contains("exported, not declared: UndoRedoStackManager.undoOperation()",
                "declared, not exported: UndoRedoStackManager.undo()", "exported, not declared: Container.dirty",
                "declared, not exported: Container.dirty()");
    }

    @Test
    void inABrowserOnFluidsService() throws Exception {
        try (Tinylicious service = Tinylicious.start()) {
            editsFromCreationToALateLoad(service.url());
        }
    }

    @Test
    void inABrowserOnThisService() throws Exception {
        editsFromCreationToALateLoad(browser.server().address(""));
    }

    private void editsFromCreationToALateLoad(String url) throws Exception {
        Page page = browser.builtPage("/module/package.json", new Browser.NewContextOptions());
        String script = Files.readString(ROOT.resolve("e2e/module/structures.js"));
        Object result = page.evaluate(script.substring(script.indexOf("async")),
                Map.of("module", "/module/thalweg.js", "url", url));
        // The program lets Bob claim the boat without waiting until he has Ada's claim. If he has, his client refuses.
        String outcome = ((String) result).replace("\"alreadyClaimed\"", "\"lost\"");
        assertThat(JsonValue.parse(outcome)).isEqualTo(JsonValue.parse("""
                {"outcomes":["won","added","added","assigned","accepted","accepted","lost","first completed"],
                "heard":["his true","hers false","offline true","meanwhile false","after false"],
                "sight":{"map":[["after","the summary"],["before",{"deep":[1,"ü😀",null]}],["hers",1],["his",2],
                ["meanwhile",true],["offline",true]],"directory":[["level",3],["gate","open"]],"cell":"cell",
                "counter":103,"register":"shut","queue":["second"],"pact":"no wake","claim":"Ada","orSet":["punt"],
                "tally":4},"summarized":true,"people":["Ada","Bob"],"readOnly":true,
                "refused":["unreadable","argument","argument","argument","from 0 to 9, was 10"],"shaped":[
                {"kind":"decoded","value":{"text":"t","rank":9,"due":"noon"}},
                {"kind":"notDecoded","raw":{"text":1},"reason":"value.text must be a string, was number"},
                {"kind":"absent"},{"type":"circle","radius":2}]}"""));
    }

    /**
     * Returns the differences between the exports of a module and its declarations, followed by the number of exports.
     */
    static List<String> differences(Path module, Path declarations) throws Exception {
        Samples.install("samples/module");
        return ProcessCommand.of("node", "e2e/module/declared.mjs", module.toString(), declarations.toString(),
                "samples/module").folder(ROOT).run().lines().toList();
    }
}
