package dev.thalweg.dds.string;

import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.sequence.internal.Properties;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/** The JSON form of text edits and segments, as in Fluid's merge tree. */
final class StringCodec {
    private static final int INSERT = 0;
    private static final int REMOVE = 1;
    private static final int ANNOTATE = 2;
    private static final int GROUP = 3;
    private static final int OBLITERATE = 4;
    private static final int SIDED_OBLITERATE = 5;

    /** The content of a marker in the sequence. That of text is its string. */
    record MarkerContent(int refType) {}

    /** Finds markers while an operation is applied. */
    @FunctionalInterface
    interface MarkerPositions {
        /** Returns the position of a marker in the sender's view, or -1. */
        int of(String id);
    }

    private StringCodec() {}

    static JsonValue write(List<SequenceEdit> edits) {
        if (edits.size() == 1) {
            return write(edits.get(0));
        }
        List<JsonValue> members = new ArrayList<>(edits.size());
        edits.forEach(edit -> members.add(write(edit)));
        return JsonObject.of("ops", new JsonArray(members), "type", JsonValue.of(GROUP));
    }

    static JsonValue write(SequenceEdit edit) {
        JsonObject.Builder json = JsonObject.builder();
        switch (edit) {
            case SequenceEdit.Insert insert -> Original.write(insert.original(), json.put("pos1", insert.position())
                    .put("seg", segment(insert.content(), insert.properties())).put("type", INSERT));
            case SequenceEdit.Remove remove ->
                    json.put("pos1", remove.start()).put("pos2", remove.end()).put("type", REMOVE);
            case SequenceEdit.Annotate annotate -> {
                boolean adjusts = annotate.adjustments().size() > 0;
                json.put("pos1", annotate.start()).put("pos2", annotate.end())
                        .putIfPresent("props", adjusts && annotate.values().size() == 0 ? null : annotate.values())
                        .putIfPresent("adjust", adjusts ? annotate.adjustments() : null).put("type", ANNOTATE);
            }
            case SequenceEdit.Obliterate obliterate -> {
                if (obliterate.sided()) {
                    json.put("type", SIDED_OBLITERATE).put("pos1", place(obliterate.first(), obliterate.withFirst()))
                            .put("pos2", place(obliterate.last(), !obliterate.withLast()));
                } else {
                    json.put("pos1", obliterate.first()).put("pos2", obliterate.last() + 1).put("type", OBLITERATE);
                }
            }
        }
        return json.build();
    }

    private static JsonValue place(int position, boolean before) {
        return JsonObject.of("pos", JsonValue.of(position), "before", JsonValue.of(before));
    }

    static JsonValue segment(Object content, JsonObject properties) {
        boolean bare = properties.size() == 0;
        if (content instanceof String text) {
            return bare ? JsonValue.of(text) : JsonObject.of("text", JsonValue.of(text), "props", properties);
        }
        JsonObject marker = JsonObject.of("refType", JsonValue.of(((MarkerContent) content).refType()));
        return bare ? JsonObject.of("marker", marker) : JsonObject.of("marker", marker, "props", properties);
    }

    /** Reads a segment as its insertion at a position. */
    static SequenceEdit.Insert readSegment(JsonValue segment, int position) throws ProtocolException {
        if (segment instanceof JsonString text) {
            return new SequenceEdit.Insert(position, text.value(), text.value().length(), JsonObject.EMPTY);
        }
        JsonObject object = JsonCasts.object(segment, "seg");
        JsonObject properties = Properties.withoutNulls(objectOrEmpty(object, "props"));
        JsonObject marker = object.optionalObject("marker");
        if (marker != null) {
            return new SequenceEdit.Insert(position, new MarkerContent(integer(marker, "refType")), 1, properties);
        }
        String text = object.string("text");
        return new SequenceEdit.Insert(position, text, text.length(), properties);
    }

    /** Adds the members of a group, or any other operation, to a list. */
    static void flatten(JsonObject operation, List<JsonObject> members) throws ProtocolException {
        if (integer(operation, "type") != GROUP) {
            members.add(operation);
            return;
        }
        for (JsonValue member : operation.array("ops").values()) {
            flatten(JsonCasts.object(member, "a member of a group"), members);
        }
    }

    /** Returns whether an operation is no group and has only absolute positions, like nearly all. */
    static boolean simple(JsonObject operation) {
        return !relative(operation) && !operation.has("ops");
    }

    /** Returns whether an operation has positions that are relative to markers. */
    static boolean relative(JsonObject operation) {
        return !operation.has("pos1") || operation.has("relativePos2");
    }

    /**
     * Reads an operation that is not a group.
     *
     * @throws ProtocolException if it is unknown or invalid
     */
    static SequenceEdit read(JsonObject operation, MarkerPositions markers) throws ProtocolException {
        int type = integer(operation, "type");
        if (type == SIDED_OBLITERATE) {
            JsonObject first = operation.object("pos1");
            JsonObject last = operation.object("pos2");
            return new SequenceEdit.Obliterate(integer(first, "pos"), integer(last, "pos"),
                    first.optionalBool("before", false), !last.optionalBool("before", false), true);
        }
        if (type != INSERT && type != REMOVE && type != ANNOTATE && type != OBLITERATE) {
            throw new ProtocolException("unknown string operation " + type);
        }
        int start = position(operation, "pos1", "relativePos1", markers);
        if (type == INSERT) {
            return readSegment(operation.require("seg"), start).at(start, Original.read(operation));
        }
        int end = position(operation, "pos2", "relativePos2", markers);
        if (type == ANNOTATE) {
            return new SequenceEdit.Annotate(start, end, objectOrEmpty(operation, "props"),
                    adjustments(objectOrEmpty(operation, "adjust")));
        }
        return type == REMOVE ? new SequenceEdit.Remove(start, end)
                : new SequenceEdit.Obliterate(start, end - 1, true, true, false);
    }

    /** Returns adjustments after checking that each has a numeric delta. */
    static JsonObject adjustments(JsonObject adjustments) throws ProtocolException {
        for (int i = 0; i < adjustments.size(); i++) {
            adjustments.object(adjustments.name(i)).number("delta");
        }
        return adjustments;
    }

    private static int position(JsonObject operation, String name, String relativeName, MarkerPositions markers)
            throws ProtocolException {
        JsonValue absolute = operation.get(name);
        JsonObject relative = absolute == null ? operation.optionalObject(relativeName) : null;
        if (relative == null) {
            return integer(operation, name);
        }
        int marker = markers.of(relative.string("id"));
        int offset = relative.optionalInteger("offset", 0, Integer.MAX_VALUE / 2, 0);
        return marker < 0 ? -1 : relative.optionalBool("before", false) ? marker - offset : marker + 1 + offset;
    }

    private static int integer(JsonObject object, String name) throws ProtocolException {
        return object.integer(name, -Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    private static JsonObject objectOrEmpty(JsonObject object, String name) throws ProtocolException {
        JsonObject member = object.optionalObject(name);
        return member == null ? JsonObject.EMPTY : member;
    }

    /** Returns the units of a run from an offset to before another one. */
    static Segment segment(Run run, int from, int to) {
        return run.content() instanceof String text
                ? new Segment.Text(text.substring(run.start() + from, run.start() + to), run.properties())
                : new Segment.Marker(((MarkerContent) run.content()).refType(), run.properties());
    }
}
