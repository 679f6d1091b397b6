package dev.thalweg.container.internal.edits;

/** Thrown if an operation or a transaction is too large to be sent. */
public final class EditTooLarge extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** @param message names the size and the limit */
    public EditTooLarge(String message) {
        super(message);
    }
}
