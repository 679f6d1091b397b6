package dev.thalweg.e2e.editors;

import static dev.thalweg.e2e.editors.EditorUser.eventually;
import static dev.thalweg.e2e.editors.EditorUser.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.text.CollaborativeText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One {@code thalweg-editor} for the texts of all cards, in React. Each subclass has another engine. */
@Tag("interop")
abstract class CardScenarios {
    record Card(@Identifier String id, Handle description) {}

    record Board(List<Card> cards) {}

    private record Contents(TypedTree<Board> tree, DocumentObjects objects, Comments comments) {
        void add(String words) {
            SharedString description = objects.create(SharedString.TYPE);
            RichTexts.setMarkdown(description.collaborative(), words);
            tree.root().array("cards", Card.class).add(new Card(null, objects.handle(description)));
        }

        CollaborativeText text(int card) {
            return objects.find(tree.root().value().cards().get(card).description(), SharedString.TYPE).orElseThrow()
                    .collaborative();
        }
    }

    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final DocumentType<Contents> TYPE = DocumentType.of(parts -> {
        parts.object("archive", SharedMap.TYPE);
        return new Contents(parts.tree("board", TreeTypes.of("board", Board.class)), parts.objects(),
                Comments.in(parts, "comments"));
    });
    private static final String ALERT = "element.querySelector('[role=alert]').textContent";
    private static final String BODIES = "[...document.querySelectorAll('thalweg-threads .thalweg-body')].map((each) => each.textContent)";

    private static EmbeddedService service;
    private static ThalwegClient backend;
    private static StaticServer pages;

    private final String id = UUID.randomUUID().toString();
    private EditorUser ada;

    abstract BrowserControl browser();

    /* With a type that has comments, the service also applies their rule. */
    @BeforeAll
    static void startService(@TempDir Path folder) throws Exception {
        EditRule<Contents> rule = EditRule.of(TYPE, id -> true, edit -> {
            if (edit.changes().stream().anyMatch(change -> String.valueOf(change.after()).contains("rude"))) {
                edit.reject("Be polite.");
            }
        });
        pages = EditorPages.serve("cards");
        service = EmbeddedService.builder().folder(folder).tenant(TENANT, KEY).port(0).rule(rule)
                .collectAfter(Duration.ofSeconds(1)).start();
        backend = service.client("backend");
    }

    @AfterAll
    static void stopService() throws Exception {
        if (pages != null) {
            pages.close();
        }
        if (service != null) {
            service.close();
        }
    }

    @BeforeEach
    void createBoard() {
        try (var board = backend.open(id, TYPE, first -> first.tree().initialize(new Board(List.of()))).join()) {
            board.edit(contents -> List.of("red paint", "long oars").forEach(contents::add));
            board.synced().join();
        }
    }

    @AfterEach
    void leave() {
        if (ada != null) {
            String errors = ada.execute("[ada, bob].forEach((each) => each.container.close({ discard: true }));"
                    + " return errors");
            ada = null;
            assertThat(errors).isEmpty();
        }
    }

    @Test
    void keysUndoAndCursorsStayWithTheirCard() throws Exception {
        open(Scopes.ALL);
        ada.caretBehind("paint");
        ada.type("s");
        ada.sees("shown(colleague) + colleague.querySelectorAll('.thalweg-caret').length", "red paints1");

        ada.execute("await show(1)");
        ada.sees("[shown(), document.activeElement === element]", "long oars,true");
        ada.sees("colleague.querySelectorAll('.thalweg-caret').length", 0);
        ada.type("x");
        ada.caretBehind("long");
        ada.press("Control+z");
        ada.type("er");
        awaitTexts("red paints", "longer oars");
        assertThat(ada.execute("return colleague.querySelectorAll('.thalweg-caret').length")).isEqualTo("0");

        ada.execute("colleague.dom.editor.chain().insertContentAt(1, 'dark ').run(); await bob.container.synced();"
                + " await show(0); window.before = element.dom; await show(0, { attachments: { maxSide: 9 } })");
        ada.sees("[shown(), element.dom === before]", "dark red paints,true");
        ada.caretBehind("red");
        ada.sees("colleague.querySelectorAll('.thalweg-caret').length", 1);
        ada.press("Control+z");
        awaitTexts("dark red paint", "longer oars");
    }

    @Test
    void aCardThatAnotherUserHasRemovedTakesNoKeysUntilItIsBack() throws Exception {
        open(Scopes.ALL);
        ada.caretBehind("red");
        ada.execute("bob.cards.moveToEnd(0); bob.cards.moveToEnd(0); await bob.container.synced()");
        ada.type("d");
        awaitTexts("redd paint", "long oars");
        ada.sees("shown(colleague)", "redd paint");
        ada.execute("bob.cards.removeAt(0)");
        ada.sees("[ada.cards.length, element.dom.isContentEditable]", "1,false");
        ada.type("x");
        ada.execute("bob.container.undo()");
        ada.sees("[ada.cards.length, element.dom.isContentEditable]", "2,true");
        ada.caretBehind("redd");
        ada.type("er");
        awaitTexts("redder paint", "long oars");
    }

