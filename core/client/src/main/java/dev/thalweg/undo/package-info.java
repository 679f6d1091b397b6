/**
 * Undo and redo of a client's own edits. Start with {@link dev.thalweg.undo.UndoRedoStackManager}. It has a tracker for
 * each channel, which observes the channel's operations rather than its events. The rules for concurrent writes are
 * explained with an example in {@code KeyedTracker}.
 *
 * <h2>Restores</h2>
 *
 * <p>In each data structure that it changes, a restore reverts the edits after its point. Undo and redo skip these
 * edits unless this client has undone the restore. A restore of one field or element reverts no other edits, and nor
 * does a revert. An undo and its redo that are both concurrent to a restore cancel out, and the edit is skipped as if
 * they had not been made.
 *
 * <p>A restore is a step in each client that has the same user id, with these exceptions:
 *
 * <ul>
 * <li>It is no step if the client has opened the document from an offline store, and receives the restore while it
 *     first catches up.
 * <li>The step does not change a string, tree, matrix or counter that another client of the same user edits afterwards,
 *     perhaps to undo the restore.
 * <li>The step does not change a structure that a later restore of a version or a text has changed, until that restore
 *     is undone.
 * <li>The step does not include a key to which the client has a pending write.
 * <li>If the service rejects the undo, the step leaves the stacks, and so do the edits that the restore has reverted.
 * </ul>
 *
 * <h2>Trees</h2>
 *
 * <p>No undo or redo brings a node back if another client has since put a node with the same type and identifier into
 * the document. A node that contains such an element comes back without it, or not at all if it has no identifier
 * itself. A node comes back before the copies of its right neighbours. A node that is in the document does not move
 * back into a removed array.
 *
 * <p>The undo of a move leaves a node that has since been removed or given another parent, unless the same undo removes
 * what contains the node by then.
 */
/*
 * The write of another client wins over a concurrent undo of the same value. In maps, trees and matrices, the service
 * defers the undo for that. The operations of trees and matrices name their fields and cells only by position, so the
 * service applies the undo first, and loads its replica again if it finds a conflict. Deferring it for any concurrent
 * edit would be cheaper, but would block its author for as long as another user keeps editing.
 *
 * Undoing the creation of a subdirectory deletes what another client adds to it at that moment.
 */
@NullMarked
package dev.thalweg.undo;

import org.jspecify.annotations.NullMarked;
