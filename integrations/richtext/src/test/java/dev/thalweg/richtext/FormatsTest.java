package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;

/** What HTML and Markdown are read as, and what is written. */
class FormatsTest {
    private static final String MARKDOWN = """
            # Trip

            Pack the **tent**, a *map*, ~~skis~~ and `rope`. See [the route](https://example.org/a "Route").

            - stove
              1. gas
              2. matches
            - pot

            > Leave early.

            ```java
            if (a < b) {

                go();
            }
            ```

            ***

            ![A lake](/lake.png)

            |Day|Miles|
            |---|---:|
            |one|12|
            """;
    private static final String HTML = """
            <h1>Trip</h1>
            <p>Pack the <strong>tent</strong>, a <em>map</em>, <s>skis</s> and <code>rope</code>. \
            See <a href="https://example.org/a" title="Route">the route</a>.</p>
            <ul><li><p>stove</p><ol><li><p>gas</p></li><li><p>matches</p></li></ol></li><li><p>pot</p></li></ul>
            <blockquote><p>Leave early.</p></blockquote>
            <pre><code class="language-java">if (a &lt; b) {

                go();
            }</code></pre>
            <hr>
            <div><img src="/lake.png" alt="A lake"></div>
            <table><tr><th><p>Day</p></th><th align="right"><p>Miles</p></th></tr>\
            <tr><td><p>one</p></td><td align="right"><p>12</p></td></tr></table>
            """;
    private static final String NOTE = """
            <h2>Plan</h2>
            <p>Take <strong>boots</strong> and <em>tea</em>, <a href="https://example.org/">book</a></p>
            <p></p>
            <ul><li><p>north</p><ol><li><p>ridge</p></li></ol></li><li><p>south</p></li></ul>
            """;

    private final CollaborativeText text = Replicas.newText();

    private static CollaborativeText markdown(String markdown) {
        CollaborativeText text = Replicas.newText();
        RichTexts.setMarkdown(text, markdown);
        return text;
    }

    private static CollaborativeText html(String html) {
        CollaborativeText text = Replicas.newText();
        RichTexts.setHtml(text, html);
        return text;
    }

    private void append(String characters, String attributes) {
        text.apply(List.of(new TextEdit.Retain(text.length()),
                new TextEdit.Insert(characters, (JsonObject) RandomDocuments.json(attributes))));
    }

    @Test
    void eachFormatConvertsToTheOthers() {
        assertThat(RichTexts.toHtml(markdown(MARKDOWN))).isEqualTo(HTML);
        assertThat(RichTexts.toMarkdown(html(HTML))).isEqualTo(MARKDOWN);
        assertThat(RichTexts.toPlainText(html(HTML)))
                .startsWith("Trip\nPack the tent, a map, skis and rope. See the route.\nstove\ngas\n")
                .endsWith("}\n\nA lake\nDay\nMiles\none\n12");
        assertThat(List.of(RichTexts.toPlainText(text), RichTexts.toMarkdown(text))).containsOnly("");
    }

    @Test
    void lineEndsAndAByteOrderMarkMakeNoDifference() {
        for (String lineEnd : List.of("\r\n", "\r")) {
            assertThat(RichTexts.toHtml(markdown("\uFEFF" + MARKDOWN.replace("\n", lineEnd)))).isEqualTo(HTML);
            assertThat(RichTexts.toHtml(html("\uFEFF" + HTML.replace("\n", lineEnd)))).isEqualTo(HTML);
        }
        assertThat(RichTexts.toHtml(markdown("\n\n" + MARKDOWN.strip()))).isEqualTo(HTML);
        assertThat(RichTexts.toPlainText(markdown("a\uFFFCb\0c\uD83C wrapped\nline")))
                .isEqualTo("ab\uFFFDc\uFFFD wrapped line");
    }

