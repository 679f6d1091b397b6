package dev.thalweg.web.rig;

import dev.thalweg.container.Container;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.sheet.BoundPanel;
import dev.thalweg.web.sheet.Panel;
import dev.thalweg.web.sheet.Row;
import dev.thalweg.web.sheet.SvgShape;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows one client: the rows of the current panel, the number of pending edits, and the link. */
final class ClientView {
    private final DemoModel model;
    private final Replica replica;
    private final El element;
    private final El pending = El.of("span", "pending-count");
    private final El drawing = El.svg("svg", "drawing");
    private final El list = El.of("ul", "rows");
    private final El connection = El.of("dd", "");
    private final El travelling = El.of("dd", "");
    private final El digest = El.of("dd", "");
    private final El link;
    private final El reload;
    private final ReturnedView returned;
    private final List<RowView> rows = new ArrayList<>();
    private @Nullable Panel<?> shown;
    private @Nullable TextView editor;
    private String drawn = "";

    ClientView(DemoModel model, Replica replica) {
        this.model = model;
        this.replica = replica;
        drawing.attr("viewBox", "0 0 " + SvgShape.WIDTH + " " + SvgShape.HEIGHT).attr("aria-hidden", "true");
        El title = El.of("h3", "").text("Client " + replica.user());
        El head = El.of("div", "client-head", title, pending);
        link = El.button("", () -> model.toggleLink(replica)).attr("data-control", "link");
        reload = El.button("Reload", () -> model.reload(replica)).attr("data-control", "reload-client")
                .attr("aria-label", "Reload client " + replica.name());
        El foot = El.of("div", "client-foot", El.of("dl", "", pair("link", connection), pair("in flight", travelling),
                pair("digest", digest)),
                El.of("div", "client-buttons", reload, link));
        returned = new ReturnedView(model, replica, link::focus);
        element = El.of("section", "client", head, drawing, returned.element(), list, foot)
                .attr("data-client", replica.id()).attr("aria-label", "Client " + replica.user());
    }

    El element() {
        return element;
    }

    Replica replica() {
        return replica;
    }

    void show() {
        int count = replica.pending();
        Link state = Link.of(replica);
        element.attr("data-pending", count).attr("data-connection", replica.connection())
                .attr("data-digest", replica.digest());
        pending.text(count == 0 ? "nothing pending" : count + " pending");
        connection.text(state.words());
        travelling.text(replica.link().travellingUp() + "↑ " + replica.link().travellingDown() + "↓");
        digest.text(replica.digest().isEmpty() ? "–" : replica.digest().substring(0, 8));
        link.text(state.button()).attr("aria-label", state.button() + " of client " + replica.name());
        reload.flag("hidden", !replica.link().isCut());
        showRows();
        showEditor();
    }

    private void showEditor() {
        BoundPanel<?> boundPanel = replica.boundPanel(model.panel());
        Container container = replica.container();
        if (editor != null && (boundPanel == null || !editor.shows(boundPanel.object()))) {
            editor.close();
            editor = null;
        }
        if (editor == null && container != null && boundPanel != null
                && boundPanel.object() instanceof SharedString string) {
            editor = new TextView(model, container, replica.user(), string);
            element.insert(editor.element(), drawing);
        }
        drawing.flag("hidden", returned.show() || editor != null);
        list.flag("hidden", editor != null);
        if (editor != null) {
            editor.show();
        }
    }

    private void showRows() {
        BoundPanel<?> boundPanel = replica.boundPanel(model.panel());
        if (boundPanel == null) {
            shown = null;
            rows.clear();
            list.only(List.of(El.of("li", "row", El.of("span", "row-name").text("loading…"))));
            return;
        }
        List<Row> wanted = boundPanel.rows();
        if (shown != boundPanel.panel() || rows.size() != wanted.size()) {
            shown = boundPanel.panel();
            rows.clear();
            List<El> elements = new ArrayList<>();
            for (Row row : wanted) {
                RowView view = new RowView(row, (key, action) -> model.act(replica, key, action));
                rows.add(view);
                elements.add(view.element());
            }
            list.only(elements);
        }
        for (int i = 0; i < wanted.size(); i++) {
            rows.get(i).show(wanted.get(i));
        }
        draw(boundPanel.drawing());
    }

    private void draw(List<SvgShape> shapes) {
        String wanted = SvgShape.mark(shapes);
        if (wanted.equals(drawn)) {
            return;
        }
        drawn = wanted;
        List<El> parts = new ArrayList<>();
        for (SvgShape shape : shapes) {
            El part = El.svg(shape.element(), shape.css());
            for (int i = 0; i < shape.attributes().size(); i += 2) {
                part.attr(shape.attributes().get(i), shape.attributes().get(i + 1));
            }
            if (!shape.text().isEmpty()) {
                part.text(shape.text());
            }
            parts.add(part);
        }
        drawing.only(parts);
    }

    private static El pair(String name, El value) {
        return El.of("div", "", El.of("dt", "").text(name), value);
    }

    /** The texts that describe the state of a link. */
    private record Link(String words, String button) {
        static Link of(Replica replica) {
            if (replica.link().isCut()) {
                return new Link("cut", "Restore link");
            }
            if (replica.reach() == DemoStatus.Reach.UNREACHED) {
                return new Link("server not reached, reconnecting", "Cut link");
            }
            return new Link(switch (replica.connection()) {
                case "connected" -> "up";
                case "connecting" -> "connecting";
                default -> "down, reconnecting";
            }, "Cut link");
        }
    }
}
