package dev.thalweg.dds.sequence.internal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sequenced edits that some client may not have seen yet, in order. Summaries contain the state at the start of the
 * window and these edits.
 */
final class Window {
    /** Sequence numbers at which the window must not start, from {@code from} to before {@code to}. */
    private record Barrier(int from, int to) {}

    private final List<Stamp> stamps = new ArrayList<>();
    private final ArrayDeque<Barrier> barriers = new ArrayDeque<>();
    private final Map<String, Sender> senders = new HashMap<>();
    /* The stamps before `head` have expired. Those from there to `due` are before the start, and expire next. */
    private int head;
    private int due;
    private int dueUnits;
    private int order;
    /** The sequence number of the state to which the edits in the window apply. */
    int start;
    /** The sequence number of the newest edit that has expired. Older views are lost. */
    int expiredAt;
    /** The sequence number of the newest edit. */
    int newest;

    /** Returns the sender with a client id. It is forgotten unless it has or gets a stamp. */
    Sender sender(String clientId) {
        Sender known = senders.get(clientId);
        return known == null ? new Sender(clientId) : known;
    }

    /** Returns the sender with a client id if it has stamps in the window. Otherwise its view is that of anybody. */
    @Nullable
    Sender senderWithEdits(String clientId) {
        return senders.get(clientId);
    }

    void add(Stamp stamp, Sender sender, int reference, int sequenceNumber) {
        stamp.sender = sender;
        stamp.reference = reference;
        stamp.sequenceNumber = sequenceNumber;
        stamp.order = ++order;
        if (sender.stamps++ == 0) {
            senders.put(sender.clientId, sender);
        }
        stamps.add(stamp);
        newest = Math.max(newest, sequenceNumber);
    }

    int size() {
        return stamps.size() - head;
    }

    Stamp get(int index) {
        return stamps.get(head + index);
    }

    /**
     * Keeps the window from starting in a range of sequence numbers, because the edit at {@code to} could not be
     * expressed exactly in the state there.
     */
    void bar(int from, int to) {
        if (from >= to) {
            return;
        }
        int lowest = from;
        while (!barriers.isEmpty() && barriers.getLast().to() >= lowest) {
            lowest = Math.min(lowest, barriers.removeLast().from());
        }
        barriers.addLast(new Barrier(lowest, to));
    }

    /**
     * Keeps a unit to which the newest edit refers for as long as the edit is in the window. Without the unit, no
     * position would describe the place among tombstones.
     */
    void keep(@Nullable Run unit, int sequenceNumber) {
        if (unit != null && unit.live == 0) {
            bar(unit.removedAt(), sequenceNumber);
        }
    }

    /**
     * Moves the start towards a sequence number.
     *
     * @return the amount of garbage before the start: one for each edit and for each 256 removed units
     */
    int advance(int minimum) {
        while (!barriers.isEmpty() && barriers.getFirst().to() <= minimum) {
            barriers.removeFirst();
        }
        start = Math.max(start, barriers.isEmpty() ? minimum : Math.min(minimum, barriers.getFirst().from() - 1));
        for (; due < stamps.size() && stamps.get(due).sequenceNumber <= start; due++) {
            if (stamps.get(due).edit instanceof SequenceEdit.Remove remove) {
                dueUnits += Math.max(0, remove.end() - remove.start()) >> 8;
            }
        }
        return due - head + dueUnits;
    }

    /** Removes and returns the oldest stamp if it is before the start. */
    @Nullable
    Stamp poll() {
        if (head == due) {
            dueUnits = 0;
            if (head > stamps.size() / 2) {
                removeFirst(stamps, head);
                head = 0;
                due = 0;
            }
            return null;
        }
        Stamp stamp = stamps.set(head++, Stamp.OLD);
        expiredAt = Math.max(expiredAt, stamp.sequenceNumber);
        if (--stamp.sender.stamps == 0) {
            senders.remove(stamp.sender.clientId);
        }
        return stamp;
    }

    static <T> void removeFirst(List<T> list, int count) {
        for (int i = count; count > 0 && i < list.size(); i++) {
            list.set(i - count, list.get(i));
        }
        for (int i = 0; i < count; i++) {
            list.remove(list.size() - 1);
        }
    }
}
