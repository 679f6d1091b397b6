package dev.thalweg.richtext;

import static dev.thalweg.richtext.EditedColumn.FORMAT;
import static dev.thalweg.richtext.EditedColumn.export;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.internal.markup.Boundaries;
import dev.thalweg.richtext.internal.markup.ColumnFormat;
import dev.thalweg.richtext.internal.markup.EditHistory;
import dev.thalweg.richtext.internal.markup.HtmlTrace;
import dev.thalweg.richtext.internal.markup.JsoupVersion;
import dev.thalweg.richtext.internal.markup.KeptMarkup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What single edits make of a column with markup of its own. {@code KeptMarkupIT} has chains of Tiptap's edits. */
class KeptMarkupTest {
    private final KeptMarkup markup = new KeptMarkup(FORMAT);

    private static String edit(String column, String edited) {
        return new EditedColumn(column).set("ada", edited);
    }

    /* Each case has three lines: the column, what the editor has afterwards, and the new column. */
    private void check(String cases) {
        for (String each : cases.split("\n\n", -1)) {
            List<String> lines = each.lines().map(line -> line.replace('¶', '\n').replace("(empty)", "")).toList();
            assertThat(edit(lines.get(0), lines.get(1))).isEqualTo(lines.get(2));
        }
    }

    @Test
    void typingKeepsTheSpellingOfEverythingElse() {
        check("""
                <P class='a'>It&rsquo;s <SPAN id=b>on</SPAN><br/>1 < 2<p>next
                <p>It’s one<br>1 &lt; 2</p><p>next</p>
                <P class='a'>It&rsquo;s <SPAN id=b>one</SPAN><br/>1 < 2<p>next

                First.¶¶<!--more-->¶¶Last.¶
                First! Next. Last. End
                First! Next.¶¶<!--more-->¶¶Last. End¶

                <p class=a>&nbsp;</p><table><tr><td class=b></td></tr></table>
                <p>x</p><table><tr><td>y</td></tr></table><p></p>
                <p class=a>x</p><table><tbody><tr><td class=b>y</td></tr></table>

                <p>See <a class=c href=/a>it</a></p>
                <p>See <a href=/a>it</a> now</p>
                <p>See <a class=c href=/a>it</a> now</p>

                <!doctype html><html><head><title>T</title></head><body class=b><p>a</p></body></html>
                <p>ab</p>
                <!doctype html><html><head><title>T</title></head><body class=b><p>ab</p></body></html>
                """);
        assertThat(edit("<p class=a>a\r\nb</p>\r\n", "<p>a bc</p>")).isEqualTo("<p class=a>a\r\nbc</p>\r\n");
    }

    @Test
    void blocksAreRepeatedJoinedAndDeleted() {
        check("""
                <h2 id=t class=a>Title</h2><p>x</p>
                <h2></h2><h2>Title</h2><p>x</p>
                <h2 class="a"><br></h2><h2 id=t class=a>Title</h2><p>x</p>

                <ul class=a><li class=b>one two</li></ul>
                <ul><li>one</li><li>two</li></ul>
                <ul class=a><li class=b>one</li><li class="b">two</li></ul>

                <p class=a>one</p><div><iframe src=/v></iframe></div><p class=b>two</p>
                <p>onetwo</p>
                <p class=a>onetwo</p><div><iframe src=/v></iframe></div>

                <ul><li class=a>Item one</li><li class=b>Item two</li></ul>
                <ul><li>Item two</li></ul>
                <ul><li class=b>Item two</li></ul>

                <figure class=a><img src=/a><figcaption>Seal</figcaption></figure>
                <img src=/a><p>Seal</p><p>next</p>
                <figure class=a><img src=/a><figcaption>Seal</figcaption></figure><p>next</p>

                <table class=a><tbody><tr><td class=b></td></tr></tbody></table>
                <table><tr><td><p></p><p>x</p></td></tr></table>
                <table class=a><tbody><tr><td class=b><br><p>x</p></td></tr></tbody></table>

                <table><tbody><tr><td>one</td></tr><tr><td>two<iframe src=/v></iframe></td></tr></tbody></table>
                <table><tr><td>one</td></tr></table>
                <table><tbody><tr><td>one</td></tr></tbody></table><iframe src=/v></iframe>

                <div class=a><p>one</p></div>¶
                (empty)
                (empty)
                """);
    }

