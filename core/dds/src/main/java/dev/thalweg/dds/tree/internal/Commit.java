package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An edit or a transaction of any client. */
public final class Commit {
    static final int NEVER = Integer.MAX_VALUE;
    private static final JsonValue FIELDS = JsonValue.of("fields");
    /** The reference of the trunk, which has seen every sequenced commit. */
    static final int TRUNK = NEVER - 1;

    final Revision revision;
    int reference;
    int sequenceNumber = NEVER;
    /** What its author meant. */
    List<Change> changes = List.of();
    /** Its effect on the trunk if it was loaded from a summary, which has both forms. */
    @Nullable
    List<Change> loaded;
    /** The sequence number of the first concurrent commit that excludes this one because of a schema change. */
    int droppedAt = NEVER;
    /** The sequence number of the first concurrent commit; see {@link Change#exclusive}. */
    int overtakenAt = NEVER;
    /** The newest effective commit, and schema change, of the same author that was pending when this one was made. */
    @Nullable
    Commit previous;
    @Nullable
    Commit previousSchema;
    /** Whether this client made it, or restored it as its own. */
    boolean local;
    /** The index in the trunk from which on all commits up to this one have the same author. */
    int runStart;
    /** Other revisions that its encoding refers to. */
    List<Revision> mentions = List.of();
    /** Fluid's {@code customMetadata}. */
    @Nullable
    JsonValue metadata;
    /** While it is applied: the changes that were applied, and what takes them back. */
    List<Change> applied = List.of();
    final Log log = new Log();
    /** While it is pending: the operation. */
    @Nullable
    TreeOperation operation;
    /** What undoes it, once that has been asked for. */
    @Nullable
    List<Inverse> inverse;
    /** What undoes it in each slot instead, once its step has been compacted; see {@link Compaction}. */
    @Nullable
    Map<@Nullable Place, Inverse> compacted;
    /** Whether it is no step of undo, and counts for undo like the commit of another client. */
    public boolean offStack;
    /** Ends that when it is rolled back. */
    @Nullable
    Runnable uncount;
    /** Its relation to restores, if the application can undo it. */
    public @Nullable Undoable undoable;
    /** The order of its revision when it was made. */
    int firstOrder;
    boolean rolledBack;
    /** While it is pending: the commit that it undoes or redoes. */
    @Nullable
    Commit reverts;
    /** If it is an undo or a redo of this client: {@code EditContext.undoes} and {@code Restores.count} at that time. */
    int undoes;
    int restores;
    /** Whether it keeps the values which others have written since: as an undo or a redo, or see {@link TreeKernel#createNext}. */
    boolean yields;
    /** Whether it {@linkplain TreeKernel#createNext creates} an object for its fields, or undoes or redoes such a commit. */
    boolean creates;
    /** The number of commits that this client had received when it made this one. */
    int received;
    /** While it is pending: a number that only the commits of its batch have. */
    int batch;
    /** While it is pending: whether it or an earlier one was dropped and kept, see {@link Repetition}. */
    boolean stale;
    /** While it is stale: the former value of {@link #droppedAt}. */
    int lostAt = NEVER;
    /** Whether it is still pending although its operation was sequenced. */
    boolean repeats;
    /** Why its changes were discarded, until that has been reported. */
    @Nullable
    String refusal;
    /** While it is pending: its moves that would close a cycle, which are no longer among its steps. */
    List<Step> crossed = List.of();
    /** While it can be late: where its author saw the elements that it moves or removes. */
    Map<@Nullable Node, Parents.Origin> origins = Collections.emptyMap();
    /**
     * While it can be late: for the nodes inside the copies to which pending edits have passed, the places of their equals
     * in the originals. A node without an equal has null.
     */
    Map<Node, @Nullable Place> copied = Collections.emptyMap();
    /** The operation that another client has sent for it. */
    @Nullable
    JsonValue sentAs;

    Commit(Revision revision, int reference) {
        this.revision = revision;
        this.reference = reference;
    }

