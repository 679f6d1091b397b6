package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator reads documents in the console while users edit them. */
@Tag("slow")
class ConsoleDocumentsIT extends ConsoleFixture {
    private static final DocumentType<SharedString> TEXT = DocumentType
            .of(parts -> parts.object("notes", SharedString.TYPE));

    private record Reading(String place) {}

    private static <T> void edit(SharedDocument<T> document, Consumer<T> change) throws Exception {
        document.edit(change::accept);
        document.synced().get(60, TimeUnit.SECONDS);
    }

    private static void compareWithCurrentState(Page page) {
        page.getByLabel("To", new Page.GetByLabelOptions().setExact(true)).selectOption("now");
        click(page, "Compare");
        // The view begins with another comparison, which can have as many rows.
        assertThat(page.locator(".submit[aria-disabled]")).hasCount(0);
    }

    @Test
    void aStringIsAWideTextThatKeepsItsScrollPositionAndSelection() throws Exception {
        try (ThalwegClient client = client("tinylicious", "12345")) {
            SharedDocument<SharedString> log = client.open("log", TEXT).get(30, TimeUnit.SECONDS);
            edit(log, text -> text.insertText(0, "The level has not changed.\n".repeat(80)));
            Page page = console("documents/tinylicious/log");
            Locator shown = page.locator(".object dd");
            assertThat(shown.boundingBox().width).isGreaterThan(1000);
            shown.evaluate("""
                    shown => {
                      shown.scrollTop = 600;
                      getSelection().setBaseAndExtent(shown.firstChild, 4, shown.firstChild, 9);
                    }""");
            edit(log, text -> text.insertText(text.getText().length(), "It rises."));
            assertThat(shown).containsText("It rises.");
            assertThat(shown.evaluate("shown => shown.scrollTop")).isEqualTo(600);
            assertThat(page.evaluate("String(getSelection())")).isEqualTo("level");
            screenshot(page, "text");

            edit(log, text -> text.insertText(0, "x".repeat(320)));
            go(page, "documents/tinylicious/log/history");
            page.locator(".log button").first().click();
            assertThat(row(page, "Changes", "xxx")).isVisible();
            for (Locator column : page.getByRole(AriaRole.COLUMNHEADER).all()) {
                assertThat(column.boundingBox().width).isGreaterThan(120);
            }
            screenshot(page, "history");
        }
    }

    @Test
    void aComparisonFindsTheEndOfALongTextAndItsFormatting() throws Exception {
        try (ThalwegClient client = client("tinylicious", "12345")) {
            SharedDocument<SharedString> book = client
                    .open("book", TEXT, text -> text.insertText(0, "ebb and flow ".repeat(25_000)))
                    .get(60, TimeUnit.SECONDS);
            Page page = console("documents/tinylicious/book/summaries");
            assertThat(page.getByText("Both states are equal.")).isVisible();
            edit(book, text -> text.annotateRange(0, 3, JsonObject.of("bold", JsonValue.of(true))));
            compareWithCurrentState(page);
            assertThat(row(page, "Differences", "formatting").locator("ins")).containsText("bold");
            edit(book, text -> text.insertText(325_000, "The end"));
            compareWithCurrentState(page);
            assertThat(page.locator("ins")).hasText("The end");
            screenshot(page, "comparison");
        }
    }

    @Test
    void aComparisonTellsTypesApartAndAddsAFilledTree() throws Exception {
        record Parts(SharedMap gauges, TypedTree<Reading> tree) {}
        DocumentType<Parts> type = DocumentType.of(parts -> new Parts(parts.object("gauges", SharedMap.TYPE),
                parts.tree("tree", TreeTypes.of("survey", Reading.class))));
        try (ThalwegClient client = client("tinylicious", "12345")) {
            SharedDocument<Parts> survey = client.open("survey", type, parts -> parts.gauges().set("weir",
                    JsonValue.of(1))).get(30, TimeUnit.SECONDS);
            edit(survey, parts -> {
                parts.gauges().set("weir", JsonValue.of("1"));
                parts.tree().initialize(new Reading("ford"));
            });
            Page page = console("documents/tinylicious/survey/summaries");
            compareWithCurrentState(page);
            assertThat(page.locator("[data-change]")).hasText(new String[] {"gaugesweir1\"1\"", "treeplace–ford"});
        }
    }

