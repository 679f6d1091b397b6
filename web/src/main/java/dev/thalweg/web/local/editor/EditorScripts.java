package dev.thalweg.web.local.editor;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.text.internal.AbstractText;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.module.internal.JsCollaborativeText;
import java.util.List;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The scripts that {@code editors/bundle} makes of the editors and their bindings. */
final class EditorScripts {
    private EditorScripts() {}

    @JSFunctor
    private interface Loaded extends JSObject {
        void accept(boolean there);
    }

    /**
     * Loads an editor, or shows a message in its panel if the page was built without it.
     *
     * @param editor {@code CodeMirror} or {@code Tiptap}
     */
    static void load(String editor, El panel, Runnable loaded) {
        load(editor, there -> {
            if (there) {
                loaded.run();
            } else {
                panel.attr("data-state", "without").only(List.of(El.of("p", "").text("The editor is " + editor
                        + ", a package of npm. This page was built without npm, so this panel is empty.")));
            }
        });
    }

    /** Returns the object that is a {@code CollaborativeText} when it is passed to JavaScript. */
    static Object export(RichText text) {
        return new JsCollaborativeText((AbstractText) text.collaborative());
    }

    @JSBody(params = {"editor", "loaded"}, script = """
            if (globalThis['thalweg' + editor]) {
              loaded(true);
            } else {
              var program = document.createElement('script');
              program.type = 'module';
              program.src = 'editors/' + editor.toLowerCase() + '.js';
              program.onload = function() { loaded(!!globalThis['thalweg' + editor]); };
              program.onerror = function() { loaded(false); };
              document.head.appendChild(program);
            }
            """)
    private static native void load(String editor, Loaded loaded);
}
