package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Corrects an {@link Alignment} around the tracked changes of a sent file. A comparison of words cannot follow them: a
 * change can end inside a word, repeat the next one, or have become one with a new change of the same name.
 */
final class TrackedAlignment {
    /*
     * It finds the cheapest explanation of the answer. Each character that only one text has costs something, but little if
     * it is tracked. So does each end of a run of such characters, unless a tracked change ends there.
     */
    private static final int TRACKED = 2;
    private static final int UNTRACKED = 8;
    private static final int EDGE = 12;
    private static final int EDGE_IN_WORD = 100;
    private static final int NEVER = 100_000_000;
    /* So many unchanged characters in a row divide the texts into parts that are examined separately. */
    private static final int ANCHOR = 24;
    /* The pairs of characters that one part may compare. It keeps the time linear. */
    private static final long MAX_PAIRS = 4_000_000;

    /* The bits of a step tell how the cheapest paths to it have arrived. */
    private static final int AFTER_REMOVAL = 1;
    private static final int AFTER_ADDITION = 2;
    private static final int REMOVAL_CONTINUES = 4;
    private static final int ADDITION_CONTINUES = 8;

    /** @param edge the cost of ending a run before it */
    private record Letter(char value, boolean boundary, @Nullable JsonObject insertion, boolean struck, int edge) {}

    private final FlatText sent;
    private final FlatText returned;
    private final BiPredicate<JsonObject, JsonObject> canBecome;
    private final int[] matching;

    private TrackedAlignment(FlatText sent, FlatText returned, BiPredicate<JsonObject, JsonObject> canBecome) {
        this.sent = sent;
        this.returned = returned;
        this.canBecome = canBecome;
        matching = new Alignment(sent, returned).matching;
    }

    /**
     * Returns the returned position of each sent character, or {@link Diff#NONE}.
     *
     * @param canBecome tells whether a sent tag can have become a returned one
     */
    static int[] match(FlatText sent, FlatText returned, BiPredicate<JsonObject, JsonObject> canBecome) {
        TrackedAlignment alignment = new TrackedAlignment(sent, returned, canBecome);
        alignment.divide(new Diff.Gap(0, sent.length(), 0, returned.length()), true);
        return alignment.matching;
    }

    /** @param strict whether only untracked characters are anchors. Tracked ones often have a copy nearby */
    private void divide(Diff.Gap gap, boolean strict) {
        int from = gap.from();
        int returnedFrom = gap.otherFrom();
        for (int at = from + 1, equal = 0; at < gap.to(); at++) {
            boolean continues = matching[at] > 0 && matching[at] == matching[at - 1] + 1;
            boolean tracked = Tags.insertsOrDeletes(sent.attributes(at))
                    || Tags.insertion(returned.attributes(matching[at])) != null;
            equal = continues && !(strict && tracked) ? equal + 1 : 0;
            if (equal == ANCHOR) {
                int to = at - ANCHOR / 2;
                examine(new Diff.Gap(from, to, returnedFrom, matching[to]), strict);
                from = to;
                returnedFrom = matching[to];
                equal = 0;
            }
        }
        examine(new Diff.Gap(from, gap.to(), returnedFrom, gap.otherTo()), strict);
    }

    private void examine(Diff.Gap gap, boolean strict) {
        if (IntStream.range(gap.from(), gap.to()).noneMatch(at -> SuggestionKeys.hasReserved(sent.attributes(at)))
                || isUnchanged(gap)) {
            return;
        }
        if ((gap.to() - gap.from() + 1L) * (gap.otherTo() - gap.otherFrom() + 1) <= MAX_PAIRS) {
            follow(gap, steps(letters(sent, gap.from(), gap.to()), letters(returned, gap.otherFrom(), gap.otherTo())));
            return;
        }
        BitSet gone = new BitSet();
        DecidedText.examine(sent, gap.from(), gap.to(), returned.substring(gap.otherFrom(), gap.otherTo()), gone);
        if (!gone.isEmpty()) {
            for (int at = gap.from(), other = gap.otherFrom(); at < gap.to(); at++) {
                matching[at] = gone.get(at) ? Diff.NONE : other++;
            }
        } else if (strict) {
            divide(gap, false);
        }
    }

    private boolean isUnchanged(Diff.Gap gap) {
        int shift = gap.otherFrom() - gap.from();
        return gap.otherTo() - gap.to() == shift
                && IntStream.range(gap.from(), gap.to()).allMatch(at -> matching[at] == at + shift);
    }

