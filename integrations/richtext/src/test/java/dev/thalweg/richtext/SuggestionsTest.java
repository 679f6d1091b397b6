package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.CollaborativeText.Affinity;
import dev.thalweg.text.TextEdit;
import java.util.List;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that suggest, and programs that edit a text with pending suggestions. */
class SuggestionsTest {
    private static final Author ADA = new Author("ada", "Ada");
    private static final Author BOB = new Author("bob", "Bob");

    private final SharedString string = Replicas.strings().backend();
    private final CollaborativeText text = string.collaborative();

    private void suggest(Author author, String markdown) {
        RichTexts.setMarkdown(Suggestions.by(author, string), markdown);
    }

    /* Each suggestion as its deleted and inserted text, followed by the attributes that it changes. */
    private String pending() {
        return String.join(" ; ", Suggestions.list(string).stream()
                .map(each -> each.deleted() + ">" + each.inserted() + String.join(",", each.formatted())).toList())
                .replace("\n", "¶");
    }

    private List<String> ids() {
        return Suggestions.list(string).stream().map(Suggestion::id).toList();
    }

    private String acceptAll() {
        assertThat(Suggestions.accept(string, ids())).isPositive();
        return RichTexts.toMarkdown(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <p>one oak and one elm</p> | <p>two oak and one fir</p> | one>two ; elm>fir
            <p>the old oak is here</p> | <p>the young elm is here</p> | old oak>young elm
            <p>Pay 1,000 by 2026-03-01.</p> | <p>Pay 2,500 by 2027-03-15.</p> | 1,000>2,500 ; 2026-03-01>2027-03-15
            <p>Pay 1 000 000 now</p> | <p>Pay 2 000 500 now</p> | 1 000 000>2 000 500
            <p>at a.example.org today</p> | <p>at b.example.com today</p> | a.example.org>b.example.com
            <p>東の森と西の湖</p> | <p>北の森と南の湖</p> | 東>北 ; 西>南
            <p>an oak</p> | <p>an <b>oak</b></p> | >bold
            <p>oak</p><p>elm</p> | <h2>oak</h2><p>elm</p><p>fir</p> | >$.level,$block ; >fir¶
            <p>oak</p><p>elm</p><p>fir</p> | <ul><li>oak<li>elm<li>fir</ul> | >$in
            <p>oak</p><p>elm</p><p>fir</p> | <ul><li>oak</ul><p>elm</p><ol><li>fir</ol> | >$in ; >$in
            <table><tr><td>oak<tr><td>elm</table> | <table><tr><td>oak<td>1<tr><td>elm<td>2</table> | >1¶2¶
            <table><tr><td>oak<td>1<tr><td>elm<td>2</table> | <table><tr><td>oak<tr><td>elm</table> | 1¶2¶>
            """)
    void eachChangedStretchIsOneSuggestion(String original, String revised, String expected) {
        RichTexts.setHtml(text, original);
        RichTexts.setHtml(Suggestions.by(ADA, string), revised);
        assertThat(pending()).isEqualTo(expected);
        assertThat(Suggestions.list(string)).extracting(Suggestion::author).containsOnly(ADA);
    }

    @Test
    void aWordWithAPendingInsertionIsReplacedCompletely() {
        RichTexts.setMarkdown(text, "the color red");
        Suggestions.by(BOB, string).apply(List.of(new TextEdit.Retain(9), new TextEdit.Insert("u")));
        suggest(ADA, "the shade red");
        assertThat(pending()).isEqualTo("color>shade ; >u");
        assertThat(Suggestions.accept(string, ids().getFirst())).isOne();
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("the shade red\n");
        assertThat(pending()).isEqualTo(">u");
    }

    @Test
    void aRepeatedRevisionAddsNothing() {
        RichTexts.setMarkdown(text, "an oak by the lake");
        String revised = "an elm by the **lake**\n\nBring tea.\n\nAnd more.\n";
        suggest(ADA, revised);
        List<TextEdit> edits = Replicas.record(text);
        CollaborativeText view = Suggestions.by(ADA, string);
        RichTexts.setMarkdown(view, revised);
        assertThat(edits).isEmpty();
        assertThat(RichTexts.toMarkdown(view)).isEqualTo(revised);
    }

    @Test
    void anotherRevisionOfTheSameWordsReplacesOnlyThatSuggestionOfItsAuthor() {
        RichTexts.setMarkdown(text, "an oak by the lake");
        suggest(BOB, "an ash by the lake");
        suggest(ADA, "an elm by the river");
        suggest(ADA, "an alder by the lake");
        assertThat(pending().split(" ; ")).containsExactlyInAnyOrder("oak>ash", "oak>alder", "lake>river");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Go.¶Bring lunch.              | Go.¶Bring lunch.¶Bring boots.  | Go.¶Bring lunch.¶Bring boots.
            Go.¶Bring lunch.¶Bring boots. | Go.¶Bring boots.               | Go.¶Bring boots.
            Go.¶Bring lunch.              | Go.¶Bring a cold **lunch**.    | Go.¶Bring a cold **lunch**.
            Go.¶Bring lunch.              | Go!¶Bring lunch.               | Go!¶Bring lunch.
            Go early.                     | Go very early.                 | Go very early.
            Go.¶![](/a.png)               | Go.¶![](/a.png)¶![](/b.png)    | Go.¶![](/a.png)¶![](/b.png)
            Go.¶![](/a.png)               | Go.¶![](/b.png)                | Go.¶![](/a.png)¶![](/b.png)
            Go.¶Bring lunch.              | Go.¶Bring boots.               | Go.¶Bring lunch.¶Bring boots.
            """)
    void anotherRevisionNeitherDoublesNorDropsWhatItsAuthorHasInserted(String first, String second, String accepted) {
        RichTexts.setMarkdown(text, "Go.");
        suggest(ADA, first.replace("¶", "\n\n"));
        suggest(ADA, second.replace("¶", "\n\n"));
        assertThat(acceptAll().strip().replace("\n\n", "¶")).isEqualTo(accepted);
    }

    @Test
    void aFormatThatAnotherAuthorHasSuggestedToChangeIsReplaced() {
        RichTexts.setMarkdown(text, "the [map](/a)");
        suggest(BOB, "the [map](/b)");
        List<String> bobs = ids();
        suggest(ADA, "the [map](/c)");
        assertThat(pending().split(" ; ")).containsExactlyInAnyOrder(">link", "map>map");
        assertThat(Suggestions.decline(string, bobs)).isOne();
        assertThat(acceptAll()).isEqualTo("the [map](/c)\n");
    }

    @Test
    void aDirectEditKeepsTheSuggestionsThatItNeedNotTouch() {
        RichTexts.setMarkdown(text, "an oak by the lake in May");
        suggest(ADA, "an elm by the **lake** in *May* too");
        RichTexts.setMarkdown(text, "an oak near the *lake* in *May*");
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("an oak near the *lake* in *May*\n");
        assertThat(pending()).isEqualTo("oak>elm ; >bold ; > too");
    }

    @Test
    void appendedMarkdownIsOneSuggestionWithoutTracesOfItsChunks() {
        RichTexts.setMarkdown(text, "oak");
        MarkdownAppender appender = RichTexts.append(Suggestions.by(ADA, string));
        List.of("- **el", "m**\n- f", "ir").forEach(appender::write);
        assertThat(appender.finish()).isEmpty();
        assertThat(pending()).isEqualTo(">elm¶fir¶");
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("oak\n");
        assertThat(acceptAll()).isEqualTo("oak\n\n- **elm**\n- fir\n");
    }

    @Test
    void anAppendedQuoteStaysApartFromOneThatAnotherAuthorSuggestsChanging() {
        RichTexts.setMarkdown(text, "> oak");
        suggest(BOB, "oak");
        List<String> others = Suggestions.list(string).stream().map(Suggestion::id).toList();
        MarkdownAppender appender = RichTexts.append(Suggestions.by(ADA, string), 0);
        appender.write("> elm");
        assertThat(appender.finish()).isEmpty();
        assertThat(Suggestions.decline(string, others)).isEqualTo(1);
        assertThat(acceptAll()).isEqualTo("> elm\n\n> oak\n");
    }

    @Test
    void anAppenderOnlySuggestsChangesOfWhatWasAcceptedMeanwhile() {
        RichTexts.setMarkdown(text, "oak");
        MarkdownAppender appender = RichTexts.append(Suggestions.by(ADA, string));
        appender.write("**el");
        String accepted = acceptAll();
        appender.write("m** and");
        appender.write(" fir");
        assertThat(appender.finish()).isEmpty();
        assertThat(RichTexts.toMarkdown(text)).isEqualTo(accepted);
        assertThat(acceptAll()).isEqualTo("oak\n\n**elm** and fir\n");
    }

    @Test
    void aDirectAppenderIgnoresASuggestedSplitAtItsEnd() {
        MarkdownAppender appender = RichTexts.append(text);
        appender.write("oak");
        Suggestions.by(BOB, string).apply(List.of(new TextEdit.Retain(4), new TextEdit.Insert("\n"),
                new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH), new TextEdit.Insert("ash")));
        appender.write("\n\nelm");
        assertThat(appender.finish()).isEmpty();
        assertThat(RichTexts.toHtml(text)).isEqualTo("<p>oak</p>\n<p>elm</p>\n");
        assertThat(acceptAll()).isEqualTo("oak\n\nash\n\nelm\n");
    }

