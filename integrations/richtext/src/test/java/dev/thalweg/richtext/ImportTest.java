package dev.thalweg.richtext;

import static dev.thalweg.richtext.RichTextFormat.HTML;
import static dev.thalweg.richtext.RichTextFormat.JSON;
import static dev.thalweg.richtext.RichTextFormat.MARKDOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an import keeps of the HTML and Markdown of other programs, and what it reports. */
class ImportTest {
    private CollaborativeText text = Replicas.newText();

    /* Imports into a new text, and returns the report. */
    private List<String> set(RichTextFormat format, String input) {
        text = Replicas.newText();
        return format.set(text, input).stream().map(each -> each.kind() + ": " + each.content()).toList();
    }

    private String kept(RichTextFormat format, String input, RichTextFormat output) {
        assertThat(set(format, input)).isEmpty();
        return output.export(text);
    }

    @Test
    void raisedAndLoweredText() {
        String markdown = "10<sup>6</sup> of H<sub>2</sub>O\n";
        assertThat(kept(MARKDOWN, markdown, HTML)).isEqualTo("<p>" + markdown.strip() + "</p>\n");
        assertThat(kept(HTML, "10<span style='vertical-align:super'>6</span> of H<sub>2</sub>O", MARKDOWN))
                .isEqualTo(markdown);
        assertThat(RichTexts.toPlainText(text)).isEqualTo("10^6 of H2O");
    }

    @Test
    void trackedChangesAreAcceptedAndAPlainDelIsAStrikethrough() {
        assertThat(set(HTML, """
                <style>span.msoIns {text-decoration:underline; color:teal}</style>
                <p>In <span class=msoDel><del cite="mailto:Ada">30</del></span><span class=msoIns><ins
                cite="mailto:Ada">14</ins></span> <del>long</del> days<p><del datetime=2026-01-01>Or never</del>"""))
                .containsExactly("deletion: 30", "deletion: Or never");
        assertThat(HTML.export(text)).isEqualTo("<p>In 14 <s>long</s> days</p>\n");
    }

    @Test
    void listsOfWordsFilteredPages() {
        assertThat(kept(HTML, """
                <h1>2%1$sGear</h1><p class=MsoListParagraphCxSpFirst>3.%1$sStove
                <p class=MsoListParagraphCxSpMiddle style='margin-left:1.0in'><span>o%1$s</span>Gas
                <p class=MsoListParagraphCxSpLast>4.%1$sPot<p class=MsoNormal>4.1%1$sLid"""
                .formatted("<span style='font:7.0pt \"Times New Roman\"'>&nbsp;&nbsp; </span>"), MARKDOWN))
                .isEqualTo("# 2 Gear\n\n3. Stove\n   - Gas\n4. Pot\n\n4\\.1 Lid\n");
    }

    @Test
    void linksLeaveTheRedirectOfGoogleDocs() {
        String link = "<a href='https://www.google.com/url?q=%s&amp;sa=D'>map</a>";
        assertThat(kept(HTML, link.formatted("https://example.org/a+b?c%3D1%2520"), MARKDOWN))
                .isEqualTo("[map](https://example.org/a+b?c=1%20)\n");
        assertThat(set(HTML, link.formatted("javascript%3Ago(%)"))).containsExactly("link: javascript:go(%)");
    }

    @Test
    void taskLists() {
        String tasks = "- [x] milk\n  - [ ]\n- [ ] *eggs*\n\n+ \\[x\\] no task\n";
        assertThat(kept(MARKDOWN, tasks, MARKDOWN)).isEqualTo(tasks);
        assertThat(kept(HTML, HTML.export(text), MARKDOWN)).isEqualTo(tasks);
        assertThat(kept(MARKDOWN, "- [X] milk\n- bread", MARKDOWN)).isEqualTo("- [x] milk\n\n+ bread\n");
        assertThat(kept(HTML, """
                <ul data-type="taskList"><li data-checked="" data-type="taskItem"><label><input type="checkbox">
                <span>Checkbox for milk</span></label><div><p>milk</p></div></li></ul>""", MARKDOWN))
                .isEqualTo("- [x] milk\n");
        assertThat(kept(HTML, "<ul><li role=checkbox aria-checked=true><img src=/box.png><p>milk</ul>", MARKDOWN))
                .isEqualTo("- [x] milk\n");
        assertThat(set(MARKDOWN, "1. [ ] milk")).containsExactly("attribute: the numbers of a task list");
    }

