package dev.thalweg.e2e.module;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A dialog with Save and Cancel, while another user edits. */
@Tag("interop")
class DraftsIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final DocumentType<Card> TYPE = DocumentType
            .of(parts -> new Card(parts.object("fields", SharedMap.TYPE), parts.object("body", SharedString.TYPE)));
    private static final EditRule<Card> TITLED = EditRule.of(TYPE, id -> true, edit -> {
        if (JsonValue.of("").equals(edit.after().fields().get("title"))) {
            edit.reject("A card needs a title");
        }
    });

    private record Card(SharedMap fields, SharedString body) {}

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void saveAndCancel() throws Exception {
        try (StaticServer pages = EditorPages.serve("dialog");
                EmbeddedService service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0).rule(TITLED)
                        .start()) {
            service.client("backend").open("card", TYPE, card -> {
                card.fields().set("title", JsonValue.of("Pier"));
                RichTexts.setMarkdown(card.body().collaborative(), "planks");
            }).join().close();
            Page ada = open(pages, service, "Ada");
            Page bob = open(pages, service, "Bob");

            openDialog(ada);
            ada.locator("dialog input").fill("Jetty");
            type(ada, "draftEditor", "end", " and nails");
            type(bob, "editor", "start", "oak ");
            await("Pier: oak planks", ada, bob);
            assertThat(ada.locator("dialog .tiptap")).hasText("planks and nails");
            ada.getByText("Cancel").click();
            assertThat(ada.locator("dialog .tiptap")).hasCount(0);

            openDialog(ada);
            type(ada, "draftEditor", "end", "?");
            ada.keyboard().press("ControlOrMeta+z");
            assertThat(ada.locator("dialog .tiptap")).hasText("oak planks");
            type(ada, "draftEditor", "end", " and bolts");
            ada.locator("dialog input").fill("");
            type(bob, "editor", "start", "Ten ");
            await("Pier: Ten oak planks", ada, bob);
            ada.getByText("Save").click();
            ada.waitForFunction("() => document.querySelector('output').value === 'A card needs a title'");
            await("Pier: Ten oak planks", ada, bob);

            // The rejected draft has kept its edits, and accepts more.
            assertThat(ada.locator("dialog .tiptap")).hasText("Ten oak planks and bolts");
            type(ada, "draftEditor", "end", ".");
            ada.locator("dialog input").fill("Quay");
            ada.getByText("Save").click();
            await("Quay: Ten oak planks and bolts.", ada, bob);
            ada.waitForFunction("() => !document.querySelector('dialog').open");
        }
    }

    private Page open(StaticServer pages, EmbeddedService service, String user) {
        Page page = browser.visit(pages.address("/dialog.html"), new Browser.NewContextOptions());
        String token = new TokenIssuer(TENANT, KEY).sign("card", JsonObject.of("id", JsonValue.of(user)), Scopes.ALL);
        page.evaluate("options => start(options)", Map.of("url", service.address(), "id", "card", "token", token));
        return page;
    }

    private static void openDialog(Page page) {
        page.getByText("Edit").click();
        page.locator("dialog[open]").waitFor();
    }

    private static void type(Page page, String editor, String place, String text) {
        page.evaluate("""
                ([name, place]) => {
                    const { view, commands, state } = window[name];
                    view.focus();
                    commands.setTextSelection(place === "start" ? 1 : state.doc.content.size - 1);
                }""", List.of(editor, place));
        page.keyboard().type(text);
    }

    private static void await(String card, Page... pages) {
        for (Page page : pages) {
            page.waitForFunction("card => `${document.querySelector('input').value}: ${editor.getText()}` === card",
                    card);
        }
    }
}
