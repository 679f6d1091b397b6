package dev.thalweg.service.internal.copy;

/** Receives the damaged parts of the file of a journal. */
@FunctionalInterface
public interface JournalDamage {
    /**
     * Called for each part.
     *
     * @param description the file, the offset and the reason
     * @param incomplete whether it is an incomplete write at the end, which is normal while a service runs
     */
    void found(String description, boolean incomplete);
}
