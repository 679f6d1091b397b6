package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The fixtures that the reader in JavaScript shares. */
class ReadingTest {
    static List<Named<JsonObject>> fixtures() throws IOException, ProtocolException {
        return read("/reading.json");
    }

    static List<Named<JsonObject>> read(String resource) throws IOException, ProtocolException {
        List<Named<JsonObject>> fixtures = new ArrayList<>();
        try (InputStream file = ReadingTest.class.getResourceAsStream(resource)) {
            JsonValue all = JsonValue.parse(new String(file.readAllBytes(), StandardCharsets.UTF_8));
            for (JsonValue fixture : ((JsonArray) all).values()) {
                fixtures.add(Named.of(((JsonObject) fixture).string("name"), (JsonObject) fixture));
            }
        }
        return fixtures;
    }

    static List<TextEdit> contents(JsonArray insertions) throws ProtocolException {
        List<TextEdit> contents = new ArrayList<>();
        for (JsonValue value : insertions.values()) {
            JsonObject insertion = (JsonObject) value;
            contents.add(new TextEdit.Insert(insertion.string("insert"), Attributes.object(insertion, "attributes")));
        }
        return contents;
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void bothTextsAreReadAsSpecifiedAndSettingTheirExportWritesNothing(JsonObject fixture) throws ProtocolException {
        List<TextEdit> stored = contents(fixture.array("stored"));
        for (Replicas.Kind kind : Replicas.Kind.values()) {
            Replicas replicas = Replicas.of(kind);
            replicas.user().apply(stored);
            replicas.exchange();
            CollaborativeText text = replicas.backend();
            List<TextEdit> edits = Replicas.record(text);
            assertThat(withoutDefaults(RichTexts.read(text)).toJson()).isEqualTo(fixture.object("doc"));
            RichTexts.setHtml(text, RichTexts.toHtml(text));
            RichTexts.setMarkdown(text, RichTexts.toMarkdown(text));
            RichTextFormat.JSON.set(text, RichTextFormat.JSON.export(text));
            assertThat(edits).isEmpty();
        }
    }

    private static RichTextNode withoutDefaults(RichTextNode node) {
        return new RichTextNode(node.type(), Schema.STANDARD.attributes(node.type(), node.attributes(), ""),
                node.content().stream().map(ReadingTest::withoutDefaults).toList(), node.text(), node.marks());
    }

    @Test
    void nodesHaveDefaultAttributes() {
        CollaborativeText text = Replicas.newText();
        RichTexts.setMarkdown(text, "# Oak\n1. Elm");
        assertThat(RichTexts.read(text).content()).extracting(node -> node.attributes().toJson())
                .containsExactly("{\"level\":1}", "{\"start\":1}");
    }

    @Test
    void deepContainersAndSparseTablesHaveBoundedTrees() {
        JsonValue quote = JsonObject.of("type", JsonValue.of("blockquote"));
        CollaborativeText text = Replicas.newText();
        text.apply(List.of(new TextEdit.Insert(Schema.MARKER,
                Block.PARAGRAPH.with("$in", new JsonArray(Collections.nCopies(5_000, quote))))));
        assertThat(RichTexts.toHtml(text))
                .isEqualTo("<blockquote>".repeat(64) + "<p></p>" + "</blockquote>".repeat(64) + "\n");

        List<TextEdit> diagonal = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            JsonValue id = JsonValue.of("n" + i);
            diagonal.add(new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH.with("$in", JsonArray.of(
                    JsonObject.of("type", JsonValue.of("table")),
                    JsonObject.of("type", JsonValue.of("tableRow"), "id", id),
                    JsonObject.of("type", JsonValue.of("tableCell"), "id", id)))));
        }
        text = Replicas.newText();
        text.apply(diagonal);
        assertThat(RichTexts.read(text).content().getFirst().content()).hasSize(400)
                .allSatisfy(row -> assertThat(row.content()).hasSize(1));
    }
}
