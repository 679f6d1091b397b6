package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Words stay in their row and column, whatever another user does to the table meanwhile. */
class CellsTest {
    private static void set(CollaborativeText text, String... rows) {
        RichTexts.setHtml(text, Stream.of(rows).map(row -> "<tr><td>" + row.replace("|", "<td>"))
                .collect(Collectors.joining("", "<table>", "</table><p>End</p>")));
    }

    private static void assertRows(CollaborativeText text, String... rows) {
        CollaborativeText expected = Replicas.newText();
        set(expected, rows);
        assertThat(RichTexts.toHtml(text)).isEqualTo(RichTexts.toHtml(expected));
        List<TextEdit> edits = Replicas.record(text);
        set(text, rows);
        assertThat(edits).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void wordsOfADeletedRowKeepTheirColumns(Replicas.Kind kind) {
        Replicas texts = Replicas.of(kind);
        set(texts.user(), "Tea|1|30", "Pie||");
        texts.exchange();
        set(texts.user(), "Tea|1|30");
        set(texts.backend(), "Tea|1|30", "Pie|12|500");
        texts.exchange();
        assertRows(texts.user(), "Tea|1|30", "|12|500");
        set(texts.user(), "Tea|1|30", "Oil|2|9", "Pie||500 net");
        assertRows(texts.user(), "Tea|1|30", "Oil|2|9", "Pie||500 net");
    }

    @ParameterizedTest
    @EnumSource
    void aNewRowAndANewColumnGiveOneTableThatBothCanRevise(Replicas.Kind kind) {
        for (boolean swapped : List.of(false, true)) {
            Replicas texts = Replicas.of(kind);
            set(texts.user(), "Tea|1", "Pie|2");
            texts.exchange();
            set(swapped ? texts.user() : texts.backend(), "Tea|1", "Oil|5", "Pie|2");
            set(swapped ? texts.backend() : texts.user(), "Tea|1|30", "Pie|2|70");
            texts.exchange();
            assertRows(texts.user(), "Tea|1|30", "Oil|5|", "Pie|2|70");
            List<TextEdit> edits = Replicas.record(texts.user());
            set(texts.user(), "Tea|1|30 net", "Oil|5|9", "Pie|2|70");
            assertThat(edits).noneMatch(TextEdit.Delete.class::isInstance);
            set(texts.user(), "Tea|1|30 net", "Jam|3|4", "Oil|5|9", "Pie|2|70");
            assertRows(texts.user(), "Tea|1|30 net", "Jam|3|4", "Oil|5|9", "Pie|2|70");
        }
    }
}
