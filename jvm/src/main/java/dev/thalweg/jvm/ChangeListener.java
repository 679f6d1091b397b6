package dev.thalweg.jvm;

import java.util.List;

/**
 * Receives the changes of local-first tables or a list, on the client's thread and in the order in which they were made.
 *
 * @param <C> the type of a change
 */
@FunctionalInterface
public interface ChangeListener<C> {
    /**
     * Called after an edit, an undo or a merge that has changed the contents.
     *
     * @param changes the steps to apply to a copy, in order
     * @param local   whether they were made through this document
     */
    void changed(List<C> changes, boolean local);
}
