package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextEdit.Delete;
import dev.thalweg.text.TextEdit.Insert;
import dev.thalweg.text.TextEdit.Retain;
import dev.thalweg.text.TextUndo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Setting a text writes only differences. */
@ParameterizedClass
@EnumSource(Replicas.Kind.class)
class RevisionTest {
    private static final String TABLE = "|tree|age|\n|---|---|\n|oak|90|\n|elm|40|\n";
    private static final String MENTION = "<span data-type=\"mention\" data-id=\"u7\" data-label=\"Ada\">@Ada</span>";

    private final Replicas replicas;
    private final CollaborativeText text;
    private final Replicas.Kind kind;

    RevisionTest(Replicas.Kind kind) {
        this.kind = kind;
        replicas = Replicas.of(kind);
        text = replicas.backend();
    }

    private static JsonObject attributes(String json) {
        return (JsonObject) RandomDocuments.json(json);
    }

    private void start(String markdown) {
        RichTexts.setMarkdown(text, markdown);
        replicas.exchange();
    }

    private void append(String characters, String json) {
        text.apply(List.of(new Retain(text.length()), new Insert(characters, attributes(json))));
    }

    private void replace(String part, String replacement) {
        assertThat(RichTexts.toMarkdown(text)).contains(part);
        RichTexts.setMarkdown(text, RichTexts.toMarkdown(text).replace(part, replacement));
    }

    private String merged() {
        replicas.exchange();
        return RichTexts.toMarkdown(replicas.user());
    }

    @Test
    void oneWordIsOneSmallChange() {
        start("# Plan\n\nWe leave at six.\n\n- tent");
        List<CollaborativeText.Changed> changes = new ArrayList<>();
        text.subscribe(changes::add);
        replace("six", "ten");
        RichTexts.setHtml(text, RichTexts.toHtml(text).replace("h1", "h2").replace("tent", "<b>tent</b>"));
        assertThat(changes).extracting(CollaborativeText.Changed::edits).containsExactly(
                List.of(new Retain(19), new Insert("ten"), new Delete(3)),
                List.of(new Retain(1, attributes("{'$.level':2}")), new Retain(24),
                        new Retain(4, attributes("{'bold':true}"))));
    }

    @Test
    void typingInAnotherAndInTheSameParagraph() {
        start("We leave at six.\n\nBring the tent.");
        replicas.type("We", " all");
        replicas.type("the ", "green ");
        replace("six", "ten, by bus");
        assertThat(merged()).isEqualTo("We all leave at ten, by bus.\n\nBring the green tent.\n");
    }

    @Test
    void typingWhileBlocksAreSplitJoinedIndentedAndRetyped() {
        start("We leave at six. Bring the tent.\n\nCall\n\nthe ferry\n\n- stove\n- gas\n\nRoute");
        replicas.type("the te", "X");
        replicas.type("fer", "X");
        replicas.type("gas", "X");
        replicas.type("Route", "X");
        RichTexts.setMarkdown(text,
                "We leave at six.\n\nBring the tent.\n\nCall the ferry\n\n- stove\n  - gas\n\n> ## Route");
        assertThat(merged()).isEqualTo(
                "We leave at six.\n\nBring the teXnt.\n\nCall the ferXry\n\n- stove\n  - gasX\n\n> ## RouteX\n");
    }

    @Test
    void typingAtTheEndOfABlockStaysBeforeANewOne() {
        start("one\n\ntwo");
        replicas.type("one", "X");
        replace("one\n", "one\n\nnew\n");
        assertThat(merged()).isEqualTo("oneX\n\nnew\n\ntwo\n");
    }

    @Test
    void aNewColumnAndANewRowFitTogether() {
        start(TABLE);
        RichTexts.setMarkdown(replicas.user(), TABLE + "|fir|7|\n");
        replicas.type("oak", "s");
        RichTexts.setMarkdown(text, "|tree|site|age|\n|---|---|---|\n|oak|hill|90|\n|elm|pond|40|\n");
        assertThat(merged()).isEqualTo("|tree|site|age|\n|---|---|---|\n|oaks|hill|90|\n|elm|pond|40|\n|fir||7|\n");
        replace("|fir||", "|fir|bog|");
        assertThat(merged()).endsWith("|elm|pond|40|\n|fir|bog|7|\n");
    }

