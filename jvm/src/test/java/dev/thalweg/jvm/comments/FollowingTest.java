package dev.thalweg.jvm.comments;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.InternalThreads.Place;
import dev.thalweg.jvm.comments.Quotation.Range;
import dev.thalweg.schema.DocumentType;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows the words of an internal thread through the vectors that JavaScript shares. Brackets mark the words, and an
 * edit is a position, the number of removed characters and the inserted ones.
 */
class FollowingTest {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));
    private static final Instant LATEST = Instant.parse("9999-01-01T00:00:00Z");

    static List<JsonValue> vectors() throws Exception {
        try (InputStream in = Objects.requireNonNull(FollowingTest.class.getResourceAsStream("/following.json"))) {
            return ((JsonArray) JsonValue.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8))).values();
        }
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void theRangeFollowsTheEdits(JsonObject vector) throws Exception {
        String marked = vector.string("text");
        try (var service = ThalwegClient.inMemory()) {
            ThalwegClient client = service.client("ada");
            SharedDocument<SharedString> lease = client.open("lease", TYPE).join();
            edit(lease, 0, 0, marked.replaceAll("[\\[\\]]", ""));
            Place place = new Place(client.pointAt("lease", LATEST).join(),
                    new Range(marked.indexOf('['), marked.indexOf(']') - 1));
            for (JsonValue each : vector.array("edits").values()) {
                List<JsonValue> edit = ((JsonArray) each).values();
                edit(lease, (int) ((JsonNumber) edit.get(0)).value(), (int) ((JsonNumber) edit.get(1)).value(),
                        ((JsonString) edit.get(2)).value());
            }

            List<StoredEdit> edits = client.changes("lease", 0, client.pointAt("lease", LATEST).join()).join();
            Range range = InternalThreads.follow(place,
                    Objects.requireNonNull(edits.getLast().changes().getFirst().structure()), edits);

            String present = lease.read(text -> text.getText());
            assertThat(new StringBuilder(present).insert(range.to(), ']').insert(range.from(), '['))
                    .hasToString(vector.string(vector.has("java") ? "java" : "result"));
        }
    }

    private static void edit(SharedDocument<SharedString> document, int position, int removed, String inserted) {
        document.edit(text -> {
            if (removed > 0) {
                text.removeText(position, position + removed);
            }
            if (!inserted.isEmpty()) {
                text.insertText(position, inserted);
            }
        });
        document.synced().join();
    }
}
