package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.PrefixVector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The causal graph of a document's events: who made each event, and which events the author had seen.
 *
 * <p>An event is identified here by its <i>local version</i>: its index in the order in which this replica received the
 * events. Parents have smaller local versions than their children. Other replicas have other local versions and
 * identify the event by its {@link EventId}.
 *
 * <p>A version of the document is a <i>frontier</i>: the sorted local versions of those of its events that are not an
 * ancestor of another. The empty frontier is the empty document.
 *
 * <p>The operations of the events are stored in an {@code OperationLog}.
 */
/*
 * A replica accepts an event only after the previous event of the same agent, even if the event does not depend on it.
 * So version vectors are exact, every event is sent once, and gaps are detected. An agent whose history has branches,
 * for example after a file was copied, is still valid if it numbers all its events in one sequence. Other
 * implementations, such as diamond-types, accept an event as soon as its parents are there.
 */
public final class EventGraph {
    /** The largest number of events in a graph. */
    public static final int MAX_EVENTS = 1 << 28;

    /*
     * Events are stored in runs: consecutive events of one agent, each the only parent of the next. Typing extends the
     * same run until an event of another agent arrives, so the graph grows with the number of turns, not of characters.
     *
     * `reach` answers most ancestry queries without a search: all events from reach[run] to the start of the run are
     * ancestors of the run. Without concurrency it is always 0.
     */
    private int[] start = new int[8];
    private int[] agent = new int[8];
    private int[] sequence = new int[8];
    private int[] reach = new int[8];
    /* The Lamport time of each run's first event, computed on demand because texts never need it. */
    private int[] time = {};
    private int timedRuns;
    private int[][] parents = new int[8][];
    private int runs;
    /* The result of the last lookup; the next one is often close to it. */
    private int recentRun;
    private int size;
    private int[] frontier = {};
    private final Agents agents = new Agents();
    private final Ancestry ancestry = new Ancestry(this);

    /** Creates an empty graph. */
    public EventGraph() {}

    /** Returns the number of events. */
    public int size() {
        return size;
    }

    /** Returns the version that contains all events. */
    public int[] frontier() {
        return frontier.clone();
    }

    /** Returns the frontier's own array. Callers must not change or retain it. */
    int[] sharedFrontier() {
        return frontier;
    }

    /** Returns the current frontier. Callers may retain but not change it. */
    int[] frontierSnapshot() {
        // Only a frontier with one event is updated in place.
        return frontier.length == 1 ? frontier.clone() : frontier;
    }

    Agents agents() {
        return agents;
    }

    /** Returns the number of runs, for statistics. */
    public int runs() {
        return runs;
    }

    int start(int run) {
        return start[run];
    }

    /** Returns the local version after the last event of a run. */
    int end(int run) {
        return run + 1 == runs ? size : start[run + 1];
    }

    int agentOfRun(int run) {
        return agent[run];
    }

    int sequenceOfRun(int run) {
        return sequence[run];
    }

    int[] parentsOfRun(int run) {
        return parents[run];
    }

    int reach(int run) {
        return reach[run];
    }

    /** Returns the run that contains an event. */
    int runAt(int lv) {
        int found = Search.floor(start, runs, lv, Math.min(recentRun, runs - 1));
        recentRun = found;
        return found;
    }

    /**
     * Appends events of one agent, each the only parent of the next.
     *
     * @return the local version of the first one
     */
    int append(int who, int count, int[] parentsOfFirst) {
        int first = size;
        int next = agents.next(who);
        boolean continues = runs > 0 && agent[runs - 1] == who && parentsOfFirst.length == 1
                && parentsOfFirst[0] == first - 1;
        size += count;
        agents.setNext(who, next + count);
        if (!continues) {
            newRun(first, who, next, parentsOfFirst);
        }
        if (frontier.length == 1 && parentsOfFirst.length == 1 && frontier[0] == parentsOfFirst[0]) {
            frontier[0] = size - 1;
        } else {
            frontier = advance(frontier, parentsOfFirst, size - 1);
        }
        return first;
    }

