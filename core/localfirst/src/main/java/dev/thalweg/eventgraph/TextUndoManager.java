package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.UnitHistory.Piece;
import dev.thalweg.eventgraph.internal.OperationHead;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Undo and redo for a text. Inserted text is deleted, deleted text is restored at its old position. Text of other
 * agents stays, even inside text that is deleted. Text that another agent deleted, too, is not restored.
 *
 * <p>Restoring text inserts a copy of it. The manager maps copies to originals, so that any number of steps can be
 * undone and redone.
 *
 * <p>Restored text therefore counts as written by the agent that undid the deletion, and positions that other users had
 * inside the deleted text are next to the copy.
 */
/*
 * Bringing back the deleted characters themselves would need a new kind of event, which every replica would have to
 * count. Text that two agents have deleted is restored by neither, because each would undo the other's edit.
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
        Ranges inserted = new Ranges();
        Ranges deleted = new Ranges();
        IntList marked = new IntList();
        collect(step, inserted, deleted, marked);
        Ranges away = visibleCopies(inserted);
        if (copies.haveAnyFrom(event(step.from()))) {
            // A rollback or another manager may have restored text within the step. Only the net effect is undone.
            away = away.without(visibleCopies(deleted));
        }
        Ranges back = restorable(deleted);
        // Deletions first: they do not affect the positions of restored text.
        Splices done = new Splices(false);
        delete(away, done);
        int firstCopy = document.graph().size();
        List<Piece> originals = restore(back, event(step.from()), done);
        if (marks != null) {
            for (int i = marked.size() - 1; i >= 0; i--) {
                marks.revert(marked.get(i));
            }
            marks.copyMarks(originals, firstCopy);
        }
        return TextChange.of(done, document);
    }

    /* Finds the units and the marks of a step, in the order of its events. */
    private void collect(Step step, Ranges inserted, Ranges deleted, IntList marked) {
        OperationLog log = document.log();
        EventGraph graph = document.graph();
        int first = event(step.from());
        for (int number = step.from(); number < step.to();) {
            int event = event(number);
            int run = log.find(event);
            int end = Math.min(event + alike(number, step.to() - number),
                    Math.min(log.lv(run) + log.length(run), graph.end(graph.runAt(event))));
            number += end - event;
            if (isOffStack(number - 1)) {
                continue;
            }
            switch (log.kind(run)) {
                case OperationHead.INSERT -> inserted.add(event, end - event);
                case OperationHead.MARK -> {
                    while (event < end) {
                        marked.add(event++);
                    }
                }
                default -> collectDeleted(event, end, first, deleted);
            }
        }
    }

    /* Adds the units that events have deleted, except those that their step, which begins at `first`, has inserted. */
    private void collectDeleted(int from, int to, int first, Ranges deleted) {
        UnitHistory units = history.units();
        EventGraph graph = document.graph();
        for (int event = from; event < to;) {
            int unit = units.deletedBy(event);
            int end = unit < first ? first : graph.end(graph.runAt(unit));
            int limit = Math.min(to - event, end - unit);
            int count = units.consecutiveDeletions(event,
                    unit < first ? limit : alike(graph.id(unit).sequence(), limit));
            if (unit < first || isForeign(graph.id(unit))) {
                deleted.add(unit, count);
            }
            event += count;
        }
    }

    /* Returns the latest copies of those units that the text has. */
    private Ranges visibleCopies(Ranges all) {
        UnitHistory units = history.units();
        Ranges visible = new Ranges();
        for (int i = 0; i < all.size(); i++) {
            for (int unit = all.start(i); unit < all.end(i);) {
                int copy = copies.latest(unit);
                int count = copies.alike(unit, Math.min(all.end(i) - unit, units.alike(copy)));
                if (units.isVisible(copy)) {
                    visible.add(copy, count);
                }
                unit += count;
            }
        }
        return visible;
    }

    /* Returns the units that are not back yet, and that no other agent has deleted, too. */
    private Ranges restorable(Ranges deleted) {
        UnitHistory units = history.units();
        Ranges back = new Ranges();
        for (int i = 0; i < deleted.size(); i++) {
            for (int unit = deleted.start(i); unit < deleted.end(i);) {
                int copy = copies.latest(unit);
                boolean wanted = units.deletions(unit) == 1 && !units.isVisible(copy);
                int count = copies.alike(unit,
                        Math.min(deleted.end(i) - unit, Math.min(units.alike(unit), units.alike(copy))));
                if (wanted) {
                    back.add(unit, count);
                }
                unit += count;
            }
        }
        return back;
    }

    private void delete(Ranges away, Splices done) {
        UnitHistory units = history.units();
        Ranges places = new Ranges();
        for (Piece piece : units.pieces(new Ranges(), away)) {
            places.add(units.positionOf(piece.unit()), piece.count());
        }
        for (int i = 0; i < places.size(); i++) {
            int position = places.start(i) + done.growth();
            int count = places.end(i) - places.start(i);
            document.deleteUnchecked(position, count);
            done.delete(position, count);
        }
    }

    /* Inserts copies of units with consecutive events. Returns the originals in the same order. */
    private List<Piece> restore(Ranges back, int step, Splices done) {
        if (back.size() == 0) {
            return List.of();
        }
        UnitHistory units = history.units();
        List<Piece> originals = units.pieces(back, new Ranges());
        Chars text = new Chars(back.total());
        Ranges places = new Ranges();
        int position = 0;
        for (Piece piece : originals) {
            position = Math.max(position, copies.place(units, piece.unit(), units.positionOf(piece.unit()), step, 1));
            places.add(position + text.length(), piece.count());
            text.append(document.chars(), document.log().contentOf(piece.unit()), piece.count());
        }
        if (splitsPair(text, places)) {
            return List.of();
        }
        int from = 0;
        int next = 0;
        for (int i = 0; i < places.size(); i++) {
            int copy = document.graph().size();
            int count = places.end(i) - places.start(i);
            document.insertUnchecked(places.start(i), text, from, count);
            done.insert(places.start(i), document.chars().length() - count, count);
            from += count;
            for (int end = copy + count; copy < end; next++) {
                Piece piece = originals.get(next);
                copies.add(piece.unit(), copy, piece.count());
                copy += piece.count();
            }
        }
        return originals;
    }

    /*
     * A faulty author may have deleted one half of a surrogate pair. Text with an unpaired surrogate must not be
     * inserted, so nothing is restored then.
     */
    private static boolean splitsPair(Chars text, Ranges places) {
        int from = 0;
        for (int i = 0; i < places.size(); i++) {
            int end = from + places.end(i) - places.start(i);
            if (!text.flaw(from, end).isEmpty()) {
                return true;
            }
            from = end;
        }
        return false;
    }
}
