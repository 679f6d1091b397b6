package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells whether the edits of a batch are near those that its author has not seen. It does not apply them, because a service
 * has to load its replica again if it refuses a batch that it has applied.
 */
public final class ConcurrentEdits {
    /* An insertion is not always next to the removed units that it belongs to, so this distance still counts as near. */
    private static final int MARGIN = 16;
    /* Limits the work for each edit. With more runs, every place counts as near. */
    private static final int MAX_RUNS = 1_000;

    /** Positions in the author's view, which move with the edits of the batch. Both ends belong to it. */
    private static final class Range {
        int start = Integer.MAX_VALUE;
        int end;
        /* Whether units were removed or inserted with a name. Other edits matter only to copies. */
        boolean removedOrNamed;
    }

    private final Window window;
    private final View view;
    private final List<Range> ranges = new ArrayList<>();
    /* The sequence numbers of the removals whose units other clients have named, or that are near their edits. */
    private final Set<Integer> contested = new HashSet<>();
    /* Whether that holds for a removal of the author that was still pending. */
    private boolean pendingContested;
    private int runs;

    /** Collects the edits of other clients after a reference sequence number. The sequence must have no pending edits. */
    public ConcurrentEdits(Sequence sequence, String clientId, int reference, List<SequenceEdit> batch) {
        window = sequence.window;
        view = sequence.view(clientId, reference);
        for (int i = window.size() - 1; i >= 0 && window.get(i).sequenceNumber > reference; i--) {
            if (window.get(i).sender != view.sender) {
                addConcurrent(window.get(i));
            }
        }
        findContested(batch);
    }

    private void addConcurrent(Stamp stamp) {
        Original names = stamp.edit instanceof SequenceEdit.Insert insert ? insert.original() : null;
        for (Original name = names; name != null; name = name.beside()) {
            contested.add(name.removal());
        }
        for (int i = 0; i < stamp.size() && isComplete(); i++) {
            Range range = rangeOf(stamp.get(i));
            range.removedOrNamed = names != null || stamp.get(i).removed();
            ranges.add(range);
        }
    }

    /* Looks at the units of the removals that the batch names. */
    private void findContested(List<SequenceEdit> batch) {
        Set<Integer> named = new HashSet<>();
        int oldest = Integer.MAX_VALUE;
        for (SequenceEdit edit : batch) {
            if (edit instanceof SequenceEdit.Insert insert) {
                for (Original name = insert.original(); name != null; name = name.beside()) {
                    named.add(name.removal());
                    oldest = Math.min(oldest, name.removal() < 0 ? view.reference : name.removal());
                }
            }
        }
        for (int i = window.size() - 1; i >= 0 && window.get(i).sequenceNumber >= oldest; i--) {
            Stamp stamp = window.get(i);
            boolean pending = stamp.sender == view.sender && stamp.sequenceNumber > view.reference;
            if ((pending || named.contains(stamp.sequenceNumber)) && hasRemovedNear(stamp)) {
                contested.add(stamp.sequenceNumber);
                pendingContested |= pending;
            }
        }
    }

    private boolean hasRemovedNear(Stamp stamp) {
        for (int i = 0; i < stamp.size(); i++) {
            Range range = stamp.get(i).removed() ? rangeOf(stamp.get(i)) : null;
            if (range != null && isNear(range.start, range.end, true)) {
                return true;
            }
        }
        return false;
    }

    /* Includes the originals of a copy, back to the first one that the author knows. */
    private Range rangeOf(Run run) {
        Range range = new Range();
        for (Run each = run; each != null; each = view.includes(each.insertion) ? null : each.original) {
            if (each.parent != null) {
                int position = RunTree.before(each, view);
                range.start = Math.min(range.start, position);
                range.end = Math.max(range.end, position + each.lengthIn(view));
            }
        }
        runs++;
        return range;
    }

    private boolean isComplete() {
        return runs <= MAX_RUNS && view.reference >= window.expiredAt;
    }

    /** Returns whether a position is near concurrent removals or copies, after the edits that were passed so far. */
    public boolean isNear(int position) {
        return isNear(position, position, false);
    }

    /** Returns whether the next edits of the batch are near concurrent ones that matter to them. */
    public boolean meets(List<SequenceEdit> edits) {
        for (SequenceEdit edit : edits) {
            if (meets(edit)) {
                return true;
            }
        }
        return false;
    }

    private boolean meets(SequenceEdit edit) {
        return switch (edit) {
            case SequenceEdit.Insert insert -> {
                boolean near = isNear(insert.position(), insert.position(), insert.original() != null);
                for (Original name = insert.original(); name != null; name = name.beside()) {
                    near |= name.removal() < 0 ? pendingContested : contested.contains(name.removal());
                }
                shift(insert.position(), insert.length());
                yield near;
            }
            case SequenceEdit.Remove remove -> {
                // The same batch may bring these units back.
                pendingContested |= isNear(remove.start(), remove.end(), true);
                boolean near = isNear(remove.start(), remove.end(), false);
                shift(remove.start(), Math.min(0, remove.start() - remove.end()));
                yield near;
            }
            case SequenceEdit.Annotate annotate -> isNear(annotate.start(), annotate.end(), false);
            case SequenceEdit.Obliterate obliterate -> true;
        };
    }

    private boolean isNear(int start, int end, boolean anyEdit) {
        for (Range range : ranges) {
            if ((anyEdit || range.removedOrNamed) && range.start - MARGIN <= end && start - MARGIN <= range.end) {
                return true;
            }
        }
        return !isComplete();
    }

    private void shift(int position, int units) {
        for (Range range : ranges) {
            range.start = range.start > position ? Math.max(position, range.start + units) : range.start;
            range.end = range.end >= position ? Math.max(position, range.end + units) : range.end;
        }
    }
}
