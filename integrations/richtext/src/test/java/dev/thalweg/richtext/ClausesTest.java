package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports and revisions of a text with clauses, references and notes. */
class ClausesTest {
    private static final Author ADA = new Author("ada", "Ada");
    private static final String PLAIN = """
            1. Rent
            1.1 Rent is due monthly, despite 1.2(a).[1]
            1.2 The tenant pays for
            (a) water and heating
            2. Term
            [1] Agreed by phone.""";

    private final SharedString string = Replicas.strings().backend();
    private final CollaborativeText text = string.collaborative();

    private static TextEdit clause(String id, int level) throws ProtocolException {
        return new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH.with(Clause.ID, JsonValue.of(id))
                .with(Clause.NUMBER, JsonValue.parse("""
                        {"list": "l", "level": %d, "formats": [{"text": "%%1."}, {"text": "%%1.%%2"},
                            {"text": "(%%3)", "style": "lowerLetter"}, {"text": "(%%4)", "style": "lowerRoman"}]}
                        """.formatted(level))));
    }

    private static TextEdit embed(String type, String key, String id) {
        return new TextEdit.Insert(Schema.MARKER,
                JsonObject.of(Schema.EMBED, JsonValue.of(type), key, JsonValue.of(id)));
    }

    private static TextEdit words(String words) {
        return new TextEdit.Insert(words);
    }

    @BeforeEach
    void write() throws ProtocolException {
        text.apply(List.of(clause("a", 0), words("Rent\n"), clause("b", 1), words("Rent is due monthly, despite "),
                embed(ComputedLabels.REFERENCE, ComputedLabels.TARGET, "d"), words("."),
                embed(ComputedLabels.NOTE, ComputedLabels.ID, "n"), words("\n"), clause("c", 1),
                words("The tenant pays for\n"), clause("d", 2), words("water and heating\n"), clause("e", 0),
                words("Term\n"),
                new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH.with(ComputedLabels.NOTE_ID, JsonValue.of("n"))),
                words("Agreed by phone.\n")));
    }

    private void revise(CollaborativeText view, UnaryOperator<String> change) {
        RichTexts.setMarkdown(view, change.apply(RichTexts.toMarkdown(view)));
        assertThat(Replicas.characters(text)).doesNotContainPattern("[\\d(\\[]");
    }

    @Test
    void exportsShowTheLabels() {
        assertThat(RichTexts.toPlainText(text)).isEqualTo(PLAIN);
        String embeds = "<span data-type=\"thalweg-reference\" data-target=\"d\">1.2(a)</span>."
                + "<span data-type=\"thalweg-note\" data-id=\"n\"><sup>1</sup></span>";
        assertThat(RichTexts.toMarkdown(text)).contains("1\\. Rent\n", "1.1 Rent is due monthly, despite " + embeds,
                "\\[1\\] Agreed");
        assertThat(RichTexts.toHtml(text)).contains("<p><span data-type=\"thalweg-label\">1.</span> Rent</p>", embeds);
        assertThat(RichTexts.read(text).content().get(1).toJson().toJson()).contains("\"thalwegLabel\":\"1.1\"",
                "\"label\":\"1.2(a)\"");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void changedWordsAreTheOnlyEdits(int index) {
        RichTextFormat format = List.of(RichTextFormat.HTML, RichTextFormat.MARKDOWN, RichTextFormat.JSON).get(index);
        List<TextEdit> edits = Replicas.record(text);
        format.set(text, format.export(text).replace("monthly", "weekly").replace("Agreed", "Settled"));
        assertThat(RichTexts.toPlainText(text))
                .isEqualTo(PLAIN.replace("monthly", "weekly").replace("Agreed", "Settled"));
        assertThat(edits).filteredOn(TextEdit.Insert.class::isInstance)
                .containsExactly(words("weekly"), words("Settled"));
        assertThat(edits).noneMatch(edit -> edit instanceof TextEdit.Retain kept && kept.attributes().size() > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.2", "1.3"})
    void aSuggestedClauseRenumbersOnceItIsAcceptedWhetherOrNotItsAuthorRenumbered(String next) {
        revise(Suggestions.by(ADA, string),
                markdown -> markdown.replace("1.2 The", "1.2 A deposit is due.\n\n" + next + " The"));
        assertThat(Suggestions.list(string)).singleElement().extracting(Suggestion::inserted)
                .isEqualTo("A deposit is due.\n");
        assertThat(RichTexts.toPlainText(text)).isEqualTo(PLAIN);
        assertThat(RichTexts.toPlainText(Suggestions.accepted(string)))
                .isEqualTo(PLAIN.replace("1.2", "1.3").replace("1.3 The", "1.2 A deposit is due.\n1.3 The"));
        assertThat(Suggestions.toHtml(string)).contains(">1.3</span> The", ">1.3(a)<");

        Suggestions.decline(string, Suggestions.list(string).getFirst().id());
        assertThat(RichTexts.toPlainText(Suggestions.accepted(string))).isEqualTo(PLAIN);
    }

    @Test
    void newLabelsChooseTheirLevelsAndEachClauseHasAnId() {
        revise(text, markdown -> markdown.replace("heating\n", "heating\n\n(i) in winter\n\n(b) power\n"));
        assertThat(RichTexts.toPlainText(text)).contains("heating\n(i) in winter\n(b) power\n2. Term");
        List<RichTextNode> clauses = RichTexts.read(text).content().subList(0, 7);
        assertThat(clauses).extracting(node -> node.attributes().get("thalwegId")).doesNotContainNull()
                .doesNotHaveDuplicates();
    }

    @Test
    void aNumberThatBeginsASentenceStaysText() {
        RichTexts.setMarkdown(text, RichTexts.toMarkdown(text).replace("2\\. Term", "1.5 million is due.\n\n2. Term"));
        assertThat(Replicas.characters(text)).contains("1.5 million").doesNotContain("2.");
        assertThat(RichTexts.toPlainText(text)).isEqualTo(PLAIN.replace("2. Term", "1.5 million is due.\n2. Term"));
    }

    @Test
    void aMovedClauseKeepsItsReferences() {
        revise(text, markdown -> markdown.replace("(a) water and heating\n\n", "").replace("Term\n",
                "Term\n\n(a) water and heating\n"));
        assertThat(RichTexts.toPlainText(text)).contains("despite 2(a).", "2. Term\n(a) water");
    }

    @Test
    void aDeletedClauseTakesItsNoteAlongAndLeavesReferencesDangling() {
        revise(text, markdown -> markdown.replace("(a) water and heating\n\n", ""));
        assertThat(RichTexts.toPlainText(text)).contains("despite [?].");
        revise(Suggestions.by(ADA, string), markdown -> markdown.replaceFirst("1\\.1 Rent.*\n", ""));
        assertThat(RichTexts.toPlainText(Suggestions.accepted(string)))
                .isEqualTo("1. Rent\n1.1 The tenant pays for\n2. Term");
        assertThat(Suggestions.toHtml(string)).contains(">1.1</span> <del", ">1.1</span> The tenant");
    }

    @Test
    void aRevisionOfAnEarlierExportKeepsTheNumbersThatHaveChangedSince() throws ProtocolException {
        String original = RichTexts.toMarkdown(text);
        text.apply(List.of(clause("z", 0), words("Parties\n")));
        RichTexts.setMarkdown(text, original, original.replace("Rent is", "It is").replace("Term", "Duration"));
        assertThat(RichTexts.toPlainText(text)).startsWith("1. Parties\n2. Rent\n2.1 It is due monthly, despite 2.2(a)")
                .contains("\n3. Duration\n");
    }

    @Test
    void anotherTextGetsLabelsAsWordsFromHtmlAndLiveFromJson() {
        CollaborativeText html = Replicas.newText();
        RichTexts.setHtml(html, RichTexts.toHtml(text));
        assertThat(Replicas.characters(html).replace(Schema.MARKER, "")).isEqualTo(PLAIN + "\n");
        CollaborativeText json = Replicas.newText();
        RichTextFormat.JSON.set(json, RichTextFormat.JSON.export(text));
        assertThat(json.contents()).isEqualTo(text.contents());
    }
}
