package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.options.ReducedMotion;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.TestBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the front page tells a new visitor. */
@Tag("slow")
class FirstMinuteIT {
    private static final IsInViewportOptions WHOLE = new IsInViewportOptions().setRatio(1);

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page page;

    @ParameterizedTest
    @CsvSource({"1280, 800", "390, 844"})
    void theFirstScreenHasAllLinksAndTabs(int width, int height) {
        DemoPage demo = open(new NewContextOptions().setViewportSize(width, height));
        Locator structures = page.getByLabel("Data structures").locator("[data-pick]");
        Locator features = page.getByLabel("Features").locator("[data-tab]");
        assertThat(structures.locator("span"))
                .hasText(page.locator("#structures tbody th").allInnerTexts().stream()
                        .map(name -> name.replaceFirst("\\s*dds\\..*", "")).toArray(String[]::new));
        assertThat(features.locator("strong")).hasText(new String[] {"Document", "Form", "Rule", "History"});
        assertThat(structures.first()).hasAttribute("aria-pressed", "true");
        for (Locator parts : List.of(structures, features, page.locator(".masthead a, [data-invite]"))) {
            parts.all().forEach(part -> assertThat(part).isInViewport(WHOLE));
        }
        assertThat(demo.root().locator(".station")).containsText("numbers each edit");
        assertThat(page.locator(".about")).containsText("Fluid’s protocol");
        assertThat(page.locator("#protocol")).containsText("Levee and watershed");
        assertThat(page.locator("[data-proven]")).containsText("This build is no release");
    }

    @Test
    void theInvitationHasTheAddressOfTheDocument() {
        open(new NewContextOptions().setPermissions(List.of("clipboard-read", "clipboard-write")));
        page.getByText("Invite a second browser").click();
        assertThat(page.locator("[data-notice]")).containsText("The address is copied");
        assertThat(page.evaluate("navigator.clipboard.readText()")).isEqualTo(page.url()).asString().contains("#doc=");

        page.evaluate("delete Navigator.prototype.clipboard");
        page.getByText("Invite a second browser").click();
        assertThat(page.locator("[data-notice]")).containsText("Copy this address");
        assertThat(page.evaluate("getSelection().toString()")).isEqualTo(page.url());
    }

    @Test
    void theHeadlineLeadsToADocumentThatFitsALaptop() {
        assumeTrue(Files.exists(Path.of(System.getProperty("thalweg.root"), "web/target/site/editors/LICENSES.txt")),
                "the page was built without npm");
        DemoPage demo = open(new NewContextOptions().setViewportSize(1280, 800));
        String id = demo.documentId();
        page.locator(".claim").getByText("texts and boards").click();
        Locator a = page.locator("[data-shown=document] [data-client=a]");
        Locator accept = threadsOf(a).button("Accept");
        assertThat(accept).isInViewport(WHOLE);
        assertThat(page.locator("[data-control=import]")).isInViewport(WHOLE);
        assertThat(a).isInViewport(WHOLE);
        assertThat(accept.boundingBox().x).isGreaterThan(threadsOf(a).button("Decline").boundingBox().x);
        assertThat(threadsOf(a).suggestions().locator("del")).not().hasCSS("color", "rgb(189, 0, 115)");

        page.locator(".claim").getByText("forms").click();
        assertThat(page.locator("[data-shown=form]")).isVisible();
        assertThat(demo.documentId()).isEqualTo(id);
    }

    /** Saves the picture of the README, docs/race.png. */
    @Test
    void bothClientsShowTheirPendingValuesDuringARace() {
        page = browser.blank(new NewContextOptions().setViewportSize(1280, 800).setDeviceScaleFactor(1.5)
                .setReducedMotion(ReducedMotion.NO_PREFERENCE));
        page.clock().install();
        DemoPage demo = load();
        demo.client("a").row("low-ford").increment();
        demo.client("b").row("kettle-run").decrement();
        demo.shows(shown -> assertThat(shown.log()).filteredOn(line -> line.contains(" set ")).hasSize(2));
        demo.converges();
        demo.latency(2000);
        // The page stands still, so that a slow machine shows the same moment.
        page.clock().pauseAt(System.currentTimeMillis() + 10_000);
        demo.race();
        page.clock().runFor(900);
        page.evaluate("""
                document.getAnimations().forEach(animation => {
                  animation.pause();
                  animation.currentTime = 900;
                })""");
        for (String client : List.of("a", "b")) {
            assertThat(demo.client(client).root().locator("[data-key][data-pending=true] .row-value"))
                    .hasCSS("color", "rgb(189, 0, 115)");
        }
        var top = demo.root().boundingBox();
        var last = demo.client("b").root().boundingBox();
        page.screenshot(new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/race.png"))
                .setClip(top.x - 12, top.y - 2, top.width + 24, last.y + last.height - top.y + 11));
    }

    private DemoPage open(NewContextOptions options) {
        page = browser.blank(options);
        return load();
    }

    private DemoPage load() {
        page.navigate(browser.server().address("/?latency=0&target=js"));
        DemoPage demo = browser.demo(page, "[data-rig]");
        demo.converges();
        return demo;
    }
}