    @Test
    void htmlFromWord() {
        assertThat(RichTexts.toHtml(html("""
                Version:1.0\r
                StartHTML:0000000105\r
                <html xmlns:o="urn:schemas-microsoft-com:office:office"><head><title>Draft</title>
                <!--[if gte mso 9]><xml><o:OfficeDocumentSettings/></xml><![endif]-->
                <style><!-- p.MsoNormal {margin:0cm;} --></style></head>
                <body lang=EN-GB><div class=WordSection1><!--StartFragment-->
                <h2><a name="_Toc1">Plan</a><o:p></o:p></h2>
                <p class=MsoNormal>Take<span style='mso-spacerun:yes'>&nbsp; </span><B>boots</B> and
                <i style='mso-bidi-font-style:normal'>tea</i>, <a href="https://example.org/">book</a><o:p></o:p></p>
                <p class=MsoNormal><o:p>&nbsp;</o:p></p>
                <p class=MsoListParagraphCxSpFirst style='text-indent:-18.0pt;mso-list:l0 level1 lfo1'><![if !supportLists]>
                <span style='font-family:Symbol'><span style='mso-list:Ignore'>·<span>&nbsp;&nbsp; </span></span></span>
                <![endif]>north<o:p></o:p></p>
                <p style='mso-list:l0 level2 lfo1'><![if !supportLists]><span style='mso-list:
                Ignore'>a.<span>&nbsp; </span></span><![endif]>ridge</p>
                <p style='mso-list:l0 level1 lfo1'><span style='mso-list:Ignore'>o<span>&nbsp; </span></span>south</p>
                <!--EndFragment--></div></body></html>"""))).isEqualTo(NOTE.replace("<ol>", "<ol type=\"a\">"));
    }

    @Test
    void htmlFromGoogleDocs() {
        assertThat(RichTexts.toHtml(html("""
                <meta charset="utf-8"><style>.c1{font-style:italic}</style>\
                <b style="font-weight:normal;" id="docs-internal-guid-1"><h2 dir="ltr">\
                <span style="font-weight:400;white-space:pre-wrap;">Plan</span></h2><p dir="ltr">\
                <span style="font-weight:400;white-space:pre-wrap;">Take </span><span style="font-weight:700">boots</span>\
                <span class="Apple-converted-space">&nbsp;</span>and <span class="c0 c1">tea</span>, \
                <a href="https://example.org/" style="text-decoration:none;">\
                <span style="text-decoration:underline;">book</span></a></p><br>\
                <ul><li><p role="presentation">north</p></li><ol><li><p>ridge</p></li></ol><li><p>south</p></li></ul></b>\
                <br class="Apple-interchange-newline">"""))).isEqualTo(NOTE);
    }

    @Test
    void htmlThatIsIndentedOrIncomplete() {
        assertThat(RichTexts.toHtml(html("""
                <style>@media print { .a {color: red} .wide {display: none} }</style>
                <section class=wide>
                  <H2> Plan </H2>
                  Take <b>boots</b>
                  and <i>tea</i>, <a href=https://example.org/>book</a>
                  <div><br></div>
                  <ul>
                    <li>north
                      <ol><li>ridge</ol>
                    <li>south<span hidden>ern</span>"""))).isEqualTo(NOTE);
        assertThat(RichTexts.toMarkdown(html("<table><caption>Days</caption><tr><td>a<td>b<tr><td>c</table>")))
                .isEqualTo("Days\n\n|a|b|\n|---|---|\n|c||\n");
    }

    @Test
    void markdownMayContainHtmlButOtherTagsAreText() {
        assertThat(RichTexts.toHtml(markdown("A List<String> in <title>, <u>so</u><br>~5 to ~7<!-- x -->\n\n<Name>")))
                .isEqualTo(
                        "<p>A List&lt;String&gt; in &lt;title&gt;, <u>so</u><br>~5 to ~7</p>\n<p>&lt;Name&gt;</p>\n");
    }

    @Test
    void markdownUsesHtmlWhereItsSyntaxFails() {
        assertThat(RichTexts.toMarkdown(html("<p><b>Note: </b>go</p><p><b>Note:</b>go</p>")))
                .isEqualTo("**Note:** go\n\n<strong>Note:</strong>go\n");
        assertThat(RichTexts.toMarkdown(html("<p><b>a</b></p><p><i>b</i>c</p>"))).isEqualTo("**a**\n\n*b*c\n");
        String merged = "<table><tr><td colspan=\"2\"><p>a</p></td></tr><tr><td><p>b</p></td><td><p>c</p></td></tr></table>\n";
        assertThat(RichTexts.toMarkdown(html(merged))).isEqualTo(merged);
        assertThat(RichTexts.toHtml(markdown(merged))).isEqualTo(merged);
    }

    @Test
    void scriptsAndUnsafeUrlsAreNotStored() {
        RichTextFormat.HTML.set(text, """
                <p onclick="go()">a<script>go()</script><style>p{}</style><svg><text>x</text></svg> \
                <a href=" Java&#9;Script:go()">b</a> <img src="data:image/svg+xml,x" onerror="go()" alt="c">""");
        assertThat(RichTexts.toHtml(text)).isEqualTo("<p>a b <img alt=\"c\"></p>\n");
        RichTextFormat.MARKDOWN.set(text, "[a](javascript:go()) <vbscript:go> ![b](file:///c.png)");
        assertThat(text.contents().toString()).doesNotContain("link", "src");
    }

