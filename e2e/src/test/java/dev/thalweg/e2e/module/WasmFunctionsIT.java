package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The functions on handles have the same results and errors in {@code thalweg/wasm} and {@code thalweg/local}. */
@Tag("interop")
class WasmFunctionsIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private static List<String> transcript(Page page, String functions) throws Exception {
        String script = Files.readString(ROOT.resolve("e2e/module/functions.mjs")).replace("export ", "");
        Object lines = page.evaluate("async () => {\n" + script + "\nconst functions = " + functions
                + ";\nreturn [1, 2, 3].flatMap((seed) => transcript(functions, seed)).map((line) => JSON.stringify(line))"
                + ".join('\\n'); }");
        return lines.toString().lines().toList();
    }

    @Test
    void bothModulesAnswerAlike() throws Exception {
        Page page = browser.builtPage("/module/package.json", new Browser.NewContextOptions());
        List<String> script = transcript(page, "await import('/module/thalweg-local.js')");
        assertThat(transcript(page, "await (await import('/module/wasm/index.js')).load()")).isEqualTo(script);
        assertThat(String.join("\n", script)).contains("ThalwegError argument", "ThalwegError unreadable", "insert_row",
                "set_cell", "delete_row", "ephemeral_merge string {\\\"a\\\"").doesNotContain("internal");
        assertThat(new String(Files.readAllBytes(ROOT.resolve("web/target/module/functions.wasm")),
                StandardCharsets.ISO_8859_1)).contains("wasm:js-string");
    }

    @Test
    void loadingExplainsAnUnusableFile() throws Exception {
        assertThat(ProcessCommand.of("node", "--input-type=module", "-e", """
                const { load } = await import("./web/target/module/wasm/index.js");
                await load(new URL("web/target/module/package.json", `file://${process.cwd()}/`))
                    .catch((error) => console.log(error.message));""").folder(ROOT).run())
                .contains("is damaged, or this engine lacks WebAssembly GC");
    }
}
