package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The characters between two delimiters, before any schema is applied. */
final class StoredBlock {
    final @Nullable Run marker;
    /** The entries of {@code $in} that have a type. */
    final List<JsonObject> entries;
    final List<Run> runs = new ArrayList<>();
    int newlineAt = Run.NOT_STORED;
    /** Whether {@link CellKeys} has inferred its containers or its end. */
    boolean inferred;

    StoredBlock(Run marker) {
        this.marker = marker;
        entries = entriesOf(marker.attributes());
    }

    /** Begins a paragraph without a marker, which continues some containers. */
    StoredBlock(List<JsonObject> containers) {
        marker = null;
        entries = containers.stream().map(entry -> Attributes.without(entry, "first")).toList();
    }

    static List<JsonObject> entriesOf(JsonObject marker) {
        List<JsonObject> all = new ArrayList<>();
        for (JsonValue value : marker.get(Schema.IN) instanceof JsonArray in ? in.values() : List.<JsonValue>of()) {
            if (value instanceof JsonObject entry && Attributes.string(entry, "type") != null) {
                all.add(entry);
            }
        }
        return all;
    }

    boolean isClosed() {
        return newlineAt != Run.NOT_STORED;
    }

    /** Returns the indexes of the entries that are cells. */
    static List<Integer> cellDepths(List<JsonObject> path) {
        return IntStream.range(2, Math.min(path.size(), Schema.MAX_DEPTH))
                .filter(depth -> Container.Kind.of(type(path.get(depth))) == Container.Kind.CELL
                        && type(path.get(depth - 1)).equals("tableRow") && type(path.get(depth - 2)).equals("table"))
                .boxed().toList();
    }

    /** Returns how many of its outermost containers a block shares with the previous one. */
    static int sharedDepth(List<JsonObject> previous, List<JsonObject> path) {
        int depth = 0;
        while (depth < previous.size() && depth < path.size()
                && Container.continues(previous.get(depth), path.get(depth))) {
            depth++;
        }
        return depth;
    }

    static String type(JsonObject entry) {
        return Attributes.string(entry, "type", "");
    }

    /** Returns the id of an entry, or the empty string. */
    static String id(List<JsonObject> path, int depth) {
        return depth >= 0 && depth < path.size() ? Attributes.string(path.get(depth), "id", "") : "";
    }
}
