package dev.thalweg.undo;

/** A pending operation that added one part to a step. A rollback removes the part. */
final class PendingPart extends Tracker.PendingEdit {
    private final Step step;
    private final Part added;

    PendingPart(Step step, Part part) {
        this.step = step;
        this.part = part;
        added = part;
        step.parts.add(part);
    }

    @Override
    void completed() {
        if (step.compacts && !added.withdrawn) {
            added.completed(step);
        }
    }

    @Override
    void rolledBack() {
        added.tracker.manager.removePart(step, added);
    }
}