    /* One more than the range has, for the edge at its end. */
    private static Letter[] letters(FlatText text, int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(at -> at == text.length() ? new Letter(' ', false, null, false, 0)
                        : new Letter(text.charAt(at), text.isBoundary(at), Tags.insertion(text.attributes(at)),
                                Tags.deletion(text.attributes(at)) != null, edge(text, at)))
                .toArray(Letter[]::new);
    }

    private static int edge(FlatText text, int at) {
        if (at == 0 || DecidedText.stretchEnd(text, at - 1, at + 1) == at) {
            return 0;
        } else if (text.startsBlock(at) && Tags.insertsOrDeletes(text.attributes(at))) {
            // A reviewer can decide on each paragraph of a change.
            return 1;
        }
        return isInWord(text.charAt(at - 1)) && isInWord(text.charAt(at)) ? EDGE_IN_WORD
                : text.startsBlock(at) ? EDGE / 2 : EDGE;
    }

    private static boolean isInWord(char character) {
        return Character.isLetterOrDigit(character) && !Character.isIdeographic(character);
    }

    private int cost(Letter one, Letter other, Map<List<JsonObject>, Boolean> known) {
        if (one.value != other.value || one.boundary != other.boundary) {
            return NEVER;
        } else if (other.insertion != null && (one.insertion == null || !known.computeIfAbsent(
                List.of(one.insertion, other.insertion), tags -> canBecome.test(tags.getFirst(), tags.getLast())))) {
            return one.boundary ? UNTRACKED : NEVER;
        }
        // Of two copies of some words, the one that is struck in both texts or in neither is the better match.
        return one.struck != other.struck && one.edge == 0 ? 1 : 0;
    }

    private byte[] steps(Letter[] own, Letter[] others) {
        Map<List<JsonObject>, Boolean> known = new HashMap<>();
        byte[] steps = new byte[own.length * others.length];
        // The lowest costs for each length of the returned text: outside of a run, and inside one of removed characters.
        int[] closed = new int[others.length];
        int[] removing = new int[others.length];
        Arrays.fill(removing, NEVER);
        for (int i = 0; i < own.length; i++) {
            for (int j = 0, diagonal = 0, adding = NEVER; j < others.length; j++) {
                int best = i > 0 && j > 0 ? diagonal + cost(own[i - 1], others[j - 1], known) : i == j ? 0 : NEVER;
                int step = 0;
                if (i > 0) {
                    Letter removed = own[i - 1];
                    step |= removing[j] <= closed[j] + removed.edge ? REMOVAL_CONTINUES : 0;
                    removing[j] = Math.min(removing[j], closed[j] + removed.edge)
                            + (removed.struck || removed.insertion != null ? TRACKED : UNTRACKED);
                    step |= removing[j] + own[i].edge < best ? AFTER_REMOVAL : 0;
                    best = Math.min(best, removing[j] + own[i].edge);
                }
                if (j > 0) {
                    int opened = closed[j - 1] + additionEdge(own[i], others[j - 1], others[j - 1]);
                    step |= adding <= opened ? ADDITION_CONTINUES : 0;
                    adding = Math.min(adding, opened) + (others[j - 1].insertion != null ? TRACKED : UNTRACKED);
                    int ended = adding + additionEdge(own[i], others[j], others[j - 1]);
                    step |= ended <= best ? AFTER_ADDITION : 0;
                    best = Math.min(best, ended);
                }
                diagonal = closed[j];
                closed[j] = best;
                steps[i * others.length + j] = (byte) step;
            }
        }
        return steps;
    }

    /* Without names, a new insertion is one with the sent one that it follows, so the answer does not show that edge. */
    private static int additionEdge(Letter nextSent, Letter nextReturned, Letter added) {
        return added.insertion != null && nextSent.edge == 0 ? Math.min(1, nextReturned.edge) : nextReturned.edge;
    }

    private void follow(Diff.Gap gap, byte[] steps) {
        Arrays.fill(matching, gap.from(), gap.to(), Diff.NONE);
        int width = gap.otherTo() - gap.otherFrom() + 1;
        for (int i = gap.to() - gap.from(), j = width - 1, run = 0; i > 0 && j > 0;) {
            int step = steps[i * width + j];
            run = run == 0 ? step : run;
            if ((run & AFTER_ADDITION) != 0) {
                run = (step & ADDITION_CONTINUES) == 0 ? 0 : run;
                j--;
            } else if ((run & AFTER_REMOVAL) != 0) {
                run = (step & REMOVAL_CONTINUES) == 0 ? 0 : run;
                i--;
            } else {
                run = 0;
                matching[gap.from() + --i] = gap.otherFrom() + --j;
            }
        }
    }
}