    @Test
    void aChangedFormatKeepsTheOtherAttributes() {
        check("""
                <p><b class=a>one</b> <span style="font-weight: bold; margin: 0">two</span></p>
                <p>one two</p>
                <p><span class="a">one</span> <span style="margin: 0">two</span></p>

                <p class="a ql-align-center"><a class=b target=c href=/a>one</a></p>
                <h2 align=right><a target=c href=/b>one</a></h2>
                <h2 class="a" style="text-align: right"><a class="b" target="c" href="/b">one</a></h2>

                <p><img class=a src=/a alt=old></p>
                <img src=/a alt=new>
                <p><img class="a" src="/a" alt="new"></p>

                <p><img src=/a style="height:100px; width:200px; float:left"></p>
                <img src=/a width=50>
                <p><img src="/a" style="float:left" width="50"></p>
                """);
    }

    @Test
    void typingInALinkKeepsTheAttributesThatTiptapDoesNotStore() {
        String typed = "<p><a href=/a target=_blank>o</a><a href=/a>Q</a><a href=/a target=_blank>ne</a></p>";
        String column = edit("<p><a class=b href=/a target=_blank>one</a></p>", typed);
        assertThat(column).isEqualTo("<p><a class=b href=/a target=_blank>oQne</a></p>");
        assertThat(edit(column, typed.replace("Q", "QR"))).isEqualTo(column.replace("Q", "QR"));
        assertThat(edit(column, typed.replace("/a>Q", "/b>Q").replace("=/a", "=/b")))
                .isEqualTo("<p><a class=\"b\" href=\"/b\" target=\"_blank\">oQne</a></p>");
        check("""
                <p><a href=/a target=_blank rel="noopener noreferrer nofollow">one</a></p>
                <p><a href=/a target=_blank rel="noopener noreferrer nofollow">one</a><a href=/a>s</a><a href=/b>!</a></p>
                <p><a href=/a target=_blank rel="noopener noreferrer nofollow">ones</a><a href="/b">!</a></p>

                <p><a href=/a target=_blank>one</a></p>
                <p><a href=/a>one</a></p>
                <p><a href="/a">one</a></p>

                <p><a href=/a target=_blank>one</a><a href=/a>two</a></p>
                <p><a href=/a target=_blank>oXne</a><a href=/a>tYwo</a></p>
                <p><a href=/a target=_blank>oXne</a><a href=/a>tYwo</a></p>

                <p><a href=/a target=_blank>one</a><a href=/a>two</a></p>
                <p><a href=/a target=_blank>one</a><a href=/a>tYwo</a></p>
                <p><a href=/a target=_blank>one</a><a href=/a>tYwo</a></p>
                """);
    }

