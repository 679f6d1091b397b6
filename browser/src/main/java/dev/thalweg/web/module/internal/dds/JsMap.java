package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoRedoStackManager;
import dev.thalweg.web.module.internal.CommentWrites;
import dev.thalweg.web.module.internal.FormWrites;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code SharedMap}. */
@JSClass(name = "SharedMap")
public final class JsMap extends JsChannel<MapEvent> {
    @JSFunctor
    private interface Task extends JSObject {
        void run();
    }

    private final SharedMap map;

    JsMap(JsContainer container, SharedMap map) {
        super(container, map);
        this.map = map;
        FormWrites.offer(this, map);
        CommentWrites.offer(this, map);
    }

    SharedMap map() {
        return map;
    }

    @Override
    public @Nullable Subscription trackInDocument(UndoRedoStackManager manager) {
        offerToComments(this, () -> manager.hideFromEditors(map));
        return super.trackInDocument(manager);
    }

    @JSBody(params = {"map", "hide"}, script = "map[Symbol.for('thalweg.hideFromEditors')] = hide;")
    private static native void offerToComments(Object map, Task hide);

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedMap.TYPE.attributes().type();
    }

    @JSExport
    public JSObject get(JSObject key) {
        return Js.out(map.get(Js.text(key, "key")));
    }

    @JSExport
    public boolean has(JSObject key) {
        return map.has(Js.text(key, "key"));
    }

    @JSExport
    @JSProperty
    public int getSize() {
        return map.size();
    }

    @JSExport
    public JSObject keys() {
        return Js.out(map.keys());
    }

    @JSExport
    public JSObject entries() {
        return Js.entries(map::forEach);
    }

    @JSExport
    public boolean pending(JSObject key) {
        return map.pending(Js.text(key, "key"));
    }

    @JSExport
    public void set(JSObject key, JSObject value) {
        map.set(Js.text(key, "key"), Js.value(value, "value"));
    }

    @JSExport
    public boolean delete(JSObject key) {
        return map.delete(Js.text(key, "key"));
    }

    @JSExport
    public void clear() {
        map.clear();
    }

    @Override
    public JsonObject describe(MapEvent event) {
        return switch (event) {
            case MapEvent.ValueChanged changed -> Plain.event("valueChanged", event).put("key", changed.key())
                    .put("previousValue", changed.previous()).build();
            case MapEvent.Cleared cleared -> Plain.event("clear", event).build();
        };
    }
}
