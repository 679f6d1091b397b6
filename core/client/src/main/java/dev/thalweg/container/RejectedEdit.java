package dev.thalweg.container;

import dev.thalweg.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An edit that the service has rejected, and that the client has therefore taken back.
 *
 * <p>When the client takes an edit back, listeners of data structures receive the events of a transaction that was
 * rolled back. Data structures, nodes and positions stay valid, so editors keep their carets. The edit leaves the undo
 * stack, and the other steps behave as if it had never been made. The step of a rejected undo or redo leaves both
 * stacks. A deferred edit that the user discards is taken back in the same way, with the code {@code discarded}. The
 * client logs a warning after the third attempt to send a deferred edit.
 *
 * <h2>Edits that need a rejected one</h2>
 *
 * <p>The client also takes back the pending edits that need a rejected one, each with its whole transaction:
 *
 * <ul>
 * <li>With a new node of a tree, it takes back the edits, moves and removals of that node. Nodes that were inserted
 *     next to it stay.
 * <li>With a change of a tree's schema, it takes back the content that needs the new schema, and later changes of the
 *     schema. Other content stays.
 * <li>With new rows or columns of a matrix, it takes back the writes to their cells. Other writes stay.
 * <li>With a removal of columns that was sent from the offline store of an earlier session, it takes back a removal of
 *     rows that a later insertion may have undone, and the other way round. Other removals stay.
 * <li>With a new subdirectory or interval, it takes back the edits of it.
 * <li>With the deletion of a subdirectory, it takes back its creation under the same name.
 * <li>With a new data structure or attachment, it takes back the edits of it, and those that store its handle.
 * <li>With an operation on a queue, claim, register, pact or task, it takes back the later operations on that
 *     structure, whose outcome is <i>aborted</i>.
 * <li>With any edit, it takes back its undo and redo.
 * </ul>
 *
 * <p>Text that was typed in or after rejected text stays. So do later writes to the same key, and later increments.
 *
 * <p>If the removal of text, rows or columns is taken back with its undo, the later edits of what the undo has inserted
 * apply to the original instead. Only writes to the cells of such rows and columns are taken back.
 *
 * <p>A pending undo of a later edit stays, but does not bring back the rejected text, properties, rows, columns or
 * values. In a tree, it is taken back instead if it would return a rejected element. Outside of trees and matrices, an
 * undo that was stored by an earlier session counts as an ordinary edit.
 *
 * <p>If a tab ends before its offline store has the withdrawal, the next one sends the edit again, and the service
 * decides again.
 *
 * @param reason the text of the rule, for the author
 * @param field  the field that the rule has named, or null. The check of the type names the part and the path of the
 *               value, like {@code header.amount}
 * @param code   the code that the rule has named, or null. It is {@code invalid-value} if the type cannot read a new
 *               value, and {@code unreadable-value} if the rule has needed an older value that the type cannot read
 * @param labels what Thalweg's elements need to show the reason in the user's language, or an empty object. Its members
 *               can change with any release
 * @param edits  the operations of the edit, followed by those of the later edits that needed it
 */
public record RejectedEdit(String reason, @Nullable String field, @Nullable String code, JsonObject labels,
        List<UnsentEdit> edits) {
    public RejectedEdit {
        edits = List.copyOf(edits);
    }
}
