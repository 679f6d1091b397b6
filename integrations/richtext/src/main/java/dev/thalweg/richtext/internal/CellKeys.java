package dev.thalweg.richtext.internal;

import static dev.thalweg.richtext.internal.StoredBlock.cellDepths;
import static dev.thalweg.richtext.internal.StoredBlock.id;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.CellKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The attribute {@code $cell}, which keeps content in its row and column when another user deletes the delimiters of
 * its cell. docs/specifications/rich-text.md has the rules.
 */
public final class CellKeys {
    private CellKeys() {}

    /** Returns the attributes for content that is inserted in an existing block with some entries of {@code $in}. */
    public static JsonObject with(JsonObject attributes, List<JsonObject> entries) {
        String key = keyOf(entries);
        return key.isEmpty() ? without(attributes) : attributes.with(CellKey.NAME, JsonValue.of(key));
    }

    /** Does the same for the stored attributes of the block's marker. */
    public static JsonObject with(JsonObject attributes, JsonObject marker) {
        return with(attributes, StoredBlock.entriesOf(Parts.combine(marker)));
    }

    /** Returns attributes with the key of a neighbouring character. */
    public static JsonObject like(JsonObject attributes, JsonObject neighbour) {
        JsonValue key = neighbour.get(CellKey.NAME);
        return key == null ? attributes : attributes.with(CellKey.NAME, key);
    }

    public static JsonObject without(JsonObject attributes) {
        return Attributes.without(attributes, CellKey.NAME);
    }

    private static String keyOf(List<JsonObject> path) {
        List<String> ids = cellDepths(path).stream().flatMap(depth -> Stream.of(id(path, depth - 1), id(path, depth)))
                .toList();
        return ids.stream().anyMatch(id -> id.isEmpty() || id.contains(" ")) ? "" : String.join(" ", ids);
    }

    private static String storedKey(Run run) {
        return CellKey.in(run.attributes());
    }

    /** Returns blocks with the content of those that lack a delimiter in its own cells. */
    static List<StoredBlock> inOwnCells(List<StoredBlock> blocks) {
        List<StoredBlock> result = new ArrayList<>();
        boolean merged = false;
        for (int i = 0, next = 0; i < blocks.size(); i++) {
            StoredBlock block = blocks.get(i);
            StoredBlock previous = result.isEmpty() ? block : result.getLast();
            merged = block.marker == null ? merged : block.marker.attributes().has(MergedCells.MERGED);
            if (!merged && (dependsOnNeighbours(block) || block.marker == null && previous.inferred)) {
                while (next <= i || next < blocks.size() && blocks.get(next).marker == null) {
                    next++;
                }
                // A split in a deleted block leaves a line without a marker, and then a marker without a line feed.
                boolean split = next == i + 1 && next < blocks.size() && !blocks.get(next).isClosed();
                result.addAll(divided(block, previous.entries,
                        next < blocks.size() ? blocks.get(next).entries : List.of(), split));
            } else {
                result.add(block);
            }
        }
        return result;
    }

    private static boolean dependsOnNeighbours(StoredBlock block) {
        return (block.marker == null || !block.isClosed()) && (!cellDepths(block.entries).isEmpty()
                || block.runs.stream().anyMatch(run -> !storedKey(run).isEmpty()));
    }

