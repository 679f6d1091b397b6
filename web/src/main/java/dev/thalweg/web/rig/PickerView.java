package dev.thalweg.web.rig;

import dev.thalweg.web.dom.El;
import dev.thalweg.web.sheet.Panel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the panel to show: the first ones have buttons in a row, the others are in a list that opens on demand. On the
 * front page, a second group has the features, whose contents {@code page.js} loads.
 */
final class PickerView {
    private static final int MOST_CELLS = 7;
    private static final int CELLS_BESIDE_LIST = 6;
    /** The id, the title and the subtitle of each tab. */
    private static final String[][] TABS = {{"document", "Document", "text, board"},
        {"form", "Form", "plain HTML"}, {"rule", "Rule", "in Java"}, {"history", "History", "restore"}};

    private final DemoModel model;
    private final List<El> picks = new ArrayList<>();
    private final List<El> tabs = new ArrayList<>();
    private final int cells;
    private final El moreTitle = El.of("strong", "");
    private final El moreStructure = El.of("span", "");
    private final El more;
    private final El list = El.of("div", "picker-list").attr("role", "group").attr("aria-label", "More structures");
    private final El element = El.of("div", "picker");
    private boolean open;
    /** The tab that is shown instead of the model's panel. */
    private @Nullable El tab;

    PickerView(DemoModel model) {
        this.model = model;
        List<Panel<?>> panels = model.panels();
        for (int i = 0; !model.options().embedded() && i < TABS.length; i++) {
            El button = button(TABS[i][1], TABS[i][2]).attr("data-tab", TABS[i][0]);
            tabs.add(button.on("click", () -> {
                tab = button;
                close();
            }));
        }
        cells = panels.size() <= MOST_CELLS ? panels.size() : CELLS_BESIDE_LIST;
        El structures = group("Data structures");
        for (int i = 0; i < panels.size(); i++) {
            Panel<?> panel = panels.get(i);
            El pick = button(panel.title(), panel.structure()).attr("data-pick", panel.id());
            if (i < cells) {
                structures.add(pick.on("click", () -> pick(panel)));
            } else {
                list.add(pick.add(El.of("span", "picker-rule").text(panel.rule())).on("click", () -> {
                    pick(panel);
                    close();
                }));
            }
            picks.add(pick);
        }
        more = El.of("button", "picker-more", moreTitle, moreStructure).attr("type", "button")
                .attr("data-control", "more").on("click", () -> {
                    open = !open;
                    show();
                });
        if (cells < panels.size()) {
            structures.add(more);
            element.add(list);
            element.onKey(key -> key.equals("Escape") && open && close());
        }
        if (!tabs.isEmpty()) {
            tabs.forEach(group("Features")::add);
        }
    }

    El element() {
        return element;
    }

    void show() {
        int listed = 0;
        Panel<?> chosen = null;
        for (int i = 0; i < picks.size(); i++) {
            Panel<?> panel = model.panels().get(i);
            boolean present = model.present(panel);
            boolean shown = tab == null && panel == model.panel();
            picks.get(i).flag("hidden", !present).attr("aria-pressed", shown ? "true" : "false");
            if (i >= cells && present) {
                listed++;
                chosen = shown ? panel : chosen;
            }
        }
        for (El each : tabs) {
            each.attr("aria-pressed", each == tab ? "true" : "false");
        }
        moreTitle.text(chosen == null ? listed + " more" : chosen.title());
        moreStructure.text(chosen == null ? "structures" : chosen.structure());
        more.flag("hidden", listed == 0).flag("data-chosen", chosen != null)
                .attr("aria-expanded", open ? "true" : "false");
        list.flag("hidden", !open || listed == 0);
    }

    private El group(String name) {
        El group = El.of("div", "picker-group").attr("role", "group").attr("aria-label", name);
        element.add(group);
        return group;
    }

    private static El button(String title, String subtitle) {
        return El.of("button", "", El.of("strong", "").text(title), El.of("span", "").text(subtitle))
                .attr("type", "button");
    }

    private void pick(Panel<?> panel) {
        tab = null;
        model.pick(panel);
        show();
    }

    /** Closes the list. If the focus was in it, it moves to the button that opens the list. */
    private boolean close() {
        boolean focused = list.hasFocus();
        open = false;
        show();
        if (focused) {
            more.focus();
        }
        return true;
    }
}
