package dev.thalweg.dds.matrix;

import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations of Fluid's SharedMatrix. What Fluid's clients ignore or clip is ignored or clipped. */
final class MatrixCodec {
    /** The handle of lines without cells. */
    static final int NO_HANDLE = Integer.MIN_VALUE;

    private static final int INSERT = 0;
    private static final int REMOVE = 1;
    private static final int SET = 2;
    private static final int GROUP = 3;
    private static final int OBLITERATE = 4;
    private static final int SIDED_OBLITERATE = 5;

    private MatrixCodec() {}

    static JsonValue write(MatrixOperation operation) {
        Axis axis = operation.axis;
        JsonObject json = axis == null
                ? JsonObject.builder().put("type", SET).put("row", operation.row).put("col", operation.column)
                        .putIfPresent("value", operation.value).put("fwwMode", operation.firstWriterWins)
                        .putIfPresent("fills", operation.fills == null ? null : JsonValue.of(operation.fills.target()))
                        .putIfPresent(EditContext.YIELDS, operation.yields ? JsonValue.of(true) : null).build()
                : write(operation.edits).put("target", axis.target()).build();
        // Readers ignore the extra member. It subjects the edit to the container's limits of size and depth.
        return operation.deferred ? write(List.of()).put("target", "rows").put("deferred", json).build() : json;
    }

    private static JsonObject.Builder write(List<SequenceEdit> edits) {
        if (edits.size() != 1) {
            List<JsonValue> members = new ArrayList<>();
            edits.forEach(edit -> members.add(write(List.of(edit)).build()));
            return JsonObject.builder().put("ops", new JsonArray(members)).put("type", GROUP);
        }
        if (edits.get(0) instanceof SequenceEdit.Insert insert) {
            return Original.write(insert.original(), JsonObject.builder().put("pos1", insert.position())
                    .put("seg", segment(insert.length(), NO_HANDLE)).put("type", INSERT));
        }
        SequenceEdit.Remove remove = (SequenceEdit.Remove) edits.get(0);
        return JsonObject.builder().put("pos1", remove.start()).put("pos2", remove.end()).put("type", REMOVE);
    }

    static JsonArray segment(int count, int firstHandle) {
        return JsonArray.of(JsonValue.of(count), JsonValue.of(firstHandle));
    }

    static MatrixOperation read(JsonValue contents, Axis rows, Axis columns) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "matrix operation");
        String target = object.optionalString("target");
        if (target == null) {
            object.integer("type", SET, SET);
            MatrixOperation write = new MatrixOperation(object.integer("row", 0, Integer.MAX_VALUE),
                    object.integer("col", 0, Integer.MAX_VALUE), value(object.get("value")),
                    object.optionalBool("fwwMode", false));
            write.fills = object.get("fills") instanceof JsonString fills
                    ? fills.value().equals(rows.target()) ? rows : columns : null;
            write.yields = object.has(EditContext.YIELDS);
            return write;
        }
        if (!target.equals(rows.target()) && !target.equals(columns.target())) {
            throw new ProtocolException("the target of a matrix operation must be rows or cols, was " + target);
        }
        Axis axis = target.equals(rows.target()) ? rows : columns;
        List<SequenceEdit> edits = new ArrayList<>(1);
        read(object, axis, edits);
        return new MatrixOperation(axis, edits);
    }

    /** Returns the value of a cell. JSON's null is an empty cell, because summaries cannot tell them apart. */
    static @Nullable JsonValue value(@Nullable JsonValue json) {
        return json == JsonNull.NULL ? null : json;
    }

    private static void read(JsonObject edit, Axis axis, List<SequenceEdit> edits) throws ProtocolException {
        int type = edit.integer("type", Integer.MIN_VALUE, Integer.MAX_VALUE);
        switch (type) {
            case GROUP -> {
                for (JsonValue member : edit.array("ops").values()) {
                    read(JsonCasts.object(member, "a member of a group"), axis, edits);
                }
            }
            case INSERT -> {
                int count = count(edit.require("seg"));
                if (count > 0) {
                    edits.add(axis.insertion(position(edit, "pos1"), count, Original.read(edit)));
                }
            }
            case REMOVE -> edits.add(new SequenceEdit.Remove(position(edit, "pos1"),
                    edit.has("pos2") ? position(edit, "pos2") : Integer.MAX_VALUE));
            case SET, OBLITERATE, SIDED_OBLITERATE -> throw new ProtocolException(
                    "an edit of " + axis.noun() + "s cannot have the type " + type);
            default -> {}
        }
    }

    /** Returns the number of lines in a segment, which may be 0. */
    static int count(JsonValue segment) throws ProtocolException {
        JsonArray array = JsonCasts.array(segment, "a segment of a matrix");
        return Math.max(0, JsonCasts.integer(array.size() == 0 ? JsonNull.NULL : array.get(0),
                "the length of a segment", Integer.MIN_VALUE, Integer.MAX_VALUE));
    }

    private static int position(JsonObject edit, String name) throws ProtocolException {
        return Math.max(0, edit.integer(name, Integer.MIN_VALUE, Integer.MAX_VALUE));
    }
}
