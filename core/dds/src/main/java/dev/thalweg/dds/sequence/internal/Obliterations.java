package dev.thalweg.dds.sequence.internal;

import java.util.ArrayList;
import java.util.List;

/** The ranges of the obliterates that are pending or in the window. They also remove what is inserted concurrently. */
final class Obliterations {
    /**
     * The first and last unit of an obliterate.
     *
     * @param exactBefore the obliterate can be expressed exactly in the states before this sequence number
     */
    record Range(Stamp stamp, Anchor first, Anchor last, int exactBefore) {
        boolean encloses(Run run) {
            return first.run != null && last.run != null && RunTree.compare(first.run, run) < 0
                    && RunTree.compare(run, last.run) < 0;
        }

        void release() {
            first.release();
            last.release();
        }
    }

    private final List<Range> sequenced = new ArrayList<>();
    private final List<Range> pending = new ArrayList<>();

    boolean isEmpty() {
        return sequenced.isEmpty() && pending.isEmpty();
    }

    boolean anySequenced() {
        return !sequenced.isEmpty();
    }

    /** Sets the range of a stamp. */
    void put(Stamp stamp, boolean isSequenced, Anchor first, Anchor last, int exactBefore) {
        remove(stamp);
        first.belongTo(stamp);
        last.belongTo(stamp);
        stamp.range = new Range(stamp, first, last, exactBefore);
        (isSequenced ? sequenced : pending).add(stamp.range);
    }

    /** Removes the range of a pending stamp, if it has one. */
    void remove(Stamp stamp) {
        Range range = stamp.range;
        if (range != null) {
            pending.remove(range);
            range.release();
            stamp.range = null;
        }
    }

    /** Returns the sequenced obliterates around a run that its sender had not seen, the newest first. */
    List<Stamp> concurrent(Run run, int reference) {
        List<Stamp> stamps = new ArrayList<>();
        for (int i = sequenced.size() - 1; i >= 0 && sequenced.get(i).stamp().sequenceNumber > reference; i--) {
            if (sequenced.get(i).encloses(run)) {
                stamps.add(sequenced.get(i).stamp());
            }
        }
        return stamps;
    }

    /** Returns the pending obliterates around a run that come before an order. */
    List<Stamp> pendingAround(Run run, int limit) {
        List<Stamp> stamps = new ArrayList<>();
        for (Range range : pending) {
            if (range.stamp().order < limit && range.encloses(run)) {
                stamps.add(range.stamp());
            }
        }
        return stamps;
    }

    /** Removes the ranges that have left the window. */
    void removeExpired() {
        int expired = 0;
        while (expired < sequenced.size() && sequenced.get(expired).stamp().expired) {
            sequenced.get(expired++).release();
        }
        Window.removeFirst(sequenced, expired);
    }
}
