package dev.thalweg.spring.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import dev.thalweg.spring.internal.rows.text.TextFormat;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A link can read all that it has written, whatever users have pasted. */
class WrittenHtmlTest {
    private static final int SEEDS = Integer.getInteger("thalweg.seeds", 300);
    private static final List<JsonValue> VALUES = Stream.concat(
            Stream.of("", " ", "transparent", "inherit", "initial", "none",
                    "normal", "auto", "start", "windowtext", "red", "RED", " red ", "red !important", "rgb(1, 2, 3)",
                    "\"A b\", serif",
                    "007", "12", "1.50", "50%", "left", "rtl", "false", "plain", "c++", "a b", "a\nb", "_blank",
                    "nofollow", "/a?b=1&c",
                    "#cmnt1", "https://www.google.com/url?q=https://example.org/&sa=D", "x".repeat(1200))
                    .map(JsonValue::of),
            Stream.of(JsonValue.of(2), JsonValue.of(0), JsonValue.of(1.5), JsonValue.of(true))).toList();
    private static final Map<String, List<String>> MARKS = new TreeMap<>(Map.of("bold", List.of(), "code", List.of(),
            "underline", List.of(), "subscript", List.of(), "highlight", List.of("color"),
            "link", List.of("href", "title", "target", "rel", "class"),
            "textStyle", List.of("color", "backgroundColor", "fontFamily", "fontSize", "lineHeight")));
    private static final List<String> ATTRIBUTES = List.of("src", "alt", "title", "width", "height", "level",
            "language",
            "textAlign", "dir", "indent", "id", "label", "name", "latex", "value", "start", "type", "checked", "open",
            "colspan", "align", "controls", "preload");
    private static final List<String> BLOCKS = List.of("paragraph", "paragraph", "paragraph", "heading", "codeBlock",
            "image",
            "horizontalRule", "blockMath", "youtube", "audio");
    private static final List<String> EMBEDS = List.of("image", "image", "mention", "emoji", "inlineMath", "formula",
            "video");
    private static final List<List<String>> CONTAINERS = List.of(List.of(), List.of(), List.of("blockquote"),
            List.of("orderedList", "listItem"), List.of("taskList", "taskItem"),
            List.of("table", "tableRow", "tableCell"),
            List.of("details", "detailsContent"));
    private static final List<String> WORDS = List.of("oak", "elm", " ", "\t", "\u00A0", "\u2028", "<b>", "&lt;", "🌳",
            "\uFEFF");

    private final HtmlText html = new HtmlText();
    private Random random = new Random();

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private JsonObject some(List<String> names, String prefix) {
        JsonObject.Builder values = JsonObject.builder();
        names.stream().filter(name -> random.nextInt(name.equals("href") ? 1 : 3) == 0)
                .forEach(name -> values.put(prefix + name, any(VALUES)));
        return values.build();
    }

    private JsonObject marked(JsonObject attributes) {
        JsonObject all = attributes;
        for (var mark : MARKS.entrySet()) {
            if (random.nextInt(5) == 0) {
                all = all.with(mark.getKey(),
                        mark.getValue().isEmpty() ? JsonValue.of(true) : some(mark.getValue(), ""));
            }
        }
        return all;
    }

    private List<TextEdit> block() {
        List<JsonValue> path = any(CONTAINERS).stream()
                .<JsonValue>map(type -> JsonObject.of("type", JsonValue.of(type)).with("attrs", some(ATTRIBUTES, "")))
                .toList();
        String type = any(BLOCKS);
        List<TextEdit> block = new ArrayList<>(List.of(new TextEdit.Insert("\uFFFC",
                some(ATTRIBUTES, "$.").with("$block", JsonValue.of(type)).with("$in", new JsonArray(path)))));
        for (int count = BLOCKS.indexOf(type) < 5 ? random.nextInt(4) : 0; count > 0; count--) {
            block.add(random.nextInt(5) > 0 ? new TextEdit.Insert(any(WORDS), marked(JsonObject.EMPTY))
                    : new TextEdit.Insert("\uFFFC",
                            marked(some(ATTRIBUTES, "$.").with("$embed", JsonValue.of(any(EMBEDS))))));
        }
        block.add(new TextEdit.Insert("\n"));
        return block;
    }

    @Test
    void theExportOfARandomTextIsImportedWithoutALoss() {
        List<String> failures = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            random = new Random(31L * seed * seed);
            SharedString text = SharedString.TYPE.create("text", "test");
            text.collaborative().apply(Stream.generate(this::block).limit(1 + seed % 2).flatMap(List::stream).toList());
            String value = html.export(text) + "<p>Added by a job</p>";
            List<String> lost = new ArrayList<>(HtmlLosses.between(value, html.normalize(value)));
            if (html.writer(html.normalize(value), value).equals(TextFormat.Writer.LOSSY)) {
                lost.add("its markup");
            }
            if (!lost.isEmpty()) {
                failures.add(("seed " + seed + " loses " + lost + " of " + value).replace("x".repeat(1200), "x…"));
            }
        }
        assertThat(failures).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"<p><span style=\"color: #000; background-color: transparent\">a</span></p>",
        "<div><img src=\"/a.png\" alt=\"\" width=\"007\"></div>",
        "<p style=\"text-align: start\"><span style=\"color: inherit; line-height: normal\">a</span></p>",
        "<p><a href=\"https://www.google.com/url?q=https://example.org/\">a</a></p>"})
    void valuesWithoutEffectSurvive(String value) {
        assertThat(html.normalize(value)).isEqualTo(value);
    }
}
