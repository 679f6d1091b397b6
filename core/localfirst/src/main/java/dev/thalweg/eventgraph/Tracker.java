package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.json.ProtocolException;
import java.util.Arrays;

/**
 * Transforms operations from the positions that their authors saw to positions in the current text.
 *
 * <p>Implements eg-walker: J. Gentle and M. Kleppmann, "Collaborative Text Editing with Eg-walker: Better, Faster,
 * Smaller", EuroSys 2025. Concurrent insertions are ordered by FugueMax: M. Weidner and M. Kleppmann, "The Art of the
 * Fugue: Minimizing Interleaving in Collaborative Text Editing", 2023, computed as in Yjs.
 */
final class Tracker {
    private final EventGraph graph;
    private final OperationLog log;
    private final SpanTree spans;
    private final IntList retreats = new IntList();
    private final IntList advances = new IntList();

    Tracker(EventGraph graph, OperationLog log, int leafCapacity, int fan) {
        this.graph = graph;
        this.log = log;
        spans = new SpanTree(leafCapacity, fan);
        spans.reset(0);
    }

    /**
     * Resets the tracker to a base version whose text is unknown.
     *
     * @param firstEvent the smallest event that will be applied
     */
    void reset(int firstEvent) {
        spans.reset(firstEvent);
    }

    /** Frees memory that was needed before the last reset. */
    void trim() {
        spans.trim();
    }

    /** Returns the change in length of the text since the last reset. */
    int growth() {
        return spans.surplus(SpanTree.EFFECT);
    }

    /** Returns the units, for reading. */
    SpanTree spans() {
        return spans;
    }

    /**
     * Changes the prepared version.
     *
     * @param from the prepared version
     * @param to the new one, whose events have been applied
     */
    void moveTo(int[] from, int[] to) {
        if (Arrays.equals(from, to)) {
            return;
        }
        retreats.clear();
        advances.clear();
        graph.ancestry().diff(from, to, retreats, advances);
        for (int i = 0; i < retreats.size(); i += 2) {
            retreat(retreats.get(i), retreats.get(i + 1));
        }
        for (int i = advances.size() - 2; i >= 0; i -= 2) {
            advance(advances.get(i), advances.get(i + 1));
        }
    }

    /** Removes events from the prepared version. */
    private void retreat(int from, int to) {
        shift(from, to, -SpanTree.INSERTED);
    }

    /** Adds events that were applied before to the prepared version. */
    private void advance(int from, int to) {
        shift(from, to, SpanTree.INSERTED);
    }

    /*
     * Deletions of a unit are only counted, even while the unit is not inserted, so their order within a run does not
     * matter.
     */
    private void shift(int from, int to, int delta) {
        int run = log.find(from);
        int event = from;
        while (event < to) {
            int end = Math.min(to, log.lv(run) + log.length(run));
            if (log.kind(run) == OperationHead.INSERT) {
                shiftUnits(event, end - event, delta);
            } else if (log.kind(run) != OperationHead.MARK) {
                shiftTargets(event, end, log.kind(run) == OperationHead.DELETE ? 1 : -1, delta);
            }
            event = end;
            run++;
        }
    }

    private void shiftTargets(int from, int to, int step, int delta) {
        int event = from;
        while (event < to) {
            int first = spans.target(event);
            int last = first;
            event++;
            while (event < to && spans.target(event) == last + step) {
                last += step;
                event++;
            }
            shiftUnits(Math.min(first, last), Math.abs(last - first) + 1, delta);
        }
    }

    private void shiftUnits(int first, int count, int delta) {
        int unit = first;
        int end = first + count;
        while (unit < end) {
            spans.toId(unit);
            int take = Math.min(end - unit, spans.length() - spans.offset);
            spans.isolate(take);
            spans.setState(spans.state() + delta);
            unit += take;
        }
    }

    /**
     * Applies events whose parents are the prepared version.
     *
     * @param length the length of the text at the last reset, or -1 if the events are known to be valid
     * @param out receives the changes of the text
     * @throws ProtocolException if an event acts on a position outside its author's text
     */
    void apply(int from, int to, int length, Splices out) throws ProtocolException {
        play(from, to, length, true, out);
    }

    /**
     * Applies events whose parents are the current version of the text. They need no transformation, and are not tracked.
     *
     * @param length the length of the text before the changes in {@code out}
     */
    void copy(int from, int to, int length, Splices out) throws ProtocolException {
        play(from, to, length, false, out);
    }