    @Test
    void operationsHaveNoSilentGapsAndKeepTheirUsersAndAmounts() throws Exception {
        browser.expect("net::ERR_");
        DocumentType<SharedOrMap> type = DocumentType.of(parts -> parts.object("loads", SharedOrMap.TALLY));
        Page page;
        try (ThalwegClient client = client("tinylicious", "12345")) {
            SharedDocument<SharedOrMap> site = client.open("site", type).get(30, TimeUnit.SECONDS);
            edit(site, loads -> loads.increment("gravel", 12));
            page = console("documents/tinylicious/site/operations");
            assertThat(page.locator(".log")).containsText("loads: add 12 to gravel");
            page.context().setOffline(true);
            for (int i = 0; i < 150; i++) {
                edit(site, loads -> loads.increment("sand", 1));
            }
            page.context().setOffline(false);
            assertThat(page.getByText("add 1 to sand")).hasCount(150);
        }

        service.close();
        launch();
        page.reload();
        assertThat(page.locator("[data-sequence-number]")).hasCount(100);
        assertThat(page.locator(".gap")).containsText("Not shown");
        click(page, "Show more");
        assertThat(page.locator(".log li", new Page.LocatorOptions().setHasText("gravel"))).containsText("Ben");
        assertThat(page.locator(".gap")).hasCount(0);
        page.getByText("gravel").click();
        assertThat(page.getByLabel("Selected operation")).containsText("\"amount\": 12");
        screenshot(page, "operations");

        go(page, "documents/tinylicious/site/history");
        page.locator(".log button").first().click();
        assertThat(row(page, "Changes", "add 12 to gravel")).isVisible();
    }

    @Test
    void eachRowOfTheHistoryHasItsOwnEdit() throws Exception {
        record Parts(SharedOrMap loads, SharedGSet seen, SharedMap gauges) {}
        DocumentType<Parts> type = DocumentType.of(parts -> new Parts(parts.object("loads", SharedOrMap.TALLY),
                parts.object("seen", SharedGSet.TYPE), parts.object("gauges", SharedMap.TYPE)));
        String remark = "silt ".repeat(1000) + "at last";
        try (ThalwegClient client = client("tinylicious", "12345")) {
            edit(client.open("barge", type).get(30, TimeUnit.SECONDS), parts -> {
                parts.loads().increment("gravel", 2);
                parts.seen().add("heron");
                parts.loads().increment("sand", 3);
                parts.gauges().set("number", JsonValue.of(1));
                parts.gauges().set("text", JsonValue.of("1"));
                parts.gauges().set("remark", JsonValue.of(remark));
            });
        }
        Page page = console("documents/tinylicious/barge/history");
        page.locator(".log button").first().click();
        assertThat(row(page, "Changes", "loads").locator("ins"))
                .hasText(new String[] {"add 2 to gravel", "add 3 to sand"});
        assertThat(row(page, "Changes", "seen")).containsText("heron");
        assertThat(row(page, "Changes", "seen")).not().containsText("gravel");
        assertThat(row(page, "Changes", "gaugesnumber").locator("ins")).hasText("1");
        assertThat(row(page, "Changes", "gaugestext").locator("ins")).hasText("\"1\"");
        screenshots(page, "own-edits");
        page.getByText("4,007 more characters").click();
        assertThat(row(page, "Changes", "remark").innerText()).contains("at last");

        go(page, "documents/tinylicious/barge/operations");
        page.getByText("large operation").click();
        assertThat(page.getByLabel("Selected operation")).containsText("at last");
        go(page, "documents/tinylicious/barge");
        assertThat(value(page, "number")).hasText("1");
        assertThat(value(page, "text")).hasText("\"1\"");
    }

