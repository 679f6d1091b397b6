package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks the types of the code in docs/ag-grid.md, and runs it for two users. */
@Tag("interop")
class AgGridIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final String ID = "stock";
    private static final int ROWS = 5000;

    record Item(@Identifier String id, String article, int count) {}

    record Stock(List<Item> items) {}

    private static final DocumentType<TypedTree<Stock>> TYPE = DocumentType.of(parts -> {
        parts.object("comments", SharedMap.TYPE);
        return parts.tree("stock", TreeTypes.of("stock", Stock.class));
    });

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page ada;
    private Page bob;

    @Test
    void typingReachesTheChosenRowWhileAnotherUserEdits() throws Exception {
        List<Item> items = IntStream.range(0, ROWS).mapToObj(i -> new Item("r" + i, "Bolt " + i, 10 * i)).toList();
        try (StaticServer pages = StaticServer.of(build());
                EmbeddedService service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0)
                        .rule(EditRule.of(TYPE, id -> true, AgGridIT::check)).start();
                SharedDocument<TypedTree<Stock>> backend = service.client("backend")
                        .open(ID, TYPE, tree -> tree.initialize(new Stock(items))).join()) {
            String address = pages.address("/index.html") + "?url=" + service.address() + "&id=" + ID;
            ada = open(address, "Ada");
            bob = open(address, "Bob");
            insertAbove();
            leaveAnEditorUnchanged();
            discussAndBreakTheRule();
            deleteTheRow();
            sort();
            filter();
            scrollAway();
            doubleClickWhileEditing();

            ada.reload();
            assertThat(cell(ada, 1, "article")).hasText("<b>Nut</b>");
            assertThat(ada.locator(".discussed")).hasText("20");
            List<Item> stored = backend.read(tree -> tree.root().value().items());
            assertThat(stored.stream().filter(item -> !items.contains(item))
                    .map(item -> item.article() + " " + item.count())).as("the rows that were added or changed")
                    .containsExactly(" 0", " 0", " 0", " 0", "Hook 7", "<b>Nut</b> 11", "Pin 30006", "Clip 61",
                            "Bolt 1000 10025", "Bolt 1001 10011");

            service.client("backend").lock(ID).join();
            assertThat(ada.locator("thalweg-status")).containsText("Locked");
            cell(ada, 1, "article").dblclick();
            assertThat(ada.locator(".ag-cell input")).hasCount(0);
            assertThat(bob.locator(".visited")).hasText("<b>Nut</b>");
            ada.evaluate("binding.close()");
            assertThat(bob.locator(".visited")).hasCount(0);
            assertThat(browser.console()).noneMatch(line -> line.contains("AG Grid"));
            List.of(ada, bob).forEach(page -> page.navigate("about:blank"));
        }
    }

    private void insertAbove() {
        cell(ada, 1, "article").click();
        assertThat(bob.locator(".visited")).hasText("Bolt 1");
        bob.locator("#add").click();
        assertIndex(1, 2);
        ada.keyboard().type("<b>N");
        bob.locator("#add").click();
        enter(bob, 1, "count", "11");
        assertThat(cell(ada, 1, "count")).hasText("11");
        assertIndex(1, 2);
        ada.keyboard().type("ut</b>\n");
        assertThat(cell(bob, 1, "article")).hasText("<b>Nut</b>");
        assertIndex(1, 3);
        assertThat(cell(ada, 1, "article")).isFocused();
    }

    private void leaveAnEditorUnchanged() {
        cell(ada, 0, "article").dblclick();
        cell(bob, 0, "article").click();
        bob.keyboard().type("Hook");
        bob.keyboard().press("Tab");
        bob.keyboard().type("7\n");
        assertThat(cell(ada, 0, "count")).hasText("7");
        ada.keyboard().press("Enter");
        assertThat(cell(ada, 0, "article")).hasText("Hook");
    }

    private void discussAndBreakTheRule() {
        cell(ada, 2, "count").click();
        // The grid reports its focus in a later task.
        ada.waitForFunction("() => document.querySelector('thalweg-threads').target.field === 'count'");
        ada.locator("thalweg-threads textarea").pressSequentially("Too few?\n");
        assertThat(bob.locator(".discussed")).hasText("20");
        assertThat(bob.locator("thalweg-threads")).not().containsText("Too few?");
        enter(bob, 2, "count", "13");
        assertThat(bob.locator("thalweg-threads")).containsText("Too few?");
        assertThat(bob.locator("thalweg-status")).containsText("Not thirteen");
        assertThat(cell(bob, 2, "count")).hasText("20");
        bob.keyboard().press("Delete");
        assertThat(bob.locator("#unsaved")).hasText("This cell could not be cleared.");
        bob.screenshot(new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/ag-grid.png")));
    }

    private void deleteTheRow() {
        cell(ada, 3, "article").click();
        ada.keyboard().type("Riv");
        bob.evaluate("remove('r3')");
        ada.waitForFunction("isRemoved('r3')");
        ada.keyboard().type("et\n");
        assertThat(ada.locator("#unsaved")).hasText("Not saved: Rivet");
        assertThat(cell(ada, 3, "article")).hasCount(0);
        ada.keyboard().type("nowhere\n");
    }

    private void sort() {
        ada.locator(".ag-header-cell-text").getByText("Count").click();
        cell(ada, 4, "article").click();
        enter(bob, 4, "count", "30005");
        assertIndex(4, 3001);
        ada.keyboard().type("Pi");
        enter(bob, 4, "count", "30006");
        assertThat(cell(ada, 4, "count")).hasText("30006");
        ada.keyboard().type("n\n");
        assertThat(cell(bob, 4, "article")).hasText("Pin");
    }

    private void filter() {
        Locator filter = ada.locator(".ag-floating-filter input");
        filter.pressSequentially("Bolt");
        ada.evaluate("binding.grid.ensureIndexVisible(0)");
        assertIndex(6, 2);
        cell(ada, 6, "count").click();
        ada.keyboard().type("6");
        bob.evaluate("binding.grid.ensureIndexVisible(8)");
        enter(bob, 6, "article", "Clip");
        assertThat(cell(ada, 6, "article")).hasText("Clip");
        ada.keyboard().type("1\n");
        assertThat(cell(bob, 6, "count")).hasText("61");
        assertThat(cell(ada, 6, "count")).hasCount(0);
        ada.keyboard().type("99\n");

        // Rows that move do not take the focus from the filter.
        cell(ada, 2, "count").click();
        filter.clear();
        assertIndex(2, 4);
        bob.locator("#add").click();
        assertIndex(2, 5);
        assertThat(filter).isFocused();
    }

    private void scrollAway() {
        cell(ada, 2, "count").click();
        ada.evaluate("binding.grid.ensureIndexVisible(1000, 'middle')");
        assertIndex(1000, 1001);
        bob.locator("#add").click();
        assertIndex(1000, 1002);
        assertThat(cell(ada, 1000, "count")).isInViewport();
        ada.keyboard().type("98\n");
    }

    /** The first click ends an edit that changes the order. */
    private void doubleClickWhileEditing() {
        cell(ada, 1000, "count").click();
        ada.keyboard().type("10025");
        cell(ada, 1001, "count").dblclick(new Locator.DblclickOptions().setDelay(30));
        cell(ada, 1001, "count").locator("input").fill("10011");
        ada.keyboard().press("Enter");
        assertIndex(1001, 1002);
        assertThat(ada.locator("#unsaved")).isEmpty();
        assertThat(ada.locator("thalweg-status")).hasText("Saved");
    }

    private static void check(Edit<TypedTree<Stock>> edit) {
        if (edit.changed(Item.class, "count", Integer.class).stream()
                .anyMatch(change -> Integer.valueOf(13).equals(change.after()))) {
            edit.reject("Not thirteen");
        }
    }

    /** Writes each block that follows a file name to that file, and returns the folder of the built page. */
    private static Path build() throws IOException {
        Path project = Samples.install("e2e/grid");
        Path target = Files.createDirectories(project.resolve("target"));
        Matcher block = Pattern.compile("(?ms)`([\\w.-]+)`:\n\n```\\w+\n(.*?)^```$")
                .matcher(Files.readString(project.resolve("../../docs/ag-grid.md")));
        while (block.find()) {
            Files.writeString(target.resolve(block.group(1)), block.group(2));
        }
        ProcessCommand.of("npm", "run", "--silent", "build").folder(project).limit(Duration.ofMinutes(5)).run();
        return target;
    }

    private Page open(String address, String user) {
        String token = new TokenIssuer(TENANT, KEY).sign(ID,
                JsonObject.of("id", JsonValue.of(user), "name", JsonValue.of(user)), Scopes.ALL);
        Page page = browser.visit(address + "&token=" + token, new Browser.NewContextOptions());
        cell(page, 0, "article").waitFor();
        return page;
    }

    private void assertIndex(int row, int index) {
        assertThat(cell(ada, row, "count").locator("xpath=ancestor::*[@row-id]"))
                .hasAttribute("row-index", String.valueOf(index));
    }

    private static void enter(Page page, int row, String field, String text) {
        cell(page, row, field).click();
        page.keyboard().type(text + "\n");
    }

    private static Locator cell(Page page, int row, String field) {
        return page.locator("[row-id=r" + row + "] [col-id=" + field + "]");
    }
}
