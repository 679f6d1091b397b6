/**
 * Undo and redo of a client's own edits. Start with {@link dev.thalweg.undo.UndoRedoStackManager}. It has a tracker for
 * each channel, which observes the channel's operations rather than its events. The rules for concurrent writes are
 * explained with an example in {@code KeyedTracker}.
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