    @Test
    void listsOfQuill() {
        String ui = "<span class=\"ql-ui\" contenteditable=\"false\"></span>";
        String lists = "- stove\n  1. gas\n     - [x] valve\n  2. fuse\n- pot\n";
        assertThat(kept(HTML, """
                <ol><li data-list="bullet">%1$sstove</li><li data-list="ordered" class="ql-indent-1">%1$sgas</li>\
                <li data-list="checked" class="ql-indent-2">%1$svalve</li>\
                <li data-list="ordered" class="ql-indent-1">%1$sfuse</li><li data-list="bullet">%1$spot</li></ol>"""
                .formatted(ui), MARKDOWN)).isEqualTo(lists);
        assertThat(kept(HTML, """
                <ul><li>stove<ol><li>gas<ul><li data-list="checked">valve</li></ul></li><li>fuse</li></ol></li>\
                <li>pot</li></ul>""", MARKDOWN)).isEqualTo(lists);
        assertThat(kept(HTML, """
                <ul><li>stove</li></ul><ol><li class="ql-indent-1">gas</li></ol>\
                <ul data-checked="true"><li class="ql-indent-2">valve</li></ul>\
                <ol><li class="ql-indent-1">fuse</li></ol><ul><li>pot</li></ul>""", MARKDOWN)).isEqualTo(lists);
    }

    @Test
    void listsOfNotion() {
        assertThat(kept(HTML, """
                <ul id="a" class="to-do-list"><li><div class="checkbox checkbox-on"></div> \
                <span class="to-do-children-checked">oars</span><div class="indented"><ul class="to-do-list"><li>\
                <div class="checkbox checkbox-off"></div> <span>locks</span><div class="indented"></div></li></ul></div></li></ul>\
                <ul id="b" class="to-do-list"><li><div class="checkbox checkbox-off"></div> <span>sail</span></li></ul>\
                <ul class="bulleted-list"><li>keel</li></ul><ul class="bulleted-list"><li>mast</li></ul>""", MARKDOWN))
                .isEqualTo("- [x] oars\n  - [ ] locks\n- [ ] sail\n\n+ keel\n+ mast\n");
        String item = "<div style='display:contents' dir=auto><ol class=numbered-list start=%d><li>%s</li></ol></div>";
        assertThat(kept(HTML, item.formatted(1, "rig") + item.formatted(2, "launch") + item.formatted(1, "moor"),
                MARKDOWN))
                .isEqualTo("1. rig\n2. launch\n\n1) moor\n");
    }

    @Test
    void tasksOfConfluence() {
        String tasks = "- [x] oars\n  - [ ] locks\n- [ ] sail\n";
        assertThat(kept(HTML, """
                <ul class="inline-task-list"><li class="checked" data-inline-task-id="4"><span>oars</span>
                <ul class="inline-task-list"><li data-inline-task-id="5">locks</li></ul></li><li>sail</li></ul>""",
                MARKDOWN)).isEqualTo(tasks);
        assertThat(kept(HTML, """
                <div data-node-type="actionList"><div data-task-state="DONE">oars</div>
                <div data-node-type="actionList"><div data-task-state="TODO">locks</div></div>
                <div data-task-state="TODO">sail</div></div>""", MARKDOWN)).isEqualTo(tasks);
        String task = "<ac:task><ac:task-id>7</ac:task-id><ac:task-status>%s</ac:task-status>"
                + "<ac:task-body>%s</ac:task-body></ac:task>";
        String list = "<ac:task-list>%s</ac:task-list>";
        assertThat(kept(HTML, list.formatted(task.formatted("complete", "oars"
                + list.formatted(task.formatted("incomplete", "locks"))) + task.formatted("incomplete", "sail")),
                MARKDOWN))
                .isEqualTo(tasks);
    }

