package dev.thalweg.web.dom;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import dev.thalweg.web.dom.ShownText.Difference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules of a {@link TextBinding}, apart from the DOM. */
final class TextEditing {
    private static final int UNDO_PAUSE_MILLIS = 500;
    /* The last input of a composition can follow its end, and a Korean input method begins the next one at once. */
    private static final int COMPOSITION_END_MILLIS = 50;

    private final TextControl control;
    private final CollaborativeText text;
    private final Timers timers;
    private final TextUndo undo;
    private final Subscription changes;
    private ShownText shown;
    /* The input that is being written, until the text has reported it. */
    private @Nullable Difference writing;
    /* Whether the control has an unfinished word. Any change of its value would end the composition, and leave that behind. */
    private boolean drafting;
    private Subscription draftEnd = () -> {};
    /* A drop inserts what was selected when the drag began, and deletes what is selected then. */
    private boolean dragging;
    private boolean scheduled;
    private boolean ended;
    private double lastInput;
    /* Where the running undo or redo has changed the text, or -1. */
    private int revertedAt = -1;

    TextEditing(TextControl control, CollaborativeText text, Timers timers) {
        this.control = control;
        this.text = text;
        this.timers = timers;
        undo = text.undoManager(List.of(this));
        changes = text.subscribe(this::changed);
        shown = new ShownText(contents());
        // The caret stays if the control has shown an earlier copy of the text.
        show(control.selectionStart(), control.selectionEnd());
    }

    /** Returns the position in the text at which the selection ends. */
    int caret() {
        return shown.after(control.selectionEnd());
    }

    /** Called before the user may type. Texts have no event for their rights, and a reset of the form changes the value. */
    void prepare() {
        control.setReadOnly(text.readOnly());
        if (!drafting && !control.value().equals(shown.value())) {
            show();
        }
    }

    /**
     * Writes what the user has changed. If the text refuses that, the control shows the text again.
     *
     * @param composing whether an input method has not finished the input
     */
    void input(boolean composing) {
        draftEnd.cancel();
        if (!drafting && timers.now() - lastInput > UNDO_PAUSE_MILLIS) {
            undo.stopCapturing();
        }
        lastInput = timers.now();
        drafting = composing;
        Difference typed = Difference.between(shown.value(), control.value(), control.selectionEnd());
        List<TextEdit> edits = shown.edits(typed);
        writing = typed;
        try {
            if (!edits.isEmpty() && !text.readOnly()) {
                text.apply(edits, this);
            }
        } finally {
            if (writing != null) {
                writing = null;
                shown.typed(typed, List.of());
                drafting &= edits.isEmpty();
            }
            showSoon();
        }
    }

    /** Called when a composition ends, or the control loses the focus. */
    void endComposition() {
        draftEnd.cancel();
        if (drafting) {
            draftEnd = timers.schedule(COMPOSITION_END_MILLIS, () -> {
                drafting = false;
                showSoon();
            });
        }
    }

    void setDragging(boolean now) {
        if (dragging && !now) {
            showSoon();
        }
        dragging = now;
    }

    /** Undoes or redoes a step, moves the caret there, and returns whether that had an effect. */
    boolean revert(boolean redo) {
        if (ended || text.readOnly()) {
            return false;
        }
        drafting = false;
        revertedAt = -1;
        boolean changed = redo ? undo.redo() : undo.undo();
        if (revertedAt >= 0 && !ended) {
            shown = new ShownText(contents());
            show(revertedAt, revertedAt);
        }
        return changed;
    }

    void end() {
        if (!ended) {
            ended = true;
            changes.cancel();
            draftEnd.cancel();
            undo.close();
            show();
        }
    }

    private void changed(CollaborativeText.Changed change) {
        Difference typed = writing;
        if (change.origin() == this && typed != null) {
            writing = null;
            shown.typed(typed, change.edits());
            return;
        }
        if (change.origin() == undo) {
            revertedAt = endOf(change.edits());
        }
        shown.changed(change.edits());
        showSoon();
    }

    /* Returns the position after the last insertion or deletion, or -1. */
    private static int endOf(List<TextEdit> edits) {
        int position = 0;
        int end = -1;
        for (TextEdit edit : edits) {
            position += edit instanceof TextEdit.Retain retain ? retain.length()
                    : edit instanceof TextEdit.Insert insert ? insert.text().length() : 0;
            end = edit instanceof TextEdit.Retain ? end : position;
        }
        return end;
    }

    /* Each change of a control costs as much as its whole text, so the changes of one turn are shown together. */
    private void showSoon() {
        if (!scheduled) {
            scheduled = true;
            timers.afterTurn(() -> {
                scheduled = false;
                if (!ended && !drafting && !dragging) {
                    show();
                }
            });
        }
    }

    /* What others insert at the caret goes behind it, and what they insert at an end of the selection stays outside. */
    private void show() {
        int start = shown.start(control.selectionStart(), control.selectionEnd());
        int end = caret();
        shown = new ShownText(contents());
        show(start, end);
    }

    private void show(int start, int end) {
        String value = shown.value();
        String before = control.value();
        // Selecting would end a composition that has no draft yet.
        if (!value.equals(before) || start != control.selectionStart() || end != control.selectionEnd()) {
            Difference changed = Difference.between(before, value, value.length());
            control.replace(changed.from(), changed.to(), changed.inserted(), Math.min(start, value.length()),
                    Math.min(end, value.length()));
        }
        control.setReadOnly(ended || text.readOnly());
    }

    /* Controls drop carriage returns, and inputs also line feeds. With a stand-in for each, positions stay the same. */
    private String contents() {
        StringBuilder all = new StringBuilder();
        text.contents().forEach(edit -> all.append(((TextEdit.Insert) edit).text()));
        String contents = all.toString().replace('\r', '\u200B');
        return control.isMultiline() ? contents : contents.replace('\n', '\u21B5');
    }
}
