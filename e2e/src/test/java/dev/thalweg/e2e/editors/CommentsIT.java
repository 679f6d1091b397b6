package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code thalweg/comments}: anchors in Node.js, and an editor and a commenter in browsers, with the rule for comments. */
@Tag("interop")
class CommentsIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final String TEXT = "Payment within 30 days of delivery.\n\nThe supplier is liable for all damages.";
    private static final DocumentType<Contract> TYPE = DocumentType
            .of(parts -> new Contract(parts.object("body", SharedString.TYPE), parts.object("cards", SharedMap.TYPE),
                    Comments.in(parts, "comments"), parts.objects()));

    private record Contract(SharedString body, SharedMap cards, Comments comments, DocumentObjects objects) {}

    private static EmbeddedService service;
    private static StaticServer pages;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void start() throws Exception {
        pages = EditorPages.serve("comments");
        service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0)
                .rule(Comments.rule("comments", id -> true)).start();
    }

    @AfterAll
    static void stop() throws Exception {
        if (pages != null) {
            pages.close();
        }
        if (service != null) {
            service.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"comments", "comments-released", "comments-targets", "elements-package", "proposals",
        "stacking"})
    void inNode(String test) throws IOException {
        EditorPages.runInNode(test);
    }

    @Test
    @Tag("random")
    void randomEditsInNode() throws IOException {
        EditorPages.runInNode("comments-random");
    }

    @Test
    void anInputMethodAtTheEndOfACommentInALink() {
        create("link");
        Page ada = visit();
        open(ada, "link", "Ada", false);
        ada.evaluate("""
                () => {
                    editor.chain().setTextSelection({ from: 9, to: 23 }).setLink({ href: "/terms" }).run();
                    comments.add({ from: 9, to: 15 }, "From when?");
                    editor.view.focus();
                    editor.commands.setTextSelection(15);
                }""");
        await("[within] Ada: From when?", ada);
        for (String draft : List.of("n", "に", "にほ")) {
            EditorPages.pressProcessKey(ada);
            EditorPages.compose(ada, draft);
            ada.waitForFunction("draft => editor.getText().includes(draft + ' 30')", draft);
        }
        ada.keyboard().insertText("日本");
        ada.waitForFunction("() => editor.getText().startsWith('Payment within日本 30 days')");
        await("[within] Ada: From when?", ada);
    }

    @Test
    void anEditorAndACommenter() {
        create("contract");
        Page ada = visit();
        Page bob = visit();
        open(ada, "contract", "Ada", false);
        open(bob, "contract", "Bob", false);

        // The commenter selects with the mouse, and can neither type nor paste.
        assertThat(bob.locator(".tiptap").getAttribute("contenteditable")).isEqualTo("false");
        comment(bob, "30 days", "Too long");
        comment(bob, "days of", "Which?");
        drag(bob, "supplier");
        bob.keyboard().type("x");
        bob.evaluate("() => editor.commands.insertContent('y')");
        await("[30 days] Bob: Too long; [days of] Bob: Which?", ada, bob);

        select(ada, "ys", 0);
        ada.waitForFunction("() => window.selected?.length === 2");
        ada.evaluate("""
                () => {
                    const [first, second] = comments.threads();
                    comments.edit(first.id, comments.reply(first.id, "Usual"), "As <b>usual</b>");
                    comments.resolve(second.id);
                }""");
        String days = " Bob: Too long, Ada: As <b>usual</b>*";
        await("[30 days]" + days + "; [] resolved by Ada Bob: Which?", ada, bob);
        bob.evaluate("() => comments.delete(comments.threads()[1].id)");
        await("[30 days]" + days, ada, bob);

        // Without a connection, also after loading the page again, while the editor types and moves the paragraph.
        bob.evaluate("() => container.disconnect()");
        comment(bob, "all damages", "Cap it");
        bob.evaluate("() => container.stored()");
        bob.reload();
        open(bob, "contract", "Bob", true);
        assertThat(bob.locator(".tiptap").getAttribute("contenteditable")).isEqualTo("false");
        comment(bob, "supplier", "Who?");
        bob.evaluate("() => container.stored()");
        select(ada, "days", 0);
        ada.keyboard().type("working ");
        ada.evaluate("""
                () => {
                    const { tr, doc } = editor.state;
                    editor.view.dispatch(tr.delete(doc.firstChild.nodeSize, doc.content.size).insert(0, doc.lastChild));
                    return container.synced();
                }""");
        bob.reload();
        open(bob, "contract", "Bob", false);
        String liability = "[supplier] Bob: Who?; [all damages] Bob: Cap it; ";
        String all = liability + "[30 working days]" + days;
        await(all, ada, bob);

        select(ada, "30 working days", 15);
        ada.keyboard().press("ControlOrMeta+x");
        await(liability + "[] gone: 30 days" + days, ada, bob);
        select(ada, "The", 0);
        ada.keyboard().press("ControlOrMeta+v");
        String pasted = "[30 working days]" + days + "; [supplier] Bob: Who?; [all damages] Bob: Cap it";
        await(pasted, ada, bob);
        Object point = ada.evaluate("() => container.synced().then(() => container.sequenceNumber)");

        // A new step, however fast the keys are.
        ada.evaluate("() => { const { now } = Date; Date.now = () => now() + 1000; }");
        ada.keyboard().press("ControlOrMeta+a");
        ada.keyboard().press("Delete");
        awaitOrphans(ada, bob);
        ada.keyboard().press("ControlOrMeta+z");
        await(pasted, ada, bob);
        ada.keyboard().press("ControlOrMeta+y");
        awaitOrphans(ada, bob);
        ada.evaluate("point => container.synced().then(() => client.restore(container.id, point))", point);
        await(pasted, ada, bob);
        assertThat(ada.evaluate("rejected")).isEqualTo(List.of());
        assertThat(bob.evaluate("rejected")).isEqualTo(List.of());

        assertRejected(bob, "text.insertText(1, 'Not ')", "body");
        assertRejected(bob, "comments.edit(comments.threads()[0].id, comments.threads()[0].comments[1].id, 'No')",
                "comments of others");
        await(pasted, ada, bob);
        assertThat(bob.evaluate("editor.getText()")).isEqualTo(ada.evaluate("editor.getText()"))
                .isEqualTo("30 working daysThe supplier is liable for all damages.\n\nPayment within  of delivery.");
        assertThat(words()).containsExactly("30 working days", "supplier", "all damages");
    }

    @Test
    void aTextBehindAHandle() {
        create("card");
        Page ada = visit();
        Page bob = visit();
        open(ada, "card", "Ada", false);
        open(bob, "card", "Bob", false);
        assertThat(bob.locator(".tiptap").getAttribute("contenteditable")).isEqualTo("false");
        comment(bob, "30 days", "Too long");
        await("[30 days] Bob: Too long", ada, bob);

        // This document has one undo stack, on which moving an anchor is no step.
        select(ada, "within 30 days", 14);
        ada.keyboard().press("Delete");
        for (String key : List.of("z", "y", "z")) {
            await(key.equals("z") ? "[] gone: 30 days Bob: Too long" : "[30 days] Bob: Too long", ada, bob);
            ada.keyboard().press("ControlOrMeta+" + key);
        }
        await("[30 days] Bob: Too long", ada, bob);
        assertThat(ada.evaluate("container.synced().then(() => rejected)")).isEqualTo(List.of());
        assertRejected(bob, "text.removeText(1, 8)", "cards");
    }

    private static void create(String id) {
        service.client("backend").open(id, TYPE, contract -> {
            SharedString card = contract.objects().create(SharedString.TYPE);
            RichTexts.setMarkdown(card.collaborative(), TEXT);
            RichTexts.setMarkdown(contract.body().collaborative(), TEXT);
            contract.cards().set("card", contract.objects().handle(card).toJson());
        }).join().close();
    }

    /* Returns the words on which Java finds the threads. */
    private static List<String> words() {
        try (SharedDocument<Contract> document = service.client("backend").openExisting("contract", TYPE).join()) {
            return document.read(contract -> contract.comments().threads(contract.body()).stream()
                    .map(thread -> contract.body().getText(thread.from(), thread.to())).toList());
        }
    }

    private Page visit() {
        return browser.visit(pages.address("/comments.html"), new Browser.NewContextOptions());
    }

    /* Bob may only comment. */
    private static void open(Page page, String id, String user, boolean offline) {
        String token = new TokenIssuer(TENANT, KEY).sign(id,
                JsonObject.of("id", JsonValue.of(user), "name", JsonValue.of(user)),
                user.equals("Bob") ? List.of(Scopes.READ, "part:write:comments") : Scopes.ALL);
        page.evaluate("options => start(options)", Map.of("url", service.address(), "id", id, "token", token,
                "user", user, "card", id.equals("card"), "offline", offline));
        if (!offline) {
            page.evaluate("() => container.connected()");
        }
    }

    private static void drag(Page page, String words) {
        List<?> points = (List<?>) page.evaluate("""
                words => [0, words.length].map(offset => editor.view.coordsAtPos(positionOf(words) + offset))
                    .flatMap(({ left, top, bottom }) => [left, (top + bottom) / 2])""", words);
        double[] at = points.stream().mapToDouble(each -> ((Number) each).doubleValue()).toArray();
        // Pressing the button in a selection would drag that. ProseMirror restores its selection 20 ms after the focus.
        page.evaluate("""
                () => {
                    editor.commands.setTextSelection(1);
                    editor.view.dom.focus();
                    getSelection().collapse(editor.view.dom.firstChild, 0);
                    return new Promise(resolve => setTimeout(resolve, 50));
                }""");
        String selected = """
                ([words, length]) => editor.state.selection.from === positionOf(words)
                    && editor.state.selection.to === positionOf(words) + length""";
        page.mouse().move(at[0], at[1]);
        page.mouse().down();
        page.waitForFunction(selected, List.of(words, 0));
        page.mouse().move(at[2], at[3]);
        page.waitForFunction(selected, List.of(words, words.length()));
        page.mouse().up();
    }

    private static void comment(Page page, String words, String body) {
        drag(page, words);
        page.locator("input").click();
        page.locator("input").fill(body);
        page.keyboard().press("Enter");
        page.waitForFunction("words => shown().includes(`[${words}]`)", words);
    }

    private static void select(Page page, String words, int length) {
        page.evaluate("""
                ([words, length]) => {
                    editor.view.focus();
                    editor.commands.setTextSelection({ from: positionOf(words), to: positionOf(words) + length });
                }""", List.of(words, length));
    }

    private static void await(String threads, Page... pages) {
        for (Page page : pages) {
            try {
                page.waitForFunction("expected => shown() === expected", threads);
            } catch (TimeoutError e) {
                assertThat(page.evaluate("shown()")).isEqualTo(threads);
            }
        }
    }

    private static void awaitOrphans(Page... pages) {
        for (Page page : pages) {
            page.waitForFunction("() => shown().match(/\\[\\] gone/g)?.length === 3");
        }
    }

    private static void assertRejected(Page page, String edit, String reason) {
        assertThat(page.evaluate("() => { " + edit + "; return container.synced().catch(error => error.status); }"))
                .isEqualTo(403);
        page.waitForFunction("() => rejected.length > 0");
        assertThat((String) page.evaluate("rejected.pop()")).contains(reason);
    }
}
