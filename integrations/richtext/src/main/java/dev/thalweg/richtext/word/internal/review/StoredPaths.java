package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Gives the paragraphs of a returned file the containers that they need in the stored text. A file lacks the ids of
 * tables, the lists and quotes around a table, and the containers of an application.
 */
final class StoredPaths {
    /* The stored entries up to and including a table, row or cell, by the ids up to it in the file. */
    private final Map<List<String>, List<JsonObject>> known = new HashMap<>();
    /* A stored cell for the id of a column in the file. */
    private final Map<String, JsonObject> columns = new HashMap<>();
    private List<JsonObject> previous = List.of();
    private List<JsonObject> previousStored = List.of();

    StoredPaths(Comparison comparison) {
        FlatText returned = comparison.returned;
        for (int at = 0; at < returned.length(); at = returned.lineEnd(at) + 1) {
            List<JsonObject> path = Entries.of(returned.attributes(at));
            List<JsonObject> stored = continued(Entries.of(Parts.combine(
                    comparison.snapshot.stored.attributes(comparison.sentToStored(comparison.returnedToSent[at])))));
            for (int i = 0, depth = 0; i < stored.size() && depth < Entries.cellDepth(path); i++) {
                Kind kind = Kind.of(Entries.type(stored.get(i)));
                if (kind != null && Entries.is(path.get(depth), kind)) {
                    columns.putIfAbsent(Entries.id(path.get(depth)), stored.get(i));
                    known.putIfAbsent(ids(path, ++depth), stored.subList(0, i + 1));
                }
            }
        }
    }

    private static List<String> ids(List<JsonObject> path, int depth) {
        return path.subList(0, depth).stream().map(Entries::id).toList();
    }

    private static List<JsonObject> continued(List<JsonObject> path) {
        return path.stream().map(entry -> Entries.first(entry, false)).toList();
    }

    /** Returns what a reviewer can change about the containers of a paragraph. Numbers change by themselves. */
    static List<String> shape(List<JsonObject> path) {
        return path.stream().skip(Math.max(0, Entries.cellDepth(path) - 1))
                .map(entry -> Entries.is(entry, Kind.CELL) ? Entries.values(entry).toJson()
                        : Entries.type(entry) + Attributes.without(Entries.values(entry), "start")
                                + (Entries.is(entry, Kind.ITEM) && Container.first(entry)))
                .toList();
    }

    /** Notes that the next paragraph stays in its containers. */
    void keep(List<JsonObject> path, List<JsonObject> stored) {
        previous = path;
        previousStored = stored;
    }

    /** Returns the containers for the next paragraph, which is new or has moved. */
    List<JsonObject> translate(List<JsonObject> path) {
        int cellDepth = Entries.cellDepth(path);
        List<JsonObject> stored = new ArrayList<>();
        if (isBesidePrevious(path)) {
            stored.addAll(continued(Entries.type(previousStored.getLast()).equals("details")
                    ? previousStored.subList(0, previousStored.size() - 1) : previousStored));
            if (path.size() > cellDepth && Container.first(path.getLast()) && !stored.isEmpty()
                    && Entries.is(stored.getLast(), Kind.ITEM)) {
                stored.set(stored.size() - 1, path.getLast());
            }
        } else {
            for (int depth = 0; depth < path.size(); depth++) {
                List<JsonObject> container = depth < cellDepth ? known.get(ids(path, depth + 1)) : null;
                JsonObject entry = path.get(depth);
                if (container != null) {
                    stored = new ArrayList<>(container);
                    stored.add(withSpans(stored.removeLast(), entry));
                } else {
                    JsonValue id = columns.getOrDefault(Entries.id(entry), entry).get("id");
                    stored.add(id == null
                            ? Entries.first(Attributes.without(entry, "id"),
                                    Container.first(entry) || depth < cellDepth)
                            : entry.with("id", id));
                }
            }
        }
        keep(path, stored);
        return stored;
    }

    private boolean isBesidePrevious(List<JsonObject> path) {
        // A paragraph without containers could follow a list whose last block is a heading or code.
        return !previousStored.isEmpty() && (!path.isEmpty() || !Entries.is(previousStored.getLast(), Kind.ITEM))
                && path.size() == previous.size() && IntStream.range(0, path.size()).allMatch(
                        i -> Entries.is(path.get(i), Kind.ITEM)
                                || path.get(i).equals(Entries.first(previous.get(i), false)));
    }

    private static JsonObject withSpans(JsonObject stored, JsonObject returned) {
        JsonObject values = Attributes.changed(
                Attributes.filter(Entries.values(stored), name -> !name.endsWith("span")),
                Entries.values(returned));
        return values.size() == 0 ? Attributes.without(stored, "attrs") : stored.with("attrs", values);
    }
}
