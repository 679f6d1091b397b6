package dev.thalweg.spring.internal.rows.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What columns get of shared strings, and which HTML an edit would damage. */
class TextFormatTest {
    private final SharedString text = SharedString.TYPE.create("text", "test");
    private final HtmlText html = new HtmlText();

    @Test
    void aPlainTextTakesAnyValueAndKeepsItsMarkers() {
        List<String> pieces = List.of("pump", "pumps", " ", " ", "\n", "😀", "😁", "水", "\uFFFC", "*");
        PlainText plain = new PlainText();
        Random random = new Random(1);
        for (int round = 1; round <= 300; round++) {
            text.collaborative().apply(List.of(new TextEdit.Insert("\uFFFC", JsonObject.EMPTY)));
            String value = random.ints(random.nextInt(12), 0, pieces.size()).mapToObj(pieces::get)
                    .collect(Collectors.joining());
            plain.set(text, value);
            assertThat(plain.export(text)).isEqualTo(value);
            assertThat(text.getLength()).isEqualTo(value.length() + round);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"<p>One</p><p>Two<br>lines</p>\n<hr>", "One\n\nTwo", "<b>One</b><br>Two"})
    void aTextThatWasLinkedAsHtmlHasOnlyTheCharactersOfItsColumn(String value) {
        html.set(text, value);
        new PlainText().leaveHtml(text, value, null);
        new PlainText().set(text, value);
        assertThat(text.getText()).isEqualTo(value);
        assertThat(text.getLength()).isEqualTo(value.length());
    }

    @Test
    void aPlainTextKeepsTheBlocksOfARichTextEditor() {
        html.set(text, "<h1>Pump</h1><p>Quiet</p>");
        new PlainText().leaveHtml(text, "Pump\nQuiet and small\n", null);
        new PlainText().set(text, "Pump\nQuiet and small\n");
        assertThat(html.export(text)).isEqualToIgnoringNewLines("<h1>Pump</h1><p>Quiet and small</p>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Just words", "<div>A <b>strong</b>&nbsp;<i>pump</i><br></div>\r\n<p><b></b></p>",
        "<ol start='1'><li>one<ul><li><span style='font-weight:bold;'>two</span></li></ul></li></ol>",
        "<p align='center'><font color='#FF0000'>red</font></p><h2 style='color: blue; text-align: right'>blue</h2>",
        "<p><a target='_blank' rel='noopener noreferrer nofollow' href='/a?b=1&amp;c=$1'>link</a></p>",
        "<table><tr><th colspan='1'>a</th><td style='text-align: right'>b</td></tr></table>",
        "<pre><code class='language-java'>a &lt; b\n  c</code></pre><hr><p><img src='/a.png' alt='A' width='20'></p>"})
    void anotherSpellingCanBeEdited(String value) {
        assertThat(html.writer(html.normalize(value), value)).isNotEqualTo(TextFormat.Writer.LOSSY);
    }

    @Test
    void blankLinesKeepTheirHeight() {
        assertThat(html.normalize("<p>a</p><p>&nbsp;</p><p><br></p><p>b</p>"))
                .isEqualTo("<p>a</p>\n<p><br></p>\n<p><br></p>\n<p>b</p>");
        assertThat(html.normalize("<p></p><p><br></p>")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"javascript:go()", " JaVa\tScript:go()", "data:text/html,<script>go()</script>",
        "\" onclick=\"go()", "\"><script>go()</script>", "red; background: url(javascript:go())", "script", "opener"})
    void noStoredValueBecomesCode(String input) {
        JsonValue value = JsonValue.of(input);
        JsonObject.Builder marks = JsonObject.builder();
        JsonObject.Builder marker = JsonObject.builder();
        for (String name : List.of("href", "src", "value", "title", "alt", "target", "rel", "class", "color", "onclick",
                "fontFamily", "textAlign", "language", "level", "label")) {
            marks.put(name, value);
            marker.put("$." + name, value);
        }
        JsonObject ofMark = marks.build();
        JsonObject ofMarker = marker.build();
        for (String type : List.of("paragraph", "heading", "codeBlock", "image", "youtube", "video", "mention", "link",
                "textStyle", "highlight", input)) {
            text.collaborative().apply(List.of(
                    new TextEdit.Insert("\uFFFC", ofMarker.with("$block", JsonValue.of(type))),
                    new TextEdit.Insert("\uFFFC", ofMarker.with("$embed", JsonValue.of(type))),
                    new TextEdit.Insert(input, JsonObject.of(type, ofMark)),
                    new TextEdit.Insert(input, JsonObject.of(type, ofMark.with("href", JsonValue.of("/a"))))));
        }
        var page = Jsoup.parse(html.export(text));
        assertThat(page.select("a[href=/a]")).isNotEmpty();
        assertThat(page.select("script, iframe, [^on], [target], [rel], [style*=url]")).isEmpty();
        assertThat(page.select("[href], [src]")).allSatisfy(
                element -> assertThat(element.attr("href") + element.attr("src")).doesNotMatch("(?s)[\\w\\s]*:.*"));
    }
}
