package dev.thalweg.web.module.internal;

import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import dev.thalweg.text.internal.AbstractText;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;
import org.teavm.jso.core.JSArray;

/** The JavaScript class {@code CollaborativeText}, for both kinds of text. */
@JSClass(name = "CollaborativeText")
public final class JsCollaborativeText {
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

    public JsCollaborativeText(CollaborativeText text) {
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
        return out(text.contents(Js.missing(from) ? 0 : Js.integer(from, "from"),
                Js.missing(to) ? text.length() : Js.integer(to, "to")));
    }

    @JSExport
    public void apply(JSObject edits, JSObject options) {
        Origin origin = origin(Js.member(options, "origin"));
        // Only thalweg/suggestions passes this option, for decisions.
        JSObject passes = Js.member(options, "thalweg.passes");
        if (Js.missing(passes)) {
            text.apply(edits(edits), origin);
        } else {
            ((AbstractText) text).applyRepeatable(() -> passes(result(passes)), origin);
        }
    }

    private static List<List<TextEdit>> passes(JSObject passes) {
        List<List<TextEdit>> read = new ArrayList<>();
        for (int i = 0; i < Js.length(passes); i++) {
            read.add(edits(Js.element(passes, i)));
        }
        return read;
    }

    private static List<TextEdit> edits(JSObject edits) {
        if (!isArray(edits)) {
            throw new IllegalArgumentException("edits must be an array, was " + Js.shown(edits));
        }
        List<TextEdit> read = new ArrayList<>();
        for (int i = 0; i < Js.length(edits); i++) {
            read.add(edit(Js.element(edits, i)));
        }
        return read;
    }

    private static @Nullable Origin origin(JSObject value) {
        return Js.missing(value) ? null : new Origin(value);
    }

    /* Edits are converted member by member: going through JSON text is a large part of the cost of a keystroke. */
    private static TextEdit edit(JSObject edit) {
        JSObject retain = Js.member(edit, "retain");
        JSObject insert = Js.member(edit, "insert");
        JSObject delete = Js.member(edit, "delete");
        JSObject given = Js.member(edit, "attributes");
        int kinds = (Js.absent(retain) ? 0 : 1) + (Js.absent(insert) ? 0 : 1) + (Js.absent(delete) ? 0 : 1);
        JsonValue json = Js.absent(given) ? JsonObject.EMPTY : Js.value(given, "attributes");
        if (kinds != 1 || !(json instanceof JsonObject attributes)) {
            throw new IllegalArgumentException("an edit must have an integer as retain or delete or a string as insert,"
                    + " and may have an object as attributes, but was " + Js.value(edit, "an edit").toJson());
        }
        if (!Js.absent(insert)) {
            return new TextEdit.Insert(Js.text(insert, "insert"), attributes);
        }
        return Js.absent(retain) ? new TextEdit.Delete(Js.integer(delete, "delete"))
                : new TextEdit.Retain(Js.integer(retain, "retain"), attributes);
    }

    private static JSObject out(List<TextEdit> edits) {
        JSArray<JSObject> array = new JSArray<>();
        for (TextEdit edit : edits) {
            array.push(switch (edit) {
                case TextEdit.Retain retain -> with(retaining(retain.length()), retain.attributes());
                case TextEdit.Insert insert -> with(inserting(insert.text()), insert.attributes());
                case TextEdit.Delete delete -> deleting(delete.length());
            });
        }
        return array;
    }

    /** Returns the edits of a change in the same form. */
    public static JSObject out(RichChange change) {
        JSArray<JSObject> array = new JSArray<>();
        for (RichChange.Edit edit : change.edits()) {
            array.push(switch (edit) {
                case RichChange.Edit.Retain retain -> with(retaining(retain.length()), retain.attributes());
                case RichChange.Edit.Insert insert -> with(inserting(insert.text()), insert.attributes());
                case RichChange.Edit.Delete delete -> deleting(delete.length());
            });
        }
        return array;
    }

    private static JSObject with(JSObject edit, JsonObject attributes) {
        if (attributes.size() > 0) {
            setAttributes(edit, Js.out(attributes));
        }
        return edit;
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
        JSObject event = changedEvent(out(changed.edits()), changed.local());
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

    @JSBody(params = "length", script = "return {'retain': length};")
    private static native JSObject retaining(int length);

    @JSBody(params = "text", script = "return {'insert': text};")
    private static native JSObject inserting(String text);

    @JSBody(params = "length", script = "return {'delete': length};")
    private static native JSObject deleting(int length);

    @JSBody(params = {"edit", "attributes"}, script = "edit['attributes'] = attributes;")
    private static native void setAttributes(JSObject edit, JSObject attributes);

    @JSBody(params = {"edits", "local"}, script = "return {'type': 'changed', 'edits': edits, 'local': !!local};")
    private static native JSObject changedEvent(JSObject edits, boolean local);

    @JSBody(params = {"event", "origin"}, script = "event['origin'] = origin;")
    private static native void setOrigin(JSObject event, JSObject origin);

    @JSBody(params = "task", script = "return task();")
    private static native JSObject result(JSObject task);

    @JSBody(params = {"listener", "event"}, script = "listener(event);")
    private static native void call(JSObject listener, JSObject event);
}
