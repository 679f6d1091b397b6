package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.TestBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stamp counts the unsaved work of all tabs, and the browser asks before that is lost. */
@Tag("interop")
class StampIT {
    private static final String CONVERGED = "Converged — replicas identical, nothing pending";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page page;
    private DemoPage structures;
    private Locator stamp;
    private Locator a;
    private Locator b;

    @BeforeAll
    static void requireNpm() {
        assumeTrue(Files.exists(Path.of(System.getProperty("thalweg.root"), "web/target/site/editors/LICENSES.txt")),
                "the page was built without npm");
    }

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm-gc"})
    void theTextOfAHiddenTabIsCountedAndSentAfterAReload(String target) {
        open("tab=document&target=" + target);
        threadsOf(b).suggestions().waitFor();
        toggleLink(b);
        b.locator(".tiptap h2").click();
        page.keyboard().insertText("Offline");
        structures.pick("map");
        assertThat(stamp).hasText("Not saved — work waits in Document");
        assertThat(structures.root()).hasAttribute("data-state", "revising");
        Assertions.assertThat(asksBeforeLeaving()).isTrue();

        page.reload();
        assertThat(page.locator("[data-notice]")).containsText("has restored the links");
        structures.converges();
        Assertions.assertThat(asksBeforeLeaving()).isFalse();
        Page other = browser.visit(page.url().replace("?", "?tab=document&"), new NewContextOptions());
        page.close();
        assertThat(other.locator("[data-client=a] .tiptap")).containsText("Offline");
    }

    @Test
    void valuesThatAFormHoldsAndUnsentCommentsAreNotSaved() {
        open("tab=form&target=js");
        toggleLink(b);
        enterCount(b, "30");
        enterCount(a, "40");
        assertThat(a).hasAttribute("data-pending", "0");
        toggleLink(b);
        assertThat(stamp).containsText("Not saved — B has");
        assertThat(b.locator("[name=count]")).hasValue("30");
        b.locator("[name=count]").press("Escape");
        assertThat(stamp).hasText(CONVERGED);
        assertThat(b.locator("[name=count]")).hasValue("40");

        enterCount(a, "0");
        assertThat(stamp).hasText("Not saved — A has a value in its form");
        page.locator("[data-tab=document]").click();
        assertThat(stamp).hasText("Not saved — work waits in Form");
        threadsOf(b).button("Reply").first().click();
        page.keyboard().type("Not yet");
        assertThat(stamp).hasText("Not saved — B has an unsent comment; more in Form");

        structures.pick("map");
        page.reload();
        assertThat(page.locator("[data-shown=form] [data-client=a] [name=count]")).hasValue("0");
        assertThat(stamp).hasText("Not saved — work waits in Document, Form");
        Assertions.assertThat(asksBeforeLeaving()).isTrue();
    }

    @Test
    void aFeatureCountsThePendingEditsOfTheDataStructures() {
        open("target=js");
        structures.client("b").toggleLink();
        structures.client("b").row("low-ford").increment();
        assertThat(stamp).hasText("Link cut — B, 1 to resubmit");
        Assertions.assertThat(asksBeforeLeaving()).as("the store has the edit").isFalse();
        structures.pick("claims").client("b").row("north-levee").claim();
        assertThat(stamp).hasText("Link cut — B, 2 to resubmit");
        Assertions.assertThat(asksBeforeLeaving()).as("a reload does not repeat the claim").isTrue();

        page.locator("[data-tab=rule]").click();
        assertThat(stamp).hasText("Not saved — work waits in Data structures");
        structures.pick("map").client("b").toggleLink();
        structures.converges(Map.of("low-ford", "43"));
        page.locator("[data-tab=rule]").click();
        assertThat(stamp).hasText(CONVERGED);
    }

    private void open(String query) {
        page = browser.visit(browser.server().address("/?latency=0&" + query), new NewContextOptions());
        structures = browser.demo(page, "[data-rig]");
        stamp = page.locator(".stamp:visible");
        a = page.locator("[data-tabs] [data-client=a]");
        b = page.locator("[data-tabs] [data-client=b]");
        assertThat(stamp).hasText(CONVERGED);
    }

    private static void toggleLink(Locator client) {
        client.locator("[data-control=link]").click();
    }

    private static void enterCount(Locator client, String count) {
        client.locator("[name=count]").fill(count);
        client.locator("[name=count]").press("Tab");
    }

    private boolean asksBeforeLeaving() {
        return (boolean) page.evaluate("!dispatchEvent(new Event('beforeunload', { cancelable: true }))");
    }
}
