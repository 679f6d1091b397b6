package dev.thalweg.restore.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.internal.BatchChanges;
import java.util.List;

/** Follows one data structure from its first chosen change on, and reverts the chosen changes in its present state. */
sealed interface StructureRevert permits TextRevert, TreeRevert, ValueRevert {
    /**
     * A change of the edit that has just been applied.
     *
     * @param chosen the paths in its value that are to be reverted
     */
    record Made(Change change, BatchChanges.Source source, Work work, List<List<String>> chosen) {}

    /** Receives the changes of one edit, in their order. */
    void follow(List<Made> changes);

    /** Edits a structure that has the content of the followed one. */
    void apply(SharedObject<?, ?> present, RevertedPlace place);

    /** Returns whether the undo of a chosen change would repeat the effect of the revert. */
    boolean conflictsWithUndo();
}
