package dev.thalweg.container;

import java.util.List;

/**
 * Work that is missing in a document, because the service has rejected it or another user has deleted its place.
 *
 * <p>If Bob deletes the row that Ada is editing, her edit has no effect, and it is returned with the code
 * {@code place-deleted}. The deleted place can be a node of a tree, a subdirectory, or a row or column of a matrix. A
 * data structure, such as the description of a card, counts as deleted with its last handle, even if Ada has dragged
 * that card and her move is returned.
 *
 * <ul>
 * <li>Text that a user types online is returned in many small pieces, so show the whole list. With a
 *     {@code typingInterval}, it is returned as one piece when the user pauses.
 * <li>The work is returned in the tab that sends the edits, which need not be the one that made them.
 * <li>{@link #edits} has all edits that had no effect, including values that the user has replaced since.
 * </ul>
 *
 * @param <T> the type of the document
 */
public final class ReturnedWork<T> {
    private final T document;
    private final List<UnsentEdit> edits;
    private final List<ReturnedItem> items;
    private final Runnable dismiss;

    /**
     * Creates the work, for example in a test of a listener.
     *
     * @param dismiss is run by {@link #dismiss}
     * @throws IllegalArgumentException if there are no edits
     */
    public ReturnedWork(T document, List<UnsentEdit> edits, Runnable dismiss) {
        this(document, edits, List.of(), dismiss);
    }

    /** Does the same with items. */
    public ReturnedWork(T document, List<UnsentEdit> edits, List<ReturnedItem> items, Runnable dismiss) {
        if (edits.isEmpty()) {
            throw new IllegalArgumentException("edits must not be empty");
        }
        this.document = document;
        this.edits = List.copyOf(edits);
        this.items = List.copyOf(items);
        this.dismiss = dismiss;
    }

    /** Returns the document as the user last saw it with the work. It can be read but not edited. */
    public T document() {
        return document;
    }

    /**
     * Returns the operations that had no effect, oldest first, each with its reason. Positions in a text count the
     * characters that earlier ones have inserted.
     */
    public List<UnsentEdit> edits() {
        return edits;
    }

    /** Returns the same edits as things that the user can repeat or dismiss one by one, oldest first. */
    public List<ReturnedItem> items() {
        return items;
    }

    /** Returns the reason for the first edit, such as the text of a rule. */
    public String reason() {
        return edits.get(0).reason();
    }

    /**
     * Deletes the work from the list of {@link Container#watchReturnedWork}, and from the store on the device. Until then,
     * each opening of the document returns it again. A closed document no longer changes its store.
     */
    public void dismiss() {
        dismiss.run();
    }
}
