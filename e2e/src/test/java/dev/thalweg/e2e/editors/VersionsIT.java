package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.editors.OrderPage.WRITER;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Media;
import dev.thalweg.e2e.support.Axe;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Comparisons and decisions in {@code thalweg-history}, the colours of users, and printed pages. */
@Tag("interop")
class VersionsIT extends OrderForms {
    private static final String EQUAL = "These versions have the same texts and values.";
    private static OrderPage site;

    private Page page;
    private Locator steps;

    @BeforeAll
    static void serve() throws IOException {
        site = new OrderPage("versions");
    }

    @AfterAll
    static void stopServing() {
        if (site != null) {
            site.close();
        }
    }

    private void visit() {
        page = browser.visit(site.address(this, WRITER), new Browser.NewContextOptions());
        steps = page.locator(".thalweg-steps > li");
        assertThat(steps.last()).hasText("backend created the document");
    }

    private Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /* Each statement is an edit of its own, which both users have before the next one. */
    private void run(String... statements) {
        for (String statement : statements) {
            page.evaluate("async () => { " + statement
                    + "; await Promise.all([ada, bob].map(({ container }) => container.synced())) }");
            page.waitForCondition(
                    () -> (Boolean) page.evaluate("ada.container.sequenceNumber === bob.container.sequenceNumber"));
        }
    }

    private String save(String name) {
        return String.valueOf(
                page.evaluate("async (name) => (await ada.client.saveVersion(ada.container.id, name)).sequenceNumber",
                        name));
    }

