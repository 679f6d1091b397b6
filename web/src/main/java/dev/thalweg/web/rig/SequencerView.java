package dev.thalweg.web.rig;

import dev.thalweg.web.dom.El;
import java.util.ArrayList;
import java.util.List;

/** Shows the sequencer: the current sequence number, the rate of operations and the op log, newest first. */
final class SequencerView {
    private final DemoModel model;
    private final El element;
    private final El station;
    private final El number = El.of("span", "");
    private final El rate = El.of("span", "note");
    private final El where = El.of("p", "note");
    private final El list = El.of("ol", "");
    private final El empty = El.of("p", "note log-empty").text("No operations yet.");
    private final El gaps = El.of("p", "note log-gaps").flag("hidden", true)
            .text("Gaps are no-ops, which confirm receipt, or were fetched on connecting.");
    private int shown = -1;
    private final List<El> lines = new ArrayList<>();
    private List<LogEntry> listed = List.of();

    SequencerView(DemoModel model) {
        this.model = model;
        number.attr("class", "sn-number");
        El count = El.of("p", "sn", El.of("small", "").text("SN "), number);
        station = El.of("div", "station", El.of("h3", "").text("Sequencer"),
                El.of("p", "station-task").text("It numbers each edit, and sends it to all clients in that order."),
                El.of("div", "station-line", count, rate), where);
        El log = El.of("div", "log", list, empty, gaps).attr("role", "log").attr("aria-live", "polite")
                .attr("aria-label", "Sequenced operations, newest first");
        element = El.of("section", "sequencer", station, log).attr("aria-label", "Sequencer");
    }

    El element() {
        return element;
    }

    /** Returns the element at which operations arrive and depart. */
    El station() {
        return station;
    }

    /** Focuses an entry, or the newest one if the entry is no longer listed. */
    void focus(LogEntry entry) {
        El line = lines.isEmpty() ? null : lines.get(0);
        for (int i = 0; i < lines.size(); i++) {
            if (listed.get(i).id() == entry.id()) {
                line = lines.get(i);
            }
        }
        if (line != null) {
            line.focus();
        }
    }

    void show() {
        number.text(Integer.toString(model.log().latest()));
        rate.text(rate(model.log().rate(model.now())));
        DemoService demoService = model.demoService();
        where.text(demoService == null ? "connecting to the server" : demoService.note());
        List<LogEntry> entries = model.log().entries();
        if (model.log().revision() != shown) {
            shown = model.log().revision();
            relistKeepingFocus(entries);
        }
        LogEntry inspected = model.inspected();
        for (int i = 0; i < lines.size(); i++) {
            boolean open = inspected != null && inspected.id() == entries.get(i).id();
            lines.get(i).attr("aria-pressed", open ? "true" : "false");
        }
    }

    /*
     * The elements of the entries are replaced, so the focus must move to the new element of the same entry, or to the
     * last one if the entry is gone.
     */
    private void relistKeepingFocus(List<LogEntry> entries) {
        LogEntry focused = null;
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).hasFocus()) {
                focused = listed.get(i);
            }
        }
        relist(entries);
        listed = entries;
        for (int i = 0; focused != null && i < lines.size(); i++) {
            if (entries.get(i).id() == focused.id() || i == lines.size() - 1) {
                lines.get(i).focus();
                focused = null;
            }
        }
    }

    private void relist(List<LogEntry> entries) {
        lines.clear();
        List<El> items = new ArrayList<>();
        for (LogEntry entry : entries) {
            El line = El.button(entry.text(), () -> model.inspect(isOpen(entry) ? null : entry))
                    .attr("title", entry.text()).attr("class", switch (entry.kind()) {
                        case OPERATION -> "log-line";
                        case SYSTEM -> "log-line system";
                        case ASIDE -> "log-line aside";
                    });
            lines.add(line);
            items.add(El.of("li", "", line));
        }
        list.only(items);
        empty.flag("hidden", !entries.isEmpty());
        boolean gap = false;
        for (int i = 1; i < entries.size(); i++) {
            gap |= entries.get(i - 1).number() > entries.get(i).number() + 1;
        }
        gaps.flag("hidden", !gap);
    }

    private boolean isOpen(LogEntry entry) {
        LogEntry inspected = model.inspected();
        return inspected != null && inspected.id() == entry.id();
    }

    private static String rate(double perSecond) {
        int tenths = (int) (perSecond * 10 + 0.5);
        return tenths / 10 + "." + tenths % 10 + " op/s";
    }
}