    @Test
    void ticksAndIndentationOfDifferentUsersMerge() {
        start("- [ ] pack\n  - [ ] tent\n- [ ] book");
        RichTexts.setMarkdown(replicas.user(), "- [ ] pack\n  - [x] tent\n- [x] book");
        RichTexts.setMarkdown(text, "- [x] pack\n  - [ ] tent\n  - [ ] book");
        assertThat(merged()).isEqualTo("- [x] pack\n  - [x] tent\n  - [x] book\n");
        replace("[x] book", "[ ] book");
        assertThat(merged()).isEqualTo("- [x] pack\n  - [x] tent\n  - [ ] book\n");
    }

    @Test
    void anItemThatWasAddedSinceBecomesATaskWithItsList() {
        start("- tent");
        String original = RichTexts.toMarkdown(text);
        replace("tent", "tent\n- map");
        RichTexts.setMarkdown(text, original, "- [x] tent");
        assertThat(merged()).isEqualTo("- [x] tent\n- [ ] map\n");
    }

    @Test
    void aColourAndASizeOfDifferentUsersMergeAndMarkdownSparesThem() {
        start("red tent");
        RichTexts.setHtml(replicas.user(), "<span style='color: red'>red tent</span>");
        RichTexts.setHtml(text, "<p align=center><span style='font-size: 9px'>red tent</span>");
        replicas.exchange();
        replace("tent", "map");
        assertThat(RichTexts.toHtml(text)).isEqualTo(
                "<p style=\"text-align: center\"><span style=\"color: red; font-size: 9px\">red map</span></p>\n");
        RichTexts.setHtml(text, "red map");
        assertThat(RichTexts.toHtml(text)).isEqualTo("<p>red map</p>\n");
    }

    @Test
    void twoNewTablesAtOnePlaceStayTwo() {
        RichTexts.setMarkdown(replicas.user(), TABLE);
        RichTexts.setMarkdown(text, TABLE);
        assertThat(merged()).isEqualTo(TABLE + "\n" + TABLE);
    }

    @Test
    void typingInAMergedCellIsShownThereAndCanBeRevised() {
        String cell = "{'$block':'paragraph','$in':[{'type':'table'},{'type':'tableRow','id':'%s'},"
                + "{'type':'tableCell','id':'%s','attrs':{'rowspan':%d}}]%s}";
        append("\uFFFC", cell.formatted("r", "x", 2, ""));
        append("oak\n", "{}");
        append("\uFFFC", cell.formatted("r", "y", 1, ",'$merged':{'row':'r','column':'x'}"));
        append("elm\ntyped here", "{}");
        append("\uFFFC", cell.formatted("s", "y", 1, ""));
        append("fir\n", "{}");
        assertThat(RichTexts.toPlainText(text)).isEqualTo("oak\ntyped here\nelm\nfir");
        String stored = Replicas.characters(text);
        replace("</table>", "</table>\n\nend");
        assertThat(Replicas.characters(text)).startsWith(stored);
        replace("here", "there");
        assertThat(RichTexts.toPlainText(text)).isEqualTo("oak\ntyped there\nelm\nfir\nend");
    }

    @Test
    void aTextWithAPhotoCanBeRevisedAndCopied() {
        append("We meet on Monday: ", "{}");
        append("\uFFFC", "{'$embed':'image','$.src':'data:image/jpeg;base64," + "A".repeat(1_200_000) + "'}");
        append("\n", "{}");
        String day = "Monday";
        for (RichTextFormat format : List.of(RichTextFormat.HTML, RichTextFormat.MARKDOWN, RichTextFormat.JSON)) {
            String original = format.export(text);
            List<TextEdit> edits = Replicas.record(text);
            format.set(text, original, original.replace(day, day + "s"));
            day += "s";
            assertThat(edits).containsExactly(new Retain(11), new Insert(day), new Delete(day.length() - 1));
            CollaborativeText copy = Replicas.newText();
            format.set(copy, original);
            assertThat(format.export(copy)).isEqualTo(original);
        }
    }

