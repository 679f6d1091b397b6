package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;

/** The demo panel of an offline table: two replicas in a tab, two tabs, and two browsers. */
class TablePanelIT {
    private static final Path SITE = Path.of(System.getProperty("thalweg.root"), "web", "target", "site");
    private static final Browser.NewContextOptions STILL = new Browser.NewContextOptions();

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @ParameterizedTest
    @OneTarget("js")
    @Tag("slow")
    void offlineReplicasConverge(String target) throws IOException {
        try (StaticServer host = StaticServer.of(SITE)) {
            String address = host.address("/local.html?target=" + target);
            Page page = browser.visit(address, STILL);
            state(page, "alike");
            assertThat(panel(page)).hasAttribute("data-target", target);
            Locator a = copy(page, "a");
            Locator b = copy(page, "b");

            // By keyboard: move to the cell below, edit it, and cancel another edit.
            cell(a, "mill-race", "keeper").click();
            page.keyboard().press("ArrowDown");
            page.keyboard().press("ArrowRight");
            page.keyboard().press("Enter");
            page.keyboard().type("62");
            page.keyboard().press("Enter");
            value(b, "north-levee", "level", "62");
            assertThat(a).hasAttribute("data-pending", "0");
            assertThat(cell(b, "north-levee", "level")).hasAttribute("data-changed", "");
            page.keyboard().type("9");
            page.keyboard().press("Escape");
            value(a, "north-levee", "level", "62");
            assertThat(cell(a, "north-levee", "level")).isFocused();

            // Undo reverts the replica's own edits, in both replicas.
            assertThat(b.locator("[data-control=undo]")).isDisabled();
            a.locator("[data-control=undo]").click();
            value(b, "north-levee", "level", "61");
            assertThat(a.locator("[data-control=undo]")).isDisabled();
            a.locator("[data-control=redo]").click();
            value(b, "north-levee", "level", "62");
            assertThat(a).hasAttribute("data-pending", "0");

            // Both edit offline, one of them through a reload.
            page.locator("[data-control=part]").click();
            state(page, "apart");
            assertThat(cell(a, "mill-race", "keeper")).hasAttribute("data-pending", "true");
            assertThat(a).hasAttribute("data-pending", "3");
            reload(page);
            state(page, "apart");
            assertThat(a).hasAttribute("data-state", "offline");
            assertThat(a).hasAttribute("data-pending", "3");
            value(a, "mill-race", "keeper", "Dora");
            value(b, "mill-race", "keeper", "Emil");
            assertThat(row(a, "north-levee")).hasCount(0);
            assertThat(cell(b, "north-levee", "level")).hasAttribute("data-pending", "true");
            Axe.findsNothingSerious(page, "table offline, " + target);

            // After reconnecting, only changed cells are updated in the page, and they are highlighted.
            page.evaluate("""
                    () => {
                      window.touched = new Set();
                      const name = (node) => {
                        const cell = (node.nodeType === 1 ? node : node.parentElement).closest("td, tr, tbody");
                        return [cell.closest("tr")?.dataset.row, cell.dataset.column].filter(Boolean).join(" ");
                      };
                      new MutationObserver((all) => all.forEach((one) => window.touched.add(name(one.target))))
                        .observe(document.querySelector("[data-copy=a] tbody"), { childList: true, characterData: true, subtree: true });
                    }""");
            page.locator("[data-control=part]").click();
            state(page, "alike");
            assertThat(a).hasAttribute("data-pending", "0");
            assertThat(b).hasAttribute("data-pending", "0");
            Assertions.assertThat(page.evaluate("() => [...window.touched].sort()"))
                    .isEqualTo(List.of("mill-race keeper", "pump-house gate"));
            assertThat(a.locator("td[data-changed]")).hasCount(2);
            assertThat(cell(a, "pump-house", "gate")).hasAttribute("data-changed", "");
            value(a, "mill-race", "keeper", "Emil");
            for (Locator copy : List.of(a, b)) {
                assertThat(row(copy, "north-levee")).hasCount(0);
                for (String rule : List.of("later-stands", "no-update-brings-back", "one-row")) {
                    assertThat(copy.locator("[data-rule=" + rule + "]")).hasCount(1);
                }
            }
            sameDigest(a, b);

            // A second tab of the same browser has replicas of its own, which receive the state of the first.
            Page second = page.context().newPage();
            second.navigate(address);
            state(second, "alike");
            assertThat(panel(second)).hasAttribute("data-tab", "2");
            Locator other = copy(second, "a");
            value(other, "mill-race", "keeper", "Emil");
            other.locator("[data-control=offline]").check();
            cell(other, "spillway", "gate").dblclick();
            second.keyboard().type("ajar");
            second.keyboard().press("Enter");
            assertThat(cell(other, "spillway", "gate")).hasAttribute("data-pending", "true");
            row(a, "spillway").locator("[data-action=delete]").click();
            value(other, "spillway", "gate", "ajar");
            reload(second);
            value(other, "spillway", "gate", "ajar");
            other.locator("[data-control=offline]").uncheck();
            assertThat(row(other, "spillway")).hasCount(0);
            assertThat(other.locator("[data-rule=no-update-brings-back]")).hasCount(1);
            sameDigest(a, other);

            // A row that is inserted again is empty.
            a.locator("[data-new=row]").fill("spillway");
            a.locator("[data-new=row]").press("Enter");
            value(other, "spillway", "gate", "");
            sameDigest(a, other);

            page.setViewportSize(360, 740);
            Assertions.assertThat(page.evaluate("() => document.documentElement.scrollWidth <= innerWidth"))
                    .as("nothing is wider than a telephone").isEqualTo(true);
            Axe.findsNothingSerious(page, "table, narrow, " + target);
            page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(
                    TestBrowser.output().resolve("screenshots").resolve("table-narrow-" + target + ".png")));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @OneTarget("wasm-gc")
    void browsersSynchronizeThroughTheService(String target) {
        String address = browser.server().address("/local.html?target=" + target + "#table=shared-" + target);
        Page here = browser.visit(address, STILL);
        Page there = browser.visit(address, STILL);
        state(here, "alike");
        state(there, "alike");
        Locator a = copy(here, "a");
        Locator far = copy(there, "a");
        cell(a, "mill-race", "level").dblclick();
        here.keyboard().type("25");
        here.keyboard().press("Enter");
        value(far, "mill-race", "level", "25");

        far.locator("[data-control=offline]").check();
        cell(far, "mill-race", "level").dblclick();
        there.keyboard().type("26");
        there.keyboard().press("Enter");
        row(a, "spillway").locator("[data-action=delete]").click();
        assertThat(row(copy(there, "b"), "spillway")).hasCount(0);
        assertThat(far).hasAttribute("data-pending", "1");
        value(a, "mill-race", "level", "25");
        far.locator("[data-control=offline]").uncheck();
        value(a, "mill-race", "level", "26");
        assertThat(row(far, "spillway")).hasCount(0);
        sameDigest(a, far);
        assertThat(far).hasAttribute("data-pending", "0");
    }

    @Tag("slow")
    @Test
    void anAddressThatIsPastedIntoTheOpenPageOpensItsTable() {
        Page owner = browser.visit(browser.server().address("/local.html"), STILL);
        state(owner, "alike");
        panel(owner).locator("[data-control=share]").click();
        row(copy(owner, "a"), "spillway").locator("[data-action=delete]").click();
        Page page = browser.visit(browser.server().address("/local.html"), STILL);
        state(page, "alike");
        page.evaluate("address => { scrollTo(0, 0); location.href = address; }", owner.url());
        assertThat(panel(page)).hasAttribute("data-table", panel(owner).getAttribute("data-table"));
        assertThat(panel(page)).isInViewport();
        state(page, "alike");
        sameDigest(copy(owner, "a"), copy(page, "a"));
    }

    private static Locator panel(Page page) {
        return page.locator("[data-table-sheet]");
    }

    /* The panel starts when it is scrolled into view. */
    private static void state(Page page, String state) {
        panel(page).scrollIntoViewIfNeeded();
        assertThat(panel(page)).hasAttribute("data-state", state);
    }

    /* A reload loses what the browser has not stored yet. */
    private static void reload(Page page) {
        for (String name : List.of("a", "b")) {
            assertThat(copy(page, name)).hasAttribute("data-kept", "true");
        }
        page.reload();
    }

    private static Locator copy(Page page, String copy) {
        return page.locator("[data-table-sheet] [data-copy=" + copy + "]");
    }

    private static Locator row(Locator copy, String row) {
        return copy.locator("[data-row=" + row + "]");
    }

    private static Locator cell(Locator copy, String row, String column) {
        return row(copy, row).locator("[data-column=" + column + "]");
    }

    private static void value(Locator copy, String row, String column, String value) {
        assertThat(cell(copy, row, column)).hasAttribute("data-value", value);
    }

    private static void sameDigest(Locator one, Locator other) {
        assertThat(other).hasAttribute("data-digest", String.valueOf(one.getAttribute("data-digest")));
    }
}
