package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.Anchor;
import dev.thalweg.dds.sequence.internal.Reordering;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * An edit of an interval collection, and its JSON form.
 *
 * @param start null if it does not change
 */
record IntervalEdit(Kind kind, String label, String id, @Nullable Endpoint start, @Nullable Endpoint end,
        JsonObject properties) {
    static final String ID = "intervalId";
    static final String LABELS = "referenceRangeLabels";
    /** Fluid's type of the intervals whose ends slide. It has no other any more. */
    static final int TYPE = 2;
    /** The stickiness of an interval whose ends are both before their characters. */
    static final int DEFAULT_STICKINESS = 2;

    private static final JsonObject RESERVED = JsonObject.of(ID, JsonNull.NULL, LABELS, JsonNull.NULL);

    enum Kind {
        ADD, CHANGE, DELETE
    }

    /** A position or one of the constants of {@link Anchor}, and the side of its character. */
    record Endpoint(int position, Side side) {
        static Endpoint read(JsonValue value, Side side) throws ProtocolException {
            if (value instanceof JsonString name && (name.value().equals("start") || name.value().equals("end"))) {
                return name.value().equals("start") ? new Endpoint(Anchor.START, Side.AFTER)
                        : new Endpoint(Anchor.END, Side.BEFORE);
            }
            return new Endpoint(Math.max(Anchor.NOWHERE,
                    JsonCasts.integer(value, "an end of an interval", Integer.MIN_VALUE, Integer.MAX_VALUE)), side);
        }

        JsonValue positionToJson() {
            return position == Anchor.START ? JsonValue.of("start")
                    : position == Anchor.END ? JsonValue.of("end") : JsonValue.of(position);
        }
    }

    static IntervalEdit delete(String label, SequenceInterval interval) {
        return new IntervalEdit(Kind.DELETE, label, interval.id(), new Endpoint(interval.start(), interval.startSide()),
                new Endpoint(interval.end(), interval.endSide()), JsonObject.EMPTY);
    }

    /** Returns Fluid's number for the ends at which an interval grows: 1 for the start plus 2 for the end. */
    static int stickiness(@Nullable Endpoint start, @Nullable Endpoint end) {
        return (start != null && start.side() == Side.AFTER ? 1 : 0)
                + (end == null || end.side() == Side.BEFORE ? 2 : 0);
    }

    static IntervalEdit read(JsonObject operation) throws ProtocolException {
        JsonObject call = operation.object("value");
        String name = call.string("opName");
        Kind kind = switch (name) {
            case "add" -> Kind.ADD;
            case "change" -> Kind.CHANGE;
            case "delete" -> Kind.DELETE;
            default -> throw new ProtocolException("unknown interval operation " + name);
        };
        return read(kind, operation.string("key"), call.object("value"));
    }

    /** Reads an interval in the form of operations and old summaries. */
    static IntervalEdit read(Kind kind, String label, JsonObject interval) throws ProtocolException {
        JsonValue start = kind == Kind.ADD ? interval.require("start") : interval.get("start");
        JsonValue end = kind == Kind.ADD ? interval.require("end") : interval.get("end");
        JsonObject properties = interval.optionalObject("properties");
        return of(kind, label, start == null ? null : Endpoint.read(start, side(interval, "startSide")),
                end == null ? null : Endpoint.read(end, side(interval, "endSide")),
                properties == null ? JsonObject.EMPTY : properties);
    }

    /** Returns an edit whose id is among its properties. Very old intervals are named by their positions. */
    static IntervalEdit of(Kind kind, String label, @Nullable Endpoint start, @Nullable Endpoint end,
            JsonObject properties) throws ProtocolException {
        String id = properties.optionalString(ID);
        if (id == null) {
            id = "legacy" + (start == null ? "" : start.position()) + "-" + (end == null ? "" : end.position());
        }
        return new IntervalEdit(kind, label, id, start, end, withoutReserved(properties));
    }

    static JsonObject withoutReserved(JsonObject properties) {
        JsonObject.Builder others = JsonObject.builder();
        for (int i = 0; i < properties.size(); i++) {
            if (!RESERVED.has(properties.name(i))) {
                others.put(properties.name(i), properties.value(i));
            }
        }
        return others.build();
    }

    private static Side side(JsonObject interval, String name) throws ProtocolException {
        return interval.optionalInteger(name, 0, 1, 0) == 0 ? Side.BEFORE : Side.AFTER;
    }

    /** Returns the edit for a string with the same characters in another order. */
    IntervalEdit in(Reordering order) {
        if (start == null || end == null) {
            return this;
        }
        int first = order.unit(start.position());
        int last = order.unit(end.position());
        // The ends of an interval whose characters are removed have passed each other, and must stay so.
        boolean swapped = last >= 0 && (first > last) != (start.position() > end.position());
        return new IntervalEdit(kind, label, id, new Endpoint(swapped ? last : first, start.side()),
                new Endpoint(swapped ? first : last, end.side()), properties);
    }

    JsonValue toJson(int sequenceNumber) {
        JsonObject.Builder interval = JsonObject.builder()
                .putIfPresent("end", end == null ? null : end.positionToJson()).put("intervalType", TYPE)
                .put("sequenceNumber", sequenceNumber)
                .putIfPresent("start", start == null ? null : start.positionToJson())
                .put("stickiness", stickiness(start, end));
        if (start != null && end != null) {
            interval.put("startSide", start.side() == Side.BEFORE ? 0 : 1)
                    .put("endSide", end.side() == Side.BEFORE ? 0 : 1);
        }
        interval.put("properties",
                properties.with(ID, JsonValue.of(id)).with(LABELS, JsonArray.of(JsonValue.of(label))));
        String name = switch (kind) {
            case ADD -> "add";
            case CHANGE -> "change";
            case DELETE -> "delete";
        };
        return JsonObject.builder().put("key", label).put("type", "act")
                .put("value", JsonObject.of("opName", JsonValue.of(name), "value", interval.build())).build();
    }
}
