package dev.thalweg.dds.tree.internal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Knows which nodes and fields this client's pending commits have changed.
 *
 * <p>A question first marks what the commits since the last one have done, according to their logs. A mark names the newest
 * commit, so an acknowledgement only removes the marks that still name its commit. Other clients and rollbacks can give the marked
 * nodes other ancestors, so all commits are marked again after those. The timeline applies them all again for a remote commit, too.
 */
public final class PendingNodes {
    /** The marks of a commit, and how much of it they cover. */
    private static final class Marks {
        final Revision revision;
        final List<Object> subjects = new ArrayList<>();
        /* While the commit is being made: its editor, and how often that had taken back edits. */
        @Nullable
        Editor editor;
        int failures;
        int logged;
        int builds;

        Marks(Revision revision) {
            this.revision = revision;
        }
    }

    private final Timeline timeline;
    private final OwnEdits edits;
    /* Oldest first. */
    private final ArrayDeque<Marks> commits = new ArrayDeque<>();
    /* The nodes and slots that have a change in or below them. */
    private final Map<Object, Marks> changed = new HashMap<>();
    /* The tops of new trees. */
    private final Map<Object, Marks> built = new HashMap<>();
    private int resets;

    PendingNodes(Timeline timeline, OwnEdits edits) {
        this.timeline = timeline;
        this.edits = edits;
    }

    /** The forest must show this client's view. */
    public boolean has(Node node) {
        update();
        return changed.containsKey(node) || isNew(node);
    }

    /** The forest must show this client's view. */
    public boolean has(Node node, String key) {
        node.requireKeys();
        update();
        Slot slot = node.find(key);
        return slot != null && (changed.containsKey(slot) || slot.node != null && isNew(node));
    }

    private boolean isNew(Node node) {
        // Concurrent moves can leave nodes in a cycle.
        if (built.isEmpty() || node.climb(null, false) == null) {
            return false;
        }
        Node each = node;
        while (each != null && !built.containsKey(each)) {
            each = each.above();
        }
        return each != null;
    }

    private void update() {
        if (resets != timeline.resets) {
            resets = timeline.resets;
            clear();
        }
        Editor editor = edits.editor;
        Revision oldest = !timeline.pending.isEmpty() ? timeline.pending.getFirst().revision
                : editor == null ? null : editor.revision;
        while (!commits.isEmpty() && commits.getFirst().revision != oldest) {
            Marks acknowledged = commits.removeFirst();
            for (Object subject : acknowledged.subjects) {
                changed.remove(subject, acknowledged);
                built.remove(subject, acknowledged);
            }
        }
        Marks newest = commits.peekLast();
        if (newest != null && newest.editor != null && newest.editor.failures != newest.failures) {
            clear();
        }
        if (editor == null || commits.isEmpty() || commits.getLast().editor != editor) {
            markCommits();
        }
        if (editor != null) {
            markRunning(editor);
        }
    }

    private void markCommits() {
        Marks newest = commits.peekLast();
        ArrayDeque<Commit> later = new ArrayDeque<>();
        boolean found = false;
        for (Iterator<Commit> older = timeline.pending.descendingIterator(); !found && older.hasNext();) {
            Commit commit = older.next();
            found = newest != null && commit.revision == newest.revision;
            if (!found) {
                later.addFirst(commit);
            } else if (newest != null && newest.editor != null) {
                newest.editor = null;
                mark(commit, newest);
            }
        }
        if (!found) {
            // The newest marked commit was rolled back.
            clear();
        }
        for (Commit commit : later) {
            commits.addLast(new Marks(commit.revision));
            mark(commit, commits.getLast());
        }
    }

    private void markRunning(Editor editor) {
        if (commits.isEmpty() || commits.getLast().editor != editor) {
            commits.addLast(new Marks(editor.revision));
        }
        Marks marks = commits.getLast();
        markChanges(editor.log, marks.logged, marks);
        markBuilds(editor.draft, marks.builds, marks);
        marks.editor = editor;
        marks.failures = editor.failures;
        marks.logged = editor.log.size;
        marks.builds = editor.draft.builds.size();
    }

    private void mark(Commit commit, Marks marks) {
        markChanges(commit.log, 0, marks);
        commit.applied.forEach(change -> markBuilds(change, 0, marks));
    }

    private void markChanges(Log log, int from, Marks marks) {
        for (int i = from; i < log.size; i += 3) {
            if (log.entries[i] instanceof Node node) {
                put(changed, node, marks);
            } else if (log.entries[i] instanceof Place place) {
                markUpwards(place, marks);
            }
        }
    }

    /* Places end the walk, and not nodes, because a moved node has its mark before its new ancestors do. */
    private void markUpwards(Place changedPlace, Marks marks) {
        Place place = changedPlace;
        while (place != null && put(changed, place, marks)) {
            put(changed, place.owner, marks);
            place = place.owner.placed() ? place.owner.place : null;
        }
    }

    private void markBuilds(Change change, int from, Marks marks) {
        for (int i = from; i < change.builds.size(); i++) {
            Node node = change.builds.get(i).built;
            if (node != null) {
                put(built, node, marks);
            }
        }
    }

    /* Returns whether the mark is new. */
    private static boolean put(Map<Object, Marks> marked, Object subject, Marks marks) {
        boolean added = marked.put(subject, marks) != marks;
        if (added) {
            marks.subjects.add(subject);
        }
        return added;
    }

    private void clear() {
        if (!commits.isEmpty()) {
            commits.clear();
            changed.clear();
            built.clear();
        }
    }
}
