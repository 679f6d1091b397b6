package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.Media;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The habits of Ada, of the staff, decide nothing and disclose nothing to the customer Carl. */
@Tag("interop")
class SlipsIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final String PENDING = "2 The price is 900500 euros.Payment is due within 30120 days.";
    private static final String TRANSPARENT = "rgba(0, 0, 0, 0)";

    private static EmbeddedService service;
    private static StaticServer pages;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = UUID.randomUUID().toString();
    private Page page;

    @BeforeAll
    static void start() throws Exception {
        service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0).start();
        pages = EditorPages.serve("slips");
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
    void typingDecidesNothingAndKeepsItsAudience() throws IOException {
        visit(1280, "");
        page.evaluate("carl.suggest('900', '500'), carl.suggest('30', '120')");
        Locator first = threadsOf(page).suggestions().first();
        first.focus();
        page.keyboard().type("No\nList price");
        assertThat(button("Send · Everyone")).isVisible();
        press("Control+Enter", "Control+Enter", "Control+Backspace");
        await("stored(carl.words)", "900500: No,List price");

        first.getByText("Internal").click();
        page.keyboard().type("Maybe");
        assertThat(button("Send · Internal")).isVisible();
        Axe.findsNothingSerious(page, "an internal reply");
        page.onDialog(Dialog::accept);
        page.reload();
        open("");
        button("Send · Internal").click();
        page.keyboard().type("700\n");
        await("stored(internal)", "900500: Maybe,700");

        // The box goes while Ada is about to type.
        page.evaluate("internal.resolve(internal.threads()[0].id)");
        page.keyboard().type("650\n");
        press("Control+Enter");
        await("stored(ada.words) + offer(ada)", "900500: No,List price" + PENDING);
    }

    @Test
    void tabAndEnterSendACommentWhoseQuoteKeepsOldAndNewWordsApart() {
        visit(1280, "");
        page.evaluate("carl.suggest('900', '500'), carl.suggest('30', '120')");
        await("offer(ada)", PENDING);
        page.evaluate("select('is 900500 euros')");
        press("Control+Alt+m");
        page.keyboard().type("Net?");
        press("Tab", "Enter");
        await("stored(internal)", "is 900500 euros: Net?");
        assertThat(page.locator(".thalweg-quote")).hasText("is 900 → 500 euros");
    }

    @Test
    void undoRevertsOnlyTheDecision() {
        undoDecisions("");
    }

    @Test
    @Tag("deep")
    void undoRevertsOnlyTheDecisionAmongTheStepsOfTheDocument() {
        undoDecisions("undoAll");
    }

    private void undoDecisions(String option) {
        visit(1280, option);
        page.evaluate("carl.suggest('900', '500'), carl.suggest('30', '120'), select('price')");
        page.keyboard().type("fee");
        String pending = PENDING.replace("price", "fee");
        button("Accept all (2)").dblclick();
        assertThat(decision()).hasText("Accepted: 2 suggestions");
        page.evaluate("carl.words.add(carl.rangeOf('euros'), 'Net?'), carl.text.insertText(200, 'x')");
        await("offer()", "0 The fee is 500 euros.Payment is due within 120 days.");
        press("ControlOrMeta+z", "ControlOrMeta+z");
        await("offer()", pending);
        button("Resolve").click();
        assertThat(decision()).hasText("Resolved: euros");
        button("Undo decision").click();
        assertThat(threadsOf(page).threads()).isFocused();

        page.getByLabel("Suggest changes").check();
        button("Previous").click();
        button("Decline").first().click();
        assertThat(decision()).hasText("Declined: Replace 900 with 500");
        button("Undo decision").click();
        await("offer(ada)", pending);
        page.getByLabel("Suggest changes").uncheck();

        button("Accept").first().click();
        page.evaluate("select('fee')");
        press("x");
        assertThat(decision()).hasCount(0);
        press("ControlOrMeta+z", "ControlOrMeta+z");
        await("offer(ada)", pending);

        page.evaluate("threads.editor = undefined, editor.destroy()");
        button("Decline all (2)").click();
        await("offer()", "0 The fee is 900 euros.Payment is due within 30 days.");
        page.evaluate("carl.text.insertText(1, 'So: ')");
        page.waitForFunction("offer(ada).includes('So')");
        button("Undo decision").click();
        await("offer()", pending.replace("The", "So: The"));
    }

    @Test
    void aCardSaysWhatElseItAccepts() {
        visit(1280, "");
        page.evaluate("carl.suggest('euros', 'in ten equl parts')");
        button("Accept").waitFor();
        page.evaluate("ada.suggest('equl', 'equal')");
        assertThat(threadsOf(page).suggestions().last()).containsText("includes the suggestion by Carl: Replace euros");
        button("Accept").last().click();
        assertThat(decision()).hasText("Accepted: 2 suggestions");
        press("ControlOrMeta+z");
        button("Accept only this").click();
        await("offer()", "1 The price is 900 eurosin ten equal parts.Payment is due within 30 days.");
    }

    @Test
    void notesLeaveThePresenceThePaperTheFilteredPageAndAClosedOne() {
        visit(1280, "");
        page.evaluate("carl.words.add(carl.rangeOf('30 days'), 'Short'), select('900 euros')");
        await("String(present.size)", "1");
        page.getByLabel("Discount").click();
        await("String(present.size)", "2");
        press("Control+Alt+m");
        assertThat(page.getByLabel("Internal")).isChecked();
        await("String(present.size)", "0");
        press("Escape");
        await("String(present.size)", "1");
        page.getByText("Short").click();
        await("String(present.size)", "0");
        page.evaluate("select('900 euros')");
        await("String(present.size)", "1");
        press("Control+Alt+m");
        await("String(present.size)", "0");
        page.keyboard().type("Floor\n");
        Locator highlight = page.locator(".thalweg-internal");
        Locator shown = page.locator(".thalweg-body:visible");
        highlight.click();
        await("String(present.size)", "1");

        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(shown).hasText("Short");
        assertThat(highlight).hasCSS("background-color", TRANSPARENT);
        page.evaluate("document.body.toggleAttribute('data-thalweg-print-internal')");
        assertThat(shown).hasCount(2);
        assertThat(highlight).not().hasCSS("background-color", TRANSPARENT);
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));

        button("Filter").click();
        page.getByLabel("Audience").selectOption("Only what everyone sees");
        assertThat(highlight).hasCount(0);
        assertThat(shown).hasText("Short");
        page.getByLabel("Audience").selectOption("Only internal");
        assertThat(highlight).hasCount(1);
        assertThat(shown).hasText("Floor");
        button("Show all").click();

        threadsOf(page).reply(0, "Or");
        page.evaluate("internalDocument.then((opened) => opened.close())");
        assertThat(threadsOf(page).element()).containsText("no longer have access");
        assertThat(highlight).hasCount(0);
        assertThat(shown).hasText("Short");
        page.keyboard().type(" less\n");
        assertThat(threadsOf(page).input()).hasValue("Or less");
        comment("Payment", "Sixty\n");
        assertThat(page.getByText("cannot be internal")).isVisible();
        await("stored(ada.words)", "30 days: Short");
    }

    @Test
    void withoutInternalNotesACommentNeedsAChoice() {
        visit(1280, "isDelayed");
        page.evaluate("carl.words.add(carl.rangeOf('30 days'), 'Short')");
        assertThat(threadsOf(page).bodies()).hasText("Short");
        comment("price", "Net\n");
        assertThat(page.getByText("cannot be internal")).isVisible();
        browser.expect(".*internalDocument has failed(?s:.*)");
        page.evaluate("fail(new Error('The quota is full'))");
        assertThat(page.getByText("Internal notes are unavailable")).isVisible();
        page.getByLabel("Everyone").click();
        press("Enter");
        await("stored(carl.words)", "price: Net; 30 days: Short");

        comment("900", "Floor");
        page.onDialog(Dialog::accept);
        page.reload();
        open("isDelayed");
        button("Send").click();
        assertThat(page.getByText("cannot be internal")).isVisible();
        page.evaluate("proceed()");
        button("Send · Internal").click();
        assertThat(page.locator(".thalweg-internal")).hasText("900");
        page.getByText("Short").click();
        page.keyboard().type("Agreed");
        page.getByLabel("Internal").click();
        press("Enter");
        assertThat(page.locator(".thalweg-internal")).hasText(new String[] {"900", "30 days"});
        await("stored(ada.words)", "price: Net; 30 days: Short");
    }

    @Test
    void aPhoneHasTheReviewInReach() throws IOException {
        visit(390, "");
        page.evaluate("carl.suggest('900', '500'), carl.suggest('Courts', 'Experts')");
        for (int top : new int[] {0, 900}) {
            page.evaluate("top => scrollTo(0, top)", top);
            List.of(button("Open 2"), button("Next"), page.getByLabel("Suggest changes"))
                    .forEach(control -> assertThat(control).isInViewport());
        }
        Axe.findsNothingSerious(page, "the docked toolbar");
        button("Next").tap();
        Locator sheet = page.locator(".thalweg-thread:popover-open");
        sheet.getByText("Reply").tap();
        page.setViewportSize(390, 400);
        page.keyboard().type("a\n".repeat(12));
        assertThat(sheet.getByLabel("Everyone")).isInViewport();
        assertThat(button("Send · Everyone")).isInViewport();
        button("Send · Everyone").tap();
        await("stored(carl.words)", "CourtsExperts: " + "a\n".repeat(12).trim());
        sheet.getByText("Accept").tap();
        assertThat(button("Undo decision")).isInViewport();
        button("Undo decision").tap();
        assertThat(sheet).hasAttribute("aria-label", "Suggestion by Carl");
        assertThat(sheet).containsText("Experts");
    }

    private void visit(int width, String option) {
        browser.expect("404");
        page = browser.visit(pages.address("/slips.html"),
                new Browser.NewContextOptions().setViewportSize(width, 800).setHasTouch(width < 500));
        open(option);
    }

    private void open(String option) {
        String internal = "thalweg#internal:" + id;
        List<String> staff = List.of(Scopes.READ, Scopes.WRITE, Scopes.INTERNAL);
        page.evaluate("options => start(options)", Map.of("url", service.address(), "id", id, option, true,
                "carl", Map.of(id, token(id, "Carl", Scopes.ALL)),
                "ada", Map.of(id, token(id, "Ada", Scopes.ALL), internal, token(internal, "Ada", staff))));
    }

    private static String token(String document, String user, List<String> scopes) {
        return new TokenIssuer(TENANT, KEY).sign(document,
                JsonObject.of("id", JsonValue.of(user), "name", JsonValue.of(user)), scopes);
    }

    private void comment(String words, String keys) {
        page.evaluate("words => select(words)", words);
        press("Control+Alt+m");
        page.keyboard().type(keys);
    }

    private Locator decision() {
        return page.locator(".thalweg-decided [role=status]");
    }

    private Locator button(String name) {
        return threadsOf(page).button(name);
    }

    private void press(String... keys) {
        List.of(keys).forEach(page.keyboard()::press);
    }

    private void await(String expression, String expected) {
        try {
            page.waitForFunction("expected => " + expression + " === expected", expected);
        } catch (TimeoutError e) {
            assertThat(page.evaluate(expression)).isEqualTo(expected);
        }
    }
}
