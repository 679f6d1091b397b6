package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ada uses {@code thalweg-threads} with keys and the mouse, while Bob edits over another connection. */
@Tag("interop")
class ThreadsElementIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";

    private static EmbeddedService service;
    private static StaticServer pages;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = UUID.randomUUID().toString();
    private Page page;

    @BeforeAll
    static void start() throws Exception {
        DocumentType<Comments> type = DocumentType.of(parts -> Comments.in(parts, "comments"));
        service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0)
                .rule(EditRule.of(type, each -> each.startsWith("polite"), ThreadsElementIT::check))
                .rule(EditRule.of(type, each -> each.startsWith("fixed"), ThreadsElementIT::fixOrder))
                .rule(Comments.rule("comments", each -> !each.startsWith("unchecked"))).start();
        pages = EditorPages.serve("threads");
    }

    private static void check(Edit<Comments> edit) {
        if (edit.after().threads().stream().flatMap(thread -> thread.comments().stream())
                .anyMatch(comment -> comment.body().endsWith("!"))) {
            edit.reject("Please do not shout.");
        }
    }

    private static void fixOrder(Edit<Comments> edit) {
        if (edit.userId().equals("ada") && edit.changes().stream().anyMatch(change -> change.part().equals("order"))) {
            edit.reject("The order is fixed.");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {pages, service}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @BeforeEach
    void visit() {
        page = browser.visit(pages.address("/threads.html"),
                new Browser.NewContextOptions().setViewportSize(1000, 800));
        assertThat(page.locator("thalweg-threads")).hasText("Loading…");
        open(id, Scopes.ALL);
    }

    @Test
    void aThreadOnWords() throws IOException {
        page.evaluate("select('30 days')");
        page.locator(".thalweg-bubble button").click();
        page.keyboard().type("<b>Long</b> @bo");
        assertThat(page.getByRole(AriaRole.LISTBOX).locator("bdi")).hasText(new String[] {"Bob", "Bo Lind"});
        Axe.findsNothingSerious(page, "the picker");
        press("ArrowDown", "Enter");
        // The range is held, whatever is typed and selected meanwhile.
        page.evaluate(
                "() => { for (let i = 0; i < 300; i++) bob.text.insertText(1, 'x '); editor.commands.selectAll(); }");
        page.waitForFunction("me.rangeOf('30 days').from > 600");
        await("highlighted()", "30 days");
        page.keyboard().type("see https://example.com/a.\n");
        await("stored()", "30 days: <b>Long</b> @Bo Lind see https://example.com/a. [bo]");
        assertThat(input()).isFocused();

        page.reload();
        open(id, Scopes.ALL);
        assertThat(cards().locator("a")).hasAttribute("href", "https://example.com/a");
        assertThat(cards().locator(".thalweg-mention")).hasText("@Bo Lind");
        assertThat(cards()).containsText("<b>Long</b>");
        button("Edit comment").click();
        press("ControlOrMeta+a");
        page.keyboard().type("Ask @Bob, please\n");
        button("Reply").click();
        press("a", "Shift+Enter", "b", "Escape", "Shift+Tab", "Enter");
        button("Resolve").click();
        await("stored()", "30 days resolved: Ask @Bob, please [bob], a\nb");
        button("Resolved 1").click();
        button("Reopen").click();
        button("Open 1").click();
        button("Delete comment").first().click();
        press("Tab", "Enter");
        await("stored()", "30 days: a\nb");
        assertThat(cards()).isFocused();
    }

    @Test
    void fieldsRowsAndTheDocument() {
        Locator price = page.getByLabel("Price").last();
        button("Add comment").click();
        page.keyboard().type("All\n");
        price.click();
        button("Add comment").click();
        page.keyboard().type("Net?\n");
        page.getByLabel("Name").first().press("Control+Alt+m");
        press("Shift+Tab", "ArrowDown", "Tab");
        page.keyboard().type("Why?\n");
        page.locator("#note").click();
        press("End", "Shift+ArrowLeft", "Shift+ArrowLeft", "Shift+ArrowLeft", "Control+Alt+m");
        page.keyboard().type("June\n");
        await("stored()", "May: June; (/): All; Tent · Price(tent/price): Net?; Rope(rope/): Why?");
        assertQuotes("Whole document", "Rope", "Tent · Price", "May");
        assertThat(page.locator("tr[data-thalweg-threads='1']")).hasCount(2);

        price.click();
        assertThat(selected()).containsText("Net?");
        page.getByText("Why?").click();
        assertThat(page.locator("tr").first()).hasAttribute("data-thalweg-selected", "");
        page.evaluate("bob.order.items.moveToEnd(0)");
        assertQuotes("Whole document", "Tent · Price", "Rope", "May");
        page.evaluate("bob.order.items.removeAt(1)");
        assertThat(cards().last()).containsText("No longer in the document");

        // A draft stays with the target on which it began.
        page.evaluate("() => { threads.target = { node: me.order, field: 'title', quote: 'Title' }; }");
        input().pressSequentially("Vague");
        page.evaluate("() => { threads.target = { node: me.order.items[0], quote: 'Tent' }; }");
        assertQuotes("Tent · Price", "Title", "Tent");
        press("Enter");
        await("stored().split('; ').at(-1)", "Title(/title): Vague");
    }

    @Test
    void onlyThePermittedActions() {
        page.evaluate("bob.comment('30 days', 'Long'), bob.suggest('all', { delete: 3 }), bob.container.synced()");
        open(id, List.of(Scopes.READ));
        assertThat(cards()).hasCount(2);
        assertThat(page.getByRole(AriaRole.BUTTON)).hasText(new String[] {"Open 2", "Resolved"});

        open(id, List.of(Scopes.READ, "part:write:comments"));
        assertThat(cards().locator("button")).hasText(new String[] {"Reply", "Resolve", "Reply"});
        page.locator("thalweg-threads").evaluate("element => element.setAttribute('moderator', '')");
        assertThat(button("Delete comment")).hasCount(1);
        assertThat(page.getByLabel("Title")).isDisabled();
        button("Add comment").click();
        page.getByLabel("Comment on").selectOption("Title");
        input().pressSequentially("Vague\n");
        await("stored()", "30 days: Long; Title(/title): Vague");

        page.evaluate(
                "() => { messages['de-CH'] = { reply: 'Antwort' }; threads.lang = 'de_CH'; threads.moderator = false; }");
        assertThat(cards().nth(1).locator("button")).hasText(new String[] {"Antwort", "Erledigen"});
    }

    @Test
    void composingWhileThreadsAreReorderedResolvedAndDeleted() {
        page.evaluate("""
                () => {
                    window.ids = [0, 1, 1].map((row) => bob.fields.add({ node: bob.order.items[row] }, "Hm", { quote: `R${row}` }));
                    window.ended = 0;
                    ["compositionend", "focusout"].forEach((type) =>
                        threads.addEventListener(type, ({ target }) => (ended += target.matches("textarea"))));
                }""");
        assertQuotes("R0", "R1", "R1");
        button("Reply").first().click();
        EditorPages.compose(page, "に");
        page.evaluate("bob.order.items.moveToEnd(0)");
        assertQuotes("R1", "R1", "R0");
        EditorPages.compose(page, "にほ");
        page.evaluate("bob.fields.reply(ids[0], 'Done'), bob.fields.resolve(ids[0])");
        assertThat(button("Reply and reopen")).isVisible();
        EditorPages.compose(page, "にほん");
        page.evaluate("ids.forEach((each) => bob.fields.delete(each))");
        assertThat(button("Start a new thread")).isVisible();
        input().dispatchEvent("keydown", Map.of("key", "Enter", "isComposing", true));
        assertThat(page.evaluate("ended")).isEqualTo(0);
        EditorPages.commit(page, "日本");
        press("Enter");
        await("stored()", "R0(rope/): 日本");

        button("Reply").click();
        page.evaluate("bob.fields.resolve(bob.fields.threads()[0].id)");
        page.keyboard().type("Wait");
        button("Reply and reopen").click();
        await("stored()", "R0(rope/): 日本, Wait");
    }

    @Test
    void aReplacementNamesOnlyTheFormatsThatDiffer() {
        page.evaluate("""
                () => {
                    const id = bob.suggest("all", { retain: 3, attributes: { italic: true } });
                    bob.suggestions.accept(id);
                    bob.suggest("all", { delete: 3 }, { insert: "direct", attributes: { italic: true, bold: true } });
                }""");
        assertThat(cards().locator(".thalweg-body")).hasText("Replace all with direct (bold)");
    }

    @Test
    void aDeletionDoesNotNameTheFormatOfAllItsWords() {
        page.evaluate("""
                () => {
                    bob.suggestions.accept(bob.suggest("all", { retain: 3, attributes: { italic: true } }));
                    bob.suggest("all", { delete: 3 });
                }""");
        assertThat(cards().locator(".thalweg-body")).hasText("Delete all");
    }

    @Test
    void suggestions() {
        page.evaluate("""
                () => {
                    bob.suggest("days", { insert: "working " });
                    window.second = bob.suggest("all", { delete: 3 }, { insert: "direct" });
                    bob.suggest("cancel", { retain: 6, attributes: { bold: true } });
                }""");
        assertThat(cards().locator(".thalweg-body"))
                .hasText(new String[] {"Add working", "Replace all with direct", "Format cancel as bold"});
        button("Reply").first().click();
        page.keyboard().type("No\n");
        assertThat(cards()).hasCount(3);
        button("Decline").first().press("Enter");
        assertThat(button("Resolved 1")).isVisible();
        assertThat(cards().first()).isFocused();

        button("Reply").first().click();
        page.keyboard().type("Why?");
        page.evaluate("bob.suggestions.accept(second)");
        button("Start a new thread").click();
        await("stored()", "working : No; direct: Why?");
        button("Accept").click();

        page.getByLabel("Suggest changes").check();
        page.evaluate("select('Either'), editor.commands.setHeading({ level: 2 })");
        assertThat(cards().last()).containsText("from paragraph to heading, level 2");
        page.evaluate("select('Payment'), editor.commands.toggleBulletList()");
        assertThat(cards().first()).containsText("as bullet list");
        button("Accept all (2)").click();
        await("String(me.suggestions.list().length)", "0");
    }

    @Test
    void noWordsAreLost() {
        open("polite" + id, Scopes.ALL);
        page.evaluate("select('30 days')");
        press("Control+Alt+m");
        page.keyboard().type("Never!\n");
        assertThat(cards().getByRole(AriaRole.ALERT)).hasText("Your comment was not saved. Please do not shout.");
        assertThat(input()).hasValue("Never!");

        page.evaluate("threads.remove()");
        page.evaluate("document.querySelector('main').append(threads)");
        assertThat(input()).hasValue("Never!");
        open(id, Scopes.ALL);
        assertThat(input()).hasCount(0);
        page.evaluate("threads.replaceWith(document.createElement('thalweg-threads'))");
        open("polite" + id, Scopes.ALL);
        input().press("End");
        press("Backspace", "Enter");
        await("stored()", "30 days: Never");

        page.evaluate("select('supplier')");
        press("Control+Alt+m");
        input().fill("x".repeat(10_001));
        press("Enter");
        assertThat(cards().getByRole(AriaRole.ALERT)).containsText("This one has 10001");
        input().fill("Who, @Bob? Tell me");
        page.evaluate("bob.remove('supplier')");
        assertThat(page.locator(".tiptap")).not().containsText("supplier");
        press("Enter");
        assertThat(cards().getByRole(AriaRole.ALERT)).containsText("was deleted");
        page.evaluate("select('party')");
        press("Control+Alt+m", "Enter");
        await("stored()", "30 days: Never; party: Who, @Bob? Tell me [bob]");

        button("Reply").first().click();
        page.keyboard().type("Late");
        page.evaluate("threads.users = undefined, me.container.close()");
        page.keyboard().type(" again\n");
        assertThat(cards().getByRole(AriaRole.ALERT)).hasText("You cannot comment at present.");
        assertThat(input()).hasValue("Late again");
    }

    @Test
    void theMarginAndTheSelection() throws IOException {
        page.evaluate("""
                () => {
                    window.ids = ["damages", "cancel", "Payment"].map((words) => bob.comment(words, `On ${words}`));
                    [1, 2, 3, 4, 5].forEach((each) => bob.words.reply(ids[2], `Answer ${each}`));
                    bob.words.resolve(ids[2]);
                    threads.addEventListener("thalweg-select", ({ detail }) => (window.reported = detail.id));
                    window.box = (i) => threads.querySelectorAll("article")[i]?.getBoundingClientRect();
                    window.isBeside = (i) => Math.abs(box(i)?.top
                        - document.querySelector(`[data-thread="${ids[i]}"]`)?.getBoundingClientRect().top) < 12;
                }""");
        page.waitForFunction("isBeside(0) && box(1)?.top > box(0).bottom");
        page.locator(".thalweg-comment").last().click();
        page.waitForFunction("isBeside(1) && box(1).top > box(0).bottom && reported === ids[1]");
        selected().press("ArrowUp");
        await("highlighted()", "damages");
        page.evaluate("bob.text.insertText(1, 'Many words. '.repeat(30))");
        page.waitForFunction("editor.getText().includes('Many') && isBeside(0)");

        page.setViewportSize(320, 600);
        page.waitForFunction(
                "Math.round(box(0).bottom) === 600 && box(1).top - threads.getBoundingClientRect().top < 130");
        page.evaluate("threads.selected = ids[2]");
        assertThat(selected()).isInViewport();
        assertThat(selected().locator(".thalweg-body")).hasCount(6);
        assertThat(page.evaluate("document.documentElement.scrollWidth <= 320")).isEqualTo(true);
        page.evaluate("document.documentElement.style.cssText = 'color-scheme: dark; background: #111'");
        Axe.findsNothingSerious(page, "a dark phone");
    }

    @Test
    void mentionsInTiptap() {
        page.evaluate("select('cancel')");
        page.keyboard().type("@cy");
        assertThat(page.getByRole(AriaRole.OPTION)).containsText("<i>Cy</i>");
        press("Enter");
        page.waitForFunction(
                "editor.$node('mention')?.attributes.id === 'cy' && editor.$node('mention').attributes.key");

        // The answer to an earlier query comes last.
        page.evaluate("""
                () => {
                    window.asked = {};
                    window.findUsers = (query, signal) => new Promise((resolve, reject) => (asked[query] = { resolve, reject, signal }));
                }""");
        page.keyboard().type("@de");
        page.waitForFunction("asked.de && asked.d.signal.aborted");
        page.evaluate("asked.de.resolve([{ id: 'dee', name: 'Dee' }])");
        page.evaluate("asked.d.resolve([{ id: 'dan', name: 'Dan' }])");
        assertThat(page.getByRole(AriaRole.OPTION)).containsText("Dee");
        browser.expect(".*could not find users(?s:.*)");
        press("x");
        page.waitForFunction("'dex' in asked");
        page.evaluate("asked.dex.reject(new Error('HTTP 500'))");
        assertThat(page.locator(".thalweg-picker")).hasText("The search failed.");
        press("Escape");
        assertThat(page.locator(".thalweg-picker")).hasCount(0);

        page.keyboard().type(" @ev");
        page.waitForFunction("'ev' in asked");
        press("Enter");
        page.evaluate("asked.ev.resolve([{ id: 'eve', name: 'Eve' }])");
        assertThat(page.locator("[data-type=mention]").last()).hasText("@Eve");
    }

    @Test
    void aKeystrokeRebuildsNoneOf500Threads() {
        page.evaluate("""
                () => {
                    const words = Array.from({ length: 500 }, (_, i) => `w${i}.`);
                    editor.commands.insertContentAt(editor.state.doc.content.size, words.map((each) => `<p>${each}</p>`).join(""));
                    words.map(me.rangeOf).forEach((range) => me.words.add(range, "Check"));
                    window.changes = 0;
                }""");
        assertThat(cards()).hasCount(500);
        page.evaluate("""
                () => {
                    const observer = new MutationObserver((records) =>
                        (changes += records.filter(({ target }) => target.localName !== "time").length));
                    window.before = [...threads.querySelectorAll("article")];
                    before.forEach((card) => observer.observe(card, { subtree: true, childList: true, characterData: true }));
                    select("Payment");
                }""");
        page.keyboard().type("Due");
        page.evaluate("me.suggestions.suggesting = true");
        page.keyboard().type(" now");
        assertThat(cards().first()).containsText("Add now");
        assertThat(page.evaluate("changes + before.filter((card) => !card.isConnected).length")).isEqualTo(0);
    }

    @Test
    void aProposalIsAppliedWhileTheFieldHasItsOldValue() throws IOException {
        page.evaluate("bob.propose({ node: bob.order.items[1], field: 'price' }, { from: 90, to: 75.5 }, 'Title')");
        // The label is that of the field which would change, whatever the thread says.
        assertQuotes("Tent · Price");
        assertThat(cards().locator(".thalweg-outcome")).hasText("Replace 90 with 75.5");
        page.evaluate("bob.order.items[1].price = 80");
        assertThat(button("Apply")).isDisabled();
        assertThat(cards()).containsText("The value has changed since.");
        cards().focus();
        press("Control+Enter");
        page.evaluate("bob.order.items[1].price = 90");
        assertThat(button("Apply")).isEnabled();
        Axe.findsNothingSerious(page, "a proposal");

        open(id, List.of(Scopes.READ, "part:write:comments"));
        assertThat(button("Apply")).isDisabled();
        assertThat(button("Resolve")).isEnabled();

        open(id, Scopes.ALL);
        assertThat(button("Apply")).isEnabled();
        cards().focus();
        press("Control+Enter");
        await("bob.order.items[1].price + ' ' + stored()", "75.5 Title(tent/price) resolved: Why not?");
        assertThat(page.getByLabel("Price").last()).hasValue("75.5");
        press("ControlOrMeta+z");
        await("bob.order.items[1].price + ' ' + stored()", "90 Title(tent/price): Why not?");
    }

    @Test
    void aRejectedProposalStaysOpen() {
        open("fixed" + id, Scopes.ALL);
        page.evaluate("bob.propose({ node: bob.order, field: 'title' }, { from: 'Camp', to: 'Trek' })");
        button("Apply").click();
        assertThat(page.locator("form").getByRole(AriaRole.ALERT)).hasText("The order is fixed.");
        assertThat(page.getByLabel("Title")).hasValue("Camp");
        assertThat(button("Apply")).isEnabled();
        await("stored()", "title(/title): Why not?");
    }

    @Test
    void aProposalSetsOnlyWhatTheUserCouldEnter() {
        open("unchecked" + id, Scopes.ALL);
        page.evaluate("""
                () => {
                    document.querySelector('[name=title]').outerHTML = `<select name="title"><option>Camp
                        <option value="T">&lt;b>Trek<option disabled>Closed</select>`;
                    document.querySelector('[name=price]').max = 10;
                    document.querySelector('[name=name]').readOnly = true;
                    const [title, price] = [{ node: bob.order, field: 'title' }, { node: bob.order.items[0], field: 'price' }];
                    ['<img src=x>', 'Closed', 7, null, ['T']].forEach((to) => bob.propose(title, { from: 'Camp', to }));
                    [11, '6', true].forEach((to) => bob.propose(price, { from: 5, to }));
                    bob.propose({ node: bob.order.items[0], field: 'name' }, { from: 'Rope', to: 'Cord' });
                    [{ from: 'Camp', to: { a: 1 } }, { to: 'T' }, 'T', null].forEach((each) => bob.propose(title, each));
                    bob.propose({ node: bob.order, field: 'title.x' }, { from: 'Camp', to: 'T' });
                    bob.propose({ node: bob.order.items[0] }, { from: null, to: 'T' });
                    bob.propose(title, { from: 'Camp', to: 'T', field: 'items' });
                }""");
        page.evaluate("threads.layout = 'list'");
        assertThat(cards()).hasCount(16);
        assertThat(button("Apply")).hasCount(10);
        assertThat(cards().getByText("This value is not valid here.")).hasCount(8);
        assertThat(cards().locator("img, b")).hasCount(0);
        Locator usable = cards().filter(new Locator.FilterOptions().setHas(page.locator(":enabled:text('Apply')")));
        assertThat(usable.locator(".thalweg-outcome")).hasText("Replace Camp with <b>Trek");
        usable.getByText("Apply").click();
        await("bob.order.title + bob.order.items[0].price", "T5");
    }

    @Test
    void aGroupOfSuggestionsIsOneDecision() throws IOException {
        page.evaluate("""
                () => {
                    ['Payment', 'within', 'days', 'delivery', 'supplier', 'liable']
                        .forEach((word, i) => bob.replace(word, i < 5 ? '<b>' : 'x', `call~${i}`));
                    bob.replace('damages', 'costs', 'call~6', 'cy');
                    bob.suggest('cancel', { insert: 'not ' });
                    threads.avatarOf = () => 'data:image/svg+xml,<svg xmlns="http://www.w3.org/2000/svg"/>';
                }""");
        assertThat(cards()).hasCount(8);
        assertThat(page.locator(".thalweg-together"))
                .containsText("2 × Replace d with <b>Replace s with <b>and 1 more");
        assertThat(page.locator(".thalweg-folded .thalweg-avatar svg").first()).isVisible();
        assertThat(cards().locator("img")).hasCount(1);
        cards().first().click();
        Axe.findsNothingSerious(page, "a group");

        page.evaluate("bob.suggestions.decline('call~5')");
        button("Decline these 5").click();
        await("bob.suggestions.list().map(({ inserted }) => inserted).join()", "costs,not ");
        assertThat(selected()).containsText("costs");
        press("ControlOrMeta+z");
        button("Filter").click();
        page.getByLabel("Author").selectOption("Assistant for bob");
        assertThat(cards()).hasCount(5);
        button("Accept these 5").click();
        await("bob.suggestions.list().length + editor.getText().slice(0, 28)", "2<b>ayment <b>ithin 30 <b>ays");
    }

    @Test
    void aGroupOfValuesIsOneEdit() {
        String propose = """
                () => {
                    bob.propose({ node: bob.order, field: 'title' }, { from: 'Camp', to: 'Trek', group: 'call' });
                    bob.order.items.forEach((node) => bob.propose({ node, field: 'price' }, { from: 5, to: 6, group: 'call' }));
                    me.propose({ node: me.order.items[0], field: 'name' }, { from: 'Rope', to: 'Cord', group: 'call' });
                }""";
        String state = "[bob.order.title, bob.order.items.map(({ price }) => price),"
                + " bob.fields.threads().filter(({ resolved }) => resolved).length].join()";
        page.evaluate(propose);
        cards().filter(new Locator.FilterOptions().setHasText("Trek")).getByText("Why not?").click();
        assertThat(page.locator(".thalweg-together")).containsText("Rope · Price: Replace 5 with 6");
        button("Apply these 2").click();
        await(state, "Trek,6,90,2");
        press("ControlOrMeta+z");
        await(state, "Camp,5,90,0");

        open("fixed" + id, Scopes.ALL);
        page.evaluate(propose);
        cards().filter(new Locator.FilterOptions().setHasText("Trek")).getByText("Why not?").click();
        button("Apply these 2").click();
        assertThat(page.locator("form").getByRole(AriaRole.ALERT).first()).hasText("The order is fixed.");
        assertThat(cards().getByText("Apply these 2").first()).isAttached();
        await(state.replace("bob", "me"), "Camp,5,90,0");
    }

    private void open(String document, List<String> scopes) {
        page.evaluate("options => start(options)", Map.of("url", service.address(), "id", document,
                "token", token(document, "ada", "Ada", scopes), "tokenOfBob",
                token(document, "bob", "Bob", Scopes.ALL)));
    }

    private static String token(String document, String user, String name, List<String> scopes) {
        return new TokenIssuer(TENANT, KEY).sign(document,
                JsonObject.of("id", JsonValue.of(user), "name", JsonValue.of(name)), scopes);
    }

    private Locator cards() {
        return page.locator(".thalweg-thread");
    }

    private Locator selected() {
        return page.locator(".thalweg-thread[aria-current]");
    }

    private Locator input() {
        return cards().locator("textarea");
    }

    private Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private void press(String... keys) {
        List.of(keys).forEach(page.keyboard()::press);
    }

    private void assertQuotes(String... quotes) {
        assertThat(page.locator(".thalweg-quote")).hasText(quotes);
    }

    private void await(String expression, String expected) {
        try {
            page.waitForFunction("expected => " + expression + " === expected", expected);
        } catch (TimeoutError e) {
            assertThat(page.evaluate(expression)).isEqualTo(expected);
        }
    }
}