    @Test
    void listsOfGoogleDocs() {
        String lists = "1. rig\n   - mast\n     - stay\n   - boom\n2. launch\n";
        assertThat(kept(HTML, """
                <ol class="c1 lst-kix_k7-0 start" start="1"><li>rig</li></ol><ul class="lst-kix_k7-1 start"><li>mast</li></ul>
                <ul class="lst-kix_k7-2 start"><li>stay</li></ul><ul class="lst-kix_k7-1"><li>boom</li></ul>
                <ol class="c1 lst-kix_k7-0" start="2"><li>launch</li></ol>""", MARKDOWN)).isEqualTo(lists);
        assertThat(kept(HTML, """
                <ol><li aria-level="1">rig</li><ul><li aria-level="2">mast</li><ul><li aria-level="3">stay</li></ul>
                <li aria-level="2">boom</li></ul><li aria-level="1">launch</li></ol>""", MARKDOWN)).isEqualTo(lists);
        assertThat(kept(HTML, "<ol><li aria-level=1>rig</ol><ul><li aria-level=2>mast</ul>", MARKDOWN))
                .isEqualTo("1. rig\n   - mast\n");
        assertThat(set(HTML, """
                <style>.c2{text-decoration:line-through}</style><ul class="lst-kix_m3-0"><li class="c2">oars</li>
                <li>sail</li></ul><p>and</p><ul class="lst-kix_m3-1"><li>locks</li></ul>""")).containsExactly(
                "attribute: the tick or strikethrough of an item: oars",
                "attribute: the level of a list without items above it: locks");
    }

    @Test
    void formatsOfQuill() {
        assertThat(kept(HTML, """
                <p class="ql-align-right ql-direction-rtl ql-indent-2"><strong class="ql-font-serif ql-size-huge" \
                style="color: rgb(230, 0, 0); background-color: Gold;">a</strong>\
                <span class="ql-formula" data-value="x^2">&#xFEFF;<span class="katex">x2</span></span></p>""", HTML))
                .isEqualTo("""
                        <p dir="rtl" class="ql-indent-2" style="padding-inline-start: 6em; text-align: right">\
                        <span style="color: rgb(230, 0, 0); background-color: Gold; font-family: serif; font-size: huge">\
                        <strong>a</strong></span><span data-type="formula" data-value="x^2">x^2</span></p>
                        """);
        assertThat(kept(HTML, "<iframe class=ql-video src=https://example.org/v></iframe>", JSON))
                .contains("{\"type\":\"video\",\"attrs\":{\"value\":\"https://example.org/v\"}}");
    }

    @Test
    void linesOfCodeStayLines() {
        for (String html : List.of("<pre data-language=c>\na\n\n  b\n</pre>",
                "<pre class=language-c>a<br><br>  b</pre>",
                "<pre><code class=language-c><div>a</div><div><br></div><p>  <span>b</span></p></code></pre>", """
                        <div class="ql-code-block-container"><select class="ql-ui"><option>C</option></select>
                        <div class="ql-code-block" data-language="c">a</div><div class="ql-code-block"><br></div>
                        <div class="ql-code-block">  b</div></div>""")) {
            assertThat(kept(HTML, html, MARKDOWN)).as(html).isEqualTo("```c\na\n\n  b\n```\n");
        }
    }

    @Test
    void commentsInTheMarginAreReportedAndAreNoText() {
        for (String html : List.of("""
                <p><a style='mso-comment-reference:AB_1'>Our offer</a><span class=MsoCommentReference>
                <![if !supportAnnotations]><a class=msocomanchor href="#_msocom_1">[AB1]</a><![endif]><span
                style='mso-special-character:comment'>&nbsp;</span></span></p>
                <div style='mso-element:comment-list'><hr class=msocomoff><div style='mso-element:comment'>
                <div class=msocomtxt><p class=MsoCommentText><a href="#_msoanchor_1" class=msocomoff>[AB1]</a>Too low</p>
                </div></div></div>""", """
                <p>Our offer<sup><a href="#cmnt1" id="cmnt_ref1">[a]</a></sup></p>
                <div><p><a href="#cmnt_ref1" id="cmnt1">[a]</a>Too low</p></div>""",
                "<p>Our offer<a class=comment-indicator></a><comment>Too low</comment></p>")) {
            assertThat(set(HTML, html)).containsExactly("comment: Too low");
            assertThat(HTML.export(text)).isEqualTo("<p>Our offer</p>\n");
        }
    }

