package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the reader of rich text in Java with that of the ProseMirror binding. */
@Tag("interop")
@Tag("deep")
class RichTextReadersIT {
    /* The first has random contents, valid or not. The second is the random test of three editors. */
    @ParameterizedTest
    @CsvSource({"contents, 400", "random, 200"})
    void bothReadRandomTextsAsTheSameTree(String test, int count) throws IOException, ProtocolException {
        List<String> cases = EditorPages.runInNode(test).stream().filter(line -> line.startsWith("{")).toList();
        assertThat(cases).hasSizeGreaterThanOrEqualTo(count);
        for (String line : cases) {
            JsonObject example = (JsonObject) JsonValue.parse(line);
            List<TextEdit> stored = new ArrayList<>();
            for (JsonValue value : example.array("stored").values()) {
                JsonObject insertion = (JsonObject) value;
                stored.add(new TextEdit.Insert(insertion.string("insert"),
                        insertion.has("attributes") ? insertion.object("attributes") : JsonObject.EMPTY));
            }
            CollaborativeText text = new RichText(new TextHistory(new TextDocument("ada"))).collaborative();
            text.apply(stored);
            assertThat(RichTexts.read(text).toJson()).as("seed %s: %s", example.get("seed"), example.get("stored"))
                    .isEqualTo(example.object("doc"));
        }
    }
}
