package dev.thalweg.dds.sequence.internal;

import org.jspecify.annotations.Nullable;

/** A node of a {@link RunTree}. The items of a leaf are runs, those of other nodes are nodes. */
final class Node extends Item {
    /** The length in a view, and the first stamps that would change it when the view moves on. */
    private static final class CachedLength {
        final @Nullable Sender sender;
        final boolean pending;
        final @Nullable CachedLength next;
        int reference = Stamp.PENDING;
        int limit;
        int nextSequenceNumber;
        int nextOrder;
        int length;

        CachedLength(View view, @Nullable CachedLength next) {
            this.sender = view.sender;
            this.pending = view.pending;
            this.next = next;
        }

        void changedBy(Stamp stamp) {
            if (pending || stamp.sender == sender || stamp.sequenceNumber <= reference) {
                reference = Stamp.PENDING;
            } else if (stamp.sequenceNumber < nextSequenceNumber) {
                nextSequenceNumber = stamp.sequenceNumber;
            }
        }
    }

    final boolean leaf;
    final Item[] items;
    int count;
    /** No sequenced insertion or removal below this node has a higher sequence number. */
    int newest;
    /** Whether the leaf is waiting for {@link Compaction}. */
    boolean queued;
    private @Nullable CachedLength cache;

    Node(boolean leaf, int capacity) {
        this.leaf = leaf;
        this.items = new Item[capacity];
    }

    /*
     * A sender's view only moves forward, so a cached length stays valid until the sender edits the subtree or the view
     * passes one of its stamps. Each stamp therefore costs one path per sender, however far it is behind.
     */
    @Override
    int lengthIn(View view) {
        if (newest <= view.reference && !view.pending) {
            return live;
        }
        CachedLength cached = cache;
        while (cached != null && (cached.sender != view.sender || cached.pending != view.pending)) {
            cached = cached.next;
        }
        if (cached == null) {
            cached = new CachedLength(view, cache);
            cache = cached;
        }
        if (view.reference < cached.reference || view.reference >= cached.nextSequenceNumber
                || view.limit < cached.limit || view.limit > cached.nextOrder) {
            measure(view, cached);
        }
        view.nextSequenceNumber = Math.min(view.nextSequenceNumber, cached.nextSequenceNumber);
        view.nextOrder = Math.min(view.nextOrder, cached.nextOrder);
        return cached.length;
    }

    private void measure(View view, CachedLength cached) {
        int outerSequenceNumber = view.nextSequenceNumber;
        int outerOrder = view.nextOrder;
        view.nextSequenceNumber = Integer.MAX_VALUE;
        view.nextOrder = Integer.MAX_VALUE;
        int length = 0;
        for (int i = 0; i < count; i++) {
            length += items[i].lengthIn(view);
        }
        cached.length = length;
        cached.reference = view.reference;
        cached.limit = view.limit;
        cached.nextSequenceNumber = view.nextSequenceNumber;
        cached.nextOrder = view.nextOrder;
        view.nextSequenceNumber = outerSequenceNumber;
        view.nextOrder = outerOrder;
    }

    /**
     * Adds to the sums of this node and its ancestors.
     *
     * @param cause the newest sequenced edit or a pending one, if that is the only reason for the change
     */
    void grow(int moreShown, int moreLive, int moreSequenced, @Nullable Stamp cause) {
        int sequenceNumber = cause == null || cause.pending() ? 0 : cause.sequenceNumber;
        for (Node node = this; node != null; node = node.parent) {
            node.shown += moreShown;
            node.live += moreLive;
            node.sequenced += moreSequenced;
            if (sequenceNumber > node.newest) {
                node.newest = sequenceNumber;
            }
            if (cause == null) {
                node.cache = null;
            } else {
                for (CachedLength cached = node.cache; cached != null; cached = cached.next) {
                    cached.changedBy(cause);
                }
            }
        }
    }

    /** Computes the sums of this node from its items. */
    void recount() {
        shown = 0;
        live = 0;
        sequenced = 0;
        cache = null;
        for (int i = 0; i < count; i++) {
            Item item = items[i];
            shown += item.shown;
            live += item.live;
            sequenced += item.sequenced;
        }
    }

    void set(int at, Item item) {
        items[at] = item;
        item.parent = this;
        item.index = at;
    }

    /** Removes the items from an index on. */
    @SuppressWarnings("NullAway") // Elements from count on are never read.
    void truncate(int from) {
        for (int i = from; i < count; i++) {
            items[i] = null;
        }
        count = from;
    }
}
