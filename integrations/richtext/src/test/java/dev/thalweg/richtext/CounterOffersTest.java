package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.io.IOException;
import java.util.List;
import java.util.function.ToIntBiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Decides on suggestions that build on others. JavaScript shares the fixtures. */
class CounterOffersTest {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE)).undoAll();
    private static final Pattern TAG = Pattern.compile("([+-])(\\w+)");

    private final InMemoryService service = ThalwegClient.inMemory();
    private final SharedDocument<SharedString> writer = service.client("writer").open("page", TYPE).join();

    @AfterEach
    void close() {
        service.close();
    }

    static List<Named<JsonObject>> fixtures() throws IOException, ProtocolException {
        return ReadingTest.read("/counter-offers.json");
    }

    /* Bars divide the pieces. In "+ada-bo:45", ada inserts 45 and bo deletes it. An id is the name of its author. */
    private static List<TextEdit> contents(String text) {
        return Stream.of(text.split("\\|", -1)).<TextEdit>map(piece -> {
            int start = piece.indexOf(':') + 1;
            JsonObject.Builder tags = JsonObject.builder();
            for (MatchResult tag : TAG.matcher(piece.substring(0, start)).results().toList()) {
                String user = tag.group(2);
                tags.put(tag.group(1).equals("+") ? SuggestionKeys.INSERTION : SuggestionKeys.DELETION + user,
                        JsonObject.builder().put("id", user).put("author", user).put("name", user).put("time", 0)
                                .build());
            }
            return new TextEdit.Insert(piece.substring(start), tags.build());
        }).toList();
    }

    private void assertStored(String text) {
        writer.synced().join();
        service.settled().join();
        List<TextEdit> stored = service.client("reader").read("page", TYPE, each -> each.collaborative().contents())
                .join();
        assertThat(stored).isEqualTo(contents(text));
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aDecisionGivesItsResultAndCanBeUndone(JsonObject fixture) throws ProtocolException {
        String text = fixture.string("text");
        try (var author = service.client("author").open("page", TYPE).join()) {
            author.edit(each -> each.collaborative().apply(contents(text)));
            author.synced().join();
        }
        assertStored(text);
        boolean accepts = fixture.has("accept");
        List<String> ids = fixture.array(accepts ? "accept" : "decline").values().stream()
                .map(id -> ((JsonString) id).value()).toList();
        ToIntBiFunction<SharedString, List<String>> decision = accepts ? Suggestions::accept : Suggestions::decline;
        ToIntBiFunction<SharedString, List<String>> alone = accepts ? Suggestions::acceptAlone
                : Suggestions::declineAlone;
        writer.edit(each -> assertThat((fixture.has("alone") ? alone : decision).applyAsInt(each, ids))
                .isEqualTo(ids.size()));
        assertStored(fixture.string("result"));
        assertThat(writer.undo()).isTrue();
        assertStored(text);
    }

    @Test
    void aUserWhoMayOnlySuggestWithdrawsAnOfferWithoutHandingItOver() {
        writer.edit(each -> each.collaborative().apply(contents("in |-ada:30|+ada-bo:45|+bo:60|.")));
        writer.synced().join();
        try (var ada = service
                .client(JsonObject.of("id", JsonValue.of("ada")), List.of("doc:read", "part:suggest:text"))
                .open("page", TYPE).join()) {
            ada.edit(each -> Suggestions.decline(each, "ada"));
            ada.synced().join();
        }
        assertStored("in 30|+bo:60|.");
    }
}
