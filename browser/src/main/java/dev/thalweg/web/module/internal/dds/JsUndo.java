package dev.thalweg.web.module.internal.dds;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoOutcome;
import dev.thalweg.undo.UndoRedoStackManager;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code UndoRedoStackManager}: undo and redo of this client's edits. */
@JSClass(name = "UndoRedoStackManager")
public final class JsUndo {
    private final UndoRedoStackManager manager;
    private final JsListeners listeners = new JsListeners();

    /** @param limit the maximum number of steps, or {@code undefined} for {@link UndoRedoStackManager#STEPS} */
    @JSExport
    public JsUndo(Object container, JSObject limit) {
        Errors.install();
        if (!(container instanceof JsContainer tracked)) {
            throw new IllegalArgumentException("container must be a Container");
        }
        long steps = Js.missing(limit) ? UndoRedoStackManager.STEPS : Js.whole(limit, "limit");
        manager = new UndoRedoStackManager(tracked.container(), (int) Math.min(steps, Integer.MAX_VALUE));
    }

    @JSExport
    public JSObject track(Object structure) {
        return JsListeners.unsubscribe(tracked(structure));
    }

    @JSExport
    @JSProperty
    public boolean isCanUndo() {
        return manager.canUndo();
    }

    @JSExport
    @JSProperty
    public boolean isCanRedo() {
        return manager.canRedo();
    }

    @JSExport
    public void beginUndoStep() {
        manager.beginUndoStep();
    }

    @JSExport
    public void endUndoStep() {
        manager.endUndoStep();
    }

    @JSExport
    public JSObject undoOperation() {
        return describe(manager.undoOperation());
    }

    @JSExport
    public JSObject redoOperation() {
        return describe(manager.redoOperation());
    }

    @JSExport
    public void clear() {
        manager.clear();
    }

    /**
     * Registers a listener for {@code changed}, which reports whether there are steps to undo or redo.
     *
     * @return a function that removes it
     */
    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener,
                target -> manager.subscribe(changed -> target.dispatch(Plain.event("changed")
                        .put("canUndo", changed.canUndo()).put("canRedo", changed.canRedo()).build())));
    }

    /** Removes a listener that was added with {@link #on}. */
    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }

    private Subscription tracked(Object structure) {
        Subscription tracked = structure instanceof JsChannel<?> channel ? Structures.track(manager, channel.object())
                : null;
        if (tracked == null) {
            throw new IllegalArgumentException(
                    "maps, directories, cells, counters, OR-maps, strings, trees and matrices can be undone, nothing else");
        }
        return tracked;
    }

    public static JSObject describe(UndoOutcome outcome) {
        List<JsonValue> skipped = new ArrayList<>();
        for (UndoOutcome.Skipped part : outcome.skipped()) {
            skipped.add(Plain.object().put("id", part.channelId()).put("what", part.what())
                    .put("reason", switch (part.reason()) {
                        case OVERWRITTEN -> "overwritten";
                        case GONE -> "gone";
                        case UNTRACKED -> "untracked";
                    }).build());
        }
        return Js.out(Plain.object().put("done", outcome.done()).put("skipped", new JsonArray(skipped)).build());
    }
}