    @Test
    void htmlShowsSuggestionsWithTheirIdsAndEscapedAuthors() {
        RichTexts.setMarkdown(text, "an oak by the lake here");
        suggest(new Author("a\"1", "<Ada>"), "an elm by the **lake** here\n\nfir");
        String html = Suggestions.toHtml(string);
        assertThat(html.replaceAll(" (data-author|data-suggestion|title|datetime)=\"[^\"]*\"", "")).isEqualTo("""
                <p>an <del>oak</del><ins>elm</ins> by the <strong><span data-change="formatted">lake</span></strong> here</p>
                <p data-change="inserted"><ins>fir</ins></p>
                """);
        assertThat(Jsoup.parse(html).select("[title=<Ada>]").eachAttr("data-suggestion").stream().distinct())
                .containsExactlyElementsOf(ids());
    }

    @Test
    void aViewHasThePositionsOfTheBase() {
        RichTexts.setMarkdown(text, "oak elm");
        suggest(BOB, "oak and elm");
        CollaborativeText view = Suggestions.by(ADA, string);
        assertThat(view.length()).isEqualTo(9);
        assertThat(view.contents(3, 6)).containsExactly(new TextEdit.Insert("k e"));
        JsonValue cursor = view.cursor(6, Affinity.BEFORE);
        text.apply(List.of(new TextEdit.Retain(1), new TextEdit.Insert("an ")));
        assertThat(view.position(cursor)).hasValue(9);
        assertThat(text.position(cursor)).hasValue(13);
    }