    @Test
    void onlyTheLatestEditorsAreKept() throws Exception {
        open(Scopes.ALL);
        assertThat(ada.execute("""
                const editors = [];
                for (let i = 0; i < 12; i++) {
                    ada.cards.insertAtEnd(new Card({ description: ada.container.create(SharedString).handle }));
                    await show(2 + i);
                    editors.push(element.dom.editor);
                    element.dom.editor.commands.insertContent('a');
                }
                await show(null);
                const alive = () => editors.filter((each) => !each.isDestroyed).length;
                const kept = [editors[1].isDestroyed, alive()];
                element.remove();
                return [...kept, alive()]""")).isEqualTo("true,10,0");
    }

    @Test
    void aHandleThatResolvesLateIsShownOnlyIfItIsStillWanted() throws Exception {
        open(Scopes.ALL);
        String showUnsent = """
                bob.container.disconnect();
                const text = bob.container.create(SharedString);
                text.insertText(0, '%s');
                bob.cards.insertAtEnd(new Card({ description: text.handle }));
                await show(text.handle);
                return element.childElementCount""";
        assertThat(ada.execute(showUnsent.formatted("first"))).isEqualTo("0");
        ada.execute("await show(1); window.before = element.dom; bob.container.connect()");
        ada.sees("ada.cards.length", 3);
        ada.sees("[shown(), element.dom === before]", "long oars,true");
        assertThat(ada.execute(showUnsent.formatted("second"))).isEqualTo("0");
        ada.execute("bob.container.connect()");
        ada.sees("shown()", "second");

        for (String wrong : List.of("colleague.text", "ada.container.initialObjects.archive.handle", "{}")) {
            assertThat(ada.execute("await show(" + wrong + "); return element.childElementCount + errors.splice(0)"))
                    .startsWith("0thalweg-editor: text must name a SharedString of the container, was");
        }
    }

    @Test
    void anUploadEndsInTheCardInWhichItBegan() throws Exception {
        open(Scopes.ALL);
        ada.execute("holdUploads(); await drop(31); await drop(32)");
        ada.sees("[shown(), uploads.length]", "red paint......,1");
        ada.execute("window.others = []; await show(1, { upload: (file) => others.push(file) }); uploads[0]()");
        ada.sees("[shown(colleague), uploads.length]", "red paint|[31],2");
        ada.execute("uploads[1](Object.assign(new Error('too large'), { status: 413 }))");
        ada.sees(ALERT, "32.png could not be uploaded: It is too large.");
        ada.sees("$('.thalweg-notice')?.textContent.includes('32.png')", true);
        ada.sees("[shown(), others.length]", "long oars,0");

        ada.execute("await show(1, { attachments: { maxBytes: 10 } }); await drop(33)");
        ada.sees("/^33.png .* It has \\d+ bytes, and the limit is 10.$/.test(" + ALERT + ")", true);
        ada.execute("await show(1, { attachments: { maxSide: 40 } }); await drop(80)");
        ada.sees("uploads.length", 3);
        ada.execute("follow(1); element.remove(); uploads[2]()");
        ada.sees("shown(colleague)", "long oars|[40]");
        ada.sees("performance.getEntries().filter(({ name }) => name.includes('/_blobs/')).length", 0);
    }

    @Test
    void aPictureThatIsAddedOfflineSurvivesAReloadAndGarbageCollection() throws Exception {
        load(token("Ada", Scopes.ALL), true);
        ada.execute("await ada.container.stored()");
        load(null, true);
        ada.execute("await drop(41)");
        ada.sees("shown()", "red paint|[41]");
        ada.execute("await ada.container.stored()");
        load(null, true);
        ada.sees("[shown(), shown(colleague)]", "red paint|[41],red paint");
        load(token("Ada", Scopes.ALL), true);
        ada.sees("shown(colleague)", "red paint|[41]");

        // It shows when the service has collected garbage.
        Handle unused = new Handle(ada.execute("""
                const handle = await bob.container.uploadBlob(new Uint8Array(3));
                bob.container.initialObjects.archive.set('file', handle);
                await bob.container.synced();
                bob.container.initialObjects.archive.delete('file');
                await bob.container.synced();
                return handle.url"""));
        assertThat(isAttached(unused)).isTrue();
        leave();
        eventually(() -> assertThat(isAttached(unused)).isFalse());
        open(Scopes.ALL);
        ada.sees("shown()", "red paint|[41]");
    }