    /** Returns the value of {@link EditContext#YIELDS} in its operation, or null. */
    @Nullable
    JsonValue writeYields() {
        return !yields ? null : creates && undoes > 0 ? FIELDS : JsonValue.of(true);
    }

    void readYields(JsonObject operation) {
        yields = operation.has(EditContext.YIELDS);
        creates = FIELDS.equals(operation.get(EditContext.YIELDS)) || yields && !operation.has(EditContext.UNDOES);
    }

    /** Returns whether it reverts an edit that had been acknowledged. Other undos follow their edits to counterparts. */
    boolean undoesSequenced() {
        return undoes > 0 && undoes < NEVER;
    }

    /** Returns whether it was taken back before it was sequenced. */
    public boolean rolledBack() {
        return rolledBack;
    }

    void rollBack() {
        rolledBack = true;
        if (uncount != null) {
            uncount.run();
        }
        if (undoable != null) {
            undoable.rolledBack();
        }
    }

    /** Returns whether it is of a kind that can be undone. */
    public boolean revertible() {
        return !changesSchema(changes);
    }

    /** Returns the steps of all its changes. */
    List<Step> steps() {
        if (changes.size() == 1) {
            return changes.get(0).steps;
        }
        List<Step> steps = new ArrayList<>();
        changes.forEach(change -> steps.addAll(change.steps));
        return steps;
    }

    /**
     * Returns its moves that have left their nodes in a cycle. It must be applied. Operations address a removed node by its
     * last place, so a move into a node that was removed from the moved one counts, too.
     */
    List<Step> movesInCycle() {
        List<Step> moves = new ArrayList<>(0);
        for (Step step : steps()) {
            if (step.moves() && step.node != null && step.node.climb(null, true) == null) {
                moves.add(step);
            }
        }
        return moves;
    }

    /** Returns its effect for an author that has processed all messages up to a reference, or on the trunk. */
    List<Change> changesAt(int seen) {
        if (seen == TRUNK && loaded != null) {
            return loaded;
        }
        return droppedAt <= seen ? List.of() : changes;
    }

    /** Notes a concurrent commit of another author that was sequenced before this one. */
    void overtakenBy(Commit other) {
        List<Change> effect = other.changesAt(TRUNK);
        int at = other.sequenceNumber;
        if (!effect.isEmpty()) {
            overtakenAt = Math.min(overtakenAt, at);
        }
        // Fluid also rebases a commit over its pending predecessors as soon as another one comes between.
        boolean crosses = !effect.isEmpty() || (previous != null && previous.sequenceNumber > at);
        if (changesSchema(effect) || (crosses && changesSchema(changes))
                || (previousSchema != null && previousSchema.sequenceNumber > at)) {
            droppedAt = Math.min(droppedAt, at);
        }
    }

    /** Records the commit of the same author before this one, if it was pending. */
    void follow(@Nullable Commit before) {
        previous = null;
        previousSchema = null;
        if (before != null && before.sequenceNumber > reference) {
            List<Change> effect = before.changesAt(reference);
            previous = effect.isEmpty() ? pending(before.previous) : before;
            previousSchema = changesSchema(effect) ? before : pending(before.previousSchema);
        }
    }

    /** Returns whether concurrent commits can matter for it even if they leave the schema alone. */
    boolean fragile() {
        return previousSchema != null || changesSchema(changes) || (!changes.isEmpty() && changes.get(0).exclusive);
    }

    private @Nullable Commit pending(@Nullable Commit commit) {
        return commit != null && commit.sequenceNumber > reference && commit.droppedAt > reference ? commit : null;
    }

    static boolean changesSchema(List<Change> changes) {
        for (int i = 0; i < changes.size(); i++) {
            if (changes.get(i).schema != null) {
                return true;
            }
        }
        return false;
    }

    /** Returns the commit of an edit if only one stack has retained it, which may then change what undoes it. */
    public static @Nullable Commit unshared(Owner edit) {
        return edit.unshared();
    }

    /** The superclass of {@code TreeCommit}. */
    public abstract static class Owner extends Undoable.Owner {
        /** See {@link Commit#unshared}. */
        protected abstract @Nullable Commit unshared();
    }
}
