package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.store.StoredFiles.Entry;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Values for ranges of the characters of a stored file, as its entry has them. */
final class Ranges {
    /** The member of an entry that tells which characters its positions count. */
    static final String CHARACTERS = "characters";

    private record Range(int from, int to, JsonObject values) {}

    private final List<Range> ranges = new ArrayList<>();

    /** Positions must not decrease. */
    void add(int at, JsonObject values) {
        boolean continues = !ranges.isEmpty() && ranges.getLast().to == at && ranges.getLast().values.equals(values);
        ranges.add(new Range(continues ? ranges.removeLast().from : at, at + 1, values));
    }

    JsonArray toJson() {
        return new JsonArray(ranges.stream()
                .<JsonValue>map(each -> JsonArray.of(JsonValue.of(each.from), JsonValue.of(each.to), each.values))
                .toList());
    }

    static JsonArray of(BitSet positions) {
        Ranges ranges = new Ranges();
        positions.stream().forEach(at -> ranges.add(at, JsonObject.EMPTY));
        return ranges.toJson();
    }

    static String hashOf(FlatText text) {
        return Origin.hashOf(text.substring(0, text.length()));
    }

    /** Visits each position of a list in a member. It visits none if the writer has read other characters from the file. */
    static void read(Entry entry, String member, String list, FlatText text, BiConsumer<Integer, JsonObject> visitor) {
        if (Attributes.object(entry.values(), member).get(list) instanceof JsonArray all && all.size() > 0
                && entry.string(CHARACTERS).equals(hashOf(text))) {
            for (JsonValue each : all.values()) {
                if (each instanceof JsonArray range && range.size() >= 3 && range.get(0) instanceof JsonNumber from
                        && range.get(1) instanceof JsonNumber to && range.get(2) instanceof JsonObject values) {
                    IntStream.range(Math.max(0, (int) from.value()), Math.min(text.length(), (int) to.value()))
                            .forEach(at -> visitor.accept(at, values));
                }
            }
        }
    }
}
