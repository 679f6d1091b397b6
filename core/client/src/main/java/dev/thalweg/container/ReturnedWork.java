package dev.thalweg.container;

import java.util.List;

/**
 * Work that is missing in a document, because the service has rejected it or another user has deleted its place.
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
