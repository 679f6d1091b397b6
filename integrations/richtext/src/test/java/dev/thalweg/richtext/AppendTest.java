package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Markdown that arrives in chunks. */
class AppendTest {
    private final CollaborativeText text = Replicas.newText();

    private static void spell(MarkdownAppender appender, String markdown) {
        markdown.chars().forEach(unit -> appender.write(String.valueOf((char) unit)));
    }

    private static String appended(String before, String word, String markdown) {
        CollaborativeText own = Replicas.newText();
        RichTexts.setMarkdown(own, before);
        MarkdownAppender appender = RichTexts.append(own, Replicas.characters(own).indexOf(word));
        spell(appender, markdown);
        assertThat(appender.finish()).isEmpty();
        return RichTexts.toHtml(own).replace("\n", "");
    }

    @ParameterizedTest
    @EnumSource
    void typingAtTheEndStaysAtTheEnd(Replicas.Kind kind) {
        Replicas replicas = Replicas.of(kind);
        MarkdownAppender appender = RichTexts.append(replicas.backend());
        appender.write("Low **wa");
        replicas.exchange();
        replicas.type("wa", " (sure?)");
        replicas.exchange();
        appender.write("ter** at noon");
        replicas.type("Low", "est");
        replicas.exchange();
        assertThat(RichTexts.toMarkdown(replicas.user())).isEqualTo("Lowest **water** at noon (sure?)\n");
    }

