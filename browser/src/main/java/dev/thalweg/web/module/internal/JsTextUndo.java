package dev.thalweg.web.module.internal;

import dev.thalweg.text.TextUndo;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code TextUndo}. */
@JSClass(name = "TextUndo")
public final class JsTextUndo {
    final TextUndo undo;
    private final JsCollaborativeText text;

    JsTextUndo(JsCollaborativeText text, TextUndo undo) {
        this.text = text;
        this.undo = undo;
    }

    @JSExport
    @JSProperty
    public boolean isCanUndo() {
        return undo.canUndo();
    }

    @JSExport
    @JSProperty
    public boolean isCanRedo() {
        return undo.canRedo();
    }

    @JSExport
    public void stopCapturing() {
        undo.stopCapturing();
    }

    @JSExport
    public boolean undo() {
        return undo.undo();
    }

    @JSExport
    public boolean redo() {
        return undo.redo();
    }

    @JSExport
    public void close() {
        undo.close();
        text.managers.remove(this);
    }
}
