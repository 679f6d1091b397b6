package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The fixtures of suggestions that JavaScript shares. */
class SuggestionFixturesTest {
    static List<Named<JsonObject>> fixtures() throws IOException, ProtocolException {
        return ReadingTest.read("/suggestions.json");
    }

    private static Replicas.Strings store(JsonObject fixture) throws ProtocolException {
        Replicas.Strings strings = Replicas.strings();
        strings.user().collaborative().apply(ReadingTest.contents(fixture.array("contents")));
        strings.collaborative().exchange();
        return strings;
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void readersSeeTheBaseAndSettingItWritesNothing(JsonObject fixture) throws ProtocolException {
        CollaborativeText text = store(fixture).backend().collaborative();
        CollaborativeText base = Replicas.newText();
        base.apply(ReadingTest.contents(fixture.array("base")));
        assertThat(SuggestionKeys.base(text.contents())).isEqualTo(base.contents());
        assertThat(RichTexts.read(text)).isEqualTo(RichTexts.read(base));
        assertThat(RichTexts.toPlainText(text)).isEqualTo(RichTexts.toPlainText(base));
        List<TextEdit> edits = Replicas.record(text);
        for (RichTextFormat format : List.of(RichTextFormat.HTML, RichTextFormat.MARKDOWN, RichTextFormat.JSON)) {
            assertThat(format.export(text)).isEqualTo(format.export(base));
            assertThat(format.set(text, format.export(base))).isEmpty();
        }
        assertThat(edits).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void suggestionsAreListed(JsonObject fixture) throws ProtocolException {
        assertThat(Suggestions.list(store(fixture).backend()).stream().map(SuggestionFixturesTest::toJson).toList())
                .isEqualTo(fixture.array("list").values());
    }

    private static JsonValue toJson(Suggestion suggestion) {
        return JsonObject.builder().put("id", suggestion.id())
                .put("author", JsonObject.builder().put("id", suggestion.author().id())
                        .put("name", suggestion.author().name()).build())
                .put("time", suggestion.time().toEpochMilli()).put("from", suggestion.from())
                .put("to", suggestion.to()).put("inserted", suggestion.inserted()).put("deleted", suggestion.deleted())
                .put("formatted", JsonArray.ofStrings(suggestion.formatted()))
                .put("insertedNodes", toJson(suggestion.insertedNodes()))
                .put("deletedNodes", toJson(suggestion.deletedNodes()))
                .put("formats", new JsonArray(suggestion.formats().stream()
                        .<JsonValue>map(format -> JsonObject.builder().put("key", format.key())
                                .put("before", format.before()).put("after", format.after())
                                .put("text", format.text()).build())
                        .toList()))
                .build();
    }

    private static JsonValue toJson(List<Suggestion.Node> nodes) {
        return new JsonArray(nodes.stream()
                .<JsonValue>map(node -> JsonObject.builder().put("type", node.type()).put("text", node.text())
                        .put("attributes", node.attributes()).put("marks", node.marks())
                        .put("containers", JsonArray.ofStrings(node.containers())).build())
                .toList());
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theAcceptedViewHasAllSuggestionsAndIsReadOnly(JsonObject fixture) throws ProtocolException {
        CollaborativeText view = Suggestions.accepted(store(fixture).backend());
        assertThat(view.contents()).isEqualTo(ReadingTest.contents(fixture.array("accepted")));
        assertThatIllegalStateException().isThrownBy(() -> RichTexts.setMarkdown(view, "oak"));
        assertThatIllegalStateException().isThrownBy(() -> RichTexts.append(view));
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void decisionsHaveTheirChecksums(JsonObject fixture) throws ProtocolException {
        List<TextEdit> contents = store(fixture).backend().collaborative().contents();
        JsonObject checksums = fixture.object("checksums");
        for (String id : Attributes.names(checksums)) {
            int factor = (int) ((JsonNumber) checksums.array(id).get(0)).value();
            assertThat(Decision.decided(contents, Set.of(id), factor).get(id).get("checksum"))
                    .isEqualTo(checksums.get(id));
        }
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void decisionsGiveTheirContents(JsonObject fixture) throws ProtocolException {
        for (JsonValue value : fixture.array("decisions").values()) {
            JsonObject decision = (JsonObject) value;
            Replicas.Strings strings = store(fixture);
            SharedString text = strings.backend();
            boolean accepts = decision.has("accept");
            List<String> ids = decision.array(accepts ? "accept" : "decline").values().stream()
                    .map(id -> ((JsonString) id).value()).toList();
            long pending = Suggestions.list(text).stream().filter(each -> ids.contains(each.id())).count();
            assertThat(accepts ? Suggestions.accept(text, ids) : Suggestions.decline(text, ids)).isEqualTo(pending);
            strings.collaborative().exchange();
            assertThat(text.collaborative().contents()).isEqualTo(ReadingTest.contents(decision.array("contents")));
        }
    }
}
