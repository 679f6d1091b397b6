package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.richtext.internal.Diff.Gap;
import dev.thalweg.richtext.internal.Similarity;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import dev.thalweg.richtext.word.internal.read.Owner;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Matches two short stretches of units so that their differences are few, and replace whole words. */
final class CheapestEdits {
    /*
     * This is Gotoh's algorithm: a difference costs something for each of its units, and for each of its two edges. So
     * differences that are only a few characters apart become one. An edge is free where a pending change begins or ends,
     * which keeps the bounds of suggestions, and expensive inside of a word.
     */
    private static final int EDGE = 30;
    private static final int EDGE_OF_PARAGRAPH = 22;
    private static final int EDGE_IN_WORD = 200;
    private static final int NEVER = 100_000_000;
    private static final int CONTAINER = 200;

    /* The bits of a step tell how the cheapest paths to it have arrived. */
    private static final int CLOSES = 1;
    private static final int OPENS = 2;
    private static final int SKIPS_BASE = 4;

    private final Unit[] base;
    private final Unit[] present;
    private final int[] baseEdges;
    private final int[] presentEdges;
    private final IdentityHashMap<Unit, int[]> words = new IdentityHashMap<>();

    CheapestEdits(List<Unit> base, List<Unit> present, Gap gap) {
        this.base = base.subList(gap.from(), gap.to()).toArray(Unit[]::new);
        this.present = present.subList(gap.otherFrom(), gap.otherTo()).toArray(Unit[]::new);
        baseEdges = edges(base, gap.from(), gap.to());
        presentEdges = edges(present, gap.otherFrom(), gap.otherTo());
    }

    private static int[] edges(List<Unit> units, int from, int to) {
        int[] edges = new int[to - from + 1];
        for (int at = from; at <= to; at++) {
            Unit before = units.get(Math.max(0, at - 1));
            Unit after = units.get(Math.min(units.size() - 1, at));
            boolean outer = at == 0 || at == units.size();
            boolean bound = outer ? after.state() != 0 : before.state() != after.state()
                    || (after.state() != 0 && !before.traits.changes().equals(after.traits.changes()));
            edges[at - from] = !outer && Character.isLowSurrogate(after.character) ? NEVER / 100
                    : bound || !Objects.equals(control(before), control(after)) ? 0
                            : outer || before.endsLine() ? EDGE_OF_PARAGRAPH
                                    : Similarity.isOneWord(before.character, after.character) ? EDGE_IN_WORD : EDGE;
        }
        return edges;
    }

    /* An edge is free at the bounds of a content control, so that each control keeps its own new words. */
    private static @Nullable Node control(Unit unit) {
        return unit.node == null ? null : unit.node.closest("sdt");
    }

    private int edge(int i, int j) {
        int most = Math.max(baseEdges[i], presentEdges[j]);
        return most <= EDGE_IN_WORD && (baseEdges[i] == 0 || presentEdges[j] == 0) ? 0 : most;
    }

    private static int skipping(Unit unit) {
        int cost = switch (unit.traits.kind()) {
            case CHARACTER -> 4;
            // The end of a section cannot be deleted.
            case MARK -> unit.node != null && unit.node.child("pPr").has("sectPr") ? 2 * CONTAINER : 20;
            case OBJECT -> unit.children().isEmpty() ? 40 : CONTAINER;
            case TABLE, ROW, CELL -> CONTAINER;
        };
        return unit.state() == 0 ? cost : cost / 4;
    }

    private int matching(Unit one, Unit other) {
        if (!one.traits.key().equals(other.traits.key()) || !one.traits.link().equals(other.traits.link())
                || (one.isDeleted() && other.isInserted() && !other.isDeleted())) {
            return NEVER;
        }
        // Two struck units must cost less than skipping both, which would accept a pending deletion.
        int cost = (other.isInserted() && !one.isInserted() ? (one.isDeleted() ? 1 : 2) : 0)
                + (one.isDeleted() && !other.isDeleted() ? 1 : 0);
        // The text has no suggestion for a disputed deletion, but can strike our copy of its words.
        cost += one.isDeletedBy(Owner.DISPUTED) && other.isDeleted() ? 1 : 0;
        if (one.children().isEmpty()) {
            return cost;
        }
        // Two rows without common words cost about as much as a replacement. A suggested one needs nearly the same words.
        int unrelated = (cost > 0 ? 10 : one.is(Kind.ROW) ? 2 : 1) * CONTAINER;
        boolean empty = words(one).length + words(other).length == 0;
        return empty ? cost : cost + (int) (unrelated * (1 - Similarity.dice(words(one), words(other))));
    }

    private int[] words(Unit unit) {
        return words.computeIfAbsent(unit, key -> Similarity.words(Unit.words(unit.children())));
    }

    void pair() {
        int width = present.length + 1;
        byte[] steps = new byte[(base.length + 1) * width];
        int[] skips = Arrays.stream(present).mapToInt(CheapestEdits::skipping).toArray();
        // The lowest costs for each length of the present text, outside and inside of a difference.
        int[] outside = new int[width];
        int[] inside = new int[width];
        for (int i = 0; i <= base.length; i++) {
            int skip = i == 0 ? 0 : skipping(base[i - 1]);
            for (int j = 0, diagonal = NEVER; j < width; j++) {
                int matched = i == 0 && j == 0 ? 0 : NEVER;
                if (i > 0 && j > 0 && base[i - 1].character == present[j - 1].character) {
                    matched = Math.min(NEVER, diagonal + matching(base[i - 1], present[j - 1]));
                }
                int above = i == 0 ? NEVER : inside[j] + skip;
                int left = j == 0 ? NEVER : inside[j - 1] + skips[j - 1];
                int skipped = Math.min(above, left);
                int edge = edge(i, j);
                diagonal = outside[j];
                outside[j] = Math.min(matched, skipped + edge);
                inside[j] = Math.min(skipped, matched + edge);
                steps[i * width + j] = (byte) ((skipped + edge <= matched ? CLOSES : 0)
                        | (matched + edge < skipped ? OPENS : 0) | (above < left ? SKIPS_BASE : 0));
            }
        }
        boolean differs = false;
        for (int i = base.length, j = present.length; i > 0 && j > 0;) {
            int step = steps[i * width + j];
            differs = differs ? (step & OPENS) == 0 : (step & CLOSES) != 0;
            if (!differs) {
                Matching.pair(base[--i], present[--j]);
            } else if ((step & SKIPS_BASE) != 0) {
                i--;
            } else {
                j--;
            }
        }
    }
}