    /* Divides a block wherever its content belongs to another cell. */
    private static List<StoredBlock> divided(StoredBlock block, List<JsonObject> previous, List<JsonObject> next,
            boolean split) {
        Map<String, Integer> lastIndexes = new HashMap<>();
        for (int i = 0; i < block.runs.size(); i++) {
            lastIndexes.put(storedKey(block.runs.get(i)), i);
        }
        List<StoredBlock> parts = new ArrayList<>();
        parts.add(block.marker == null ? new StoredBlock(previous) : new StoredBlock(block.marker));
        for (int i = 0; i < block.runs.size(); i++) {
            StoredBlock part = parts.getLast();
            String key = storedKey(block.runs.get(i));
            String present = keyOf(part.entries);
            // Writers leave out the marker before an inline image that is shown as a block.
            boolean inside = part.marker != null || block.isClosed() && (i > 0 || !split)
                    || block.runs.get(i).isMarker() || present.isEmpty() || lastIndexes.getOrDefault(present, -1) > i;
            List<JsonObject> path = !key.isEmpty() ? pathFor(key, part.entries, next)
                    : inside ? part.entries : afterTables(part.entries, next);
            if (!keyOf(path).equals(present)) {
                parts.add(new StoredBlock(path));
            }
            parts.getLast().runs.add(block.runs.get(i));
        }
        parts.getLast().newlineAt = block.newlineAt;
        parts.removeIf(part -> part.marker == null && part.runs.isEmpty() && !part.isClosed());
        parts.forEach(part -> part.inferred = true);
        return parts;
    }

    /* Returns containers without the tables that end before the next block. */
    private static List<JsonObject> afterTables(List<JsonObject> path, List<JsonObject> next) {
        int shared = StoredBlock.sharedDepth(path, next);
        return cellDepths(path).stream().filter(depth -> depth - 2 >= shared).findFirst()
                .map(depth -> path.subList(0, depth - 2)).orElse(path);
    }

    /** The containers of the previous or the next block, with the index of one of its cells. */
    private record Neighbour(List<JsonObject> path, boolean previous, int depth) {
        Stream<Neighbour> innerCell() {
            return cellDepths(path).stream().filter(inner -> inner > depth).limit(1)
                    .map(inner -> new Neighbour(path, previous, inner));
        }

        boolean coversNextCell() {
            return previous && Attributes.object(path.get(depth), "attrs").get("colspan") instanceof JsonNumber span
                    && span.value() > 1;
        }
    }

    /* Returns the containers for a key. Those that the neighbours have are taken from there, with their attributes. */
    private static List<JsonObject> pathFor(String key, List<JsonObject> previous, List<JsonObject> next) {
        String[] ids = key.split(" ", -1);
        List<JsonObject> path = List.of();
        List<Neighbour> inCell = List.of(new Neighbour(previous, true, 0), new Neighbour(next, false, 0));
        for (int i = 0; i < ids.length; i += 2) {
            String row = ids[i];
            String column = ids[i + 1];
            List<Neighbour> inTable = inCell.stream().flatMap(Neighbour::innerCell).toList();
            List<Neighbour> inRow = inTable.stream().filter(each -> id(each.path, each.depth - 1).equals(row)).toList();
            inCell = inRow.stream().filter(each -> id(each.path, each.depth).equals(column)).toList();
            if (!inCell.isEmpty()) {
                path = inCell.getFirst().path.subList(0, inCell.getFirst().depth + 1);
            } else if (inRow.stream().anyMatch(Neighbour::coversNextCell)) {
                return previous;
            } else if (!inRow.isEmpty()) {
                boolean header = inRow.stream()
                        .allMatch(each -> StoredBlock.type(each.path.get(each.depth)).equals("tableHeader"));
                path = followedBy(inRow.getFirst().path.subList(0, inRow.getFirst().depth),
                        entry(header ? "tableHeader" : "tableCell", column));
            } else {
                List<JsonObject> table = inTable.isEmpty()
                        ? followedBy(path, JsonObject.of("type", JsonValue.of("table")))
                        : inTable.getFirst().path.subList(0, inTable.getFirst().depth - 1);
                path = followedBy(table, entry("tableRow", row), entry("tableCell", column));
            }
        }
        return path;
    }

    private static List<JsonObject> followedBy(List<JsonObject> path, JsonObject... entries) {
        return Stream.concat(path.stream(), Stream.of(entries)).toList();
    }

    private static JsonObject entry(String type, String id) {
        return JsonObject.builder().put("type", type).put("id", id).build();
    }
}