    private void yields(String expression, Object expected) {
        await().pollInSameThread().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertEquals(expected, page.evaluate(expression)));
    }

    /* A browser keeps 32 bits of a timer's delay, so a delay that contains the date has another sign at each of these. */
    @ParameterizedTest
    @ValueSource(doubles = {420.25, 420.75})
    void loadsIfAnEditArrivesWhileItAppears(double cycles) {
        visit();
        page.evaluate("""
                (cycles) => {
                    Date.now = () => cycles * 2 ** 32;
                    const history = document.createElement('thalweg-history');
                    document.querySelector('thalweg-history').replaceWith(history);
                    Object.assign(history, { client: ada.client, container: ada.container });
                    // This observer runs before that of the element, and the event of its edit follows both.
                    new ResizeObserver((_, observer) => {
                        observer.disconnect();
                        ada.order.title = 'Saws';
                    }).observe(history);
                }""", cycles);
        assertThat(steps.first()).containsText("“Saws”");
    }

    @Test
    void quotesACommentOnlyAsItReadsNow() {
        visit();
        Locator history = page.locator("thalweg-history");
        assertThat(history).containsText("Everyone who can open this document sees the name.");
        run("ada.editor.view.dispatch(ada.editor.state.tr.insertText('Deliver in May'))",
                "window.thread = bob.comments.add({ from: 1, to: 8 }, 'June would do')");
        assertThat(history).containsText("commented “June would do”");
        save("Sent");
        run("bob.comments.edit(thread, bob.comments.threads()[0].comments[0].id, 'Is that firm?')");
        assertThat(history).containsText("commented “Is that firm?”");
        assertThat(history).not().containsText("would do");
        run("bob.comments.delete(thread)");
        assertThat(history).containsText("wrote a comment");
        assertThat(history).not().containsText("firm");
        page.reload();
        assertThat(history).containsText("wrote a comment");
        assertThat(history).not().containsText("would do");
    }

    @Test
    void comparesAnyTwoVersionsInAllTextsAndFields() throws IOException {
        visit();
        run("ada.editor.view.dispatch(ada.editor.state.tr.insertText('Deliver in May'))",
                "bob.order.budget = '9'");
        String first = save("First");
        run("bob.order.budget = '8.00'", "bob.order.budget = '7.50'", "bob.order.title = 'Saws'",
                "bob.order.title = 'Tools'", "bob.order.priority = 'HIGH'", "bob.order.lines[0].count = 2",
                "bob.order.lines.insertAtStart({ article: '', count: 1 })", "bob.order.lines[0].article = '<b>file'",
                "bob.order.lines[1].count = 3", "bob.extras.set('gate', { side: 'north' })",
                "bob.comments.add({ from: 1, to: 8 }, 'By ship?')",
                "bob.container.resolve(bob.order.notes).object.insertText(0, 'Do ')",
                "bob.editor.view.dispatch(bob.editor.state.tr.insertText('June', 12, 15))");
        String second = save("Second");
        run("bob.order.lines.removeAt(1)");
        assertThat(steps.first()).containsText("removed “saw”");

        button("Compare versions").press("Enter");
        Locator from = page.getByLabel("From");
        Locator to = page.locator(".thalweg-versions select").last();
        assertThat(from).isFocused();
        yields("differences()", List.of("Lines Removed: “saw”"));
        from.selectOption(first);
        to.selectOption(second);
        List<String> differences = List.of("Gate side Added: “north”", "Spending limit Removed: 9 Added: 7.50",
                "Lines Added: “<b>file”", "Quantity of “<b>file” Added: 1", "Quantity of “saw” Removed: 1 Added: 3",
                "Priority Removed: “Can wait” Added: “Pressing”", "Notes Do ring first", "Text Deliver in MayJune");
        yields("differences()", differences);
        Axe.findsNothingSerious(page, "comparison");
        from.selectOption(second);
        assertThat(page.getByText(EQUAL)).isVisible();
        to.selectOption(first);
        yields("differences()", differences);
        to.press("Escape");
        assertThat(button("Compare versions")).isFocused();

        page.locator(".thalweg-period > button").getByText("First").click();
        button("Compare with now").click();
        assertThat(page.locator(".thalweg-difference").first()).isVisible();
        run("await ada.client.restore(ada.container.id, " + first + ")");
        assertThat(page.getByText(EQUAL)).isVisible();

        browser.expect(".*(Thalweg: |ERR_FAILED).*");
        page.route("**/history/changes*", route -> route.abort());
        to.selectOption(second);
        assertThat(page.locator(".thalweg-versions")).containsText("These changes could not be loaded.");
        Axe.findsNothingSerious(page, "failed comparison");
        page.unroute("**/history/changes*");
        button("Try again").click();
        assertThat(page.locator(".thalweg-difference")).hasCount(differences.size());
    }

    @Test
    void addsUpRandomEditsOfRows() {
        visit();
        for (int seed = 1; seed <= 5; seed++) {
            save("Seed " + seed);
            Object expected = page.evaluate("editAtRandom", seed * 7919);
            run("bob.extras.set('unused', 1); bob.extras.delete('unused')");
            assertThat(page.locator(".thalweg-period").first()).not().containsText("Seed");
            assertThat(page.locator(".thalweg-period").nth(1)).containsText("Seed " + seed);
            button("Compare versions").click();
            yields("differences().sort()", expected);
        }
    }

    @Test
    void describesSeveralDecisionsAndUndoneOnes() {
        visit();
        run("ada.editor.view.dispatch(ada.editor.state.tr.insertText('Pay 900 net on Monday'))",
                "bob.suggestions.suggest([{ retain: 22 }, { insert: ' morn' },"
                        + " { insert: 'ing', attributes: { bold: true } }])",
                "bob.suggestions.suggest([{ retain: 13 }, { delete: 3 }])",
                "bob.suggestions.suggest([{ retain: 5 }, { delete: 3 }, { insert: '750' }])");
        save("Reviewed");
        String undo = "ada.editor.commands.undo()";
        run("ada.suggestions.acceptAll()", undo, "ada.suggestions.decline(ada.suggestions.list()[2].id)", undo,
                "ada.suggestions.suggesting = true; ada.suggestions.accept(ada.suggestions.list()[1].id)", undo,
                "ada.editor.commands.redo()",
                "const [one, other] = ada.suggestions.list(); ada.container.edit(() => {"
                        + " ada.suggestions.accept(one.id); ada.suggestions.decline(other.id); })");
        assertThat(steps.nth(1)).containsText("declined");
        Locator latest = page.locator(".thalweg-period").first();
        latest.getByText("more changes").click();
        assertThat(latest.locator("li bdi + span")).hasText("""
                accepted a suggestion: “750” instead of “900”
                declined a suggestion: adding “morning”
                accepted a suggestion: deleting “on”
                undid the decision on a suggestion: deleting “on”
                accepted a suggestion: deleting “on”
                undid the decision on a suggestion: adding “morning”
                declined a suggestion: adding “morning”
                undid the decision on 3 suggestions: “750” instead of “900”, deleting “on”, adding “morning”
                accepted 3 suggestions: “750” instead of “900”, deleting “on”, adding “morning”\
                """.split("\n", -1));
    }

    @Test
    void givesEightUsersDifferentColoursAndPrintsNoControls() {
        visit();
        run("document.querySelector('thalweg-people').max = 9");
        Object own = page.evaluate("colorOf('Dee')");
        assertEquals(own, page.evaluate("colorOf('Ada Park')"), "these names collide");
        for (String name : List.of("Cy", "Ada Park", "Dee", "Eve", "Finn")) {
            run("window['" + name + "'] = await join('" + token(name, WRITER) + "')");
        }
        run("editorOf(Dee, document.body.appendChild(document.createElement('div'))).commands.focus()");
        Locator tag = page.locator("#text .thalweg-caret-name").getByText("Dee");
        assertThat(tag).isVisible();
        String avatars = "[...document.querySelectorAll('thalweg-people .thalweg-avatar')]";
        // Ada has chosen her colour, and the backend is connected, too.
        yields("new Set(" + avatars + ".map((each) => getComputedStyle(each).backgroundColor)).size", 8);
        String shown = (String) page.evaluate("Object.assign(new Option().style, { color: colorOf('Dee') }).color");
        assertThat(tag).hasCSS("background-color", shown);
        assertThat(page.locator("thalweg-people [title=Dee] .thalweg-avatar")).hasCSS("background-color", shown);
        assertEquals(own, page.evaluate("colorOf('Ada Park')"));

        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(tag).isHidden();
        assertThat(page.locator("thalweg-people")).isHidden();
        assertThat(button("Save version")).isHidden();
        assertThat(steps.last()).isVisible();
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));

        run("for (const name of ['Ada Park', 'Cy', 'Eve', 'Finn']) await window[name].container.close()");
        yields("colorOf('Dee')", own);
    }
}
