package dev.thalweg.web.local;

import dev.thalweg.web.dom.El;
import dev.thalweg.web.local.editor.Editors;
import dev.thalweg.web.local.editor.RichEditors;
import dev.thalweg.web.local.field.PresencePanel;
import dev.thalweg.web.local.table.TablePanel;
import dev.thalweg.web.local.topology.TopologyPanel;
import dev.thalweg.web.local.trust.TrustPanel;
import dev.thalweg.web.platform.BrowserTimers;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The program of the local-first page. It is loaded when a panel comes near the visible part of the page. */
public final class Local {
    private Local() {}

    /** Does nothing: panels start when they are mounted. */
    public static void main(String[] arguments) {}

    /**
     * Starts a panel in an element.
     *
     * @param target the target of this program
     * @param sheet the name of the panel
     */
    @JSExport
    public static void mount(JSObject host, String target, String sheet) {
        El place = El.existing(host).attr("data-target", target);
        switch (sheet) {
            case "editor" -> Editors.mount(place);
            case "rich" -> RichEditors.mount(place);
            case "topology" -> TopologyPanel.mount(place, new BrowserTimers());
            case "trust" -> TrustPanel.mount(place);
            case "field" -> PresencePanel.start(place);
            case "table" -> TablePanel.start(place);
            default -> throw new IllegalArgumentException("there is no panel " + sheet);
        }
    }
}
