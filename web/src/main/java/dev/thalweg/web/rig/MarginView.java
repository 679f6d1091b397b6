package dev.thalweg.web.rig;

import dev.thalweg.web.dom.El;
import java.util.List;

/** The notes below the demo: the program, the connected clients and the id of the document. */
final class MarginView {
    private final DemoModel model;
    private final El program = El.of("p", "note").attr("data-note", "target");
    private final El present = El.of("p", "note").attr("data-note", "audience");
    private final El address = El.of("p", "note").attr("data-note", "document");
    private final El other = El.of("a", "");
    private final El element;

    MarginView(DemoModel model) {
        this.model = model;
        DemoOptions options = model.options();
        boolean wasm = options.target().equals("wasm-gc");
        El text = El.of("span", "").text((wasm ? "WebAssembly GC" : "JavaScript") + size(options.transferBytes()) + ", "
                + options.loadMillis() + " ms to load");
        program.add(text);
        if (!options.embedded()) {
            program.add(El.of("span", "").text(" · "), other.attr("data-control", "target")
                    .text(wasm ? "run as JavaScript" : "run as WebAssembly"));
        }
        element = El.of("div", "margin", program, present, address);
    }

    El element() {
        return element;
    }

    void show() {
        List<String> others = model.others();
        StringBuilder names = new StringBuilder("connected: ");
        for (Replica replica : model.replicas()) {
            if (replica.reach() == DemoStatus.Reach.CONNECTED) {
                names.append(replica.name()).append(' ');
            }
        }
        for (String other : others) {
            names.append("+ ").append(other).append(' ');
        }
        present.text(names.toString().trim());
        other.attr("href", other(model.options(), model.documentId()));
        address.text(model.documentId().isEmpty() ? "document: being created" : "document " + model.documentId());
    }

    /* Returns the link to the other target, with the same document if other pages can load it. */
    private static String other(DemoOptions options, String documentId) {
        String target = options.target().equals("wasm-gc") ? "?target=js" : "?target=wasm-gc";
        if (options.loopback()) {
            return target + "&loopback";
        }
        return target + (options.server().isEmpty() ? "" : "&server=" + options.server())
                + (documentId.isEmpty() ? "" : "#doc=" + documentId);
    }

    private static String size(int bytes) {
        return bytes <= 0 ? "" : ", " + (bytes + 500) / 1000 + " kB";
    }
}
