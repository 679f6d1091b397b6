package dev.thalweg.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentType;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a model learns about the type and the documents. */
class ReadingTest {
    private static final Pattern MORE = Pattern
            .compile("(\n\\(the line goes on|\\(there is more); continue with from=(\\d+)\\)$");

    private final Shop shop = new Shop();

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void theDescriptionHasTheType() throws ProtocolException {
        var tools = Shop.PROPOSING.describe("A purchase order.").tools();

        assertThat(tools).extracting(AgentTool::name).containsExactly("read_order", "change_order", "undo_order");
        assertThat(tools.getFirst().description()).startsWith("A purchase order.").contains("/order: Order",
                "/terms: rich text", "/script: text", "/limits: map of JSON", "status: \"DRAFT\"|\"APPROVED\"",
                "due?: LocalDate as a string", "note?: rich text",
                "payments: list of (Cash|Voucher, named by \"$type\")")
                .doesNotContain("/comments");
        assertThat(tools.get(1).description()).doesNotContain("move(");
        for (AgentTool tool : tools) {
            assertThat(JsonValue.parse(tool.inputSchema()).toJson()).contains("\"required\":[\"id\"");
        }
    }

    @Test
    void mistakesInTheSettingsAreFoundAtOnce() {
        assertThatIllegalArgumentException().isThrownBy(() -> Shop.PROPOSING.mayEdit("ordre"))
                .withMessageContaining("order");
        assertThatIllegalArgumentException().isThrownBy(() -> Shop.PROPOSING.mayEdit("comments"));
        assertThatIllegalArgumentException().isThrownBy(() -> Shop.PROPOSING.comments("terms"));
        assertThatIllegalArgumentException().isThrownBy(() -> Shop.PROPOSING.richText("order.items.article"));
        assertThatIllegalArgumentException().isThrownBy(() -> Shop.PROPOSING.richText("terms.body"));
        assertThatIllegalArgumentException().isThrownBy(() -> AgentTools.of("an order", Shop.TYPE, id -> true));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AgentTools.of("order", DocumentType.of(Shop.TYPE.schema()), id -> true));
    }

    @Test
    void aHugeParagraphIsReadInPagesAndSearched() {
        String paragraph = "😀 sails ".repeat(3000) + "Needle" + " 😀 oars".repeat(3000);
        shop.bob(parts -> RichTexts.setMarkdown(parts.terms().collaborative(), paragraph));

        StringBuilder all = new StringBuilder();
        for (String from = "0"; from != null;) {
            String page = shop.read(",'path':'/terms','from':" + from);
            assertThat(page).hasSizeLessThan(8100).isEqualTo(
                    new String(page.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
            Matcher more = MORE.matcher(page);
            from = more.find() ? more.group(2) : null;
            all.append(more.replaceFirst("").split("\n", 2)[1]);
        }

        assertThat(all).hasToString("/terms:\n" + paragraph + "\n");
        assertThat(shop.read(",'find':'needle'")).contains("/terms:\n…", "sails Needle 😀").hasSizeLessThan(2100);
        assertThat(shop.read(",'find':'sails'")).hasSizeLessThan(8100).contains("continue with");
        assertThat(shop.read(",'from':999999")).contains("the end is before");
    }

    @Test
    void hugeValuesAndKeysGiveShortResults() {
        shop.bob(parts -> parts.limits().set("k\n".repeat(20_000), new Shop.Limit(1, "u".repeat(50_000))));

        assertThat(shop.read(",'path':'/limits'")).hasSizeLessThan(10_000).contains("k%0Ak");
        assertThat(shop.read(",'path':'/order/" + "x".repeat(50_000) + "'")).hasSizeLessThan(2100).startsWith("ERROR");
    }

    @Test
    void pathsAndWordsSelectLines() {
        assertThat(shop.read(",'find':'blue'").lines().skip(1)).containsExactly("/order/items/0/note:",
                "Blue if possible.");
        assertThat(shop.read(",'path':'/order/stock/a%2Fb'")).endsWith("/order/stock/a%2Fb 1\n");
        assertThat(shop.read(",'path':'order/due'")).endsWith("/order/due has no value\n");
        assertThat(shop.read(",'find':'.*'")).endsWith("(nothing found)");
    }
}
