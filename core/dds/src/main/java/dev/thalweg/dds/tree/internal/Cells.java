package dev.thalweg.dds.tree.internal;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cells of an array, in a B-tree that counts the filled ones. All operations on one cell take logarithmic time. */
final class Cells {
    private static final int MAX = 32;

    /** A node of the B-tree. Its items are all cells or all blocks. */
    static final class Block {
        @Nullable
        Block parent;
        Object[] items;
        int size;
        /** The numbers of all cells and of filled cells below it. */
        int total;
        int filled;

        Block(int capacity) {
            items = new Object[capacity];
        }

        int indexOf(Object item) {
            int at = size - 1;
            while (items[at] != item) {
                at--;
            }
            return at;
        }
    }

    private Block root = new Block(2);

    /** Returns the number of filled cells. */
    int size() {
        return root.filled;
    }

    /** Returns a filled cell; the index must be less than {@link #size}. */
    Cell filled(int index) {
        return find(index, true);
    }

    /** Returns a cell by its position among all cells. */
    Cell at(int position) {
        return find(position, false);
    }

    /** Returns the position of a filled cell among all cells, or their number if the index is the {@link #size}. */
    int position(int index) {
        return index == root.filled ? root.total : before(filled(index), false);
    }

    private Cell find(int index, boolean filled) {
        int rest = index;
        Block block = root;
        while (block.items[0] instanceof Block) {
            Object[] items = block.items;
            for (int i = 0;; i++) {
                block = (Block) items[i];
                int count = filled ? block.filled : block.total;
                if (rest < count) {
                    break;
                }
                rest -= count;
            }
        }
        if (!filled || block.filled == block.total) {
            return (Cell) block.items[rest];
        }
        for (int i = 0;; i++) {
            if (((Cell) block.items[i]).node != null && rest-- == 0) {
                return (Cell) block.items[i];
            }
        }
    }

    /** Returns the number of filled cells, or of all cells, before a cell. */
    static int before(Cell cell, boolean filled) {
        int count = 0;
        Object item = cell;
        for (Block block = cell.block; block != null; item = block, block = block.parent) {
            Object[] items = block.items;
            for (int i = 0; items[i] != item; i++) {
                if (item != cell) {
                    Block sibling = (Block) items[i];
                    count += filled ? sibling.filled : sibling.total;
                } else if (!filled || ((Cell) items[i]).node != null) {
                    count++;
                }
            }
        }
        return count;
    }

    /** Returns the cell before another one, or null. */
    static @Nullable Cell previous(Cell cell) {
        int position = before(cell, false);
        return position == 0 ? null : cell.owner.cells().at(position - 1);
    }

    /** Adds the nodes to a list, in order. */
    void nodes(List<Node> into) {
        nodes(root, into);
    }

    private static void nodes(Block block, List<Node> into) {
        for (int i = 0; i < block.size; i++) {
            if (block.items[i] instanceof Block child) {
                nodes(child, into);
            } else if (block.items[i] instanceof Cell cell && cell.node != null) {
                into.add(cell.node);
            }
        }
    }

    /** Inserts a cell directly after another one, or at the start. */
    void insert(@Nullable Cell anchor, Cell cell) {
        Block block = anchor == null ? null : anchor.block;
        if (anchor != null && block != null) {
            add(block, block.indexOf(anchor) + 1, cell);
        } else {
            block = root;
            while (block.items[0] instanceof Block first) {
                block = first;
            }
            add(block, 0, cell);
        }
    }

    /** Removes a cell if it exists. */
    @SuppressWarnings("NullAway") // The unused part of a block is null.
    void remove(Cell cell) {
        Block block = cell.block;
        count(block, -1, cell.node == null ? 0 : -1);
        cell.block = null;
        for (Object item = cell; block != null; item = block, block = block.size == 0 ? block.parent : null) {
            int at = block.indexOf(item);
            System.arraycopy(block.items, at + 1, block.items, at, --block.size - at);
            block.items[block.size] = null;
        }
    }

    /** Changes the counts of a block and its ancestors. */
    static void count(@Nullable Block from, int total, int filled) {
        for (Block block = from; block != null; block = block.parent) {
            block.total += total;
            block.filled += filled;
        }
    }

    /* Blocks have room for one more item than they keep, so that they can be split after the insertion. */
    private void add(Block leaf, int index, Cell cell) {
        put(leaf, index, cell);
        cell.block = leaf;
        count(leaf, 1, cell.node == null ? 0 : 1);
        int at = index;
        for (Block block = leaf; block.size > MAX;) {
            Block parent = block.parent;
            if (parent == null) {
                parent = new Block(4);
                put(parent, 0, block);
                count(parent, block.total, block.filled);
                block.parent = parent;
                root = parent;
            }
            // Loading and appending leave blocks nearly full.
            Block right = split(block, at == MAX ? MAX - 3 : MAX / 2);
            at = parent.indexOf(block) + 1;
            put(parent, at, right);
            block = parent;
        }
    }

    @SuppressWarnings("NullAway") // The unused part of a block is null.
    private static Block split(Block block, int from) {
        Block right = new Block(MAX + 1);
        right.parent = block.parent;
        for (int i = from; i < block.size; i++) {
            Object item = block.items[i];
            block.items[i] = null;
            right.items[right.size++] = item;
            if (item instanceof Block child) {
                child.parent = right;
                right.total += child.total;
                right.filled += child.filled;
            } else if (item instanceof Cell cell) {
                cell.block = right;
                right.total++;
                right.filled += cell.node == null ? 0 : 1;
            }
        }
        block.size = from;
        block.total -= right.total;
        block.filled -= right.filled;
        return right;
    }

    private static void put(Block block, int index, Object item) {
        if (block.size == block.items.length) {
            Object[] larger = new Object[Math.min(MAX + 1, 2 * block.size + 1)];
            System.arraycopy(block.items, 0, larger, 0, block.size);
            block.items = larger;
        }
        for (int i = block.size++; i > index; i--) {
            block.items[i] = block.items[i - 1];
        }
        block.items[index] = item;
    }
}
