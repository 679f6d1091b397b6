package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ForcedColors;
import com.microsoft.playwright.options.Media;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.comments.Comments;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ada goes through a long review in {@code thalweg-threads}, in a wide window and on a phone. */
@Tag("interop")
class ReviewIT {
    private static final String KEY = "a key for tests, with at least 32 bytes";

    private static EmbeddedService service;
    private static StaticServer pages;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private String id = UUID.randomUUID().toString();
    private Page page;

    @BeforeAll
    static void start() throws Exception {
        service = EmbeddedService.builder().inMemory().tenant("tinylicious", KEY).port(0)
                .rule(Comments.rule("comments", each -> each.startsWith("ruled"))).start();
        pages = EditorPages.serve("margin");
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {pages, service}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @Test
    void theMarginHasTheCardsOfTheWordsInTheWindow() throws IOException {
        visit(1280, 120, "");
        // The service accepts suggestions only in the name of the token's user.
        page.evaluate("container.disconnect(), review(120, 30)");
        for (int clause : new int[] {0, 119, 90, 60}) {
            clause(clause).evaluate("clause => clause.scrollIntoView({ block: 'center' })");
            assertThat(page.getByText("About " + clause, new Page.GetByTextOptions().setExact(true)).first())
                    .isInViewport();
            page.waitForFunction("isTidy()");
        }
        clause(60).locator(".thalweg-comment").first().click();
        page.waitForFunction("isLevel() && isTidy()");
        Axe.findsNothingSerious(page, "a crowded margin");
        assertThat(clause(61)).isInViewport();
        assertThat(page.getByText("About 61")).isHidden();
        for (int i = 0; i < 10 && !page.getByText("About 61").isVisible(); i++) {
            page.getByText(Pattern.compile("↓ \\d+ more")).click();
            page.waitForFunction("isLevel() && isTidy()");
        }
        assertThat(page.getByText("About 61")).isInViewport();

        // Typing measures only the words that are near the window.
        clause(62).click(new Locator.ClickOptions().setPosition(5, 5));
        page.evaluate("""
                () => {
                    const measure = Range.prototype.getClientRects;
                    window.measured = new Set();
                    Range.prototype.getClientRects = function () {
                        measured.add(this.startContainer.parentElement.closest("p"));
                        return measure.call(this);
                    };
                }""");
        press("Enter");
        page.waitForFunction("measured.size > 5");
        assertThat((Integer) page.evaluate("measured.size")).isLessThan(60);

        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(page.locator(".thalweg-thread:visible")).hasCount(190);
        assertThat(page.locator("thalweg-threads button:visible")).hasCount(0);
        // The line through struck words is a background, which browsers otherwise drop on paper and in contrast themes.
        assertThat(page.locator(".thalweg-deletion").first()).hasCSS("-webkit-print-color-adjust", "exact");
        page.emulateMedia(new Page.EmulateMediaOptions().setForcedColors(ForcedColors.ACTIVE));
        assertThat(page.locator(".thalweg-deletion").first()).hasCSS("background-image", Pattern.compile("gradient"));
    }

    @Test
    void keysAndFiltersLeadThroughTheReview() throws IOException {
        visit(1280, 30, "");
        page.evaluate("container.disconnect(), review(30, 0), editor.commands.focus(rangeOf(21, 'Clause').from + 2)");
        assertThat(page.locator(".tiptap")).isFocused();
        press("Control+Alt+j");
        assertSelected("About 21");
        press("Control+Enter");
        assertSelected("day 21");
        press("Control+Enter");
        assertSelected("About 22");
        press("ArrowDown", "ArrowDown", "ArrowDown", "Enter");
        page.keyboard().type("Too late\n");
        press("Escape");
        assertSelected("Too late");
        press("Control+Backspace");
        assertSelected("About 25");
        press("ArrowUp");
        assertSelected("Replace Monday with day 24This suggestion was declined.");
        press("Escape");
        page.keyboard().type("s");
        assertThat(clause(24)).containsText("due on Mondays after");
        assertThat(clause(21)).containsText("due on day 21 after");

        button("Filter").click();
        page.getByLabel("Mentions me").check();
        assertThat(cards()).containsText(new String[] {"About 7 @Ada"});
        assertThat(cards()).hasCount(1);
        assertThat(page.getByText("Accept all")).hasCount(0);
        button("Show all").click();
        page.getByLabel("Type").selectOption("Suggestions");
        page.getByLabel("Author").selectOption("Bob");
        button("Next").click();
        assertThat(page.locator(".thalweg-stepper")).hasText(Pattern.compile("\\d of 4"));
        Axe.findsNothingSerious(page, "the filter");
        button("Accept all (4)").click();
        assertThat(page.getByText("Nothing matches the filter")).isVisible();
        assertThat(page.evaluate("suggestions.list().map(({ author }) => author.name).join()"))
                .isEqualTo("Cy,Cy,Cy,Cy");
    }

    @Test
    void threadsTellDecisionsThatWereMadeElsewhere() {
        id = "ruled" + id;
        visit(1280, 6, "");
        page.evaluate("""
                async () => {
                    const changes = [[{ delete: 6 }], [{ insert: "some " }], [{ retain: 6, attributes: { bold: true } }]];
                    for (let i = 0; i < 6; i++) {
                        const id = suggestions.suggest([{ retain: rangeOf(i, "thirty").from }, ...changes[i % 3]]);
                        suggestions.comment(id, comments, "Why?");
                        suggestions[i < 3 ? "accept" : "decline"](id);
                    }
                    await container.synced();
                }""");
        page.reload();
        open(6, "Ada", "");
        assertThat(cards()).containsText(new String[] {"Add some This suggestion was accepted.",
            "thirtyThis suggestion was accepted.", "Delete thirtyThis suggestion was declined.",
            "thirtyThis suggestion was declined."});
        button("Resolved 2").click();
        assertThat(cards()).containsText(new String[] {"Delete thirtyThis suggestion was accepted.",
            "Add some This suggestion was declined."});
    }

    @Test
    void aPhoneShowsTheSelectedThreadInASheet() throws IOException {
        visit(390, 30, "");
        page.evaluate("container.disconnect(), review(30, 0)");
        clause(3).locator(".thalweg-comment").tap();
        assertThat(selected()).containsText("About 3");
        page.waitForFunction("isAboveSheet()");
        Axe.findsNothingSerious(page, "the sheet");
        inSelected("Next").tap();
        inSelected("Accept").tap();
        assertThat(selected()).containsText("About 4");
        inSelected("Reply").tap();
        // A keyboard takes half of the window.
        page.setViewportSize(390, 380);
        page.keyboard().type("Fine");
        page.waitForFunction("isAboveSheet()");
        assertThat(inSelected("Send")).isInViewport();
        inSelected("Send").tap();
        inSelected("Close").tap();
        assertThat(selected()).hasCount(0);

        // The sheet does not cover what the user types as a suggestion.
        page.evaluate("suggestions.suggesting = true");
        clause(5).tap(new Locator.TapOptions().setPosition(5, 5));
        page.keyboard().type("New");
        assertThat(selected()).containsText("Add New");
        assertThat(selected()).not().isInViewport();
    }

    @Test
    void picturesAndSeveralEditorsHaveThreads() {
        id = "ruled" + id;
        visit(1280, 2, "");
        page.evaluate("""
                () => {
                    const src = "data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNgaGD4DwAChAGA2FJdiQAAAABJRU5ErkJggg==";
                    editor.commands.insertContentAt(editor.state.doc.firstChild.nodeSize, { type: "image", attrs: { src, alt: "Chart", width: 200, height: 80 } });
                    rows();
                }""");
        page.getByAltText("Chart").click();
        page.locator(".thalweg-bubble button").click();
        page.keyboard().type("Old\n");
        press("Escape");
        assertSelected("Picture");
        for (String row : List.of("A rope", "A tent")) {
            page.locator(".tiptap").getByText(row).click();
            press("End", "Control+Shift+ArrowLeft");
            assertThat(page.locator(".thalweg-bubble")).isVisible();
            press("Control+Alt+m");
            page.keyboard().type("Enough?\n");
        }
        page.evaluate("inRows[1].suggestions.suggest([{ retain: 3 }, { insert: 'red ' }]), container.synced()");
        page.reload();
        open(2, "Ada", "");
        page.evaluate("rows()");
        assertThat(cards()).containsText(new String[] {"Picture", "two", "Add red", "metres"});
        page.locator(".tiptap").getByText("metres").click();
        assertThat(selected()).containsText("metres");
        page.locator("img.thalweg-comment").click();
        assertThat(selected()).containsText("Old");
        page.waitForFunction("isLevel()");
        press("Delete");
        page.waitForFunction("quotes() === 'gone \\ufffc: Old'");
        press("ControlOrMeta+z");
        assertThat(page.locator("img.thalweg-comment")).isVisible();
    }

    @Test
    void unsentCommentsSurviveAReloadButNoLogout() {
        visit(1280, 30, "ada");
        page.evaluate("comments.add(rangeOf(1, 'thirty'), 'Too long'), container.synced()");
        page.getByText("Too long").click();
        button("Edit comment").click();
        page.keyboard().type(" for us");
        page.evaluate("""
                () => {
                    const from = editor.state.doc.content.size - " with notice.".length;
                    editor.chain().focus().setTextSelection({ from, to: from + 4 }).run();
                }""");
        assertThat(page.locator(".tiptap")).isFocused();
        press("Control+Alt+m");
        page.keyboard().type("Or without?");
        assertThat(page.evaluate("asks()")).isEqualTo(false);

        page.reload();
        open(30, "Ada", "ada");
        assertThat(inputs().first()).hasValue("Too long for us");
        assertThat(inputs().first()).isInViewport();
        inputs().first().press("Enter");
        press("Escape", "ArrowDown");
        assertThat(inputs()).hasValue("Or without?");
        inputs().press("Enter");
        page.waitForFunction("quotes() === 'thirty: Too long for us; with: Or without?'");
        assertThat(clause(29).locator(".thalweg-comment")).hasText("with");
        assertThat(page.evaluate("Object.keys(localStorage).filter((key) => key.includes('typed')).length"))
                .isEqualTo(0);

        inSelected("Reply").click();
        page.keyboard().type("Secret");
        assertThat(page.evaluate("container.synced().then(() => clearStore('ada')).catch(({ status }) => status)"))
                .isEqualTo(409);
        page.evaluate("clearStore('ada', { force: true })");
        assertThat(inputs()).hasCount(0);
        page.reload();
        assertThat(page.evaluate("localStorage.length + sessionStorage.length")).isEqualTo(0);
    }

    @Test
    void withoutAStoreTheTabKeepsAnUnsentCommentForItsUser() {
        visit(1280, 2, "");
        page.onDialog(Dialog::accept);
        page.evaluate("comments.add(rangeOf(1, 'thirty'), 'Too long'), container.synced()");
        button("Reply").click();
        page.keyboard().type("Sixty?");
        assertThat(page.evaluate("asks()")).isEqualTo(true);
        page.reload();
        open(2, "Bob", "");
        assertThat(button("Reply")).isVisible();
        page.reload();
        open(2, "Ada", "");
        assertThat(inputs()).hasValue("Sixty?");
        button("Cancel").click();
        assertThat(page.evaluate("sessionStorage.length + ' ' + asks()")).isEqualTo("0 false");
    }

    @Test
    void aLinkShowsItsWholeThreadAlsoIfTheEditorComesLater() {
        visit(1280, 60, "");
        page.evaluate("""
                () => {
                    window.ids = [0, 50].map((i) => comments.add(rangeOf(i, "thirty"), `About ${i}`));
                    ids.forEach((id) => [1, 2, 3, 4].forEach((i) => comments.reply(id, `Answer ${i}`)));
                    Object.assign(threads, { editor: undefined, selected: ids[1] });
                }""");
        assertThat(selected().locator(".thalweg-body")).hasCount(5);
        assertThat(clause(50)).not().isInViewport();
        page.evaluate("void (threads.editor = editor)");
        page.waitForFunction("isLevel()");

        // From then on, the user scrolls.
        clause(0).scrollIntoViewIfNeeded();
        page.evaluate("comments.reply(ids[1], 'Late')");
        assertThat(selected().locator(".thalweg-body")).hasCount(6);
        assertThat(clause(0)).isInViewport();
        button("Show 2 more replies").click();
        assertThat(selected().locator(".thalweg-body")).hasCount(5);
    }

    @Test
    void aLinkToADeletedThreadSaysSo() {
        visit(390, 60, "");
        Locator notice = page.getByText("This thread was deleted");
        page.evaluate("""
                async () => {
                    const [kept, deleted] = [1, 2].map((i) => comments.add(rangeOf(i, "thirty"), `About ${i}`));
                    const elsewhere = new comments.constructor({ container, text: container.initialObjects.first })
                        .add({ from: 3, to: 7 }, "Which?");
                    const decided = suggestions.suggest([{ retain: rangeOf(3, "Monday").from }, { insert: "next " }]);
                    suggestions.comment(decided, comments, "Why later?");
                    suggestions.accept(decided);
                    comments.delete(deleted);
                    await container.synced();
                    window.ids = { kept, deleted, elsewhere, decided };
                    container.disconnect();
                    threads.selected = deleted;
                }""");
        // Without a connection, the thread may still arrive.
        assertThat(cards()).hasCount(2);
        assertThat(notice).hasCount(0);
        page.evaluate("container.connect()");
        assertThat(notice).isInViewport();

        page.evaluate("threads.selected = ids.elsewhere");
        assertThat(notice).hasCount(0);
        page.evaluate("threads.selected = ids.decided");
        assertThat(selected()).containsText("Why later?");
        page.evaluate("threads.selected = ids.kept");
        inSelected("Delete comment").click();
        inSelected("Delete").click();
        assertThat(cards()).hasCount(1);
        assertThat(notice).hasCount(0);
    }

    @Test
    void aCardShowsTheNumberThatAcceptingGives() {
        visit(1280, 3, "");
        Locator result = page.locator(".thalweg-result");
        page.evaluate("""
                () => {
                    window.text = container.initialObjects.text;
                    const { from, to } = rangeOf(1, "thirty");
                    text.replaceText(window.at = from, to, "60");
                    suggestions.suggest([{ retain: from }, { delete: 2 }, { insert: "30" }]);
                }""");
        assertThat(cards()).containsText("Replace 60 with 30");
        assertThat(result).hasCount(0);
        // This edit leaves the suggestion as it is.
        page.evaluate("text.insertText(at, '1,5')");
        assertThat(result).hasText(new String[] {"Accepting gives 1,530", "Declining gives 1,560"});
        page.evaluate("container.edit(() => text.removeText(at, at + 3))");
        assertThat(result).hasCount(0);
        page.evaluate("text.collaborative().apply([{ retain: at }, { delete: 2 }, { insert: '20' }])");
        assertThat(result).hasText("Accepting gives 2030");
        cards().getByText("Add").click();
        inSelected("Accept").click();
        assertThat(clause(1)).containsText("within 2030 days");
    }

    private void visit(int width, int clauses, String store) {
        page = browser.visit(pages.address("/margin.html"),
                new Browser.NewContextOptions().setViewportSize(width, 800).setHasTouch(width < 500));
        open(clauses, "Ada", store);
    }

    private void open(int clauses, String user, String store) {
        page.evaluate("options => start(options)", Map.of("url", service.address(), "key", KEY, "id", id,
                "clauses", clauses, "user", user, "store", store));
    }

    private Locator clause(int index) {
        return page.locator(".tiptap > p").nth(index);
    }

    private Locator cards() {
        return page.locator(".thalweg-thread");
    }

    private Locator selected() {
        return page.locator(".thalweg-thread[aria-current]");
    }

    private Locator inputs() {
        return cards().locator("textarea");
    }

    private Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private Locator inSelected(String name) {
        return selected().getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    private void press(String... keys) {
        List.of(keys).forEach(page.keyboard()::press);
    }

    /* The selected card has the focus, and is level with its words. */
    private void assertSelected(String text) {
        assertThat(selected()).containsText(text);
        assertThat(selected()).isFocused();
        page.waitForFunction("isLevel()");
    }
}