    @Test
    void aMatrixIsATable() throws Exception {
        DocumentType<SharedMatrix> type = DocumentType.of(parts -> parts.object("depths", SharedMatrix.TYPE));
        try (ThalwegClient client = client("tinylicious", "12345")) {
            SharedDocument<SharedMatrix> sheet = client.open("sheet", type, matrix -> {
                matrix.insertRows(0, 2);
                matrix.insertCols(0, 3);
            }).get(30, TimeUnit.SECONDS);
            edit(sheet, matrix -> matrix.setCell(1, 2, JsonValue.of(MARKUP)));
            Page page = console("documents/tinylicious/sheet/summaries");
            compareWithCurrentState(page);
            assertThat(page.locator("[data-change]")).hasText("depthsrow 1 / column 2–" + MARKUP);
            go(page, "documents/tinylicious/sheet");
            assertThat(page.locator(".cells tbody td")).hasText(new String[] {"", "", "", "", "", MARKUP});
            screenshots(page, "matrix");

            edit(sheet, matrix -> {
                matrix.insertRows(2, 20_000);
                IntStream.rangeClosed(1, 120).forEach(i -> matrix.setCell(100 * i, 0, JsonValue.of(i)));
            });
            Locator rows = page.locator(".cells tbody th");
            assertThat(rows).hasCount(100);
            click(page, "More rows");
            assertThat(rows).hasCount(121);
            assertThat(rows.last()).hasText("12000");
        }
    }

    @Test
    void longContentsAndDifferencesCanBeContinued() throws Exception {
        try (ThalwegClient client = client("tinylicious", "12345")) {
            edit(client.open("many", TYPE).get(30, TimeUnit.SECONDS),
                    map -> IntStream.range(0, 700).forEach(i -> map.set("gauge-" + i, JsonValue.of(i))));
            edit(client.openText("long").get(30, TimeUnit.SECONDS),
                    text -> text.insert(0, "ebb and flow ".repeat(25_000) + "The end"));
        }
        Page page = console("documents/tinylicious/many");
        assertThat(page.locator(".object dd")).hasCount(500);
        click(page, "More values");
        assertThat(page.locator(".object dd")).hasCount(700);

        go(page, "documents/tinylicious/many/summaries");
        page.getByLabel("From").selectOption(page.getByLabel("From").locator("option").last().getAttribute("value"));
        compareWithCurrentState(page);
        assertThat(page.locator("[data-change]")).hasCount(500);
        click(page, "More values");
        assertThat(page.locator("[data-change]")).hasCount(700);

        go(page, "local-first/tinylicious/long");
        assertThat(page.getByText("It has 325,007 characters.")).isVisible();
        screenshots(page, "long-text");
        click(page, "Show all");
        assertThat(page.locator(".object dd")).containsText("The end");
    }

    @Test
    void theSearchFindsAllLocalFirstDocumentsAndSurvivesGoingBack() throws Exception {
        try (ThalwegClient client = client("tinylicious", "12345")) {
            for (int i = 0; i < 53; i++) {
                try (SharedDocument<RichText> note = client.openText("sounding-" + i).get(30, TimeUnit.SECONDS)) {
                    edit(note, text -> text.insert(0, "3 m"));
                }
            }
        }
        Page page = console("documents");
        page.getByLabel("Part of the name").pressSequentially("sounding");
        assertThat(page.getByText("50 documents, and maybe more")).isVisible();
        click(page, "Show more");
        assertThat(page.getByRole(AriaRole.ROWHEADER)).hasCount(53);
        page.getByLabel("Part of the name").fill("sounding-52");
        page.getByText("sounding-52").click();
        assertThat(page.locator(".object dd")).hasText("3 m");
        page.goBack();
        assertThat(page.getByLabel("Part of the name")).hasValue("sounding-52");
        assertThat(page.getByRole(AriaRole.ROWHEADER)).hasCount(1);
        screenshot(page, "search");
    }
}
