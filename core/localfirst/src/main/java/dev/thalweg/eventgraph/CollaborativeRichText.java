package dev.thalweg.eventgraph;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.AbstractText;
import dev.thalweg.text.internal.Delta;
import dev.thalweg.text.internal.UndoPart;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A {@link RichText} as a collaborative text. */
final class CollaborativeRichText extends AbstractText {
    private final RichText text;
    /* Reverts the events of any step. Its own stacks stay empty. */
    private final TextUndoManager reverter;

    CollaborativeRichText(RichText text) {
        this.text = text;
        reverter = new TextUndoManager(text);
        text.host().deliver = this::deliver;
        text.observer = this::changed;
    }

    private void changed(RichChange change, boolean local) {
        Delta edits = new Delta();
        change.edits().forEach(edit -> edits.add(convert(edit)));
        record(edits.build(), local);
        if (local) {
            text.host().edited.run();
        }
        text.host().changed();
    }

    private static TextEdit convert(RichChange.Edit edit) {
        return switch (edit) {
            case RichChange.Edit.Retain retain -> new TextEdit.Retain(retain.length(), retain.attributes());
            case RichChange.Edit.Insert insert -> new TextEdit.Insert(insert.text(), insert.attributes());
            case RichChange.Edit.Delete delete -> new TextEdit.Delete(delete.length());
        };
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public boolean readOnly() {
        return text.host().readOnly.getAsBoolean();
    }

    @Override
    protected char unitAt(int position) {
        return text.history().document().unitAt(position);
    }

    @Override
    protected void read(int from, int to, Delta contents) {
        text.contents(from, to).forEach(edit -> contents.add(convert(edit)));
    }

    @Override
    protected @Nullable UndoPart write(List<TextEdit> edits, boolean revertible) {
        int first = text.store().ownEvents();
        int position = 0;
        for (TextEdit edit : edits) {
            switch (edit) {
                case TextEdit.Retain retain -> {
                    JsonObject attributes = retain.attributes();
                    for (int i = 0; i < attributes.size(); i++) {
                        if (!has(position, retain.length(), attributes.name(i), attributes.value(i))) {
                            mark(position, retain.length(), attributes.name(i), attributes.value(i));
                        }
                    }
                    position += retain.length();
                }
                case TextEdit.Insert insert -> {
                    insert(position, insert.text(), insert.attributes());
                    position += insert.text().length();
                }
                case TextEdit.Delete delete -> text.delete(position, delete.length());
            }
        }
        return revertible ? since(first) : null;
    }

    /* A mark without effect would be in no undo step, and would keep those below it from being undone. */
    private boolean has(int position, int length, String name, JsonValue value) {
        for (RichChange.Edit part : text.contents(position, position + length)) {
            JsonValue present = ((RichChange.Edit.Insert) part).attributes().get(name);
            if (!value.equals(present == null ? JsonNull.NULL : present)) {
                return false;
            }
        }
        return true;
    }

    /* Marks are added only where the text inherits something else than it should have. */
    private void insert(int position, String inserted, JsonObject wanted) {
        JsonObject inherited = JsonObject.EMPTY;
        for (RichChange.Edit edit : text.insert(position, inserted).edits()) {
            if (edit instanceof RichChange.Edit.Insert insert) {
                inherited = insert.attributes();
            }
        }
        for (int i = 0; i < inherited.size(); i++) {
            if (!wanted.has(inherited.name(i))) {
                mark(position, inserted.length(), inherited.name(i), JsonNull.NULL);
            }
        }
        for (int i = 0; i < wanted.size(); i++) {
            if (!wanted.value(i).equals(inherited.get(wanted.name(i)))) {
                mark(position, inserted.length(), wanted.name(i), wanted.value(i));
            }
        }
    }

    private void mark(int position, int length, String name, JsonValue value) {
        // Typing in a table inherits $cell, which would otherwise cost a mark for each character.
        boolean fixed = name.equals("link") || name.startsWith("$") && !name.equals("$cell");
        text.mark(position, position + length, name, value, fixed ? Expand.NONE : Expand.AFTER);
    }

    private @Nullable UndoPart since(int first) {
        UndoManager.Step step = new UndoManager.Step(first, text.store().ownEvents());
        return step.to() == first ? null : new UndoPart() {
            @Override
            public @Nullable UndoPart revert() {
                int next = text.store().ownEvents();
                text.revert(reverter, step);
                return since(next);
            }

            @Override
            public void discard() {
                // The history keeps all events anyway.
            }
        };
    }

    @Override
    protected void withoutListeners(Runnable edits) {
        text.host().run(edits);
    }

    @Override
    protected JsonValue createCursor(int position, Affinity affinity) {
        return text.history().cursor(position, affinity == Affinity.BEFORE ? dev.thalweg.eventgraph.Affinity.BEFORE
                : dev.thalweg.eventgraph.Affinity.AFTER).toJson();
    }

    @Override
    public OptionalInt position(JsonValue json) {
        TextCursor cursor;
        try {
            cursor = TextCursor.read(json);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException("not a cursor of a local-first text: " + e.getMessage(), e);
        }
        if (cursor.unit() != null) {
            int unit = text.graph().find(cursor.unit());
            if (unit < 0) {
                return OptionalInt.empty();
            }
            cursor = new TextCursor(text.graph().id(text.copies().latest(unit)), cursor.affinity());
        }
        return OptionalInt.of(text.history().position(cursor));
    }

    @Override
    public Subscription holdRemote() {
        return text.host().hold();
    }
}
