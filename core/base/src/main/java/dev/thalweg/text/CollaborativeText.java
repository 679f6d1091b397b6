package dev.thalweg.text;

import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.EventSource;
import dev.thalweg.platform.Subscription;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A text with attributes that several people edit: what an editor needs of a {@code SharedString} or of a local-first
 * {@code RichText}. Both return it from {@code collaborative()}.
 *
 * <p>Positions and lengths count UTF-16 code units. A marker, such as the start of a block or an image, is the
 * character {@link #MARKER} with attributes.
 *
 * <p>Inserted text has exactly the attributes that it is given. In a local-first text, what others insert concurrently
 * inside a range gets its attributes; so does what they insert at its end, except for {@code link} and names that begin
 * with {@code $}. In a {@code SharedString}, an attribute is set only on the characters that its author saw.
 *
 * <p>Use it on the thread of its document. Applications do not implement this interface.
 */
public interface CollaborativeText extends EventSource<CollaborativeText.Changed> {
    /** The character that stands for a marker: U+FFFC. */
    char MARKER = '\uFFFC';

    /** The character to which a cursor is attached. */
    enum Affinity {
        /** The one before it. Text that is inserted at the cursor goes to its right. */
        BEFORE,
        /** The one after it. Text that is inserted at the cursor goes to its left. */
        AFTER
    }

    /**
     * A change of the text.
     *
     * @param edits  what turns the previous contents into the new ones; never empty
     * @param local  whether this client has made it
     * @param origin what was passed to {@link #apply(List, Object)}, or the {@link TextUndo} that has made the change;
     *               otherwise null
     */
    record Changed(List<TextEdit> edits, boolean local, @Nullable Object origin) {}

    /** Returns the length, including markers. */
    int length();

    /** Returns whether edits are refused, for example because the token permits only reading. */
    boolean readOnly();

    /** Returns the whole text as insertions. Adjacent ones differ in their attributes. */
    default List<TextEdit> contents() {
        return contents(0, length());
    }

    /**
     * Returns the text from {@code from} to before {@code to} as insertions.
     *
     * @throws IllegalArgumentException if the range is outside the text
     */
    List<TextEdit> contents(int from, int to);

    /** Applies edits without an origin. */
    default void apply(List<TextEdit> edits) {
        apply(edits, null);
    }

    /**
     * Applies all edits or none, and notifies listeners once.
     *
     * @param origin identifies the caller in the event and for {@link #undoManager}; it is not sent
     * @throws IllegalArgumentException if an edit is outside the text, splits a surrogate pair, inserts half of one,
     *                                  has an attribute without a name, or is too large
     * @throws IllegalStateException    if the text is {@link #readOnly}
     */
    void apply(List<TextEdit> edits, @Nullable Object origin);

    /**
     * Adds a listener for local and remote changes, including those that are not made through this interface. A batch
     * of another client is one change. All listeners receive the changes in order; if one of them edits the text, it is
     * ahead of the event that the others receive.
     */
    Subscription subscribe(Consumer<? super Changed> listener);

    @Override
    default Subscription listen(Consumer<? super Changed> listener) {
        return subscribe(listener);
    }

    /**
     * Returns a position that follows edits, as JSON that this and other clients can pass to {@link #position}. It
     * follows text that this client restores by undo.
     *
     * <p>Cursors of a {@code SharedString} must not be stored. A client follows the 1,000 that it has used last. It can
     * resolve another one only until all clients have acknowledged an edit that was made after it.
     *
     * @throws IllegalArgumentException if the position is outside the text or inside a surrogate pair
     */
    JsonValue cursor(int position, Affinity affinity);

    /**
     * Returns the present position of a cursor. If its character was deleted, this is where that was.
     *
     * @return nothing if the edits that its author had seen have not arrived yet, or if it has expired
     * @throws IllegalArgumentException if the value is not a cursor of this kind of text
     */
    OptionalInt position(JsonValue cursor);

    /**
     * Delays the edits of others until all holds are cancelled, for example while an input method composes a word. Keep
     * it short: a service document receives nothing meanwhile, and local edits may remain unacknowledged.
     */
    Subscription holdRemote();

    /**
     * Starts to record the calls of {@link #apply(List, Object)} that have one of some origins.
     *
     * @param origins are compared with {@link Object#equals}; null stands for calls without an origin
     * @throws IllegalStateException if a manager that is not closed records one of them
     */
    TextUndo undoManager(Collection<? extends @Nullable Object> origins);
}