    @Test
    void aCommenterWritesThreadsAndTheirDraftsWaitForTheCard() throws Exception {
        open(List.of(Scopes.READ, "part:write:comments"));
        ada.sees("[element.dom.isContentEditable, element.querySelector('.thalweg-editor-note').hidden]",
                "false,false");
        comment("paint", "which");
        ada.execute("await show(1)");
        ada.sees("document.querySelectorAll('thalweg-threads textarea').length", 0);
        comment("oars", "two\n");
        ada.sees(BODIES, "two");
        ada.execute("await show(0)");
        ada.sees("[" + BODIES + ".length, $('thalweg-threads textarea')?.value]", "0,which");
        ada.click("$('thalweg-threads textarea')");
        ada.press("Enter");
        ada.sees("colleague.querySelector('.thalweg-comment')?.textContent", "paint");
        ada.execute("follow(1)");
        ada.sees("colleague.querySelector('.thalweg-comment')?.textContent", "oars");

        // The box of a rejected comment would be in a card that the user has left.
        ada.execute("ada.container.disconnect()");
        comment("red", "rude\n");
        ada.execute("await show(1); ada.container.connect()");
        ada.sees("/Be polite.*rude/s.test($('.thalweg-notice')?.textContent)", true);
        ada.execute("await show(null)");
        ada.sees(BODIES, "");
    }

    @Test
    void aReviewerSuggestsAndAWriterDecides() throws Exception {
        open(List.of(Scopes.READ, "part:suggest:board", "part:write:comments"));
        ada.execute("await show(1)");
        ada.caretBehind("long");
        ada.type("er");
        ada.sees(BODIES + ".length", 1);
        ada.click("button('Reply')");
        ada.type("why not\n");
        ada.execute("await drop(51); follow(1)");
        ada.sees("shown(colleague)", "longer oars|[51]");
        ada.execute("await ada.container.synced(); await show(1, { suggestions: undefined })");
        ada.sees("[element.dom.isContentEditable, $('.thalweg-notice')]", "false,");

        open(List.of(Scopes.READ, "part:write:board", "part:write:comments"));
        ada.execute("await show(1)");
        ada.sees(BODIES + ".includes('why not')", true);
        ada.click("button('Accept')");
        ada.click("button('Decline')");
        awaitTexts("red paint", "longer oars");

        // Each card remembers whether the user suggests.
        String checkbox = "$('.thalweg-suggesting input')";
        ada.click(checkbox);
        open(Scopes.ALL);
        ada.sees(checkbox + "?.checked", false);
        ada.execute("await show(1)");
        ada.sees(checkbox + "?.checked", true);
    }

    @Test
    void theRightsAreThoseOfThePartThatHasTheText() throws Exception {
        open(List.of(Scopes.READ, "part:write:board"));
        ada.caretBehind("red");
        ada.type("d");
        awaitTexts("redd paint", "long oars");
        ada.execute("window.handle = bob.cards[0].description; bob.container.initialObjects.archive.set('old', handle);"
                + " bob.cards.removeAt(0)");
        ada.sees("ada.cards.length", 1);
        ada.type("x");
        ada.execute("await show(0); await show(handle)");
        ada.sees("[shown(), element.dom.isContentEditable]", "redd paint,false");

        ada.execute("bob.cards.insertAtEnd(new Card({ description: handle }));"
                + " bob.container.initialObjects.archive.delete('old'); await show(0)");
        ada.sees("ada.cards.length", 2);
        ada.execute("await show(1)");
        ada.sees("[shown(), element.dom.isContentEditable]", "redd paint,true");
    }

    private void comment(String words, String keys) {
        ada.select(words);
        ada.click("button('Add comment')");
        ada.sees("document.activeElement.localName", "textarea");
        ada.type(keys);
    }

    private void open(List<String> scopes) throws Exception {
        load(token("Ada", scopes), false);
    }

    /** @param token null to stay offline */
    private void load(String token, boolean store) throws Exception {
        if (ada != null && !store) {
            leave();
        }
        browser().open(pages.address("/cards.html"));
        ada = new EditorUser(browser());
        ada.sees("'start' in window", true);
        Map<String, Object> options = new HashMap<>(
                Map.of("url", service.address(), "id", id, "other", token("Bob", Scopes.ALL), "store", store));
        options.put("token", token);
        ada.execute("await start(" + json(options) + ")");
    }

    private String token(String user, List<String> scopes) {
        return new TokenIssuer(TENANT, KEY).sign(id,
                JsonObject.of("id", JsonValue.of(user), "name", JsonValue.of(user)), scopes);
    }

    private boolean isAttached(Handle handle) {
        return backend.read(id, DocumentType.of(TYPE.schema()),
                container -> container.resolve(handle) instanceof Resolved.Attachment).join();
    }

    private void awaitTexts(String first, String second) {
        eventually(() -> assertThat(backend.read(id, TYPE,
                board -> RichTexts.toMarkdown(board.text(0)).strip() + "|"
                        + RichTexts.toMarkdown(board.text(1)).strip())
                .join()).isEqualTo(first + "|" + second));
    }
}
