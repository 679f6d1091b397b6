package dev.thalweg.web.local.editor;

import dev.thalweg.web.dom.El;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws the latest part of a replica's event graph, with a lane for each agent and the events in the order in which
 * they were received.
 */
final class GraphDrawing {
    private static final int MOST = 14;
    private static final int MOST_EVENTS = 2_000;
    private static final int WIDTH = 560;
    private static final int NAME = 58;
    private static final int LANE = 30;
    private static final int TOP = 20;
    /* The fraction of a slot that a run occupies; the rest is for the lines between runs. */
    private static final double PART = 0.62;

    private final El svg = El.svg("svg", "graph").attr("role", "img").attr("aria-label", "The latest events.");

    El el() {
        return svg;
    }

    void show(TextReplica replica) {
        GraphRuns latest = GraphRuns.of(replica.document().graph(), MOST, MOST_EVENTS);
        List<GraphRuns.Run> runs = latest.runs();
        int laneCount = Math.max(1, latest.agents().size());
        int height = TOP + laneCount * LANE - 8;
        svg.attr("viewBox", "0 0 " + WIDTH + " " + height);
        List<El> links = new ArrayList<>();
        List<El> parts = new ArrayList<>();
        StringBuilder description = new StringBuilder("The latest events. ");
        double slot = Math.min(90.0, (WIDTH - NAME) / (double) Math.max(1, runs.size()));
        for (int i = 0; i < latest.agents().size(); i++) {
            String agent = latest.agents().get(i);
            parts.add(El.svg("text", "lane").attr("x", 0).attr("y", y(i) + 4)
                    .text(agent.substring(0, Math.min(agent.length(), 6))));
        }
        for (int i = 0; i < runs.size(); i++) {
            GraphRuns.Run run = runs.get(i);
            int lane = lane(latest, run.agent());
            int count = run.end() - run.from();
            int own = replica.sharedOf(run.agent());
            int shared = Math.max(0, Math.min(count, own - run.sequence()));
            boolean onlyHere = shared < count;
            for (int parent : run.parents()) {
                link(latest, parent, x(i, slot, 0), y(lane), slot, links);
            }
            double middle = x(i, slot, PART * shared / count);
            String css = "strand side-" + Agents.side(run.agent());
            if (shared > 0) {
                parts.add(line(css, x(i, slot, 0), middle, y(lane)));
            }
            if (onlyHere) {
                parts.add(line(css + " only-here", middle, x(i, slot, PART), y(lane)));
            }
            parts.add(El.svg("text", onlyHere ? "count only-here" : "count").attr("x", Double.toString(x(i, slot, 0)))
                    .attr("y", y(lane) - 6).text(Integer.toString(count)));
            describe(replica, run, count, onlyHere, description);
        }
        List<El> all = new ArrayList<>(links);
        all.addAll(parts);
        svg.only(all).attr("aria-label", description.toString());
    }

    private static El line(String css, double from, double to, int y) {
        return El.svg("path", css).attr("d", "M" + from + " " + y + "H" + to);
    }

    private static void describe(TextReplica replica, GraphRuns.Run run, int count, boolean onlyHere,
            StringBuilder description) {
        description.append(count).append(" of ").append(run.agent());
        String after = " after ";
        for (int parent : run.parents()) {
            description.append(after).append(replica.document().graph().id(parent).agent());
            after = " and ";
        }
        description.append(onlyHere ? ", some only in this replica. " : ". ");
    }

    private static int lane(GraphRuns latest, String agent) {
        for (int i = 0; i < latest.agents().size(); i++) {
            if (latest.agents().get(i).equals(agent)) {
                return i;
            }
        }
        return 0;
    }

    private static int y(int lane) {
        int down = lane * LANE;
        return TOP + down;
    }

    /* The x coordinate of a fraction of a slot, rounded to one decimal place. */
    private static double x(int index, double slot, double fraction) {
        double tenths = (index + fraction) * slot * 10;
        return NAME + Math.round(tenths) / 10.0;
    }

    /* Draws a line from an event to the one that depends on it, or from the left edge if the former is not shown. */
    private static void link(GraphRuns latest, int parent, double toX, int toY, double slot, List<El> links) {
        int index = latest.of(parent);
        double fromX = NAME - 6.0;
        int fromY = toY;
        if (index >= 0) {
            GraphRuns.Run run = latest.runs().get(index);
            double part = (parent + 1 - run.from()) / (double) (run.end() - run.from());
            fromX = x(index, slot, part * PART);
            fromY = y(lane(latest, run.agent()));
        }
        links.add(El.svg("path", "link").attr("d", "M" + fromX + " " + fromY + "L" + toX + " " + toY));
    }
}
