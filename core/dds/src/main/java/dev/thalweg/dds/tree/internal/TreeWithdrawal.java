package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.dds.tree.TreeEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The withdrawal of a tree. Commits have no positions, so a later one stays with its nodes if {@link Repetition} finds
 * everything that it refers to. The forest must show the trunk and all pending commits.
 */
final class TreeWithdrawal extends Withdrawal<ChannelOperation, TreeEvent> {
    private final TreeKernel kernel;
    private final Timeline timeline;
    private final Repetition repetition;
    private final Map<Cell, @Nullable Cell> anchors = new HashMap<>();
    /* The cell before each pending one, as the user has seen them. */
    private final Map<Cell, @Nullable Cell> previous = new HashMap<>();
    /* The nodes and slots whose history has changed, and the kept commits that edit them, whose undos change with it. */
    private final Set<@Nullable Object> subjects = new HashSet<>();
    private final List<Commit> affected = new ArrayList<>();
    /* For the values of withdrawn commits, what their slots have without them. */
    private final Map<@Nullable Node, @Nullable Node> replaced = new HashMap<>();
    /* The nodes whose moves are withdrawn, and the nodes into which they were moved. */
    private final Map<Node, Node> unmoved = new HashMap<>();
    /* The removed elements with identifiers that withdrawn commits have brought back. Their copies may stay. */
    private final Set<@Nullable Node> unreturned = new HashSet<>();
    /* The identifiers of the nodes that withdrawn commits have made or brought back. */
    private final Set<String> unmade = new HashSet<>();
    /* By identifier, all nodes that can be in the document. Null until one is looked for. */
    private @Nullable Map<String, Set<Node>> named;
    private boolean schemaLost;

    TreeWithdrawal(TreeKernel kernel, Timeline timeline, Repetition repetition) {
        super(kernel);
        this.kernel = kernel;
        this.timeline = timeline;
        this.repetition = repetition;
        timeline.showTrunk(timeline.end());
        timeline.pending.forEach(commit -> timeline.push(commit, Commit.TRUNK));
        for (Commit commit : timeline.pending) {
            for (Change change : commit.changes) {
                for (Change.NewCell created : change.cells) {
                    previous.put(created.cell(), Cells.previous(created.cell()));
                }
            }
        }
    }

    @Override
    protected List<TreeEvent> setAside(ChannelOperation operation) {
        timeline.rollback();
        addNamed(TreeKernel.commitOf(operation));
        return List.of();
    }

    @Override
    protected @Nullable ChannelOperation again(ChannelOperation operation) {
        Commit commit = TreeKernel.commitOf(operation);
        if (Commit.changesSchema(commit.changes)) {
            return schemaLost ? null : operation;
        }
        if (removesUnmoved(commit) || movesUnreturned(commit)) {
            return null;
        }
        for (Change change : commit.changes) {
            // Kept cells can be between a withdrawn one and the cell after which that was made.
            for (Change.NewCell created : change.cells) {
                Cell anchor = created.anchor();
                if (anchors.containsKey(anchor)) {
                    while (anchor != null && anchor.block == null && !creates(change, anchor)) {
                        anchor = previous.get(anchor);
                    }
                    anchors.put(created.anchor(), anchor);
                }
            }
            for (int i = 0; i < change.steps.size(); i++) {
                Step step = change.steps.get(i);
                Node node = step.node;
                if (node != null && commit.yields && replaced.containsKey(node)) {
                    change.steps.set(i, step.with(replaced.get(node), step.target));
                } else if (node != null && anchors.containsKey(step.target) && !node.placed()) {
                    // It undoes a removal, which has taken the node from where it was before a withdrawn move.
                    change.steps.set(i, step.with(node, node.place));
                }
            }
            // A restored commit can have been made for another schema.
            repetition.validate(commit, change, anchors, schemaLost || !timeline.revisions.isOwn(commit.revision));
            if (commit.refusal != null || !change.required.isEmpty()) {
                // It has been emptied, or its constraints may have another result now.
                addSubjects(change);
            }
            for (Step step : change.steps) {
                if (subjects.contains(step.subject())) {
                    affected.add(commit);
                    break;
                }
            }
        }
        return commit.refusal != null || commit.reverts != null && commit.reverts.rolledBack ? null : operation;
    }