    @Test
    void numbersOfWordStay() {
        String numbered = "<%1$s style='mso-list:l0 level1 lfo1'><span style='mso-list:Ignore'>%2$s<span>&nbsp; </span>"
                + "</span>Delay</%1$s>";
        assertThat(kept(HTML, numbered.formatted("h2", "4.") + numbered.formatted("p", "4.1")
                + numbered.formatted("p", "(C)"), HTML)).isEqualTo(
                        "<h2>4. Delay</h2>\n<p>4.1 Delay</p>\n<ol start=\"3\" type=\"A\"><li><p>Delay</p></li></ol>\n");
    }

    @Test
    void imagesOfOfficeDocumentsAreReported() {
        assertThat(set(HTML, """
                <p class=MsoNormal><img src="file:///C:/Temp/clip_image001.png"><img src="plan_files/image002.png">
                <img src="cid:image003"><img src="data:image/png;base64,AAAA"><img src="https://example.org/a.png">"""))
                .containsExactlyInAnyOrder("image: file:///C:/Temp/clip_image001.png", "image: plan_files/image002.png",
                        "image: cid:image003");
        assertThat(set(HTML, "<p class=MsoNormal><!--[if gte vml 1]><v:imagedata src=\"a.emz\"/><![endif]-->"))
                .containsExactly("image: a.emz");
    }

    @Test
    void settingATextRefusesToLoseWordsOrImages() {
        RichTexts.setHtml(text, "<p onclick=go()>Plan<script>go()</script><!--draft--> <abbr>B</abbr></p>");
        for (String html : List.of("<p>Map <img src='cid:map'>", "<svg><circle/></svg>", "<p>If a <b then stop",
                "<p>Size <select><option>Large</select>", "<p>Rent<div class=msocomtxt>Too high</div>")) {
            assertThatIllegalArgumentException().isThrownBy(() -> RichTexts.setHtml(text, html))
                    .withMessageContaining("RichTextFormat.set");
        }
        assertThatIllegalArgumentException().isThrownBy(() -> RichTexts.setMarkdown(text, "Plan B", "![](cid:map)"))
                .withMessageContaining("the image \"cid:map\"");
        assertThat(RichTexts.toPlainText(text)).isEqualTo("Plan B");
        RichTexts.setMarkdown(text, "Plan B\n\n![](cid:map)", "Plan C\n\n![](cid:map)");
        assertThat(RichTexts.toPlainText(text)).isEqualTo("Plan C");
    }

    @Test
    void bareUrlsBecomeLinks() {
        assertThat(kept(MARKDOWN, "See https://example.org/a_b, www.example.org or `https://example.org`.", HTML))
                .isEqualTo("""
                        <p>See <a href="https://example.org/a_b">https://example.org/a_b</a>, \
                        <a href="http://www.example.org">www.example.org</a> or <code>https://example.org</code>.</p>
                        """);
        String plain = kept(HTML, "See https://example.org today", MARKDOWN);
        MARKDOWN.set(text, plain.replace("today", "now"));
        assertThat(HTML.export(text)).isEqualTo("<p>See https://example.org now</p>\n");
    }

    @Test
    void frontMatterIsReportedAndIsNoText() {
        for (String matter : List.of("---\ntitle: Trip\ntags:\n  - tent\n---", "+++\ntitle = \"Trip\"\n+++")) {
            assertThat(set(MARKDOWN, matter + "\n\nGo")).containsExactly("front matter: " + matter);
            assertThat(MARKDOWN.export(text)).isEqualTo("Go\n");
        }
        assertThat(kept(MARKDOWN, "---\nTrip\n---", HTML)).isEqualTo("<hr>\n<h2>Trip</h2>\n");
    }