    @Test
    void aLateRevisionKeepsWhatWasTypedSince() {
        start("We leave at six. Bring tea.\n\nold\n\ndraft\n\n- tent");
        String original = RichTexts.toMarkdown(text);
        RichTexts.setMarkdown(replicas.user(),
                "We all leave at six.\n\nBring tea.\n\nold\n\ndraft two\n\n- tent\n- map");
        replicas.exchange();
        RichTexts.setMarkdown(text, original, "We leave at ten. Bring coffee.\n\n1. tent");
        assertThat(merged()).isEqualTo("We all leave at ten.\n\nBring coffee.\n\ndraft two\n\n1. tent\n2. map\n");
    }

    @Test
    void aLateRevisionRestoresOnlyTheDeletedBlocksThatItChanges() {
        start("one\n\nsecond part\n\nthird part");
        String original = RichTexts.toHtml(text);
        RichTexts.setMarkdown(text, "one");
        RichTexts.setHtml(text, original, original.replace("third", "last"));
        assertThat(merged()).isEqualTo("one\n\nlast part\n");
    }

    @Test
    void markdownSparesMentionsUnderlinesAndEmptyParagraphs() {
        String html = "<p>Ask " + MENTION + " for <u>a red pen</u></p>\n<p></p>\n"
                + "<div><img src=\"/a.png\" width=\"80\"></div>\n<table><tr><td><p>cell</p></td></tr></table>\n";
        RichTexts.setHtml(text, html);
        assertThat(RichTexts.toMarkdown(text)).startsWith("Ask @Ada for a red pen\n\n![](/a.png)\n");
        replace("Ask @Ada for a red", "Thank @Ada for a blue");
        replace("/a.png", "/b.png");
        replace("cell", "box");
        assertThat(RichTexts.toHtml(text)).isEqualTo(
                html.replace("Ask", "Thank").replace("red", "blue").replace("/a.", "/b.").replace("cell", "box"));
        replace("@Ada", "@Ben");
        assertThat(RichTexts.toHtml(text)).startsWith("<p>Thank @Ben for ");
    }

    @Test
    void embedsNeitherAppearNorDisappearWithTheTypeSummary() {
        RichTexts.setHtml(text, "<p>Ask " + MENTION + " today</p>");
        RichTexts.setMarkdown(text, "<details><summary>Ask @Ada today</summary></details>");
        assertThat(RichTexts.toPlainText(text)).isEqualTo("Ask @Ada today\n");
        text.apply(List.of(new Retain(3), new Insert("\uFFFC", attributes("{'$embed':'emoji','$.name':'oak'}"))));
        RichTexts.setMarkdown(text, "Ask @Ada today");
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("Ask @Ada today\n");
    }

    @Test
    void aMovedParagraphKeepsItsMention() {
        RichTexts.setHtml(text, "<p>Ask " + MENTION + "</p><p>one</p><p>two</p>");
        RichTexts.setMarkdown(text, "one\n\ntwo\n\nAsk @Ada");
        assertThat(RichTexts.toHtml(text)).isEqualTo("<p>one</p>\n<p>two</p>\n<p>Ask " + MENTION + "</p>\n");
    }

    @Test
    void bothFormatsSpareUnknownContent() {
        append("\uFFFC", "{'$block':'callout','$.tone':'warm','$in':[{'type':'details'}]}");
        append("old ", "{'tint':'red'}");
        append("\uFFFC", "{'$embed':'formula'}");
        append("map", "{'link':{'href':'/a','target':'_top'}}");
        append("\n", "{}");
        append("\uFFFC", "{'$block':'video','$in':[{'type':'details'}]}");
        append("\n", "{}");
        RichTexts.setMarkdown(text, "> new [map](/a)");
        RichTexts.setHtml(text, RichTexts.toHtml(text).replace("\"/a", "\"/b") + "<p>end</p>");
        String moved = "[[{'type':'details'}],[{'type':'details'},{'type':'blockquote'}]]";
        List<TextEdit> expected = List.of(
                new Insert("\uFFFC",
                        attributes(
                                "{'$block':'callout','$.tone':'warm','$in':[{'type':'details'},{'type':'blockquote'}],"
                                        + "'$in.$':" + moved + ",'$in.path':" + moved + "}")),
                new Insert("new ", attributes("{'tint':'red'}")),
                new Insert("\uFFFC", attributes("{'$embed':'formula'}")),
                new Insert("map", attributes("{'link':{'href':'/b','target':'_top'}}")), new Insert("\n"),
                new Insert("\uFFFC", attributes("{'$block':'paragraph','$in':[{'type':'details'}]}")),
                new Insert("end\n"),
                new Insert("\uFFFC", attributes("{'$block':'video','$in':[{'type':'details'}]}")), new Insert("\n"));
        assertThat(text.contents()).isEqualTo(expected);
    }

