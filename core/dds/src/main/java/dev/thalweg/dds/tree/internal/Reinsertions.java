package dev.thalweg.dds.tree.internal;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the batches that drag an element by removing it and inserting one with its identifier, and that would lose or
 * double it, because another user has removed the element or the destination. It gets one commit after the other.
 */
final class Reinsertions {
    private final Forest forest;
    private final Duplicates duplicates;
    /* The identities that the batch has removed and inserted so far, and those for which one of these has no effect. */
    private final Set<String> removed = new HashSet<>();
    private final Set<String> inserted = new HashSet<>();
    private final Set<String> failed = new HashSet<>();
    private @Nullable Object batch;
    private boolean found;

    Reinsertions(Forest forest, Duplicates duplicates) {
        this.forest = forest;
        this.duplicates = duplicates;
    }

    /** Returns whether a commit inserts an element with an identifier. */
    boolean inserts(Commit commit) {
        for (Step step : CommitEffects.steps(commit)) {
            if (!identityOfNew(step).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Called while the forest shows the state before a commit.
     *
     * @param next equal for the commits of one batch
     */
    void before(Commit commit, Object next) {
        if (!next.equals(batch)) {
            batch = next;
            removed.clear();
            inserted.clear();
            failed.clear();
        }
        found = false;
        Set<@Nullable Node> moved = new HashSet<>();
        commit.steps().forEach(step -> moved.add(step.target == null ? null : step.node));
        // The removal itself may have passed to another user's copy.
        commit.origins.forEach((node, origin) -> {
            if (origin.shown() && !moved.contains(node)) {
                note(duplicates.identity(node), removed, node);
            }
        });
    }

    /** Called when it shows the state after it. Returns whether the batch is late. */
    boolean after(Commit commit) {
        for (Step step : CommitEffects.steps(commit)) {
            String identity = identityOfNew(step);
            if (!identity.isEmpty()) {
                note(identity, inserted, Objects.requireNonNull(step.node));
            }
        }
        return found;
    }

    /** Returns the identity of the element that a step inserts, or an empty string. */
    String identityOfNew(Step step) {
        return step.kind == Step.PLACE && step.node != null && !step.moves() && step.removedAs == null
                ? duplicates.identity(step.node) : "";
    }

    private void note(String identity, Set<String> identities, Node node) {
        if (!identity.isEmpty()) {
            identities.add(identity);
            if (!forest.inDocument(node)) {
                failed.add(identity);
            }
            found |= failed.contains(identity) && removed.contains(identity) && inserted.contains(identity);
        }
    }
}
