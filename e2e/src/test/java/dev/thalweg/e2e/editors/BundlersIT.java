package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Vite, esbuild and webpack bundle the npm package without a configuration, and the elements look the same afterwards. */
@Tag("interop")
class BundlersIT extends OrderForms {
    /* Both sheets are applied in one task, so that the elements cannot change in between. */
    private static final String DIFFERENCES = """
            (sheets) => {
                const elements = [...document.querySelectorAll('main *')];
                const [original, bundled] = sheets.map((text) => {
                    document.adoptedStyleSheets = [new CSSStyleSheet()];
                    document.adoptedStyleSheets[0].replaceSync(text);
                    document.getAnimations().forEach((each) => each.cancel());
                    return elements.flatMap((each) => ['color', 'background-color', 'border-top', 'box-shadow', 'display']
                        .map((name) => `${each.className} ${name}: ${getComputedStyle(each).getPropertyValue(name)}`));
                });
                return bundled.filter((style, i) => style !== original[i]);
            }""";

    @Test
    void eachEntryPointIsBundledWithoutAWarningAndWebAssemblyRuns() throws Exception {
        Path bundlers = Samples.install("e2e/bundlers");
        ProcessCommand.of("node", "entry-points.mjs").folder(bundlers).limit(LIMIT).run();
        try (StaticServer site = StaticServer.of(bundlers.resolve("target/application"))) {
            for (String bundler : List.of("vite", "esbuild", "webpack")) {
                Page page = browser.visit(site.address("/index.html"), new Browser.NewContextOptions());
                // Only esbuild does not copy the files that a module names.
                assertEquals("number", page.evaluate("""
                        async (bundler) => {
                            await import(`./${bundler}/wasm.js`);
                            const own = new URL("node_modules/thalweg/functions.wasm", location);
                            return typeof (await bundled.load(bundler === "esbuild" ? own : undefined)).create_doc("ada");
                        }""", bundler), bundler);
            }
        }
    }

    @Test
    void stylesAreLightUnlessThePageDeclaresAColorScheme() throws Exception {
        Path bundlers = Samples.install("e2e/bundlers");
        ProcessCommand.of("node", "build.mjs").folder(bundlers).run();
        String original = Files.readString(bundlers.resolve("target/original/main.css"));
        try (OrderPage site = new OrderPage("status")) {
            Page page = browser.visit(site.address(this, OrderPage.WRITER),
                    new Browser.NewContextOptions().setColorScheme(ColorScheme.DARK));
            assertThat(page.locator(".thalweg-period").first()).isVisible();
            page.evaluate("""
                    ada.editor.view.dispatch(ada.editor.state.tr.insertText('Deliver in May'));
                    ada.comments.add({ from: 1, to: 8 }, 'By ship?');
                    [...document.styleSheets].forEach((sheet) => (sheet.disabled = true))""");
            assertThat(page.locator("thalweg-threads")).containsText("By ship?");
            for (String bundler : List.of("vite", "esbuild", "webpack")) {
                String bundled = Files.readString(bundlers.resolve("target/" + bundler + "/main.css"));
                for (String scheme : List.of("", "light dark")) {
                    page.evaluate("(scheme) => (document.documentElement.style.colorScheme = scheme)", scheme);
                    assertEquals(List.of(), page.evaluate(DIFFERENCES, List.of(original, bundled)), bundler);
                    assertThat(page.locator(".thalweg-card").first()).hasCSS("background-color",
                            scheme.isEmpty() ? "rgb(255, 255, 255)" : "rgb(31, 34, 40)");
                }
                assertFalse(bundled.contains("--lightningcss"), "a rule that this page does not use was rewritten");
            }
        }
    }
}
