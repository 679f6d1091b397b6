package dev.thalweg.e2e.support;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;

/** A compiled browser program, loaded into a page. JavaScript in the page accesses its exports as {@code program}. */
public record BrowserProgram(Page page) implements AutoCloseable {
    /**
     * Loads a program into a page.
     *
     * @param path its file without the extension
     */
    public static BrowserProgram load(Page page, String path, String target) {
        page.evaluate("""
                async ({ path, target }) => {
                  const wasm = async () => {
                    const runtime = await import(path + ".wasm-runtime.js");
                    return (await runtime.load(path + ".wasm")).exports;
                  };
                  window.program = target === "js" ? await import(path + ".js") : await wasm();
                }""", Map.of("path", path, "target", target));
        return new BrowserProgram(page);
    }

    /**
     * Calls an exported function with each of the arguments, in order.
     *
     * @return the results
     */
    public List<?> call(String function, List<String> arguments) {
        return (List<?>) page.evaluate("({ name, all }) => all.map(argument => program[name](argument))",
                Map.of("name", function, "all", arguments));
    }

    /** Calls an exported function repeatedly until it returns a non-empty text. */
    public String ask(String function, String argument) {
        return (String) page.evaluate("""
                async ({ name, argument }) => {
                  for (let waited = 0; waited < 1500; waited++) {
                    const answer = program[name](argument);
                    if (answer !== "") return answer;
                    await new Promise(wake => setTimeout(wake, 20));
                  }
                  return "nothing came";
                }""", Map.of("name", function, "argument", argument));
    }

    @Override
    public void close() {
        page.context().close();
    }
}