    @ParameterizedTest
    @EnumSource
    void aParagraphThatAUserBeginsAtTheEndStaysBelow(Replicas.Kind kind) {
        Replicas replicas = Replicas.of(kind);
        MarkdownAppender appender = RichTexts.append(replicas.backend());
        appender.write("Tides");
        replicas.exchange();
        replicas.user().apply(List.of(new TextEdit.Retain("Tides".length() + 1), new TextEdit.Insert("\n"),
                new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH), new TextEdit.Insert("Mine")));
        replicas.exchange();
        spell(appender, " today\n\n- ebb\n- flood");
        replicas.exchange();
        assertThat(RichTexts.toMarkdown(replicas.user())).isEqualTo("Tides today\n\n- ebb\n- flood\n\nMine\n");
    }

    @ParameterizedTest
    @EnumSource
    void deletionsAndFormattingOfUsersStay(Replicas.Kind kind) {
        Replicas replicas = Replicas.of(kind);
        MarkdownAppender appender = RichTexts.append(replicas.backend());
        appender.write("*very high sea");
        replicas.exchange();
        replicas.user().apply(List.of(new TextEdit.Retain(2), new TextEdit.Delete("very ".length()),
                new TextEdit.Retain("high".length(), JsonObject.of("underline", Attributes.TRUE))));
        replicas.exchange();
        appender.write("*");
        appender.finish();
        replicas.exchange();
        assertThat(RichTexts.toHtml(replicas.user())).isEqualTo("<p><em><u>high</u> sea</em></p>\n");
    }

    @Test
    void continuesAfterEverythingWasDeleted() {
        MarkdownAppender appender = RichTexts.append(text);
        appender.write("One\n\nTwo");
        text.apply(List.of(new TextEdit.Delete(text.length())));
        appender.write("\n\n# Three");
        appender.finish();
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("# Three\n");
    }

    @Test
    void beginsAfterTheContainerAtThePositionAndJoinsNoOther() {
        assertThat(appended("Quay\n\nPier", "uay", "Buoy")).isEqualTo("<p>Quay</p><p>Buoy</p><p>Pier</p>");
        assertThat(appended("Quay", Schema.MARKER, "Buoy")).isEqualTo("<p>Buoy</p><p>Quay</p>");
        assertThat(appended("> Quay\n>\n> Pier", "uay", "> Buoy"))
                .isEqualTo("<blockquote><p>Quay</p><p>Pier</p></blockquote><blockquote><p>Buoy</p></blockquote>");
        assertThat(appended("Quay\n\n> Pier", "uay", "> Buoy"))
                .isEqualTo("<p>Quay</p><blockquote><p>Buoy</p></blockquote><blockquote><p>Pier</p></blockquote>");
    }

    @Test
    void linesOfPlainTextStayOutsideOfAnAddedList() {
        text.apply(List.of(new TextEdit.Insert("Quay\nPier")));
        RichTexts.append(text, 2).write("- buoy");
        RichTexts.append(text).write("Dock");
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("Quay\n\n- buoy\n\nPier\n\nDock\n");
        assertThat(Replicas.characters(text)).contains("Pier\n");
    }

    @Test
    void whatIsTypedAtThePositionBeforeTheFirstChunkComesFirst() {
        MarkdownAppender appender = RichTexts.append(text);
        RichTexts.setMarkdown(text, "- question");
        appender.write("- answer");
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("- question\n\n+ answer\n");
    }

    @Test
    void withoutContentNothingIsWritten() {
        text.apply(List.of(new TextEdit.Insert("Quay")));
        List<TextEdit> edits = Replicas.record(text);
        MarkdownAppender appender = RichTexts.append(text);
        spell(appender, " \r\n\n");
        assertThat(appender.finish()).isEmpty();
        assertThat(edits).isEmpty();
    }

    @Test
    void finishCompletesLinksAndReports() {
        MarkdownAppender appender = RichTexts.append(text);
        spell(appender, "See [charts][1].\n\nOr [this](javascript:x).\n\nEnd\n\n[1]: /charts\n");
        text.apply(
                List.of(new TextEdit.Retain(Replicas.characters(text).indexOf("charts")), new TextEdit.Insert("sea ")));
        assertThat(appender.finish()).containsExactly(new Omission("link", "javascript:x"));
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("See sea [charts](/charts).\n\nOr this.\n\nEnd\n");
        assertThatIllegalStateException().isThrownBy(() -> appender.write("x")).withMessageContaining("finish()");
    }

    @Test
    void aChunkThatExceedsALimitIsLeftOut() {
        assertThatIllegalArgumentException().isThrownBy(() -> RichTexts.append(text, 1))
                .withMessage("position must be from 0 to 0, was 1");
        MarkdownAppender appender = RichTexts.append(text);
        appender.write("Calm\n\n");
        assertThatIllegalArgumentException().isThrownBy(() -> appender.write("x".repeat(999_995)))
                .withMessageContaining("1000001 characters, and the limit is 1000000");
        assertThatIllegalArgumentException().isThrownBy(() -> appender.write(">".repeat(65) + " deep"))
                .withMessageContaining("the limit is 64");
        appender.write("Storm");
        appender.finish();
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("Calm\n\nStorm\n");
    }

    @Test
    void aListenerMayEditTheTextOrThrow() {
        text.subscribe(change -> {
            if (change.origin() != null && !Replicas.characters(text).contains("!")) {
                text.apply(List.of(new TextEdit.Retain(1), new TextEdit.Insert("!")));
                throw new IllegalStateException("the listener has failed");
            }
        });
        MarkdownAppender appender = RichTexts.append(text);
        assertThatIllegalStateException().isThrownBy(() -> appender.write("Gale `wa"));
        appender.write("rning`");
        assertThat(RichTexts.toPlainText(text)).isEqualTo("!Gale warning");
    }

    @Test
    void followsOtherEditsOfTheSameTransactionAndTheirRollback() {
        try (var service = ThalwegClient.inMemory()) {
            var log = service.client("backend")
                    .open("log", DocumentType.of(parts -> parts.object("text", SharedString.TYPE)))
                    .join();
            MarkdownAppender appender = log.read(string -> RichTexts.append(string.collaborative()));
            log.edit(string -> appender.write("Wind *"));
            log.edit(string -> {
                string.insertText(0, "Monday\n");
                appender.write("west*.");
            });
            assertThatIllegalStateException().isThrownBy(() -> log.edit(string -> {
                appender.write(" Fog.");
                throw new IllegalStateException("taken back");
            }));
            log.edit(string -> appender.write(" Rain."));
            log.edit(string -> appender.finish());
            String markdown = log.read(string -> RichTexts.toMarkdown(string.collaborative()));
            assertThat(markdown).isEqualTo("Monday\n\nWind *west*. Rain.\n");
        }
    }

    /** The first part is written once, and the second one repeatedly. */
    @ParameterizedTest
    @ValueSource(strings = {"/A *short* paragraph.\n\n", "/- item\n", "/7. item\n   - inner\n\n", "/- [x] task\n",
        "| a | b |\n|---|--:|\n/| 1 | 2 |\n", "```java\n/int a;\n\n", "/| a |\n|---|\n| 1 |\n\n> quote\n\n"})
    void parsesOnlyTheEnd(String parts) {
        List<String> both = List.of(parts.split("/", 2));
        StringBuilder source = new StringBuilder(both.getFirst());
        MarkdownTail tail = MarkdownTail.whole("id");
        for (int i = 0; i < 30; i++) {
            String open = source.append(both.getLast()).substring(tail.from());
            tail = tail.shortened(open, tail.render(open));
        }
        assertThat(tail.context().length() + source.length() - tail.from()).isLessThan(80);
    }
}
