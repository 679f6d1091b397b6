package dev.thalweg.service.internal.copy;

/** Receives the progress of a copy. */
public interface Progress {
    /** Called before the first document with their number. */
    void total(int documents);

    /**
     * Called after each document.
     *
     * @param name the tenant and the id of the document
     * @param copied the number of operations that were missing
     */
    void copied(String name, int copied);

    /**
     * Called instead for a document that was not copied, because the target has another one with this name or newer
     * operations.
     */
    void skipped(String name, String reason);

    /**
     * Called for each damaged part of a document in the source. The default implementation calls {@link #skipped}.
     *
     * @param description which part, and what is wrong with it
     */
    default void damaged(String name, String description) {
        skipped(name, "it is damaged: " + description);
    }
}
