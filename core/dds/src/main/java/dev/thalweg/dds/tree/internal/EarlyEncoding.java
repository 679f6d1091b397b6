package dev.thalweg.dds.tree.internal;

import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the pending commits in several steps before they are resubmitted. It is only a cache: after each step, the
 * commits are as they were, so the tree can be read and edited, and the resubmission may never happen. The forest keeps
 * the encoded commits, so the next step applies them again only if another view was needed in between.
 */
final class EarlyEncoding {
    /** What encoding changes in a commit. */
    private static final class State {
        final Commit commit;
        final int reference;
        final int overtakenAt;
        final List<Change> changes;
        final List<Revision> mentions;
        final @Nullable Commit previous;
        final @Nullable TreeOperation operation;

        State(Commit commit) {
            this.commit = commit;
            reference = commit.reference;
            overtakenAt = commit.overtakenAt;
            changes = commit.changes;
            mentions = commit.mentions;
            previous = commit.previous;
            operation = commit.operation;
        }

        void restore() {
            commit.reference = reference;
            commit.overtakenAt = overtakenAt;
            commit.changes = changes;
            commit.mentions = mentions;
            commit.previous = previous;
            commit.operation = operation;
        }
    }

    private final Timeline timeline;
    /* The encoded forms of the oldest pending commits. */
    private final ArrayDeque<State> encoded = new ArrayDeque<>();
    /* The value of `Timeline.resets` while the forest shows the trunk and exactly these commits. */
    private int shownAt = -1;

    EarlyEncoding(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Must be called when the trunk or a pending commit changes, and when cells are freed. */
    void clear() {
        encoded.clear();
        shownAt = -1;
    }

    /** Returns whether there are commits left. Only ordinary edits that others have overtaken are encoded early. */
    boolean due(int reference) {
        State first = encoded.peekFirst();
        if (first != null && first.reference != reference) {
            clear();
        }
        boolean overtaken = false;
        for (Commit commit : timeline.pending) {
            if (commit.stale || commit.fragile() || commit.droppedAt != Commit.NEVER || commit.sentAs != null
                    || !timeline.revisions.isOwn(commit.revision)) {
                return false;
            }
            overtaken |= commit.reference < timeline.lastRemote;
        }
        return overtaken && encoded.size() < timeline.pending.size();
    }

    /**
     * Encodes further commits.
     *
     * @param encode encodes a commit in the current view and applies it
     * @param more   receives each operation, and returns whether to continue
     * @return false if {@code more} has
     */
    boolean advance(int reference, Function<Commit, TreeOperation> encode, Predicate<JsonValue> more) {
        List<State> originals = new ArrayList<>();
        List<State> added = new ArrayList<>();
        Iterator<State> known = encoded.iterator();
        boolean shown = shownAt == timeline.resets;
        if (!shown) {
            timeline.showTrunk(timeline.end());
        }
        try {
            for (Commit commit : timeline.pending) {
                originals.add(new State(commit));
                if (known.hasNext()) {
                    State state = known.next();
                    state.restore();
                    if (!shown) {
                        timeline.push(commit, reference);
                    }
                    continue;
                }
                commit.reference = reference;
                commit.overtakenAt = Commit.NEVER;
                JsonValue contents = encode.apply(commit).toJson();
                added.add(new State(commit));
                if (!more.test(contents)) {
                    return false;
                }
            }
            return true;
        } finally {
            shownAt = timeline.resets;
            originals.forEach(State::restore);
            added.forEach(encoded::addLast);
        }
    }

    /** Gives the next commit of a resubmission its encoded form and applies it, or returns false if there is none. */
    boolean use(Commit commit, int reference) {
        State next = encoded.pollFirst();
        if (next == null || next.commit != commit || next.reference != reference) {
            clear();
            return false;
        }
        next.restore();
        timeline.push(commit, reference);
        return true;
    }
}