    private void newRun(int first, int who, int next, int[] parentsOfFirst) {
        if (runs == start.length) {
            int more = 2 * runs;
            start = Arrays.copyOf(start, more);
            agent = Arrays.copyOf(agent, more);
            sequence = Arrays.copyOf(sequence, more);
            reach = Arrays.copyOf(reach, more);
            parents = Arrays.copyOf(parents, more);
        }
        int far = first;
        while (far > 0 && indexOf(parentsOfFirst, far - 1) >= 0) {
            far = reach[runAt(far - 1)];
        }
        start[runs] = first;
        agent[runs] = who;
        sequence[runs] = next;
        reach[runs] = far;
        parents[runs] = parentsOfFirst.clone();
        agents.runs(who).add(runs);
        runs++;
    }

    /**
     * Returns the frontier after an event.
     *
     * @param seen the parents of the event
     */
    static int[] advance(int[] frontier, int[] seen, int last) {
        int[] next = new int[frontier.length + 1];
        int count = 0;
        for (int lv : frontier) {
            if (indexOf(seen, lv) < 0) {
                next[count++] = lv;
            }
        }
        next[count++] = last;
        return count == next.length ? next : Arrays.copyOf(next, count);
    }

    private static int indexOf(int[] values, int value) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == value) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Removes the latest events, to roll back a merge.
     *
     * @param count the number of events to keep
     * @param oldFrontier the frontier of these
     * @param oldAgents the number of agents to keep
     */
    void truncate(int count, int[] oldFrontier, int oldAgents) {
        while (size > count) {
            int run = runs - 1;
            int left = Math.max(count, start[run]);
            agents.setNext(agent[run], sequence[run] + left - start[run]);
            size = left;
            if (left == start[run]) {
                agents.runs(agent[run]).pop();
                runs--;
            }
        }
        agents.truncate(oldAgents);
        timedRuns = Math.min(timedRuns, runs);
        frontier = oldFrontier;
    }

    /** Returns the parents of an event. */
    public int[] parents(int lv) {
        requireEvent(lv);
        int run = runAt(lv);
        return lv == start[run] ? parents[run].clone() : new int[] {lv - 1};
    }

    /**
     * Returns the Lamport time of an event: 1 more than the largest of its parents, starting from 1. It is later than
     * that of every ancestor; concurrent events may have any order.
     */
    public int time(int lv) {
        requireEvent(lv);
        return timeOf(lv);
    }

    private int timeOf(int lv) {
        while (timedRuns < runs) {
            timeRun(timedRuns++);
        }
        int run = runAt(lv);
        return time[run] + lv - start[run];
    }

    private void timeRun(int run) {
        if (run == time.length) {
            time = Arrays.copyOf(time, Math.max(8, 2 * run));
        }
        int latest = 0;
        for (int parent : parents[run]) {
            int before = runAt(parent);
            latest = Math.max(latest, time[before] + parent - start[before]);
        }
        time[run] = latest + 1;
    }

    /**
     * Compares two events in the total order that resolves conflicts: by Lamport time, then by agent, then by sequence
     * number. It is the same on every replica.
     */
    int compareTimes(int a, int b) {
        int byTime = Integer.compare(timeOf(a), timeOf(b));
        return byTime != 0 ? byTime : compareIds(a, b);
    }

    /** Returns the id of an event. */
    public EventId id(int lv) {
        requireEvent(lv);
        int run = runAt(lv);
        return new EventId(agents.name(agent[run]), sequence[run] + lv - start[run]);
    }

    /** Returns the local version of an event, or -1 if it is unknown. */
    public int find(EventId id) {
        return find(agents.find(id.agent()), id.sequence());
    }

    int find(int who, int number) {
        if (who < 0 || number >= agents.next(who)) {
            return -1;
        }
        int run = runOf(who, number);
        return start[run] + number - sequence[run];
    }

    /** Returns the run that contains an agent's event, which must exist. */
    int runOf(int who, int number) {
        IntList own = agents.runs(who);
        int low = 0;
        int high = own.size() - 1;
        if (sequence[own.get(high)] <= number) {
            return own.get(high);
        }
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (sequence[own.get(middle)] <= number) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return own.get(low);
    }

    /** Compares two events by agent, then by sequence number. */
    int compareIds(int a, int b) {
        return compareIds(a, runAt(a), b);
    }

    /**
     * Compares two events by agent, then by sequence number.
     *
     * @param runA the run that contains {@code a}
     */
    int compareIds(int a, int runA, int b) {
        // If many agents write concurrently, each run is a single event.
        int runB = Search.floor(start, runs, b, Math.max(0, Math.min(runs - 1, runA + b - a)));
        if (agent[runA] != agent[runB]) {
            return agents.name(agent[runA]).compareTo(agents.name(agent[runB]));
        }
        return Integer.compare(sequence[runA] + a - start[runA], sequence[runB] + b - start[runB]);
    }

    /** Returns the version vector: the number of events of each agent, sorted by agent. */
    public Map<String, Integer> versionVector() {
        Map<String, Integer> vector = new TreeMap<>();
        for (int i = 0; i < agents.count(); i++) {
            if (agents.next(i) > 0) {
                vector.put(agents.name(i), agents.next(i));
            }
        }
        return vector;
    }

    /**
     * Returns the events that are not in a version vector.
     *
     * @return the start and end of each range, in order
     */
    IntList since(Map<String, Integer> vector) {
        if (vector instanceof PrefixVector prefixed) {
            return afterPrefix(prefixed);
        }
        IntList firsts = new IntList();
        for (int who = 0; who < agents.count(); who++) {
            int has = Math.max(0, vector.getOrDefault(agents.name(who), 0));
            if (has >= agents.next(who)) {
                continue;
            }
            IntList own = agents.runs(who);
            firsts.add(find(who, has));
            for (int i = own.size() - 1; sequence[own.get(i)] > has; i--) {
                firsts.add(start[own.get(i)]);
            }
        }
        firsts.sort();
        IntList ranges = new IntList(2 * firsts.size());
        for (int i = 0; i < firsts.size(); i++) {
            int end = end(runAt(firsts.get(i)));
            if (i > 0 && ranges.last() == firsts.get(i)) {
                ranges.set(ranges.size() - 1, end);
            } else {
                ranges.add(firsts.get(i));
                ranges.add(end);
            }
        }
        return ranges;
    }

    private IntList afterPrefix(PrefixVector vector) {
        IntList ranges = new IntList(2);
        int prefix = vector.prefix();
        for (int run = prefix < size ? runAt(prefix) : runs; run < runs; run++) {
            int has = vector.getOrDefault(agents.name(agent[run]), 0) - sequence[run];
            int from = Math.max(prefix, start[run] + Math.max(0, has));
            if (from < end(run)) {
                ranges.add(from);
                ranges.add(end(run));
            }
        }
        vector.advance(ranges.size() == 0 ? size : ranges.get(0));
        return ranges;
    }

    /** Returns the ids of the events of a frontier, sorted. */
    public List<EventId> ids(int[] version) {
        List<EventId> ids = new ArrayList<>(version.length);
        for (int lv : version) {
            ids.add(id(lv));
        }
        ids.sort(null);
        return ids;
    }

    /**
     * Returns the version with the given {@linkplain #ids ids}.
     *
     * @throws IllegalArgumentException if an event is unknown
     */
    public int[] versionOf(List<EventId> ids) {
        int[] version = new int[ids.size()];
        for (int i = 0; i < version.length; i++) {
            version[i] = find(ids.get(i));
            if (version[i] < 0) {
                throw new IllegalArgumentException(
                        "unknown event " + ids.get(i).sequence() + " of " + ids.get(i).agent());
            }
        }
        return ancestry.dominators(version);
    }

    /** Returns whether a version contains an event. */
    public boolean contains(int[] version, int lv) {
        requireEvent(lv);
        requireVersion(version);
        return ancestry.contains(version, lv);
    }

    /**
     * Returns those of some events that are not an ancestor of another.
     *
     * @return sorted local versions
     */
    public int[] dominators(int[] lvs) {
        requireVersion(lvs);
        return ancestry.dominators(lvs);
    }

    /** Returns the events that are in only one of two versions. */
    public VersionDiff diff(int[] a, int[] b) {
        requireVersion(a);
        requireVersion(b);
        IntList onlyA = new IntList();
        IntList onlyB = new IntList();
        ancestry.diff(a, b, onlyA, onlyB);
        return new VersionDiff(onlyA.toArray(), onlyB.toArray());
    }

    Ancestry ancestry() {
        return ancestry;
    }

    private void requireEvent(int lv) {
        if (lv < 0 || lv >= size) {
            throw new IllegalArgumentException("event must be from 0 to " + (size - 1) + ", was " + lv);
        }
    }

    private void requireVersion(int[] version) {
        for (int lv : version) {
            requireEvent(lv);
        }
    }
}
