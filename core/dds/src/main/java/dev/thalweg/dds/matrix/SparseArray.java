package dev.thalweg.dds.matrix;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An array with indexes up to {@link Integer#MAX_VALUE} whose empty ranges take no memory: a radix tree. */
final class SparseArray {
    /** Receives elements. It must not change the array. */
    @FunctionalInterface
    interface Visitor {
        void visit(int index, Object element);
    }

    private static final int BITS = 6;
    private static final int MASK = (1 << BITS) - 1;
    private static final @Nullable Object[] EMPTY = new Object[0];

    /* A node is only as long as its last element needs. */
    private @Nullable Object[] root = EMPTY;
    private int shift;

    @Nullable
    Object get(int index) {
        @Nullable
        Object[] node = root;
        int slot = index >>> shift;
        for (int bits = shift; slot < node.length; bits -= BITS) {
            Object child = node[slot];
            if (bits == 0 || child == null) {
                return child;
            }
            node = (Object[]) child;
            slot = index >>> bits - BITS & MASK;
        }
        return null;
    }

    /** Sets an element, or removes it for null. */
    void set(int index, @Nullable Object element) {
        if (element == null && get(index) == null) {
            return;
        }
        while (index >>> shift > MASK) {
            root = root.length == 0 ? root : new Object[] {root};
            shift += BITS;
        }
        root = set(root, shift, index, element);
    }

    /* Returns the node that replaces the given one. */
    private static @Nullable Object[] set(@Nullable Object[] node, int bits, int index, @Nullable Object element) {
        int slot = index >>> bits & MASK;
        @Nullable
        Object[] result = slot < node.length ? node
                : Arrays.copyOf(node, Math.min(MASK + 1, Math.max(slot + 1, node.length * 4)));
        Object child = element;
        if (bits > 0) {
            Object old = result[slot];
            @Nullable
            Object[] below = set(old == null ? EMPTY : (Object[]) old, bits - BITS, index, element);
            if (below == old) {
                return result;
            }
            child = below.length == 0 ? null : below;
        }
        result[slot] = child;
        return child == null && isEmpty(result) ? EMPTY : result;
    }

    private static boolean isEmpty(@Nullable Object[] node) {
        for (Object child : node) {
            if (child != null) {
                return false;
            }
        }
        return true;
    }

    /** Visits the elements from one index to before another, in order. */
    void forEach(int start, int end, Visitor visitor) {
        if (start < end) {
            forEach(root, shift, 0, start, end - 1, visitor);
        }
    }

    private static void forEach(@Nullable Object[] node, int bits, int base, int first, int last, Visitor visitor) {
        int end = Math.min(node.length - 1, last - base >>> bits);
        for (int slot = Math.max(0, first - base) >>> bits; slot <= end; slot++) {
            Object child = node[slot];
            if (child != null && bits == 0) {
                visitor.visit(base + slot, child);
            } else if (child != null) {
                forEach((Object[]) child, bits - BITS, base + (slot << bits), first, last, visitor);
            }
        }
    }
}