    @Test
    void undoingAJoinGivesNoBlockTheClassOfAnotherKind() {
        String joined = edit("<p class=a id=i>one two</p><h2 class=b>three</h2>", "<p>one twothree</p>");
        assertThat(edit(joined, "<p>one two</p><h2>three</h2>")).isEqualTo("<p class=a id=i>one two</p><h2>three</h2>");
        joined = edit("<h2 class=b>one</h2><p class=a>two</p>", "<h2>onetwo</h2>");
        assertThat(edit(joined, "<h2>one</h2><p>two</p>")).isEqualTo("<h2 class=b>one</h2><p>two</p>");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            <p class=a><strong>Mo|re</strong> x</p>, </strong></p><p><strong>
            <p><i>one| two</i></p>, </i></p><p><i>
            <p><i>one |two</i></p>, </i></p><p><i>
            <p><span class=a id=b>1|2</span></p>, </p><p>
            <ul><li>a <a id=b class=c href=/a><b>li|n</b>k</a></li></ul>, </b></a></li><li><a href=/a><b>
            """)
    void undoingEnterJoinsTheInlineElementsAgain(String withCaret, String enter) {
        String column = withCaret.replace("|", "");
        String split = edit(column, withCaret.replace("|", enter));
        assertThat(split).isNotIn(column, "refused");
        assertThat(edit(split, column)).isEqualTo(column);
    }

    @Test
    void aJoinKeepsDifferentInlineElementsApart() {
        check("""
                <p><b class=a>one</b></p><p><b class=b>two</b></p>
                <p><b>onetwo</b></p>
                <p><b class=a>one</b><b class=b>two</b></p>

                <p><b>one</b></p><p><b id=a>two</b></p>
                <p><b>onetwo</b></p>
                <p><b>one</b><b id=a>two</b></p>
                """);
    }

    @ParameterizedTest
    @CsvSource({"<ul><li>, </li></ul>", "<table><tbody><tr><td>, </td></tr></tbody></table>", "<p>, </p>", "'', ''"})
    void aLinkWithIconsStaysOneLink(String start, String end) {
        for (String content : List.of("<i class=a></i> Manual", "<i class=a></i>Manual", "Manual<i class=a></i>",
                "<i class=a></i> Manual <i class=b></i>")) {
            String link = "<a id=m href=/m download>" + content + "</a>";
            String shown = "<a href=/m>Manual</a>";
            String column = start + link + end;
            // A space beside an icon would become a part of the text.
            assertThat(edit(column, start + "x" + shown + end)).isEqualToIgnoringWhitespace(start + "x" + link + end);
            assertThat(edit(column, start + shown + "x" + end)).isEqualToIgnoringWhitespace(start + link + "x" + end);
            for (String words : List.of("xManual", "Maxnual", "Manualx")) {
                assertThat(edit(column, start + shown.replace("Manual", words) + end))
                        .isEqualTo(column.replace("Manual", words));
            }
        }
    }

    @Test
    void aLetterAfterALineBreakReplacesTheBreakThatGaveItsLineAHeight() {
        String broken = edit("<ul><li class=a>one</li></ul>", "<ul><li>one<br><br></li></ul>");
        assertThat(broken).isEqualTo("<ul><li class=a>one<br><br></li></ul>");
        assertThat(edit(broken, "<ul><li>one<br>x</li></ul>")).isEqualTo("<ul><li class=a>one<br>x</li></ul>");
        assertThat(edit("<p class=a>one<br></p>", "<p>ones</p>")).isEqualTo("<p class=a>ones<br></p>");
    }

    @Test
    void noEditAddsCode() {
        check("""
                <p id=a class=b onclick=go() data-hx-get=/c><a href=javascript:go() onfocus=go()>xy</a></p>
                <p>x</p><p>y</p>
                <p id=a class=b onclick=go() data-hx-get=/c><a href=javascript:go() onfocus=go()>x</a></p><p class="b"><a>y</a></p>

                <object data=/a>xy</object>
                <p>x</p><p>y</p>
                <object data=/a>x</object><p><span>y</span></p>

                <p class=a>1 < script>go()< /script></p>
                <p>1 &lt;script>go()&lt;/script></p>
                <p class=a>1 &lt;script>go()&lt;/script></p>

                <p class=a>1 <<b>x</b>img src=x onerror=go()></p>
                <p>1 &lt;img src=x onerror=go()></p>
                <p class=a>1 &lt;img src=x onerror=go()></p>

                <p><textarea></textareaX><img src=x onerror=go()></textarea></p>
                <p>&lt;/textarea>&lt;img src=x onerror=go()></p>
                refused

                <p><math><mtext>ab</mtext></math></p>
                <p>a<img src=/a>b</p>
                refused

                <p><math><mi>a</mi></math><svg><script>go()</script></svg></p>
                <p>a;evil()</p>
                <p><math><mi>a</mi></math>;evil()<svg><script>go()</script></svg></p>

                <p>a</p><!-- open
                <p>a</p><p>--> b</p>
                <p>a</p><p>--&gt; b</p><!-- open
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<noscript><p title='</noscript><script>'></p></noscript>a",
        "<noscript><!--</noscript><script>-->",
        "<noscript><style></noscript><script></style></noscript>a", "<p>a</p><script>go(", "<script/><p>a</p>",
        "<math><mtext><table><mglyph><style><img src=x onerror=go()></style></table></mtext></math>a",
        "<svg><![CDATA[><script>]]></svg>a", "<p>a</p><plaintext>b"})
    void whatParsersReadDifferentlyIsReadOnly(String column) {
        assertThat(markup.check(column, export(column))).isNull();
        assertThat(markup.apply(column, export(column), "<p>b</p>", Boundaries.NONE, EditHistory.EMPTY)).isNull();
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "<div class=page>, </div>", "<style>.b { font-weight: bold }</style>, ''",
        "<!doctype html><html><head><style>.b { color: red }</style></head><body>, </body></html>"})
    void aBurstReadsOnlyTheBlocksAroundIt(String start, String end) {
        AtomicLong nodes = new AtomicLong();
        KeptMarkup counting = counting(nodes);
        String others = "<p class=a>other</p>\n".repeat(200);
        String column = start + others + "<p class=b>x</p>" + others + end;
        String before = export(column);
        KeptMarkup.Revised revised = new KeptMarkup.Revised(column, markup.check(column, before), null);
        for (String words : List.of("x y", "x y</p>\n<p>z", "x")) {
            String after = export(column.replace(">x<", ">" + words.replace("<p>", "<p class=b>") + "<"));
            revised = counting.apply(revised.column(), before, after, revised.boundaries(), EditHistory.EMPTY);
            before = after;
            assertThat(export(revised.column())).isEqualTo(after);
        }
        assertThat(revised.column()).isEqualTo(column);
        assertThat(nodes.get()).isLessThan(400);
    }

    @ParameterizedTest
    @CsvSource({
        "<table class=t><tr><td colspan=2>head</td></tr>, <tr class=r><td>1</td><td class=c>%s</td></tr>, </table>",
        "<h1>Title</h1><ol start=3>, <li class=i>%s</li>, </ol>",
        "<table><tr><td class=page>, <p class=a>%s</p>, </td></tr></table>"})
    void aBurstAndItsUndoReadOnlyAPieceOfALargeContainer(String start, String piece, String end) {
        AtomicLong nodes = new AtomicLong();
        String others = piece.formatted("other words ".repeat(10) + "end").repeat(200);
        String value = start + others + piece.formatted("x <span id=s>y</span>") + others + end;
        EditedColumn column = new EditedColumn(value, counting(nodes));
        long whole = nodes.getAndSet(0);
        assertThat(column.replace("ada", "x y", "x")).isEqualTo(value.replace(" <span id=s>y</span>", ""));
        assertThat(column.replace("ada", ">x<", ">x y<")).isEqualTo(value);
        assertThat(column.replace("ada", "x y", "xz y")).isEqualTo(value.replace(">x ", ">xz "));
        assertThat(nodes.get()).isLessThan(whole / 2);
    }

    /* A link decides by this whether a value is too large, before it imports that. */
    @Test
    void aValueIsRewrittenAsItsTextWouldBeExported() throws IOException {
        try (var files = Files.list(Path.of("../../e2e/editors/markup"))) {
            assertThat(files).isNotEmpty().allSatisfy(file -> assertThat(
                    FORMAT.rewritten(Files.readString(file)).stripTrailing())
                    .isEqualTo(export(Files.readString(file))));
        }
    }

    @Test
    void anOlderJsoupIsNamed() {
        assertThat(JsoupVersion.problem()).isNull();
        assertThat(JsoupVersion.problem("1.100.1")).isNull();
        assertThat(JsoupVersion.problem("1.9.2")).contains("need jsoup 1.21.2 or later, but the application has 1.9.2");
    }

    private static KeptMarkup counting(AtomicLong nodes) {
        return new KeptMarkup(new ColumnFormat() {
            @Override
            public RichTextFormat format() {
                return FORMAT.format();
            }

            @Override
            public String rewritten(String html) {
                return FORMAT.rewritten(html);
            }

            @Override
            public Reading read(Document document, HtmlTrace trace) {
                nodes.addAndGet(document.nodeStream().count());
                return FORMAT.read(document, trace);
            }
        });
    }
}
