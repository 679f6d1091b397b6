package dev.thalweg.eventgraph;

import dev.thalweg.json.ProtocolException;
import java.util.Arrays;

/** Computes the effect of new events on the text, by eg-walker. */
final class Walker {
    /*
     * An event whose parents are the current version of the text can be applied as it is. This is true for most events.
     * Only concurrent events must be transformed.
     *
     * For these, the part of the graph since the versions diverged is visited in causal order (see Plan): first the
     * events that the text already has, then the new ones. The tracker collects the inserted units and moves between
     * branches by retreating and advancing. At a critical version, from which all further events descend, the tracker
     * is reset, and up to the next branch events can be applied as they are.
     *
     * Concurrent events that arrive one after another would repeat this for the same part. So the tracker is retained,
     * and further events that descend from its base version continue with it, after it has processed what the text
     * received in the meantime. When it has grown to several times the original part, most of it is likely to be known
     * to all replicas, and the next merge starts again from a later version.
     */
    /** The number of events by which a tracker may always grow. */
    private static final int MIN_GROWTH = 64;
    /** The largest size of a retained tracker, as a multiple of the events visited at first. */
    private static final int MAX_GROWTH_FACTOR = 4;
    /** Batches with more runs are better visited in an order of their own. */
    private static final int MAX_INCREMENTAL_RUNS = 8;
    /** Plans with more nodes are not reused, to free their memory. */
    private static final int MAX_REUSED_PLAN = 256;
    private static final Splices SILENT = new Splices(true);

    private final EventGraph graph;
    private final Tracker tracker;
    private Plan plan;

    private final int[] current = new int[1];
    /* The version that the tracker is prepared for. */
    private final int[] prepared = new int[1];
    /* The tracker has all events after the base and before this one; -1 if it cannot be continued. */
    private int tracked = -1;
    /* The tracker may continue up to before this event. */
    private int trackable;
    private int[] base = {};

    /**
     * Creates a walker.
     *
     * @param leafCapacity spans in a leaf, at least 4; small values are for tests
     * @param fan children of an inner node, at least 4; small values are for tests
     */
    Walker(EventGraph graph, OperationLog log, int leafCapacity, int fan) {
        this.graph = graph;
        tracker = new Tracker(graph, log, leafCapacity, fan);
        plan = new Plan(graph);
    }

    /**
     * Updates a text to all events of the graph.
     *
     * @param from the version of the text
     * @param firstNew the first event that the text lacks; it lacks all later ones, too
     * @param length the length of the text
     * @param out receives the changes
     * @throws ProtocolException if an event acts on a position outside its author's text
     */
    void merge(int[] from, int firstNew, int length, Splices out) throws ProtocolException {
        int[] version = from;
        int event = firstNew;
        while (event < graph.size()) {
            int run = graph.runAt(event);
            boolean follows = event == graph.start(run) ? Arrays.equals(graph.parentsOfRun(run), version)
                    : version.length == 1 && version[0] == event - 1;
            if (!follows) {
                break;
            }
            tracker.copy(event, graph.end(run), length, out);
            event = graph.end(run);
            current[0] = event - 1;
            version = current;
        }
        if (event < graph.size() && !continueTracking(event, length, out)) {
            walk(version.clone(), graph.sharedFrontier(), length, out);
        }
    }

    /* Continues with the retained tracker. Returns false if the events need a new plan. */
    private boolean continueTracking(int firstNew, int length, Splices out) throws ProtocolException {
        int size = graph.size();
        int from = tracked;
        // After an error the tracker is unusable.
        tracked = -1;
        if (from < 0 || from > firstNew || size > trackable || !haveSeenBase(from, firstNew)) {
            return false;
        }
        track(from, firstNew, -1, SILENT);
        track(firstNew, size, length + out.growth() - tracker.growth(), out);
        tracked = size;
        return true;
    }

    private boolean haveSeenBase(int from, int firstNew) {
        int last = graph.runAt(graph.size() - 1);
        if (last - graph.runAt(firstNew) >= MAX_INCREMENTAL_RUNS) {
            return false;
        }
        int first = firstTracked();
        for (int run = graph.runAt(from); run <= last; run++) {
            int[] parents = graph.parentsOfRun(run);
            boolean after = graph.start(run) < from || parents.length > 0 && parents[parents.length - 1] >= first;
            if (!after && !Arrays.equals(parents, base)) {
                return false;
            }
        }
        return true;
    }

    /* Applies events to the tracker in the order in which they arrived. */
    private void track(int from, int to, int length, Splices out) throws ProtocolException {
        int event = from;
        while (event < to) {
            int run = graph.runAt(event);
            int end = Math.min(to, graph.end(run));
            if (event == graph.start(run)) {
                tracker.moveTo(prepared, graph.parentsOfRun(run));
            } else {
                current[0] = event - 1;
                tracker.moveTo(prepared, current);
            }
            tracker.apply(event, end, length, out);
            prepared[0] = end - 1;
            event = end;
        }
    }

    /**
     * Builds the text at a version from the empty text.
     *
     * @param out receives the changes
     */
    void checkout(int[] version, Splices out) throws ProtocolException {
        if (version.length > 0) {
            walk(new int[] {}, version, 0, out);
        }
    }

    private void walk(int[] from, int[] to, int length, Splices out) throws ProtocolException {
        tracked = -1;
        plan.make(from, to);
        boolean tracking = false;
        boolean writing = false;
        int lengthBefore = -1;
        for (int node = plan.next(); node >= 0; node = plan.next()) {
            int start = plan.start(node);
            int end = plan.end(node);
            if (!writing && !plan.isKnown(node)) {
                writing = true;
                lengthBefore = length + out.growth() - (tracking ? tracker.growth() : 0);
            }
            boolean critical = plan.isCritical(node);
            tracking &= !critical;
            if (critical && plan.isOnlyChild(node)) {
                if (writing) {
                    tracker.copy(start, end, length, out);
                }
            } else {
                if (!tracking) {
                    base = plan.version(node);
                    tracker.reset(firstTracked());
                    tracking = true;
                    if (writing) {
                        lengthBefore = length + out.growth();
                    }
                } else {
                    tracker.moveTo(prepared, plan.version(node));
                }
                tracker.apply(start, end, writing ? lengthBefore : -1, writing ? out : SILENT);
                prepared[0] = end - 1;
            }
            plan.visited(node);
        }
        if (tracking && to == graph.sharedFrontier()) {
            tracked = graph.size();
            trackable = tracked + MAX_GROWTH_FACTOR * (tracked - firstTracked()) + MIN_GROWTH;
        }
        // Frees memory, for replicas that have just read a long history.
        tracker.trim();
        if (plan.size() > MAX_REUSED_PLAN) {
            plan = new Plan(graph);
        }
    }

    /* All events of the tracker, and only these, are after the base. */
    private int firstTracked() {
        return base.length == 0 ? 0 : base[base.length - 1] + 1;
    }

    /** Checks internal consistency. For tests. */
    void check() {
        tracker.check();
    }
}