    private void play(int from, int to, int length, boolean transforms, Splices out) throws ProtocolException {
        int run = log.find(from);
        int event = from;
        while (event < to) {
            int start = log.lv(run);
            int end = Math.min(to, start + log.length(run));
            int position = log.position(run, event - start, end - start);
            int count = end - event;
            if (log.kind(run) == OperationHead.MARK) {
                event = end;
                run++;
                continue;
            }
            boolean inserts = log.kind(run) == OperationHead.INSERT;
            if (length >= 0) {
                int there = length + (transforms ? spans.surplus(SpanTree.PREPARED) : out.growth());
                requireInside(event, position, inserts ? 0 : count, there);
            }
            if (inserts) {
                int content = log.content(run) + event - start;
                if (transforms) {
                    insert(event, count, position, content, out);
                } else {
                    out.insert(position, content, count);
                }
            } else if (transforms) {
                delete(event, count, position, log.kind(run) == OperationHead.DELETE, out);
            } else {
                out.delete(position, count);
            }
            event = end;
            run++;
        }
    }

    private void requireInside(int event, int position, int count, int length) throws ProtocolException {
        if (position > length - count) {
            EventId id = graph.id(event);
            throw new ProtocolException("event " + id.sequence() + " of " + id.agent() + " acts on " + position + " to "
                    + (position + count) + ", but its author's text had " + length + " units");
        }
    }

    private void insert(int event, int count, int position, int content, Splices out) {
        int left = -1;
        if (position == 0) {
            spans.toStart();
        } else {
            spans.toPosition(position - 1);
            left = spans.id() + spans.offset;
            spans.offset++;
            if (spans.isInEffect()) {
                spans.effect++;
            }
        }
        int right;
        if (spans.offset > 0 && spans.offset < spans.length()) {
            right = left + 1;
        } else {
            right = place(event, left);
        }
        int effect = spans.effect;
        spans.insert(event, count, left, right);
        out.insert(effect, content, count);
    }

    /*
     * The cursor is between two spans. The following units may not exist in the prepared version, because they were
     * inserted concurrently at the same position. Finds the first unit that exists, which is the right origin of the
     * insertion, and moves the cursor to the insertion's place among the units in between.
     */
    private int place(int event, int left) {
        int leaf = spans.leaf;
        int at = spans.at;
        int offset = spans.offset;
        int effect = spans.effect;
        if (left >= 0) {
            spans.next();
        }
        int firstLeaf = spans.leaf;
        int firstAt = spans.at;
        while (spans.state() >> 1 == 0) {
            spans.next();
        }
        int right = spans.id();
        if (spans.at != firstAt) {
            spans.leaf = firstLeaf;
            spans.at = firstAt;
            int run = graph.runAt(event);
            int sum = effect;
            boolean scanning = false;
            while (spans.state() >> 1 == 0) {
                int otherLeft = spans.left();
                if (otherLeft == left) {
                    if (spans.right() == right) {
                        if (graph.compareIds(event, run, spans.id()) < 0) {
                            break;
                        }
                        scanning = false;
                    } else {
                        scanning = spans.isBefore(spans.right(), right);
                    }
                } else if (otherLeft < 0 || left >= 0 && spans.isBefore(otherLeft, left)) {
                    break;
                }
                if (spans.isInEffect()) {
                    sum += spans.length();
                }
                if (!scanning) {
                    leaf = spans.leaf;
                    at = spans.at;
                    offset = spans.length();
                    effect = sum;
                }
                spans.next();
            }
        }
        spans.leaf = leaf;
        spans.at = at;
        spans.offset = offset;
        spans.effect = effect;
        return right;
    }

    private void delete(int event, int count, int position, boolean forwards, Splices out) {
        spans.reserve(event + count);
        int done = 0;
        while (done < count) {
            if (done == 0 || !spans.next() || !spans.isPrepared()) {
                spans.toPosition(position);
            }
            int take = Math.min(count - done, spans.length() - spans.offset);
            int effect = spans.effect;
            boolean inEffect = spans.isInEffect();
            spans.isolate(take);
            int unit = spans.id();
            spans.setState(2 * SpanTree.INSERTED | SpanTree.EVER_DELETED);
            for (int i = 0; i < take; i++) {
                spans.setTarget(forwards ? event + done + i : event + count - 1 - done - i, unit + i);
            }
            if (inEffect) {
                out.delete(effect, take);
            }
            done += take;
        }
    }

    /** Checks internal consistency. For tests. */
    void check() {
        spans.check();
    }
}
