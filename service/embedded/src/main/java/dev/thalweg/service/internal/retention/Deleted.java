package dev.thalweg.service.internal.retention;

/** How much old data was deleted. */
public record Deleted(long operations, long summaries, long objects) {
    static final Deleted NOTHING = new Deleted(0, 0, 0);

    Deleted plus(Deleted other) {
        return new Deleted(operations + other.operations, summaries + other.summaries, objects + other.objects);
    }
}
