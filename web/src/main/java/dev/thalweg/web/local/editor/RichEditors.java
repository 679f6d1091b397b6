package dev.thalweg.web.local.editor;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.web.dom.El;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/**
 * The rich text panel: two Tiptap editors with a replica each, and a link between them that can be cut. The TypeScript
 * part is {@code editors/src/tiptap.ts}.
 */
public final class RichEditors {
    private final El place;
    private final El link = El.button("Cut the link", this::toggle).attr("data-control", "link");
    private final El status = El.of("p", "note").attr("role", "status");
    private final RichText a = new RichText(new TextHistory(new TextDocument("a")));
    private final RichText b = new RichText(new TextHistory(new TextDocument("b")));
    private @Nullable JSObject editors;
    private boolean linked = true;

    private RichEditors(El place) {
        this.place = place;
    }

    /** Starts the panel in an element. */
    public static void mount(El place) {
        place.attr("data-state", "loading");
        EditorScripts.load("Tiptap", place, new RichEditors(place)::open);
    }

    private void open() {
        El left = pane("a", "Editor A");
        El right = pane("b", "Editor B");
        place.only(List.of(El.of("div", "margin", link, status), El.of("div", "copies", left, right)));
        for (RichText text : List.of(a, b)) {
            var _ = text.collaborative().subscribe(change -> {
                if (change.local()) {
                    exchange();
                }
                show();
            });
        }
        editors = open(left.node(), right.node(), EditorScripts.export(a), EditorScripts.export(b));
    }

    private static El pane(String side, String name) {
        return El.of("section", "copy", El.of("header", "", El.of("h3", "").text(name)), El.of("div", "tools"),
                El.of("div", "live")).attr("data-rich-editor", side).attr("aria-label", "Rich text: " + name);
    }

    private void toggle() {
        linked = !linked;
        exchange();
        show();
        if (editors != null) {
            setLinked(editors, linked);
        }
    }

    private void exchange() {
        if (linked) {
            send(a, b);
            send(b, a);
        }
    }

    private static void send(RichText from, RichText to) {
        if (countMissing(from, to) > 0) {
            try {
                var _ = to.merge(from.encodeSince(to.versionVector()));
            } catch (ProtocolException e) {
                throw new IllegalStateException("a replica cannot read the events of the other one", e);
            }
        }
    }

    private static int countMissing(RichText author, RichText other) {
        String agent = author.agent();
        return author.versionVector().getOrDefault(agent, 0) - other.versionVector().getOrDefault(agent, 0);
    }

    private void show() {
        int onlyA = countMissing(a, b);
        int onlyB = countMissing(b, a);
        place.attr("data-state", onlyA + onlyB == 0 ? "alike" : "apart").attr("data-linked", String.valueOf(linked));
        link.text(linked ? "Cut the link" : "Restore the link");
        status.text(linked ? "The replicas are linked."
                : "The link is cut. Events only in A: " + onlyA + ", only in B: " + onlyB + ".");
    }

    @JSBody(params = {"left", "right", "a", "b"}, script = "return thalwegTiptap.open([left, right], [a, b]);")
    private static native JSObject open(JSObject left, JSObject right, Object a, Object b);

    @JSBody(params = {"editors", "linked"}, script = "editors.setLinked(!!linked);")
    private static native void setLinked(JSObject editors, boolean linked);
}