    @Test
    void footnotesKeepTheirLabelsAndText() {
        assertThat(set(MARKDOWN, "Costs 25[^1].\n\n[^1]: Estimate\n\n    of May")).containsExactly("footnote: 1");
        assertThat(HTML.export(text))
                .isEqualTo("<p>Costs 25<sup>[1]</sup>.</p>\n<p><sup>[1]</sup> Estimate</p>\n<p>of May</p>\n");
    }

    @Test
    void whateverIsLeftOutIsReportedOnce() {
        assertThat(set(HTML, """
                <p onclick="go()" id=top class=lead><a href="javascript:go()">a</a><a href="javascript:go()">b</a>
                <a href="/empty"></a><a href="#top">up</a><abbr title=kilogram>kg</abbr><!-- ask Ada --><i hidden>c</i>
                <video src="/v.mp4"></video><span style="background: url(/b.png)">d</span></p>
                <pre><a href="/docs">e</a></pre><p title="cut""")).containsExactlyInAnyOrder(
                "attribute: p onclick=\"go()\"", "attribute: p id=\"top\"", "link: javascript:go()", "link: /empty",
                "element: <abbr title=\"kilogram\">", "comment: ask Ada", "element: <i hidden>c</i>",
                "element: <video src=\"/v.mp4\">", "attribute: background-color: url(/b.png)", "link: /docs",
                "element: <p title=\"cut");
        assertThat(set(MARKDOWN, "```c title=a.c\n```\n![a [b](/b)](/a.png) [c]()\n\n[unused]: /u"))
                .containsExactlyInAnyOrder("attribute: c title=a.c", "link: /b", "link: ", "link: /u");
        assertThat(set(MARKDOWN, "<style>\np {}\n</style>\n\n<a href=/a>"))
                .containsExactly("element: <style>\np {}\n</style>", "link: /a");
        assertThat(RichTexts.toPlainText(text)).isEqualTo("<style>\np {}\n</style>");
    }

    @Test
    void anApplicationCanAllowUrlSchemesButNotScripts() {
        String markdown = "[call](Meet:7) ![plan](meet:8)\n";
        assertThat(set(MARKDOWN, markdown)).containsExactly("link: Meet:7", "image: meet:8");
        RichTextFormat own = MARKDOWN.withUrlSchemes("MEET");
        assertThat(kept(own, markdown, own)).isEqualTo(markdown);
        assertThat(JSON.withUrlSchemes("meet").export(text)).contains("Meet:7", "meet:8");
        // A backend that does not allow them neither exports nor removes them.
        assertThat(HTML.export(text) + JSON.export(text)).doesNotContainIgnoringCase("meet");
        HTML.set(text, HTML.export(text).replace("call", "call me"));
        assertThat(own.export(text)).startsWith("[call](Meet:7)").endsWith("![plan](meet:8)\n");

        assertThat(own.set(text, "<a href=' java&#9;script:go()'>a</a>"))
                .containsExactly(new Omission("link", " java\tscript:go()"));
        for (String scheme : List.of("JavaScript", "vbscript", "data", "java\tscript", "meet:", "")) {
            assertThatIllegalArgumentException().isThrownBy(() -> HTML.withUrlSchemes(scheme));
        }
    }

    @Test
    void aTextBeyondTheLimitsCanBeRevisedAndCopied() {
        text.apply(List.of(new TextEdit.Insert(("a".repeat(10_000) + "\n").repeat(101) + "Monday")));
        for (RichTextFormat format : List.of(HTML, MARKDOWN, JSON)) {
            String original = format.export(text);
            format.set(text, original, original.replace("Monday", "Monday 9"));
            CollaborativeText copy = Replicas.newText();
            assertThatIllegalArgumentException().isThrownBy(() -> format.set(copy, original));
            format.withoutSizeLimits().set(copy, original);
            assertThat(format.export(copy)).isEqualTo(original);
        }
        assertThat(RichTexts.toPlainText(text)).endsWith("\nMonday 9 9 9");
        assertThatIllegalArgumentException().isThrownBy(() -> HTML.set(text, "a".repeat(2_100_000)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HTML.set(Replicas.newText(), "data:image/png;base64," + "A".repeat(1_000_000)))
                .withMessageContaining("the limit is 1000000");
    }
}
