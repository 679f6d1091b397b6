package dev.thalweg.web.module;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code CollaborativeText}, for both kinds of text. */
@JSClass(name = "CollaborativeText")
final class JsCollaborativeText {
    private final CollaborativeText text;
    private final JsListeners listeners = new JsListeners();
    /* The open undo managers, which events name as their origin. */
    final List<JsTextUndo> managers = new ArrayList<>();

    /** Any JavaScript value as an origin. */
    private static final class Origin {
        private final JSObject value;

        Origin(JSObject value) {
            this.value = value;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Origin origin && same(value, origin.value);
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    JsCollaborativeText(CollaborativeText text) {
        this.text = text;
    }

    @JSExport
    @JSProperty
    public int getLength() {
        return text.length();
    }

    @JSExport
    @JSProperty
    public boolean isReadOnly() {
        return text.readOnly();
    }

    @JSExport
    public JSObject contents(JSObject from, JSObject to) {
        return Js.out(json(text.contents(Js.missing(from) ? 0 : Js.integer(from, "from"),
                Js.missing(to) ? text.length() : Js.integer(to, "to"))));
    }

    @JSExport
    public void apply(JSObject edits, JSObject options) {
        JsonValue json = Js.value(edits, "edits");
        if (!(json instanceof JsonArray array)) {
            throw new IllegalArgumentException("edits must be an array, was " + json.toJson());
        }
        List<TextEdit> read = new ArrayList<>();
        for (int i = 0; i < array.size(); i++) {
            read.add(edit(array.get(i)));
        }
        text.apply(read, origin(Js.member(options, "origin")));
    }

    private static @Nullable Origin origin(JSObject value) {
        return Js.missing(value) ? null : new Origin(value);
    }

    private static TextEdit edit(JsonValue json) {
        JsonObject edit = json instanceof JsonObject object ? object : JsonObject.EMPTY;
        JsonValue given = edit.has("attributes") ? edit.get("attributes") : JsonObject.EMPTY;
        int kinds = (edit.has("retain") ? 1 : 0) + (edit.has("insert") ? 1 : 0) + (edit.has("delete") ? 1 : 0);
        if (kinds == 1 && given instanceof JsonObject attributes) {
            if (edit.get("insert") instanceof JsonString inserted) {
                return new TextEdit.Insert(inserted.value(), attributes);
            }
            if (edit.get(edit.has("retain") ? "retain" : "delete") instanceof JsonNumber number
                    && Math.abs(number.value()) <= Integer.MAX_VALUE && number.value() == (int) number.value()) {
                int length = (int) number.value();
                return edit.has("retain") ? new TextEdit.Retain(length, attributes) : new TextEdit.Delete(length);
            }
        }
        throw new IllegalArgumentException("an edit must have an integer as retain or delete or a string as insert,"
                + " and may have an object as attributes, but was " + json.toJson());
    }

    private static JsonArray json(List<TextEdit> edits) {
        List<JsonValue> json = new ArrayList<>();
        for (TextEdit edit : edits) {
            json.add(switch (edit) {
                case TextEdit.Retain retain -> with(Plain.object().put("retain", retain.length()), retain.attributes());
                case TextEdit.Insert insert -> with(Plain.object().put("insert", insert.text()), insert.attributes());
                case TextEdit.Delete delete -> Plain.object().put("delete", delete.length()).build();
            });
        }
        return new JsonArray(json);
    }

    private static JsonObject with(Plain edit, JsonObject attributes) {
        return (attributes.size() == 0 ? edit : edit.put("attributes", attributes)).build();
    }

    /**
     * Registers a listener for {@code changed}.
     *
     * @return a function that removes it
     */
    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener, target -> text.subscribe(changed -> {
            if (target.accepts("changed")) {
                call(listener, describe(changed));
            }
        }));
    }

    /** Removes a listener that was added with {@link #on}. */
    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }

    private JSObject describe(CollaborativeText.Changed changed) {
        JSObject event = Js.out(
                Plain.event("changed").put("edits", json(changed.edits())).put("local", changed.local()).build());
        if (changed.origin() instanceof Origin origin) {
            setOrigin(event, origin.value);
        } else if (changed.origin() instanceof TextUndo undo) {
            for (JsTextUndo manager : managers) {
                if (manager.undo == undo) {
                    Js.define(event, "origin", manager);
                }
            }
        }
        return event;
    }

    @JSExport
    public JSObject cursor(JSObject position, JSObject affinity) {
        String side = Js.missing(affinity) ? "before" : Js.text(affinity, "affinity");
        if (!side.equals("before") && !side.equals("after")) {
            throw new IllegalArgumentException("affinity must be before or after, was " + side);
        }
        return Js.out(text.cursor(Js.integer(position, "position"),
                side.equals("before") ? CollaborativeText.Affinity.BEFORE : CollaborativeText.Affinity.AFTER));
    }

    @JSExport
    public JSObject position(JSObject cursor) {
        OptionalInt position = text.position(Js.value(cursor, "cursor"));
        return position.isPresent() ? Js.out(JsonValue.of(position.getAsInt())) : Js.undefined();
    }

    @JSExport
    public JSObject holdRemote() {
        return JsListeners.unsubscribe(text.holdRemote());
    }

    @JSExport
    public Object undoManager(JSObject origins) {
        if (!isArray(origins)) {
            throw new IllegalArgumentException("origins must be an array");
        }
        List<@Nullable Origin> recorded = new ArrayList<>();
        for (String index : Js.names(origins)) {
            recorded.add(origin(Js.member(origins, index)));
        }
        JsTextUndo manager = new JsTextUndo(this, text.undoManager(recorded));
        managers.add(manager);
        return manager;
    }

    @JSBody(params = {"one", "other"}, script = "return one === other;")
    private static native boolean same(JSObject one, JSObject other);

    @JSBody(params = "value", script = "return Array.isArray(value);")
    private static native boolean isArray(JSObject value);

    @JSBody(params = {"event", "origin"}, script = "event['origin'] = origin;")
    private static native void setOrigin(JSObject event, JSObject origin);

    @JSBody(params = {"listener", "event"}, script = "listener(event);")
    private static native void call(JSObject listener, JSObject event);
}
