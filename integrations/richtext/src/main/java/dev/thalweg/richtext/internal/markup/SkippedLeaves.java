package dev.thalweg.richtext.internal.markup;

import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Goes through the leaves of the column, and keeps those that editors do not show: comments, iframes and white space. */
final class SkippedLeaves {
    private static final String TABLE = "table, thead, tbody, tfoot, tr";
    /* The reader makes a block or a container of these, even if they are empty. */
    private static final String STRUCTURE = TABLE
            + ", td, th, caption, p, h1, h2, h3, h4, h5, h6, pre, ul, ol, menu, li, blockquote, details, summary";

    private final ParsedHtml column;
    private final Output out;
    /* What has lost its place in a joined block or a deleted cell. */
    private final List<Leaf> displaced = new ArrayList<>();
    private int next;

    SkippedLeaves(ParsedHtml column, Output out) {
        this.column = column;
        this.out = out;
    }

    /** Returns the first leaf that is neither written nor deleted yet. */
    @Nullable
    Leaf next() {
        return next < column.leaves.size() ? column.leaves.get(next) : null;
    }

    void pass(Leaf leaf) {
        next = Math.max(next, leaf.index + 1);
    }

    /** Writes the leaves up to some index between the last block and one with some frames. */
    void between(int end, List<Frame> following) {
        List<Frame> common = following.subList(0, Frame.shared(out.open, following));
        if (!isInTable(common)) {
            writeDisplaced(common);
        }
        boolean spaced = false;
        boolean deleted = false;
        for (; next < end; next++) {
            Leaf leaf = column.leaves.get(next);
            if (leaf.shown || leaf.block != null && leaf.isDependent()) {
                deleted = true;
            } else if (!(leaf.isCollapsible() && spaced && deleted)) {
                place(leaf, following);
                spaced = leaf.isCollapsible();
                deleted = false;
            }
        }
    }

    /** Writes all leaves that are left after the last block. */
    void end() {
        between(column.leaves.size(), List.of());
        writeDisplaced(List.of());
    }

    private void writeDisplaced(List<Frame> frames) {
        displaced.forEach(leaf -> write(leaf, frames, leaf.path.stream().filter(each -> !column.isContainer(each)
                && Frame.indexOf(frames, each) < 0 && leaf.inline().contains(each)).toList()));
        displaced.clear();
    }

    /** Writes the leaves that belong to elements which end or begin before a new block. */
    void beforeNew(List<Frame> following) {
        int common = Frame.shared(out.open, following);
        int end = next;
        for (int i = next; i < column.leaves.size() && column.leaves.get(i).block == null; i++) {
            List<Element> path = column.leaves.get(i).path;
            int begins = path.isEmpty() ? -1 : Frame.indexOf(following, path.getLast());
            if (!path.isEmpty() && Frame.indexOf(out.open, path.getLast()) >= common
                    || begins >= common && following.get(begins).copyFor() == null) {
                end = i + 1;
            }
        }
        between(end, following);
    }

    private static boolean isInTable(List<Frame> frames) {
        return !frames.isEmpty() && frames.getLast().look().is(TABLE);
    }

    /* It goes into the innermost of its elements that the block before or after it still has. */
    private void place(Leaf leaf, List<Frame> following) {
        int common = Frame.shared(out.open, following);
        List<Frame> frames = following.subList(0, common);
        int depth = leaf.path.size();
        for (; depth > 0; depth--) {
            int before = Frame.indexOf(out.open, leaf.path.get(depth - 1));
            int after = Frame.indexOf(following, leaf.path.get(depth - 1));
            if (before >= 0 || after >= 0) {
                boolean early = after < 0 || before >= 0 && out.open.get(before).copyFor() == null;
                frames = List.copyOf(
                        (early ? out.open : following).subList(0, Math.max(common, 1 + (early ? before : after))));
                break;
            }
        }
        List<Element> lost = leaf.path.subList(depth, leaf.path.size());
        if (leaf.isDependent() && lost.stream().anyMatch(column.rules::isBlock) || isReplaced(leaf, frames)) {
            return;
        }
        if (isInTable(frames) && !lost.isEmpty()) {
            displaced.add(leaf);
        } else {
            write(leaf, frames, lost.stream().filter(each -> !each.is(STRUCTURE)).toList());
        }
    }

    /* A changed item has a checkbox of its own. */
    private static boolean isReplaced(Leaf leaf, List<Frame> frames) {
        return leaf.isItemMarker() && leaf.path.reversed().stream().filter(each -> each.nameIs("li")).limit(1)
                .map(item -> Frame.indexOf(frames, item)).noneMatch(at -> at >= 0 && frames.get(at).isUnchanged());
    }

    private void write(Leaf leaf, List<Frame> frames, List<Element> inner) {
        out.enter(frames, Frame.of(inner));
        out.add(leaf);
    }

    /**
     * Writes the leaves up to some index inside a block.
     *
     * @param spaces whether white space is invisible here
     * @param atEdge whether this is the start or the end of the block
     */
    void inside(int end, List<Frame> frames, boolean spaces, boolean atEdge) {
        for (; next < end; next++) {
            Leaf leaf = column.leaves.get(next);
            if (leaf.shown || leaf.node == null || leaf.isFiller() || isReplaced(leaf, frames)) {
                continue;
            }
            if (Leaf.isSpace(leaf.text)) {
                if (spaces && leaf.block != null) {
                    // It does not bring back an element whose words are deleted, or have lost their mark.
                    write(leaf, frames, leaf.inline().stream()
                            .filter(each -> !each.hasText() || Frame.indexOf(out.open, each) >= 0).toList());
                }
            } else if (leaf.block != null && (atEdge || !separates(leaf))) {
                write(leaf, frames, leaf.inline());
            } else if (!leaf.isDependent()) {
                displaced.add(leaf);
            }
        }
    }

    private boolean separates(Leaf leaf) {
        return leaf.node instanceof Element element && element.stream().anyMatch(column.rules::isBlock);
    }
}
