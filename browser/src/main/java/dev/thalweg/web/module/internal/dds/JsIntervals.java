package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.Side;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code IntervalCollection}. */
@JSClass(name = "IntervalCollection")
public final class JsIntervals {
    private final JsContainer container;
    private final IntervalCollection collection;

    JsIntervals(JsContainer container, IntervalCollection collection) {
        this.container = container;
        this.collection = collection;
    }

    @JSExport
    public JSObject intervals() {
        List<JsonValue> all = new ArrayList<>();
        collection.intervals().forEach(interval -> all.add(json(interval)));
        return Js.array(all);
    }

    @JSExport
    public JSObject getIntervalById(JSObject id) {
        return find(Js.text(id, "id"));
    }

    @JSExport
    public JSObject add(JSObject interval) {
        JSObject start = Js.member(interval, "start");
        JSObject end = Js.member(interval, "end");
        return find(collection.add(position(start, "start"), side(start), position(end, "end"), side(end),
                JsSharedString.properties(Js.member(interval, "props"), "props")));
    }

    @JSExport
    public JSObject change(JSObject id, JSObject changes) {
        String name = Js.text(id, "id");
        JSObject start = Js.member(changes, "start");
        JSObject end = Js.member(changes, "end");
        JsonObject properties = JsSharedString.properties(Js.member(changes, "props"), "props");
        boolean moves = !Js.missing(start) || !Js.missing(end);
        Supplier<JSObject> edits = () -> {
            if (moves) {
                collection.change(name, position(start, "start"), side(start), position(end, "end"), side(end));
            }
            if (properties.size() > 0) {
                collection.change(name, properties);
            }
            return find(name);
        };
        // These are two operations, and the second may be refused.
        return moves && properties.size() > 0 && container.container().attached()
                ? container.container().runTransaction(edits)
                : edits.get();
    }

    @JSExport
    public boolean removeIntervalById(JSObject id) {
        return collection.removeIntervalById(Js.text(id, "id"));
    }

    private JSObject find(String id) {
        return Js.out(describe(collection.getIntervalById(id)));
    }

    /** Returns whether a place is {@code { pos, side }} and not a number. */
    static boolean hasSide(JSObject place) {
        return !Js.missing(Js.member(place, "pos"));
    }

    /** Returns the position of a place. */
    static int position(JSObject place, String what) {
        return Js.integer(hasSide(place) ? Js.member(place, "pos") : place, what);
    }

    /** Returns the side of a place. */
    static Side side(JSObject place) {
        String side = hasSide(place) ? Js.text(Js.member(place, "side"), "side") : "before";
        if (!side.equals("before") && !side.equals("after")) {
            throw new IllegalArgumentException("side must be before or after, was " + side);
        }
        return side.equals("before") ? Side.BEFORE : Side.AFTER;
    }

    static @Nullable JsonObject describe(@Nullable SequenceInterval interval) {
        return interval == null ? null : json(interval);
    }

    private static JsonObject json(SequenceInterval interval) {
        return Plain.object().put("id", interval.id()).put("start", interval.start())
                .put("startSide", name(interval.startSide())).put("end", interval.end())
                .put("endSide", name(interval.endSide())).put("props", interval.properties()).build();
    }

    private static String name(Side side) {
        return side == Side.BEFORE ? "before" : "after";
    }
}