    /* A user who has moved the cards out of a column, and has then removed it, does not want to remove them. */
    private boolean removesUnmoved(Commit commit) {
        if (unmoved.isEmpty()) {
            return false;
        }
        Set<@Nullable Node> placed = new HashSet<>();
        commit.steps().forEach(step -> placed.add(step.node));
        for (Step step : commit.steps()) {
            Node removed = step.removes();
            if (removed == null || removed.value() != null) {
                continue;
            }
            for (Map.Entry<Node, Node> move : unmoved.entrySet()) {
                if (!placed.contains(move.getKey()) && removed.contains(move.getKey())
                        && !removed.contains(move.getValue())) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean movesUnreturned(Commit commit) {
        for (Step step : commit.steps()) {
            if (step.moves() && unreturned.contains(step.node)) {
                return true;
            }
        }
        return false;
    }

    private static boolean creates(Change change, Cell cell) {
        for (Change.NewCell created : change.cells) {
            if (created.cell() == cell) {
                return true;
            }
        }
        return false;
    }

    @Override
    protected List<TreeEvent> putBack(ChannelOperation operation) {
        timeline.pending.addLast(TreeKernel.commitOf(operation));
        timeline.push(TreeKernel.commitOf(operation), Commit.TRUNK);
        TreeKernel.commitOf(operation).steps().forEach(step -> unmoved.remove(step.node));
        addNamed(TreeKernel.commitOf(operation));
        return List.of();
    }

    @Override
    protected void discard(ChannelOperation operation) {
        Commit commit = TreeKernel.commitOf(operation);
        schemaLost |= Commit.changesSchema(commit.changes);
        commit.changes.forEach(change -> Repetition.skipCells(change, anchors));
        commit.changes.forEach(this::addSubjects);
        for (Step step : commit.steps()) {
            if (step.node != null && (!step.node.exists() || commit.undoes > 0 && step.target != null)) {
                kernel.duplicates.addIdentifiers(step.node, unmade);
            }
            if (step.target instanceof Slot slot && step.node != null && !step.node.exists()) {
                replaced.put(step.node, slot.node);
            } else if (step.target instanceof Cell && step.node != null && step.node.placed()) {
                unmoved.put(step.node, step.target.owner);
            } else if (step.moves() && step.node != null && !kernel.duplicates.identity(step.node).isEmpty()) {
                unreturned.add(step.node);
            }
        }
        commit.crossed.forEach(
                step -> unmoved.put(Objects.requireNonNull(step.node), Objects.requireNonNull(step.target).owner));
        commit.rollBack();
        Repetition.discard(commit, null);
    }

    @Override
    public boolean hasTaken(String identifier) {
        if (!unmade.contains(identifier)) {
            return false;
        } else if (named == null) {
            named = new HashMap<>();
            addNamed(timeline.forest.root.node);
        }
        for (Node node : named.getOrDefault(identifier, Set.of())) {
            if (timeline.forest.inDocument(node)) {
                return false;
            }
        }
        return true;
    }

    /* Adds what has entered the document because a commit was applied or reverted. */
    private void addNamed(Commit commit) {
        for (Step step : commit.steps()) {
            addNamed(step.target instanceof Slot slot ? slot.node : step.node);
        }
    }

    private void addNamed(@Nullable Node top) {
        Map<String, Set<Node>> all = named;
        if (all != null && top != null) {
            kernel.duplicates.visit(top, (identity, node) -> all
                    .computeIfAbsent(kernel.duplicates.identifier(node), absent -> new HashSet<>()).add(node));
        }
    }

    private void addSubjects(Change change) {
        change.steps.forEach(step -> subjects.add(step.subject()));
    }

    /* The tree finds its events by comparing. */
    @Override
    protected List<TreeEvent> finished(List<TreeEvent> all) {
        kernel.pending.encodeAll(timeline.pending.size() > LazyEncoding.FEW);
        for (Commit commit : timeline.pending) {
            commit.firstOrder = Math.min(commit.firstOrder, commit.revision.order);
        }
        affected.forEach(Inverse::renew);
        return all;
    }
}
