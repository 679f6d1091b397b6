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

    @Override
    void forgetBefore(int event) {
        if (marks != null) {
            marks.forgetReplaced(event);
        }
    }

    @Override
    TextChange revert(Step step) {
        IntList inserted = new IntList();
        IntList deleted = new IntList();
        IntList marked = new IntList();
        collect(step, inserted, deleted, marked);
        IntList away = visibleCopies(inserted);
        IntList back = restorable(deleted);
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
        return TextChange.of(done, document);
    }

    /* Finds the units and the marks of a step, in the order of its events. Units that it has inserted itself are not `deleted`. */
    private void collect(Step step, IntList inserted, IntList deleted, IntList marked) {
        UnitHistory units = history.units();
        OperationLog log = document.log();
        EventGraph graph = document.graph();
        int first = event(step.from());
        for (int number = step.from(); number < step.to();) {
            int event = event(number);
            int run = log.find(event);
            int end = Math.min(event + step.to() - number,
                    Math.min(log.lv(run) + log.length(run), graph.end(graph.runAt(event))));
            number += end - event;
            for (byte kind = log.kind(run); event < end; event++) {
                if (kind == OperationLog.INSERT) {
                    inserted.add(event);
                } else if (kind == OperationLog.MARK) {
                    marked.add(event);
                } else if (units.deletedBy(event) < first || !inserted.has(units.deletedBy(event))) {
                    deleted.add(units.deletedBy(event));
                }
            }
        }
    }

    /* Returns the latest copies of those units that the text has. */
    private IntList visibleCopies(IntList all) {
        UnitHistory units = history.units();
        IntList visible = new IntList();
        for (int i = 0; i < all.size();) {
            int copy = copies.latest(all.get(i));
            int count = copies.alike(all, i, units.alike(copy));
            if (units.isVisible(copy)) {
                visible.addRange(copy, count);
            }
            i += count;
        }
        return visible;
    }

    /* Returns the units that are not back yet, and that no other agent has deleted, too. */
    private IntList restorable(IntList deleted) {
        UnitHistory units = history.units();
        IntList back = new IntList();
        for (int i = 0; i < deleted.size();) {
            int unit = deleted.get(i);
            int copy = copies.latest(unit);
            boolean wanted = units.deletions(unit) == 1 && !units.isVisible(copy);
            int count = copies.alike(deleted, i, Math.min(units.alike(unit), units.alike(copy)));
            if (wanted) {
                back.addRange(unit, count);
            }
            i += count;
        }
        return back;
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
                originals::addRange);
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
                for (int end = event + count; event < end;) {
                    int alike = originals.consecutive(fresh.size(), end - event);
                    copies.add(originals.get(fresh.size()), event, alike);
                    fresh.addRange(event, alike);
                    event += alike;
                }
            }
        }
    }
}
