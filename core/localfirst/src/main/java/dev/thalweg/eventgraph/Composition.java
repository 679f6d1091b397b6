package dev.thalweg.eventgraph;

/** Combines splices into one change from left to right. Insertions that are deleted again cancel out. */
final class Composition {
    /*
     * A pass is a series of splices that go from left to right. Its result is a piece table: ranges of the text before
     * it, and ranges of inserted units. Neighbouring tables are joined as in a merge sort, so n splices in p passes take
     * O(n log p). An undo has two passes, and a replacement of all matches has one.
     */
    /** Added to a position of the earlier text, to tell it from the index of an inserted unit. */
    private static final int KEPT = EventGraph.MAX_EVENTS;

    private final Splices splices;
    /* A stack of tables, with two numbers for each piece: its start and its length. */
    private final IntList pieces = new IntList();
    private int next;
    /* The length of the text before the next splice. */
    private int length;

    private Composition(Splices splices, int length) {
        this.splices = splices;
        this.length = length;
    }

    /**
     * Returns the change that has the effect of all splices.
     *
     * @param inserted the units to which they refer
     * @param length the length of the text before them
     */
    static TextChange of(Splices splices, char[] inserted, int length) {
        Composition composition = new Composition(splices, length);
        composition.push(Integer.MAX_VALUE);
        IntList pieces = composition.pieces;
        TextChange.Builder edits = new TextChange.Builder();
        int old = 0;
        for (int i = 0; i < pieces.size(); i += 2) {
            int start = pieces.get(i);
            int count = pieces.get(i + 1);
            if (start < KEPT) {
                edits.insert(inserted, start, count);
            } else {
                edits.delete(start - KEPT - old);
                edits.retain(count);
                old = start - KEPT + count;
            }
        }
        edits.delete(length - old);
        return edits.build();
    }

    /* Pushes one table for the next 2^depth passes, or for all if there are fewer. */
    private void push(int depth) {
        int first = pieces.size();
        pushPass();
        for (int level = 0; level < depth && next < splices.size(); level++) {
            int second = pieces.size();
            push(level);
            join(first, second);
        }
    }

    private void pushPass() {
        int oldLength = length;
        int old = 0;
        for (int at = 0; next < splices.size() && splices.position(next) >= at; next++) {
            int kept = splices.position(next) - at;
            int count = splices.length(next);
            add(KEPT + old, kept);
            old += kept;
            at += kept;
            if (splices.content(next) < 0) {
                old += count;
                length -= count;
            } else {
                add(splices.content(next), count);
                at += count;
                length += count;
            }
        }
        add(KEPT + old, oldLength - old);
    }

    /* Replaces the last two tables by one: what the second keeps is looked up in the first. */
    private void join(int first, int second) {
        int end = pieces.size();
        int piece = first;
        int pieceStart = KEPT;
        for (int i = second; i < end; i += 2) {
            int from = pieces.get(i);
            int to = from + pieces.get(i + 1);
            if (from < KEPT) {
                add(from, to - from);
                continue;
            }
            while (from < to) {
                int pieceEnd = pieceStart + pieces.get(piece + 1);
                if (from < pieceEnd) {
                    int count = Math.min(to, pieceEnd) - from;
                    add(pieces.get(piece) + from - pieceStart, count);
                    from += count;
                } else {
                    piece += 2;
                    pieceStart = pieceEnd;
                }
            }
        }
        pieces.remove(first, end);
    }

    private void add(int start, int count) {
        if (count > 0) {
            pieces.add(start);
            pieces.add(count);
        }
    }
}
