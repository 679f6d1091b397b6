package dev.thalweg.dds.string;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.AbstractText;
import dev.thalweg.text.internal.Delta;
import dev.thalweg.text.internal.DocumentUndo;
import dev.thalweg.text.internal.UndoPart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A {@link SharedString} as a collaborative text. */
final class CollaborativeString extends AbstractText {
    private static final int MAX_CURSORS = 1_000;
    /* Fluid's reference types. */
    private static final int SIMPLE = 0;
    private static final int TILE = 1;

    private final SharedString string;
    private final String replica;
    /* The JSON of a cursor expires, but a position that was made of it does not. The last one was used last. */
    private final Map<String, StablePosition> followed = new LinkedHashMap<>();
    private int cursors;

    CollaborativeString(SharedString string, String replica, EventQueue events) {
        this.string = string;
        this.replica = replica;
        events.recorder = delta -> delta.edits().forEach(edit -> record(change(edit), delta.local()));
        Subscription _ = string.subscribe(event -> {
            if (event.local()) {
                deliver();
            } else {
                string.afterBatch(this::deliver);
            }
        });
    }

    private static List<TextEdit> change(StringEdit edit) {
        return switch (edit) {
            case StringEdit.Insert insert -> at(insert.position(), insertion(insert.segment()));
            case StringEdit.Remove remove -> at(remove.start(), new TextEdit.Delete(remove.end() - remove.start()));
            case StringEdit.Annotate annotate -> at(annotate.start(),
                    new TextEdit.Retain(annotate.end() - annotate.start(), annotate.properties()));
        };
    }

    private static List<TextEdit> at(int position, TextEdit edit) {
        return position == 0 ? List.of(edit) : List.of(new TextEdit.Retain(position), edit);
    }

    private static TextEdit insertion(Segment segment) {
        return new TextEdit.Insert(switch (segment) {
            case Segment.Text text -> text.text();
            case Segment.Marker ignored -> String.valueOf(MARKER);
        }, segment.properties());
    }

    @Override
    public int length() {
        return string.getLength();
    }

    @Override
    public boolean readOnly() {
        return !string.acceptsEdits();
    }

    @Override
    protected @Nullable DocumentUndo documentUndo() {
        return string.documentUndo();
    }

    @Override
    protected char unitAt(int position) {
        String unit = string.getText(position, position + 1);
        return unit.isEmpty() ? MARKER : unit.charAt(0);
    }

    @Override
    protected void read(int from, int to, Delta contents) {
        string.getSegments(from, to).forEach(segment -> contents.add(insertion(segment)));
    }

    @Override
    protected @Nullable UndoPart write(List<TextEdit> edits, boolean revertible) {
        List<StringEdit> group = group(List.of(edits));
        if (revertible) {
            return new Part(string, string.revertibleOperation(group), false);
        }
        string.groupOperation(group);
        return null;
    }

    @Override
    public void applyRepeatable(Supplier<List<List<TextEdit>>> passes, @Nullable Object origin) {
        applyWith(origin, revertible -> {
            StringOperation operation = string.repeatable(() -> group(passes.get()));
            if (revertible) {
                return new Part(string, string.sendRevertible(operation), false);
            }
            string.send(operation);
            return null;
        });
    }

    private static List<StringEdit> group(List<List<TextEdit>> passes) {
        List<StringEdit> group = new ArrayList<>();
        passes.forEach(edits -> add(edits, group));
        return group;
    }

    private static void add(List<TextEdit> edits, List<StringEdit> group) {
        int position = 0;
        for (TextEdit edit : edits) {
            switch (edit) {
                case TextEdit.Retain retain -> {
                    group.add(new StringEdit.Annotate(position, position + retain.length(), retain.attributes()));
                    position += retain.length();
                }
                case TextEdit.Insert insert -> {
                    insert(position, insert.text(), insert.attributes(), group);
                    position += insert.text().length();
                }
                case TextEdit.Delete delete -> group.add(new StringEdit.Remove(position, position + delete.length()));
            }
        }
    }

    private static void insert(int position, String text, JsonObject attributes, List<StringEdit> group) {
        int from = 0;
        for (int marker = text.indexOf(MARKER); marker >= 0; marker = text.indexOf(MARKER, from)) {
            group.add(new StringEdit.Insert(position + from,
                    new Segment.Text(text.substring(from, marker), attributes)));
            group.add(new StringEdit.Insert(position + marker,
                    new Segment.Marker(attributes.has("$block") ? TILE : SIMPLE, attributes)));
            from = marker + 1;
        }
        group.add(new StringEdit.Insert(position + from, new Segment.Text(text.substring(from), attributes)));
    }

    /** Adds an operation of a restore to the undo stacks of the editors, before it is applied. */
    void recordRestore(Restore restore, StringOperation operation) {
        recordStep(restore, () -> new Part(string, operation.revertible(), false));
    }

    private record Part(SharedString string, Revertible revertible, boolean isUndo) implements UndoPart {
        @Override
        public @Nullable UndoPart revert() {
            @Nullable
            Revertible[] result = {null};
            ChannelDriver.currentEdit(string).with(isUndo ? EditContext.ORDINARY : EditContext.EDITOR_UNDO,
                    () -> result[0] = revertible.revert());
            revertible.undoable().undoneInEditor = true;
            Revertible redo = result[0];
            return redo == null ? null : new Part(string, redo, !isUndo);
        }

        @Override
        public void discard() {
            revertible.discard();
        }

        @Override
        public boolean rolledBack() {
            return revertible.rolledBack;
        }

        @Override
        public boolean blocked() {
            return revertible.undoable().blocked();
        }
    }

    @Override
    protected void withoutListeners(Runnable edits) {
        string.withoutListeners(edits);
    }

    @Override
    protected JsonValue createCursor(int position, Affinity affinity) {
        Side side = affinity == Affinity.BEFORE ? Side.AFTER : Side.BEFORE;
        // Without an id, the cursors of different states would be equal in a detached string and after a rollback.
        JsonValue cursor = ((JsonObject) string.cursor(position, side)).with("id",
                JsonValue.of(replica + "-" + ++cursors));
        follow(key(cursor), string.createPosition(position, side));
        return cursor;
    }

    @Override
    public OptionalInt position(JsonValue cursor) {
        StablePosition position = followed.remove(key(cursor));
        if (position == null) {
            position = string.resolveCursor(cursor);
        }
        if (position == null) {
            return OptionalInt.empty();
        }
        follow(key(cursor), position);
        return OptionalInt.of(position.position());
    }

    private static String key(JsonValue cursor) {
        JsonValue id = cursor instanceof JsonObject object ? object.get("id") : null;
        return (id == null ? cursor : id).toJson();
    }

    private void follow(String key, StablePosition position) {
        StablePosition dropped = followed.put(key, position);
        if (followed.size() > MAX_CURSORS) {
            dropped = followed.remove(followed.keySet().iterator().next());
        }
        if (dropped != null) {
            dropped.release();
        }
    }

    @Override
    public Subscription holdRemote() {
        return string.holdRemote();
    }
}
