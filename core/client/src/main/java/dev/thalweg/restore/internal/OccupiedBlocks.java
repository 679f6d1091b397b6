package dev.thalweg.restore.internal;

import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.json.JsonString;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the blocks of a rich text that a revert would remove although they have later content. Without their delimiters,
 * those words would join the previous block. Each delimiter that goes must be a run of its own.
 */
final class OccupiedBlocks {
    private OccupiedBlocks() {}

    /** Returns whether a character can be a delimiter. */
    static boolean mayDelimit(int character) {
        return character == '\n' || character == Characters.MARKER;
    }

    /**
     * Returns the delimiters that stay.
     *
     * @param runs those that the text has before or after the revert
     */
    static Set<Run> delimiters(List<Run> runs, Predicate<Run> goes, Predicate<Run> isLater) {
        Set<Run> staying = new HashSet<>();
        for (int i = 0; i < runs.size(); i++) {
            if (goes.test(runs.get(i)) && beginsBlock(runs.get(i)) && isOccupied(runs, i + 1, goes, isLater)) {
                staying.add(runs.get(i));
            }
        }
        // Such a block needs a line feed, and so does the one before it.
        Run lineFeed = null;
        boolean isOpen = false;
        boolean inStaying = false;
        for (int i = 0; i <= runs.size(); i++) {
            Run run = i < runs.size() ? runs.get(i) : null;
            if (run != null && goes.test(run) && !staying.contains(run)) {
                lineFeed = unit(run, 0) == '\n' ? run : lineFeed;
                continue;
            }
            if (run == null || beginsBlock(run)) {
                boolean stays = staying.contains(run);
                if (isOpen && lineFeed != null && (stays || inStaying)) {
                    staying.add(lineFeed);
                }
                inStaying = stays;
            }
            isOpen = run != null && unit(run, run.length() - 1) != '\n';
            lineFeed = null;
        }
        return staying;
    }

    /* A block with older content has arisen from a split, which the revert takes back. */
    private static boolean isOccupied(List<Run> runs, int start, Predicate<Run> goes, Predicate<Run> isLater) {
        boolean found = false;
        for (int i = start; i < runs.size() && !beginsBlock(runs.get(i)) && unit(runs.get(i), 0) != '\n'; i++) {
            Run run = runs.get(i);
            if (!goes.test(run) && !isLater.test(run)) {
                return false;
            }
            found |= !goes.test(run);
        }
        return found;
    }

    private static boolean beginsBlock(Run run) {
        return unit(run, 0) == Characters.MARKER && run.properties().get("$block") instanceof JsonString;
    }

    /** Returns a character of a run, or the one that stands for a marker. */
    static char unit(Run run, int offset) {
        return run.content() instanceof String text ? text.charAt(run.start() + offset) : (char) Characters.MARKER;
    }
}
