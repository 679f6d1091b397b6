package dev.thalweg.text.internal;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.JsonDepth;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.ThrowableCollector;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The checks, events and undo steps of a collaborative text. A subclass passes every change of its text to
 * {@link #record} at once, and calls {@link #deliver} when listeners may run.
 */
public abstract class AbstractText implements CollaborativeText {
    private final List<Listener> listeners = new ArrayList<>();
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    private final List<Recorded> recorded = new ArrayList<>();
    /* The changes of the running call of edit. */
    private @Nullable Pending editing;
    private int events;
    private boolean delivering;

    /** The parts of an event that has not been delivered. */
    private record Pending(int number, List<List<TextEdit>> changes, boolean local, @Nullable Object origin) {}

    /** A listener for the events from number {@code first} on. It has seen the text that earlier ones lead to. */
    private record Listener(Consumer<? super Changed> target, int first) {}

    private record Recorded(List<@Nullable Object> origins, UndoStacks undo) {}

    /** Makes edits, like {@link #write}. */
    protected interface Writing {
        @Nullable
        UndoPart write(boolean revertible);
    }

    /** Creates a text without listeners. */
    protected AbstractText() {}

    /** Returns the UTF-16 code unit at a position before the end. */
    protected abstract char unitAt(int position);

    /** Appends the contents of a valid range. */
    protected abstract void read(int from, int to, Delta contents);

    /**
     * Applies all of some valid edits or none.
     *
     * @return the means to revert them if {@code revertible}, otherwise null
     */
    protected abstract @Nullable UndoPart write(List<TextEdit> edits, boolean revertible);

    /** Returns a cursor for a valid position. */
    protected abstract JsonValue createCursor(int position, Affinity affinity);

    /** Runs edits. No code of the application may run before they have ended; it may run afterwards. */
    protected abstract void withoutListeners(Runnable edits);

    /** Returns the undo stack of the document, or null if none records this text. */
    protected @Nullable DocumentUndo documentUndo() {
        return null;
    }

    /** Returns that stack if the undo managers of this text use it. */
    final @Nullable DocumentUndo sharedUndo() {
        DocumentUndo document = documentUndo();
        return document != null && document.isShared() ? document : null;
    }

    @Override
    public final List<TextEdit> contents(int from, int to) {
        if (from < 0 || from > to || to > length()) {
            throw new IllegalArgumentException(
                    "the range must be ascending and from 0 to " + length() + ", was " + from + " to " + to);
        }
        Delta contents = new Delta();
        read(from, to, contents);
        return contents.build();
    }

    @Override
    public final void apply(List<TextEdit> edits, @Nullable Object origin) {
        List<TextEdit> valid = check(edits);
        applyWith(origin, revertible -> valid.isEmpty() ? null : write(valid, revertible));
    }

    /**
     * Applies consecutive lists of edits as one operation, whose redo asks for them again. Only the text of a service
     * document can do that.
     */
    public void applyRepeatable(Supplier<List<List<TextEdit>>> passes, @Nullable Object origin) {
        throw new UnsupportedOperationException();
    }

    /** Makes edits that are one event, and adds them to the undo steps of their origin. */
    protected final void applyWith(@Nullable Object origin, Writing writing) {
        UndoStacks undo = undoFor(origin);
        DocumentUndo document = documentUndo();
        boolean shared = sharedUndo() != null;
        Runnable write = () -> {
            UndoPart part = writing.write(undo != null && !shared);
            if (part != null && undo != null && isEdited()) {
                undo.add(part, null);
            } else if (part != null) {
                part.discard();
            }
        };
        boolean ofEditor = undo != null || shared && origin != null;
        edit(origin, document == null || !ofEditor ? write
                : () -> document.record(undo == null ? null : undo.group(), write));
    }

    @Override
    public final JsonValue cursor(int position, Affinity affinity) {
        if (position < 0 || position > length()) {
            throw new IllegalArgumentException("position must be from 0 to " + length() + ", was " + position);
        }
        requireOutsidePair(position);
        return createCursor(position, affinity);
    }

    @Override
    public final Subscription subscribe(Consumer<? super Changed> target) {
        Listener listener = new Listener(target, ++events);
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public final TextUndo undoManager(Collection<? extends @Nullable Object> origins) {
        List<@Nullable Object> copy = new ArrayList<>(origins);
        for (Object origin : copy) {
            if (undoFor(origin) != null) {
                throw new IllegalStateException("another undo manager records one of these origins; close it first");
            }
        }
        UndoStacks undo = new UndoStacks(this);
        recorded.add(new Recorded(copy, undo));
        return undo;
    }

    private @Nullable UndoStacks undoFor(@Nullable Object origin) {
        for (Recorded each : recorded) {
            if (each.origins().contains(origin)) {
                return each.undo();
            }
        }
        return null;
    }

    /**
     * Adds a change that no editor has made to the stacks of all editors, unless they use that of the document.
     *
     * @param step consecutive changes with the same object are one step
     */
    protected final void recordStep(Object step, Supplier<UndoPart> part) {
        if (sharedUndo() == null) {
            recorded.forEach(each -> each.undo().add(part.get(), step));
        }
    }

    void forget(UndoStacks undo) {
        recorded.removeIf(each -> each.undo() == undo);
    }

    /** Runs local edits that are one event, and returns whether they have changed the text. */
    boolean edit(@Nullable Object origin, Runnable edits) {
        if (readOnly()) {
            throw new IllegalStateException("the text does not accept edits: it is read-only or closed");
        }
        Pending event = new Pending(++events, new ArrayList<>(), true, origin);
        try {
            withoutListeners(() -> {
                pending.addLast(event);
                editing = event;
                try {
                    edits.run();
                } finally {
                    editing = null;
                }
            });
        } finally {
            deliver();
        }
        return !event.changes().isEmpty();
    }

    /** Returns whether the running call of {@link #edit} has changed the text. */
    boolean isEdited() {
        return editing != null && !editing.changes().isEmpty();
    }

    /** Records a change. Consecutive ones are one event, unless they are delivered in between. */
    protected final void record(List<TextEdit> change, boolean local) {
        if (change.isEmpty()) {
            return;
        }
        Pending last = pending.peekLast();
        if (last == null || editing == null
                && (last.number() != events || last.local() != local || last.origin() != null)) {
            last = new Pending(++events, new ArrayList<>(), local, null);
            pending.addLast(last);
        }
        last.changes().add(change);
    }

    /** Notifies listeners of the recorded changes. The first exception of a listener is thrown afterwards. */
    protected final void deliver() {
        if (delivering || editing != null) {
            return;
        }
        delivering = true;
        ThrowableCollector thrown = new ThrowableCollector();
        try {
            while (!pending.isEmpty()) {
                tell(pending.removeFirst(), thrown);
            }
        } finally {
            delivering = false;
        }
        thrown.rethrow();
    }

    private void tell(Pending next, ThrowableCollector thrown) {
        List<TextEdit> edits = next.changes().isEmpty() ? List.of() : Delta.compose(next.changes());
        Changed event = new Changed(edits, next.local(), next.origin());
        for (Listener listener : new ArrayList<>(listeners)) {
            if (!edits.isEmpty() && listener.first() < next.number() && listeners.contains(listener)) {
                thrown.execute(event, listener.target());
            }
        }
    }

    /* Returns the edits in their shortest form. */
    private List<TextEdit> check(List<TextEdit> edits) {
        Delta valid = new Delta();
        int position = 0;
        for (TextEdit edit : edits) {
            if (edit instanceof TextEdit.Insert insert) {
                requirePairs(insert.text());
                valid.add(new TextEdit.Insert(insert.text(), Delta.withoutNulls(check(insert.attributes()))));
                continue;
            }
            int length = Delta.length(edit);
            if (length < 0 || length > length() - position) {
                throw new IllegalArgumentException("the length of a retain or delete at position " + position
                        + " must be from 0 to " + (length() - position) + ", was " + length);
            }
            if (edit instanceof TextEdit.Retain retain) {
                check(retain.attributes());
            }
            position += length;
            requireOutsidePair(position);
            valid.add(edit);
        }
        return valid.build();
    }

    private static JsonObject check(JsonObject attributes) {
        if (attributes.has("")) {
            throw new IllegalArgumentException("the name of an attribute must not be empty");
        }
        JsonDepth.require(attributes, JsonLimits.DEFAULT.maxDepth());
        return attributes;
    }

    private void requireOutsidePair(int position) {
        if (position > 0 && position < length() && Character.isLowSurrogate(unitAt(position))
                && Character.isHighSurrogate(unitAt(position - 1))) {
            throw new IllegalArgumentException("position " + position + " is inside a surrogate pair");
        }
    }

    private static void requirePairs(String text) {
        int index = 0;
        while (index < text.length()) {
            char unit = text.charAt(index);
            boolean pair = Character.isHighSurrogate(unit) && index + 1 < text.length()
                    && Character.isLowSurrogate(text.charAt(index + 1));
            if (!pair && Character.isSurrogate(unit)) {
                throw new IllegalArgumentException("unpaired surrogate at index " + index);
            }
            index += pair ? 2 : 1;
        }
    }
}
