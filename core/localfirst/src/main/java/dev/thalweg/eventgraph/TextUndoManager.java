package dev.thalweg.eventgraph;

import org.jspecify.annotations.Nullable;

/**
 * Undo and redo for a text. Inserted text is deleted, deleted text is restored at its old position. Text of other
 * agents stays, even inside text that is deleted. Text that another agent deleted, too, is not restored.
 *
 * <p>Restoring text inserts a copy of it. The manager maps copies to originals, so that any number of steps can be
 * undone and redone.
 */
public final class TextUndoManager extends UndoManager<TextChange> {
    private final TextDocument document;
    private final TextHistory history;
    private final @Nullable RichText marks;
    private final Copies copies;

    /** Creates a manager for edits made from now on. */
    public TextUndoManager(TextHistory history) {
        this(history, null, DEFAULT_STEPS);
    }

    /**
     * Creates a manager for edits made from now on, including marks. Undo and redo through {@link RichText#undo} and
     * {@link RichText#redo}.
     */
    public TextUndoManager(RichText text) {
        this(text.history(), text, DEFAULT_STEPS);
    }

    /**
     * Creates a manager for edits made from now on.
     *
     * @param maxSteps the number of steps that can be undone, at least 1
     */
    public TextUndoManager(TextHistory history, int maxSteps) {
        this(history, null, maxSteps);
    }

    private TextUndoManager(TextHistory history, @Nullable RichText marks, int maxSteps) {
        super(history.document().store(), maxSteps);
        this.history = history;
        this.marks = marks;
        copies = marks == null ? new Copies() : marks.copies();
        document = history.document();
    }

    @Override
    TextChange none() {
        return TextChange.NONE;
    }

    /* A mark on deleted text has no visible effect. */
    @Override
    boolean isSeen(TextChange change) {
        return !change.isEmpty() || marks != null && marks.isChanged();
    }

    @Override
    void forgetBefore(int event) {
        if (marks != null) {
            marks.forgetReplaced(event);
        }
    }

    @Override
    TextChange revert(Step step) {
        UnitHistory units = history.units();
        OperationLog log = document.log();
        IntList inserted = new IntList();
        IntList deleted = new IntList();
        IntList marked = new IntList();
        for (int number = step.from(); number < step.to(); number++) {
            int event = event(number);
            switch (log.kind(log.find(event))) {
                case OperationLog.INSERT -> inserted.add(event);
                case OperationLog.MARK -> marked.add(event);
                default -> deleted.add(units.unitOf(event));
            }
        }
        inserted.sort();
        IntList away = new IntList();
        for (int i = 0; i < inserted.size(); i++) {
            int unit = copies.latest(inserted.get(i));
            if (units.isVisible(unit)) {
                away.add(unit);
            }
        }
        away.sort();
        IntList back = new IntList();
        for (int i = 0; i < deleted.size(); i++) {
            int unit = deleted.get(i);
            int at = inserted.lowerBound(unit);
            boolean own = at < inserted.size() && inserted.get(at) == unit;
            if (!own && !units.isVisible(copies.latest(unit)) && units.deletions(unit) == 1) {
                back.add(unit);
            }
        }
        back.sort();
        // Deletions first: they do not affect the positions of restored text.
        Splices done = new Splices(false);
        delete(away, done);
        IntList originals = new IntList();
        IntList fresh = new IntList();
        restore(back, event(step.from()), originals, fresh, done);
        if (marks != null) {
            for (int i = marked.size() - 1; i >= 0; i--) {
                marks.revert(marked.get(i));
            }
            marks.copyMarks(originals, fresh);
        }
        return TextChange.of(done, document.chars().chars());
    }

    /*
     * A faulty author may have deleted one half of a surrogate pair. Text with an unpaired surrogate must not be
     * inserted, so nothing is restored then.
     */
    private static boolean splitsPair(TextChange change) {
        for (TextChange.Edit edit : change.edits()) {
            if (edit instanceof TextChange.Edit.Insert insert && !Surrogates.arePaired(insert.text())) {
                return true;
            }
        }
        return false;
    }

    private void delete(IntList away, Splices done) {
        int position = 0;
        for (TextChange.Edit edit : history.change(new IntList(), away, (unit, at) -> at, (unit, count) -> {})
                .edits()) {
            if (edit instanceof TextChange.Edit.Retain retain) {
                position += retain.length();
            } else if (edit instanceof TextChange.Edit.Delete delete) {
                document.deleteUnchecked(position, delete.length());
                done.delete(position, delete.length());
            }
        }
    }

    /* Collects the restored units and their copies, in the same order. */
    private void restore(IntList back, int step, IntList originals, IntList fresh, Splices done) {
        UnitHistory units = history.units();
        TextChange change = history.change(back, new IntList(), (unit, at) -> copies.place(units, unit, at, step, 1),
                (unit, count) -> {
                    for (int i = 0; i < count; i++) {
                        originals.add(unit + i);
                    }
                });
        if (splitsPair(change)) {
            originals.clear();
            return;
        }
        int position = 0;
        for (TextChange.Edit edit : change.edits()) {
            if (edit instanceof TextChange.Edit.Retain retain) {
                position += retain.length();
            } else if (edit instanceof TextChange.Edit.Insert insert) {
                int event = document.graph().size();
                int count = insert.text().length();
                document.insertUnchecked(position, insert.text());
                done.insert(position, document.chars().length() - count, count);
                position += count;
                for (int i = 0; i < count; i++) {
                    copies.add(originals.get(fresh.size()), event + i);
                    fresh.add(event + i);
                }
            }
        }
    }
}
