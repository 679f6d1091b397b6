package dev.thalweg.richtext;

import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shows a stored text with some of its suggestions accepted, and without the others. */
abstract class TextView implements CollaborativeText {
    final CollaborativeText stored;

    TextView(CollaborativeText stored) {
        this.stored = stored;
    }

    /** Returns the present contents. */
    abstract ShownText shown();

    @Override
    public int length() {
        return shown().length();
    }

    @Override
    public boolean readOnly() {
        return stored.readOnly();
    }

    @Override
    public List<TextEdit> contents() {
        return shown().contents();
    }

    @Override
    public List<TextEdit> contents(int from, int to) {
        ShownText shown = shown();
        if (from < 0 || from > to || to > shown.length()) {
            throw new IllegalArgumentException(
                    "the range must be ascending and from 0 to " + shown.length() + ", was " + from + " to " + to);
        }
        return shown.contents(from, to);
    }

    @Override
    public Subscription subscribe(Consumer<? super Changed> listener) {
        throw new UnsupportedOperationException("a view of suggestions has no events; subscribe to its string");
    }

    @Override
    public JsonValue cursor(int position, Affinity affinity) {
        ShownText shown = shown();
        int at = shown.storedPosition(position);
        if (affinity == Affinity.BEFORE) {
            at = position == 0 ? 0 : shown.storedPosition(position - 1) + 1;
        }
        return stored.cursor(at, affinity);
    }

    @Override
    public OptionalInt position(JsonValue cursor) {
        OptionalInt position = stored.position(cursor);
        return position.isEmpty() ? position : OptionalInt.of(shown().shownPosition(position.getAsInt()));
    }

    @Override
    public Subscription holdRemote() {
        return stored.holdRemote();
    }

    @Override
    public TextUndo undoManager(Collection<? extends @Nullable Object> origins) {
        return stored.undoManager(origins);
    }
}
