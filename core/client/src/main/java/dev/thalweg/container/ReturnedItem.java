package dev.thalweg.container;

import dev.thalweg.dds.EditPlace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a user has done, and that is missing in the document. It has the transactions that have returned together for
 * one reason and one target, and the later ones that needed them.
 *
 * <p>If the author later saves a value for the same field or key, the item loses that place. The same holds if she
 * removes the same node, or moves it to the same destination, or answers for the value in a form. The item goes when no
 * place is left, and {@code watchReturnedWork} does not list work without items.
 *
 * <p>The {@link #target} is a node with its fields, a key, a text or a matrix. The item for a restored or deleted
 * document has no target, and the path of {@code clear()} is empty. The item for an edit that cannot be sent has no
 * {@link #code}.
 */
public interface ReturnedItem {
    /**
     * Someone whose work an edit has met.
     *
     * @param name empty if the token had none
     * @param self whether it is the author of the edit, for example in another tab
     */
    record User(String id, String name, boolean self) {}

    /** Returns its operations, oldest first, without the places for which its author has saved a value since. */
    List<UnsentEdit> edits();

    /** Returns why it is back, such as the text of a rule. */
    String reason();

    /** Returns the code of that reason, such as {@code late-removal} or {@code place-deleted}, or null. */
    @Nullable
    String code();

    /** Returns the place because of which it is back, or else its first one. It is null if there is none. */
    @Nullable
    EditPlace target();

    /**
     * Returns those whose work it has met. It is empty after a rule's rejection, and if they are unknown.
     *
     * <p>They are unknown after the document was loaded again, and after a reload if the history does not name them any
     * more.
     */
    List<User> users();

    /**
     * Returns whether {@link #repeat} is possible now.
     *
     * <p>It is impossible in these cases:
     *
     * <ul>
     * <li>The item edits a text, a matrix or a counter, or creates a data structure.
     * <li>Its place, its node or its destination is gone.
     * <li>After a reload, an element of an array on the way to it has no identifier, and neither has a node below that
     *     element.
     * <li>It clears a map in which its author has saved a value since.
     * <li>It writes, removes or moves a secret. An item never has such a value.
     * </ul>
     */
    boolean canRepeat();

    /**
     * Makes all of it again as one new edit, on the same nodes and keys, and dismisses it. Rules check that edit, too.
     *
     * @return false if nothing has changed: it has positions in a text or a matrix, a node or a destination is gone, or the
     *         document cannot be edited
     */
    boolean repeat();

    /** Deletes it from its work, which goes with its last item. */
    void dismiss();
}
