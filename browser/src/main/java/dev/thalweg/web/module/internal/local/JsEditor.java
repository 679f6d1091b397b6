package dev.thalweg.web.module.internal.local;

import dev.thalweg.json.JsonValue;
import dev.thalweg.sync.internal.Editor;
import dev.thalweg.web.module.internal.js.JsEdits;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.function.Function;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/**
 * The JavaScript class {@code Editable}: change events and undo of tables, lists and signed texts. The edits that are
 * made without waiting in between are one undo step.
 */
@JSClass(name = "Editable")
public abstract class JsEditor<C> {
    private final Editor<C> editor;
    private final Function<C, JsonValue> toJson;
    private final JsListeners listeners = new JsListeners();
    /** Called after each edit. */
    Runnable edited = () -> {};
    private boolean capturing;

    @JSFunctor
    interface Task extends JSObject {
        void run();
    }

    JsEditor(Editor<C> editor, Function<C, JsonValue> toJson) {
        this.editor = editor;
        this.toJson = toJson;
        editor.edited = () -> {
            if (!capturing) {
                capturing = true;
                queueMicrotask(() -> {
                    capturing = false;
                    editor.stopCapturing();
                });
            }
            edited.run();
        };
    }

    @JSBody(params = "task", script = "queueMicrotask(task);")
    static native void queueMicrotask(Task task);

    final Editor<C> editor() {
        return editor;
    }

    final JsonValue toJson(C change) {
        return toJson.apply(change);
    }

    /** Stores and sends the edits with a session. */
    final void connect(JsSession session) {
        editor.check = session::requireEdits;
        edited = session::edited;
    }

    @JSExport
    @JSProperty
    public boolean isCanUndo() {
        return editor.canUndo();
    }

    @JSExport
    @JSProperty
    public boolean isCanRedo() {
        return editor.canRedo();
    }

    @JSExport
    public void stopCapturing() {
        editor.endUndoStep();
    }

    @JSExport
    public void beginUndoStep() {
        editor.steps().beginUndoStep();
    }

    @JSExport
    public void endUndoStep() {
        editor.endUndoStep();
    }

    @JSExport
    public JSObject editWithoutUndo(JSObject edits) {
        return JsEdits.run(edits, editor.steps()::editWithoutUndo);
    }

    @JSExport
    public boolean undo() {
        return editor.undo();
    }

    @JSExport
    public boolean redo() {
        return editor.redo();
    }

    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener, target -> editor.subscribe((change, local) -> target
                .dispatch(Plain.event("changed").put("changes", toJson(change)).put("local", local).build())));
    }

    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }
}
