package dev.thalweg.web.local.editor;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.web.dom.El;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * A CodeMirror editor: one that the binding {@code thalweg/codemirror} connects to a text, or a view of earlier
 * versions. The TypeScript part is {@code editors/src/codemirror.ts}.
 */
final class CodeMirror {
    private final JSObject view;

    private CodeMirror(JSObject view) {
        this.view = view;
    }

    @JSFunctor
    private interface Send extends JSObject {
        void accept(String selection);
    }

    @JSFunctor
    private interface Others extends JSObject {
        String get();
    }

    /**
     * Creates an editor of a text.
     *
     * @param selected receives the user's selection, to be sent to others
     * @param others returns the selections of other users by agent
     */
    static CodeMirror open(El host, String name, RichText text, Consumer<JsonValue> selected,
            Supplier<JsonObject> others) {
        return new CodeMirror(open(host.node(), name, EditorScripts.export(text), text.text(), selection -> {
            try {
                selected.accept(JsonValue.parse(selection));
            } catch (ProtocolException e) {
                throw new IllegalStateException("the editor's selection cannot be read", e);
            }
        }, () -> others.get().toJson()));
    }

    /** Creates a read-only view. */
    static CodeMirror show(El host, String label) {
        return new CodeMirror(show(host.node(), label));
    }

    /** Applies a change to a read-only view. */
    void change(TextChange change) {
        int count = 0;
        for (TextChange.Edit edit : change.edits()) {
            count += edit instanceof TextChange.Edit.Retain ? 0 : 1;
        }
        int[] from = new int[count];
        int[] to = new int[count];
        String[] texts = new String[count];
        int at = 0;
        int next = 0;
        for (TextChange.Edit edit : change.edits()) {
            switch (edit) {
                case TextChange.Edit.Retain retain -> at += retain.length();
                case TextChange.Edit.Insert insert -> {
                    from[next] = at;
                    to[next] = at;
                    texts[next++] = insert.text();
                }
                case TextChange.Edit.Delete delete -> {
                    from[next] = at;
                    at += delete.length();
                    to[next] = at;
                    texts[next++] = "";
                }
            }
        }
        change(view, from, to, texts);
    }

    /** Undoes or redoes the user's last step. */
    void revert(boolean again) {
        revert(view, again);
    }

    boolean canRevert(boolean again) {
        return canRevert(view, again);
    }

    /**
     * Marks a range as pending.
     *
     * @param behind the number after that of its last event
     */
    void pend(int from, int to, int behind) {
        pend(view, from, to, behind);
    }

    /** Removes the pending marks of events before a number. */
    void share(int next) {
        share(view, next);
    }

    /** Shows the selections of other users again. */
    void selectionsChanged() {
        selectionsChanged(view);
    }

    /** Assigns CSS classes to ranges, which may overlap. */
    void decorate(int[] from, int[] to, String[] classes) {
        decorate(view, from, to, classes);
    }

    /** Updates the layout after the editor was hidden. */
    void measure() {
        measure(view);
    }

    @JSBody(params = {"host", "name", "text", "doc", "send", "others"}, script = """
            return thalwegCodeMirror.open(host, name, text, doc, send, others);
            """)
    private static native JSObject open(JSObject host, String name, Object text, String doc, Send send, Others others);

    @JSBody(params = {"host", "label"}, script = "return thalwegCodeMirror.show(host, label);")
    private static native JSObject show(JSObject host, String label);

    @JSBody(params = {"view", "from", "to", "texts"}, script = """
            view.change(Array.from(from), Array.from(to), Array.from(texts));
            """)
    private static native void change(JSObject view, int[] from, int[] to, String[] texts);

    @JSBody(params = {"view", "from", "to", "behind"}, script = "view.pend(from, to, behind);")
    private static native void pend(JSObject view, int from, int to, int behind);

    @JSBody(params = {"view", "next"}, script = "view.share(next);")
    private static native void share(JSObject view, int next);

    @JSBody(params = "view", script = "view.selectionsChanged();")
    private static native void selectionsChanged(JSObject view);

    @JSBody(params = {"view", "again"}, script = "view.revert(!!again);")
    private static native void revert(JSObject view, boolean again);

    @JSBody(params = {"view", "again"}, script = "return view.canRevert(!!again);")
    private static native boolean canRevert(JSObject view, boolean again);

    @JSBody(params = {"view", "from", "to", "classes"}, script = """
            view.decorate(Array.from(from), Array.from(to), Array.from(classes));
            """)
    private static native void decorate(JSObject view, int[] from, int[] to, String[] classes);

    @JSBody(params = "view", script = "view.measure();")
    private static native void measure(JSObject view);
}
