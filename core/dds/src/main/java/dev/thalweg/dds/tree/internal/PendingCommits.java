package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.RepeatingKernel;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Adds this client's commits to the timeline, and encodes them again for a resubmission. */
final class PendingCommits {
    final EarlyEncoding early;
    final LazyEncoding lazy;
    private final TreeKernel kernel;
    private final Timeline timeline;
    private final Revisions revisions;
    private final Repetition repetition;
    private final CommitCodec codec;

    PendingCommits(TreeKernel kernel, Timeline timeline, Repetition repetition, CommitCodec codec) {
        this.kernel = kernel;
        this.timeline = timeline;
        this.repetition = repetition;
        this.codec = codec;
        revisions = timeline.revisions;
        early = new EarlyEncoding(timeline);
        lazy = new LazyEncoding(timeline, this::encodeAgain);
    }

    void add(Commit commit) {
        commit.local = true;
        commit.stale = repetition.anyStale();
        timeline.pending.addLast(commit);
        timeline.written = null;
        timeline.fragilePending |= commit.fragile();
    }

    /** See {@link RepeatingKernel#prepareResubmission}. */
    boolean prepare(int reference, Predicate<JsonValue> more) {
        if (!lazy.isEmpty() || !early.due(reference)) {
            return true;
        }
        kernel.unsettle();
        return early.advance(reference, this::encodeAgain, more);
    }

    /** Gives all commits the present reference sequence number, and encodes them again if that changes their view. */
    void rewrite() {
        int reference = kernel.host().reference();
        List<Commit> commits = new ArrayList<>(timeline.pending);
        boolean current = !repetition.anyStale();
        boolean own = true;
        for (Commit commit : commits) {
            current &= commit.reference >= timeline.lastRemote;
            own &= revisions.isOwn(commit.revision);
        }
        if (current && own) {
            commits.forEach(commit -> commit.reference = reference);
            return;
        }
        kernel.host().changing();
        kernel.unsettle();
        if (!own) {
            // Commits can have been restored to a tree with the same content, but a later schema.
            early.clear();
            repetition.validate(null);
        }
        encodeAll(!lazy.isEmpty());
    }

    /** Encodes the pending commits for the present state, now or {@linkplain LazyEncoding later}. */
    void encodeAll(boolean later) {
        lazy.clear();
        boolean canWait = true;
        int reference = kernel.host().reference();
        List<Commit> commits = new ArrayList<>(timeline.pending);
        timeline.showTrunk(timeline.end());
        timeline.pending.clear();
        timeline.showOwn(reference);
        for (Commit commit : commits) {
            if (!revisions.isOwn(commit.revision)) {
                revisions.adopt(commit.revision);
            }
            // The container expects an operation even for a commit without changes.
            commit.changes = commit.changesAt(reference);
            commit.reference = reference;
            commit.overtakenAt = Commit.NEVER;
            commit.lostAt = Commit.NEVER;
            commit.repeats = false;
            commit.sentAs = null;
            if (repetition.listener != null) {
                dropCrossedMoves(commit);
            }
            if (later) {
                canWait &= lazy.add(commit);
            } else if (!early.use(commit, reference)) {
                encodeAgain(commit);
            }
            add(commit);
        }
        if (!canWait) {
            lazy.finish();
        }
        kernel.host().received();
    }

    /* No operation has a path into a cycle, so the later edits there would be lost. The container returns the commit. */
    private void dropCrossedMoves(Commit commit) {
        boolean moves = false;
        for (Step step : commit.steps()) {
            moves |= step.moves();
        }
        if (moves) {
            timeline.push(commit, commit.reference);
            List<Step> crossed = commit.movesInCycle();
            timeline.pop();
            if (!crossed.isEmpty()) {
                early.clear();
                commit.changes.forEach(change -> change.steps.removeIf(crossed::contains));
                crossed.addAll(commit.crossed);
                commit.crossed = crossed;
            }
        }
    }

    private TreeOperation encodeAgain(Commit commit) {
        kernel.unsettle();
        return codec.encode(commit, ChangeWriter.Purpose.RESUBMISSION);
    }
}