    @Test
    void invalidEditsChangeNothing() {
        RichTexts.setMarkdown(text, "oak 🌳");
        List<TextEdit> edits = Replicas.record(text);
        CollaborativeText view = Suggestions.by(ADA, string);
        assertThatIllegalArgumentException().isThrownBy(() -> Suggestions.by(new Author("", "Ada"), string));
        assertThatIllegalArgumentException().isThrownBy(() -> view.apply(List.of(new TextEdit.Delete(9))))
                .withMessageContaining("from 0 to 8, was 9");
        assertThatIllegalArgumentException().isThrownBy(() -> view.apply(List.of(new TextEdit.Delete(6))))
                .withMessageContaining("surrogate");
        assertThatIllegalArgumentException().isThrownBy(() -> view.apply(
                List.of(new TextEdit.Retain(2, JsonObject.of("$decided", JsonValue.of("s1"))))))
                .withMessageContaining("$decided");
        assertThat(edits).isEmpty();
    }

    @Test
    void anImportCannotContainSuggestions() {
        assertThat(RichTextFormat.JSON.set(text, """
                {"type": "doc", "content": [{"type": "paragraph", "content": [{"type": "text", "text": "oak",
                  "marks": [{"type": "$insertion", "attrs": {"id": "s1", "author": "bob"}}]}]}]}""")).hasSize(1);
        assertThat(Suggestions.list(string)).isEmpty();
        assertThat(RichTexts.toPlainText(text)).isEqualTo("oak");
    }
}