    @Test
    void undoRevertsOnlyTheOwnStyle() {
        String html = "<p><span style='%s'>tent</span></p>";
        for (int order = 0; order < 4; order++) {
            Replicas both = Replicas.of(kind);
            CollaborativeText own = order % 2 == 0 ? both.backend() : both.user();
            CollaborativeText other = order % 2 == 0 ? both.user() : both.backend();
            boolean concurrent = order < 2;
            RichTexts.setHtml(own, "<p>tent</p>");
            both.exchange();
            TextUndo undo = own.undoManager(Collections.singleton(null));
            RichTexts.setHtml(own, html.formatted("color: red"));
            if (!concurrent) {
                both.exchange();
            }
            RichTexts.setHtml(other, html.formatted(concurrent ? "font-size: 9px" : "color: red; font-size: 9px"));
            both.exchange();

            assertThat(undo.undo()).isTrue();
            both.exchange();
            assertThat(RichTexts.toHtml(other)).contains("9px").doesNotContain("red");
            assertThat(undo.redo()).isTrue();
            both.exchange();
            assertThat(RichTexts.toHtml(other)).contains("9px", "red");
        }
    }

    @Test
    void anUnknownBlockBetweenJoinedParagraphsFollowsThem() {
        append("call the\n", "{}");
        append("\uFFFC", "{'$block':'video'}");
        append("\nferry office\n", "{}");
        RichTexts.setMarkdown(text, "call the ferry office");
        assertThat(text.contents()).containsExactly(new Insert("call the ferry office\n"),
                new Insert("\uFFFC", attributes("{'$block':'video'}")), new Insert("\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<ul><li><p>ferry</p></li></ul>", "<table><tr><td><p>ferry</p></td></tr></table>"})
    void aBlockInUnknownDetailsCanEnterOtherContainers(String html) {
        append("\uFFFC", "{'$block':'paragraph','$in':[{'type':'blockquote'},{'type':'details'}]}");
        append("ferry\n", "{}");
        RichTexts.setHtml(text, html);
        assertThat(RichTexts.toHtml(text)).isEqualToIgnoringNewLines(html);
        assertThat(text.contents().getFirst()).asString().contains("details");
    }

    @Test
    void anItemOutlivesItsOnlyInlineImage() {
        append("\uFFFC", "{'$block':'paragraph','$in':[{'type':'bulletList'},{'type':'listItem'}]}");
        append("\uFFFC", "{'$embed':'image','$.src':'/a.png'}");
        RichTexts.setHtml(text, "<ul><li></li></ul>");
        assertThat(RichTexts.toHtml(text)).isEqualTo("<ul><li><p></p></li></ul>\n");
    }

    @Test
    void plainTextGetsMarkersOnlyWhereItNeedsThem() {
        append("one \r\ntwo\nsix", "{}");
        RichTexts.setMarkdown(text, "one\n\n# two\n\nten");
        assertThat(Replicas.characters(text)).isEqualTo("one \r\n\uFFFCtwo\nten\n");
    }

    @Test
    void surrogatePairsAndScriptsWithoutSpacesAreComparedByCharacter() {
        start("🌳森の木");
        List<TextEdit> edits = Replicas.record(text);
        RichTexts.setMarkdown(text, "🌲森の鳥");
        assertThat(edits).containsExactly(new Retain(1), new Insert("🌲"), new Delete(2), new Retain(2),
                new Insert("鳥"),
                new Delete(1));
    }
}
