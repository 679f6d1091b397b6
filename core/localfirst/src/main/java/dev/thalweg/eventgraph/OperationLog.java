package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.OperationHead;
import java.util.Arrays;

/**
 * The operations of all events with the positions that their authors saw. Each event inserts or deletes one unit or
 * adds a mark. Stored in runs: insertions from left to right, and deletions forwards or backwards.
 */
final class OperationLog {
    private int[] lv = new int[16];
    private int[] length = new int[16];
    private int[] position = new int[16];
    private byte[] kind = new byte[16];
    private int[] content = new int[16];
    private int runs;
    /* The result of the last lookup. */
    private int recentRun;
    private final Units inserted;

    OperationLog(Units inserted) {
        this.inserted = inserted;
    }

    int runs() {
        return runs;
    }

    int lv(int run) {
        return lv[run];
    }

    int length(int run) {
        return length[run];
    }

    /** Returns the leftmost position that a run acts on. */
    int position(int run) {
        return position[run];
    }

    byte kind(int run) {
        return kind[run];
    }

    /** Returns the index of the run's first unit in {@link #inserted}. */
    int content(int run) {
        return content[run];
    }

    /** Returns the index in {@link #inserted} of the unit that an event inserted. */
    int contentOf(int event) {
        int run = find(event);
        return content[run] + event - lv[run];
    }

    /** Returns all units that were ever inserted. */
    Units inserted() {
        return inserted;
    }

    /** Returns the run that contains an event. */
    int find(int event) {
        int found = Search.floor(lv, runs, event, Math.min(recentRun, runs - 1));
        recentRun = found;
        return found;
    }

    /** Returns whether an event inserts the second unit of an inseparable pair. */
    boolean isWithin(int event) {
        int run = find(event);
        int offset = event - lv[run];
        return kind[run] == OperationHead.INSERT && offset > 0 && inserted.isWithin(content[run] + offset);
    }

    /** Records that events inserted the last {@code count} units. */
    void insert(int event, int at, int count) {
        insert(event, at, count, inserted.length() - count);
    }

    /**
     * Records that events inserted {@code count} units.
     *
     * @param from the index of the first one, which may be added later
     */
    void insert(int event, int at, int count, int from) {
        int last = runs - 1;
        if (last >= 0 && kind[last] == OperationHead.INSERT && lv[last] + length[last] == event
                && position[last] + length[last] == at) {
            length[last] += count;
        } else {
            add(event, OperationHead.INSERT, at, count, from);
        }
    }

    /** Records that events deleted {@code [at, at + count)}, from the left if {@code forwards}. */
    void delete(int event, int at, int count, boolean forwards) {
        int last = runs - 1;
        if (last >= 0 && kind[last] != OperationHead.INSERT && kind[last] != OperationHead.MARK && lv[last]
                + length[last] == event) {
            boolean single = length[last] == 1;
            if ((forwards || count == 1) && at == position[last] && (single || kind[last] == OperationHead.DELETE)) {
                kind[last] = OperationHead.DELETE;
                length[last] += count;
                return;
            }
            if ((!forwards || count == 1) && at + count == position[last]
                    && (single || kind[last] == OperationHead.DELETE_BACKWARDS)) {
                kind[last] = OperationHead.DELETE_BACKWARDS;
                length[last] += count;
                position[last] = at;
                return;
            }
        }
        add(event, forwards || count == 1 ? OperationHead.DELETE : OperationHead.DELETE_BACKWARDS, at, count,
                inserted.length());
    }

    /** Records that events added the last {@code count} marks. */
    void mark(int event, int count) {
        int last = runs - 1;
        int from = inserted.marks.size() - count;
        if (last >= 0 && kind[last] == OperationHead.MARK && lv[last] + length[last] == event
                && position[last] + length[last] == from) {
            length[last] += count;
        } else {
            add(event, OperationHead.MARK, from, count, inserted.length());
        }
    }

    /** Reserves capacity for more runs. */
    void reserve(int more) {
        if (runs + more > lv.length) {
            int room = Math.max(runs + more, 2 * lv.length);
            lv = Arrays.copyOf(lv, room);
            length = Arrays.copyOf(length, room);
            position = Arrays.copyOf(position, room);
            kind = Arrays.copyOf(kind, room);
            content = Arrays.copyOf(content, room);
        }
    }

    private void add(int event, byte how, int at, int count, int contentFrom) {
        reserve(1);
        lv[runs] = event;
        length[runs] = count;
        position[runs] = at;
        kind[runs] = how;
        content[runs] = contentFrom;
        runs++;
    }

    /** Removes the operations from an event on, to roll back a merge. */
    void truncate(int event) {
        while (runs > 0 && lv[runs - 1] + length[runs - 1] > event) {
            int last = runs - 1;
            int remaining = Math.max(0, event - lv[last]);
            int dropped = length[last] - remaining;
            switch (kind[last]) {
                case OperationHead.INSERT -> inserted.truncate(inserted.length() - dropped);
                case OperationHead.MARK -> inserted.truncateMarks(inserted.marks.size() - dropped);
                case OperationHead.DELETE_BACKWARDS -> position[last] += dropped;
                default -> {}
            }
            length[last] = remaining;
            if (remaining > 0) {
                return;
            }
            runs--;
        }
    }

    /** Returns the leftmost position of the part of a run from its event {@code from} to before {@code to}. */
    int position(int run, int from, int to) {
        return switch (kind[run]) {
            case OperationHead.INSERT, OperationHead.MARK -> position[run] + from;
            case OperationHead.DELETE -> position[run];
            default -> position[run] + length[run] - to;
        };
    }

    /** Returns whether existing events have the same operations as the next ones of a batch. */
    boolean matches(int event, int count, Batch batch, Batch.Cursor cursor) {
        boolean[] same = {true};
        int[] next = {event};
        batch.visit(cursor, count, (operation, done, units, textFrom) -> {
            for (int i = 0; same[0] && i < units;) {
                int run = find(next[0] + i);
                int offset = next[0] + i - lv[run];
                int part = Math.min(units - i, length[run] - offset);
                same[0] = matches(run, offset, part, batch, operation, done + i, textFrom + i);
                i += part;
            }
            next[0] += units;
        });
        return same[0];
    }

    /* Compares a part of a run with a part of an operation. */
    private boolean matches(int run, int offset, int count, Batch batch, int operation, int done, int textFrom) {
        int how = batch.kind(operation);
        int here = position(run, offset, offset + 1);
        int there = batch.position(operation, done, 1);
        if (how == OperationHead.MARK || kind[run] == OperationHead.MARK) {
            boolean same = how == kind[run];
            for (int i = 0; same && i < count; i++) {
                same = inserted.marks.get(here + i).equals(batch.inserted.marks.get(there + i));
            }
            return same;
        }
        // A single deletion has no direction.
        return here == there && (how == OperationHead.INSERT
                ? kind[run] == OperationHead.INSERT
                        && inserted.same(content[run] + offset, batch.inserted, textFrom, count)
                : kind[run] == how || kind[run] != OperationHead.INSERT && count == 1);
    }
}
