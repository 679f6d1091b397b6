package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Page;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ProcessCommand;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients in Java, in a browser and of Fluid, with an embedded service that has a rule, limited tokens and locks. */
@Tag("interop")
class RejectedEditsIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final String REASON = "That word is <b>not</b> allowed";
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));

    private static EmbeddedService service;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void start() throws Exception {
        service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0)
                .rule(EditRule.of(TYPE, id -> !id.equals("request") && !id.equals("inventory"), edit -> {
                    if (edit.after().getText().contains("secret")) {
                        edit.reject(REASON);
                    }
                }))
                .rule(EditRule.of(DocumentType.of(parts -> parts.object("comments", SharedMap.TYPE)), "request"::equals,
                        edit -> {
                            if (edit.after().has("stuck")) {
                                throw new IllegalStateException("a rule that fails");
                            }
                        }))
                .rule(EditRule.of(DocumentType.of(parts -> parts.map("stock", Codecs.NUMBER)).release(1),
                        "inventory"::equals, edit -> edit.changed("stock", Double.class).forEach(entry -> {
                            if (entry.after() < 0) {
                                edit.reject("A stock is not negative");
                            } else if (entry.id().equals("counted") && edit.concurrent()) {
                                edit.reject("counted", "outdated", "Please count again");
                            }
                        })))
                .start();
    }

    @AfterAll
    static void stop() throws Exception {
        service.close();
    }

    @Test
    void tiptapKeepsItsCaretAndTheLaterTyping() throws Exception {
        try (StaticServer pages = EditorPages.serve("prosemirror")) {
            Page page = browser.visit(pages.address("/prosemirror.html"), new Browser.NewContextOptions());
            page.evaluate("options => start(options)", Map.of("url", service.address(), "binding", "tiptap", "kind",
                    "SharedString", "html", "<p>one.</p>", "key", KEY));
            page.evaluate("""
                    () => {
                        window.reasons = [];
                        ada.container.onRejectedEdit(({ reason }) => reasons.push(reason));
                        bob.text.on("changed", () => (window.leaked ||= bob.editor.getText().includes("secret")));
                        ada.editor.view.focus();
                        ada.editor.commands.setTextSelection(4);
                        ada.container.disconnect();
                    }""");
            Keyboard keyboard = page.keyboard();
            keyboard.type(" two ");
            endBatch(page);
            keyboard.insertText("secret ");
            endBatch(page);
            keyboard.type("three");
            assertThat(page.evaluate("""
                    () => {
                        ada.container.connect();
                        return ada.synced().catch(error => error.status + " " + error.message);
                    }""")).isEqualTo("403 the edit was rejected: " + REASON);
            keyboard.type("!");
            awaitParagraph(page, "one two three!.");

            // The last letter completes the word.
            keyboard.type(" secre");
            endBatch(page);
            keyboard.type("t");
            page.waitForFunction("() => reasons.length === 2");
            keyboard.type("cy");
            awaitParagraph(page, "one two three! secrecy.");
            assertThat(page.evaluate("reasons")).isEqualTo(List.of(REASON, REASON));

            // How many steps there are depends on the pauses between the keys.
            page.evaluate("() => { while (ada.editor.commands.undo()); }");
            awaitParagraph(page, "one.");
            assertThat(page.evaluate("[leaked, bob.writes]")).isEqualTo(List.of(false, 0));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void typingContinuesAfterALockUnlessTheUserHasClicked(boolean clicks) throws Exception {
        try (StaticServer pages = EditorPages.serve("prosemirror")) {
            Page page = browser.visit(pages.address("/prosemirror.html"), new Browser.NewContextOptions());
            page.evaluate("options => start(options)", Map.of("url", service.address(), "binding", "tiptap", "kind",
                    "SharedString", "html", "<p>one.</p>", "key", KEY));
            page.evaluate("() => { ada.editor.view.focus(); ada.editor.commands.setTextSelection(4); }");
            String id = (String) page.evaluate("ada.container.id");
            service.client("backend").lock(id).join();
            page.waitForFunction("() => document.activeElement === document.body && !bob.editor.view.editable");
            if (clicks) {
                page.mouse().click(1, 1);
            }

            service.client("backend").unlock(id).join();
            page.waitForFunction("() => ada.editor.view.editable && bob.editor.view.editable");
            page.keyboard().type(" two");

            awaitParagraph(page, clicks ? "one." : "one two.");
            assertThat(page.evaluate("bob.writes")).isEqualTo(0);
        }
    }

    /* A batch ends with a timer, which browsers can delay for the next keys. */
    private static void endBatch(Page page) {
        page.evaluate("() => ada.container.edit(() => {})");
    }

    private static void awaitParagraph(Page page, String text) {
        page.waitForFunction("expected => shown() === expected", "doc(paragraph(\"" + text + "\"))");
    }

    @Test
    void javaClientsTakeTheEditBack() {
        try (SharedDocument<SharedString> document = service.client("ada").open("java", TYPE).join()) {
            document.disconnect();
            document.edit(text -> text.insertText(0, "pub"));
            CompletableFuture<Void> earlier = document.synced();
            document.edit(text -> text.insertText(3, "secret"));
            document.edit(text -> text.insertText(9, "lic"));
            CompletableFuture<Void> synced = document.synced();
            document.connect();
            assertThatThrownBy(synced::join).hasMessageContaining(REASON);
            earlier.join();
            document.synced().join();
            List<RejectedEdit> rejected = new CopyOnWriteArrayList<>();
            document.onRejectedEdit(rejected::add);
            assertThat(rejected).extracting(RejectedEdit::reason).containsExactly(REASON);
            assertThat(document.<String>read(SharedString::getText)).isEqualTo("public");
            assertThat(document.undo()).isTrue();
            assertThat(document.undo()).isTrue();
            assertThat(document.canUndo()).isFalse();
        }
    }

    @Test
    void reactShowsRejectionsAndLocks() throws Exception {
        service.client("backend").open("request", DocumentType.of(ContainerSchema.builder()
                .object("header", SharedMap.TYPE).object("comments", SharedMap.TYPE).build())).join().close();
        assertThat(ProcessCommand.of("node", "--preserve-symlinks", "rejected.mjs", service.address(), "request",
                token("request", List.of(Scopes.READ, Scopes.MANAGE)),
                token("request", List.of(Scopes.READ, "part:write:comments"))).folder(Samples.install("e2e/react"))
                .run().lines()).containsExactly("parts", "rejected", "returned", "deferred", "locked", "discarded");
    }

    @Test
    void pagesSendWhatRulesNeedAndGetFieldsAndCodes() throws Exception {
        assertThat(ProcessCommand.of("node", "--preserve-symlinks", "rules.mjs", service.address(), "inventory",
                token("inventory", Scopes.ALL)).folder(Samples.install("e2e/react")).run().lines())
                .containsExactly("labels", "concurrent", "release");
    }

    private static String token(String documentId, List<String> scopes) {
        JsonObject user = JsonObject.of("id", JsonValue.of("bob"), "name", JsonValue.of("Bob"));
        return new TokenIssuer(TENANT, KEY).sign(documentId, user, scopes);
    }

    @Test
    void fluidsClientCloses() throws Exception {
        try (SharedDocument<SharedString> document = service.client("ada").open("stock", TYPE).join()) {
            String token = token("stock", Scopes.ALL);
            assertThat(
                    ProcessCommand.of("node", "rejected.mjs", Integer.toString(service.port()), TENANT, "stock", token)
                            .folder(Samples.install("e2e/stock")).run())
                    .contains(REASON);
            assertThat(document.<String>read(SharedString::getText)).isEmpty();
        }
    }

    @Test
    void fluidsClientOnlyReadsWithALimitedTokenOrALock() throws Exception {
        service.client("ada").open("stock-locked", TYPE).join().close();
        assertThat(ProcessCommand.of("node", "locked.mjs", Integer.toString(service.port()), TENANT, "stock-locked",
                token("stock-locked", List.of(Scopes.READ, "part:write:text")),
                token("stock-locked", List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE)))
                .folder(Samples.install("e2e/stock")).run().lines()).containsExactly("limited: read-only true",
                        "locked: before, dirty true, closed false", "unlocked: before after, closed false");
    }
}
