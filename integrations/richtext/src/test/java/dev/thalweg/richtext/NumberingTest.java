package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The labels of clauses, references and notes, with the fixtures that JavaScript shares. */
class NumberingTest {
    static List<Named<JsonObject>> fixtures() throws IOException, ProtocolException {
        return ReadingTest.read("/numbering.json");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void labelsAreAsSpecifiedAndSettingAnExportWritesNothing(JsonObject fixture) throws ProtocolException {
        CollaborativeText text = Replicas.strings().backend().collaborative();
        text.apply(ReadingTest.contents(fixture.array("stored")));
        String characters = Replicas.characters(text);
        ComputedLabels labels = ComputedLabels.withSuggestions(text.contents());
        assertThat(new JsonArray(IntStream.range(0, characters.length()).filter(at -> characters.charAt(at) == '\uFFFC')
                .mapToObj(at -> JsonValue.of(labels.at(at))).toList())).isEqualTo(fixture.array("labels"));

        List<TextEdit> edits = Replicas.record(text);
        for (RichTextFormat format : List.of(RichTextFormat.HTML, RichTextFormat.MARKDOWN, RichTextFormat.JSON)) {
            assertThat(format.set(text, format.export(text))).isEmpty();
        }
        assertThat(edits).isEmpty();
    }
}
