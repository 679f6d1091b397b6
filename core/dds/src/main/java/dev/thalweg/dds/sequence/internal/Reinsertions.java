package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Restore;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The copies of removed text that undos of this client have inserted, for as long as a restore can be concurrent to them.
 * Such a restore inserts the same text.
 */
public final class Reinsertions {
    private static final String MARKER = "\ufffc";

    private final Sequence sequence;
    /* The insertions of the copies, oldest first, with the removals of their originals. */
    private final Map<Stamp, Stamp> removals = new LinkedHashMap<>();

    Reinsertions(Sequence sequence) {
        this.sequence = sequence;
    }

    void add(Run tombstone, Stamp copy) {
        while (!removals.isEmpty()) {
            Stamp oldest = removals.keySet().iterator().next();
            if (oldest.size() > 0) {
                break;
            }
            removals.remove(oldest);
        }
        // After an undo, a redo and another undo, the service may still know only the first removal.
        Stamp removal = tombstone.pending() ? removals.get(tombstone.insertion) : tombstone.firstRemoval();
        if (removal != null) {
            removals.put(copy, removal);
        }
    }

    /**
     * Returns the copies that a restore has doubled, except for those in which this client has gone on writing. Reverting
     * the result removes them.
     *
     * @param edits those of the restore
     * @return null if there are none
     */
    public @Nullable Tracked doubledBy(Restore restore, List<SequenceEdit> edits) {
        Map<Stamp, List<Run>> byRemoval = new LinkedHashMap<>();
        removals.forEach((copy, removal) -> {
            if (restore.isConcurrentTo(copy.sequenceNumber) && restore.reverts(removal.sequenceNumber)) {
                byRemoval.computeIfAbsent(removal, absent -> new ArrayList<>()).addAll(copy.inOrder());
            }
        });
        if (byRemoval.isEmpty()) {
            return null;
        }
        StringBuilder inserted = new StringBuilder();
        for (SequenceEdit edit : edits) {
            if (edit instanceof SequenceEdit.Insert insert) {
                inserted.append(insert.content() instanceof String text ? text : MARKER);
            }
        }
        String restored = inserted.toString();
        Tracked doubled = Tracked.remote(sequence, new SequenceEdit.Insert(0, "", 0, JsonObject.EMPTY), false);
        for (List<Run> runs : byRemoval.values()) {
            runs.sort(RunTree::compare);
            for (Run run : isEdited(runs) ? List.<Run>of() : runs) {
                // Text that was written after the restored state has not returned.
                if (restored.contains(
                        run.content instanceof String text ? text.substring(run.start, run.start + run.length)
                                : MARKER)) {
                    doubled.tag(run, run.properties);
                }
            }
        }
        return doubled.size() == 0 ? null : doubled;
    }

    /* Text next to a copy with a marker belongs to one of its blocks. */
    private boolean isEdited(List<Run> runs) {
        if (runs.isEmpty()) {
            return false;
        }
        Run first = runs.get(0);
        Run last = runs.get(runs.size() - 1);
        boolean hasMarker = false;
        for (Run run = first; run != null; run = run == last ? null : RunTree.adjacent(run, true)) {
            hasMarker |= !(run.content instanceof String);
            if (isTyped(run)) {
                return true;
            }
        }
        return hasMarker && (isTyped(RunTree.nearest(first, Item.SHOWN, false))
                || isTyped(RunTree.nearest(last, Item.SHOWN, true)));
    }

    private boolean isTyped(@Nullable Run run) {
        return run != null && run.shown > 0 && run.pending() && !removals.containsKey(run.insertion);
    }
}