    @Test
    void storedValuesStayText() {
        String tag = "\\'><script>go()</script>";
        append("<script>go()</script>\r<script> [a](javascript:go())", "{}");
        append("b", "{'link':{'href':'/b" + tag + "','title':'\\n\\n" + tag + "'}}");
        append("c", "{'link':{'href':'javascript:go()'}}");
        append("\uFFFC", "{'$embed':'mention','$.id':'" + tag + "','$.label':'\\n\\n" + tag + "'}");
        append("\uFFFC",
                "{'$block':'image','$.src':'/i" + tag + "','$.alt':'\\n\\n" + tag + "','$.width':'" + tag + "'}");
        append("\uFFFC", "{'$block':'codeBlock','$.language':'\\n```\\n" + tag + "','$in':[{'type':'blockquote'}]}");
        append("```\u2028````\r<script>", "{}");
        append("\uFFFC", "{'$block':'script','$in':[{'type':'script'}]}");
        String rendered = HtmlRenderer.builder().build()
                .render(Parser.builder().build().parse(RichTexts.toMarkdown(text)));
        for (String page : List.of(RichTexts.toHtml(text), rendered)) {
            Element body = Jsoup.parse(page).body();
            assertThat(body.getAllElements()).as(page).extracting(Element::normalName)
                    .isSubsetOf("body", "p", "a", "span", "div", "img", "blockquote", "pre", "code");
            assertThat(body.select("a").eachAttr("href")).containsExactly("/b\"><script>go()</script>");
            assertThat(body.text()).startsWith("<script>go()</script> <script> [a](javascript:go())bc@");
        }
    }

    private void assertRefused(Runnable call, String message) {
        assertThatIllegalArgumentException().isThrownBy(call::run).withMessageContaining(message);
        assertThat(RichTexts.toPlainText(text)).isEqualTo("kept");
    }

    @Test
    void theHeapLimitsTheBlocksAndTheirFormats() {
        InputLimits standard = InputLimits.STANDARD;
        assertThat(standard.memory()).isEqualTo(Runtime.getRuntime().maxMemory());
        InputLimits small = new InputLimits(standard.length(), standard.images(), standard.blocks(),
                standard.expandedLength(), 1 << 20);
        assertThat(Format.HTML.read("<p>a".repeat(150), new Input(Schema.STANDARD, small))).hasSize(150);
        for (String html : List.of("<p>a".repeat(200), "<b>a</b>b".repeat(150))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Format.HTML.read(html, new Input(Schema.STANDARD, small)))
                    .withMessageEndingWith("2 MB of blocks in memory, and the limit is 1");
        }
    }

    @Test
    void inputBeyondALimitChangesNothing() {
        RichTexts.setMarkdown(text, "kept");
        assertRefused(() -> RichTexts.setMarkdown(text, "a".repeat(1_000_001)),
                "1000001 characters, and the limit is 1000000");
        assertRefused(() -> RichTexts.setHtml(text, "<hr>".repeat(100_001)), "blocks, and the limit is 100000");
        String sparse = "|a".repeat(300) + "\n" + "|-".repeat(300) + "\n" + "b\n".repeat(300) + "\n";
        assertRefused(() -> RichTexts.setMarkdown(text, sparse.repeat(400)), "blocks, and the limit is 100000");
        assertRefused(() -> RichTexts.setMarkdown(text, ">".repeat(65) + " a"), "65 levels of containers");
        assertRefused(() -> RichTexts.setMarkdown(text, "> - ".repeat(5_000) + "a"), "the limit is 64");
        assertRefused(() -> RichTexts.setHtml(text, "<div>".repeat(5_000)), "257 levels of elements");
        assertRefused(() -> RichTexts.setMarkdown(text, "**".repeat(2_000) + "a" + "**".repeat(2_000)),
                "levels of elements");
        assertRefused(() -> RichTexts.setHtml(text, "<a href=/" + "a".repeat(100_000) + ">" + "a<br>".repeat(100)),
                "the limit is 16000000");
        RichTexts.setMarkdown(text, ">".repeat(64) + " a");
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("> ".repeat(64) + "a\n");
    }
}
