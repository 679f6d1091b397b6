package dev.thalweg.dds.string;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.LazyChannelType;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.dds.sequence.internal.Positions;
import dev.thalweg.dds.sequence.internal.Properties;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.internal.DocumentUndo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A collaborative text with properties, markers and intervals. Local edits apply optimistically.
 *
 * <p>Positions count UTF-16 code units, and a marker counts as one. A range is from {@code start} to before
 * {@code end}. An insertion stays directly behind the character that was before it when it was made; of concurrent
 * insertions at one place, the later in the total order comes first. Removals and annotations affect only what their
 * author saw. Each property of each character is last-writer-wins.
 *
 * <p>An edit costs logarithmic time. It throws an {@link IllegalArgumentException} if it is invalid or too large, and
 * an {@link IllegalStateException} if the channel does not accept edits or a {@link WriteOption} is missing. Nothing is
 * changed or sent then. An empty edit does nothing.
 *
 * <p>Compatible with Fluid's SharedString.
 *
 * <p>If two users remove the same text, only the first removal can be undone. Undo does not move intervals back whose
 * characters were removed, except for the anchors of comments. The undo of formatting restores the properties that this
 * client saw, and not values that another user had set concurrently.
 */
public final class SharedString extends SharedObject<StringOperation, StringEvent> {
    /** The channel type, without write options. */
    public static final ChannelType<SharedString> TYPE = typeWith();

    private final StringKernel kernel;
    private final String replica;
    private final List<StringOperation> deferred = new ArrayList<>();
    private int intervalIds;
    private @Nullable CollaborativeString collaborative;

    SharedString(String id, String replica, StringKernel kernel, List<WriteOption> options) {
        super(id, kernel);
        this.kernel = kernel;
        this.replica = replica;
        kernel.options.addAll(options);
        kernel.string = this;
    }

    /**
     * Returns a channel type whose strings have write options from the start. Summaries are written by a container of
     * their own, so {@link WriteOption#SNAPSHOT_V1} must be set here, in the channel types of the client.
     */
    public static ChannelType<SharedString> typeWith(WriteOption... options) {
        List<WriteOption> enabled = List.of(options);
        return new LazyChannelType<>(ChannelType.of("https://graph.microsoft.com/types/mergeTree", "0.1",
                (id, replica) -> new SharedString(id, replica, new StringKernel(), enabled),
                (id, replica, summary) -> new SharedString(id, replica, StringSummary.read(summary), enabled)),
                StringSummary::hasNoEdits);
    }

    @Override
    public ChannelType<SharedString> type() {
        return TYPE;
    }

    /** Allows this handle to write a feature. The option is not stored in the document. */
    public void enable(WriteOption option) {
        if (!kernel.options.contains(option)) {
            kernel.options.add(option);
        }
    }

    /** Returns this string with the interface that editors use, always the same object. */
    public CollaborativeText collaborative() {
        if (collaborative == null) {
            collaborative = new CollaborativeString(this, replica, kernel.events);
        }
        return collaborative;
    }

    /** Returns the stack of the document that records this string, or null. */
    @Nullable
    DocumentUndo documentUndo() {
        return observingUndo();
    }

    /** Returns the number of positions, including markers. */
    public int getLength() {
        return kernel.length();
    }

    /** Returns the text without markers. */
    public String getText() {
        return getText(0, getLength());
    }

    /** Returns the text of a range without markers. */
    public String getText(int start, int end) {
        requireRange(start, end, getLength());
        if (kernel.stored != null && end - start == getLength()) {
            return kernel.stored.text();
        }
        StringBuilder text = new StringBuilder(end - start);
        positions().forEach(start, end, (run, from, to) -> {
            if (run.content() instanceof String content) {
                text.append(content, run.start() + from, run.start() + to);
            }
        });
        return text.toString();
    }

    /** Returns the text and markers of a range with their properties. Adjacent texts differ in their properties. */
    public List<Segment> getSegments(int start, int end) {
        requireRange(start, end, getLength());
        return kernel.segments(start, end);
    }

    /** Returns the properties of the character or marker at a position. */
    public JsonObject getPropertiesAtPosition(int position) {
        return getSegments(position, position + 1).get(0).properties();
    }

    /** Returns the position of the marker whose property {@code markerId} has a value, or -1 if there is none. */
    public int getMarkerPosition(String markerId) {
        return positions().marker(markerId, null);
    }

    /** Returns whether this client has inserted the character or marker at a position and it is not acknowledged. */
    public boolean pending(int position) {
        requireRange(position, position + 1, getLength());
        return positions().pending(position);
    }

    /** Inserts text without properties. */
    public void insertText(int position, String text) {
        insertText(position, text, JsonObject.EMPTY);
    }

    /** Inserts text with properties. */
    public void insertText(int position, String text, JsonObject properties) {
        edit(insertion(position, text, text.length(), properties, getLength()));
    }

    /** Inserts a marker; see {@link Segment.Marker}. */
    public void insertMarker(int position, int refType, JsonObject properties) {
        groupOperation(List.of(new StringEdit.Insert(position, new Segment.Marker(refType, properties))));
    }

    /** Removes the text and markers of a range. What others insert there concurrently stays. */
    public void removeText(int start, int end) {
        edit(removal(start, end, getLength()));
    }

    /** Replaces a range by text without properties. */
    public void replaceText(int start, int end, String text) {
        replaceText(start, end, text, JsonObject.EMPTY);
    }

    /**
     * Inserts text behind a range and then removes the range. As in Fluid, these are two operations. They are
     * one undo step, and listeners are notified after both.
     */
    public void replaceText(int start, int end, String text, JsonObject properties) {
        requireRange(start, end, getLength());
        withoutListeners(() -> {
            insertText(end, text, properties);
            removeText(start, end);
        });
    }

    /** Runs edits as one undo step, and notifies listeners afterwards. */
    void withoutListeners(Runnable edits) {
        kernel.events.hold();
        try {
            ChannelDriver.currentEdit(this).inOneStep(edits);
        } finally {
            kernel.events.release();
            tell(kernel.events.end(true));
        }
    }

    /** Sets properties in a range. The value null deletes a property. {@code markerId} cannot be set this way. */
    public void annotateRange(int start, int end, JsonObject properties) {
        edit(annotation(start, end, properties, JsonObject.EMPTY, getLength()));
    }

    /**
     * Adds to numeric properties in a range, so that concurrent adjustments add up. Other values count as 0. Needs
     * {@link WriteOption#ANNOTATE_ADJUST}.
     *
     * @param adjust for each property the {@code delta}, and optionally the {@code min} and {@code max} of the result:
     *               <code>{"indent":{"delta":1,"max":8}}</code>
     */
    public void annotateAdjustRange(int start, int end, JsonObject adjust) {
        require(WriteOption.ANNOTATE_ADJUST);
        for (int i = 0; i < adjust.size(); i++) {
            requireAdjustment(adjust.name(i), adjust.value(i));
        }
        edit(annotation(start, end, JsonObject.EMPTY, adjust, getLength()));
    }

    /**
     * Removes a range together with what others insert inside it concurrently. Needs {@link WriteOption#OBLITERATE} or
     * {@link WriteOption#SIDED_OBLITERATE}.
     *
     * <p>With a service that does not defer, such as Fluid's, wait until it is saved before you edit the string again. If
     * others insert into the range and remove that text meanwhile, the next edits can affect other characters, or fail on
     * all clients.
     */
    public void obliterateRange(int start, int end) {
        boolean sided = kernel.options.contains(WriteOption.SIDED_OBLITERATE);
        if (!sided) {
            require(WriteOption.OBLITERATE);
        }
        requireRange(start, end, getLength());
        edit(start == end ? null : new SequenceEdit.Obliterate(start, end - 1, true, true, sided));
    }

    /**
     * Obliterates everything between two places, each on a side of a character. From {@link Side#AFTER} one character
     * to {@link Side#BEFORE} another, it keeps both and removes what others insert next to them. Needs
     * {@link WriteOption#SIDED_OBLITERATE}. The warning of {@link #obliterateRange(int, int)} applies.
     */
    public void obliterateRange(int start, Side startSide, int end, Side endSide) {
        require(WriteOption.SIDED_OBLITERATE);
        requireUnits(start, end, getLength());
        if (start == end && (startSide != Side.BEFORE || endSide != Side.AFTER)) {
            throw new IllegalArgumentException("an obliterate from " + startSide + " to " + endSide + " position "
                    + start + " must end behind its start");
        }
        edit(new SequenceEdit.Obliterate(start, end, startSide == Side.BEFORE, endSide == Side.AFTER, true));
    }

    /** Applies several edits as one operation with one event. If one of them is invalid, none is applied. */
    public void groupOperation(List<StringEdit> edits) {
        send(group(edits));
    }

    /** The same as {@link #groupOperation}, and returns the means to revert it. */
    public Revertible revertibleOperation(List<StringEdit> edits) {
        return sendRevertible(group(edits));
    }

    /**
     * The same as {@link #groupOperation}, but a redo asks for the edits again, because they depend on what the string has
     * then. It is not API.
     */
    public void repeatableOperation(Supplier<List<StringEdit>> edits) {
        send(repeatable(edits));
    }

    StringOperation repeatable(Supplier<List<StringEdit>> edits) {
        StringOperation operation = group(edits.get());
        operation.repeat = edits;
        return operation;
    }

    Revertible sendRevertible(StringOperation operation) {
        Revertible revertible = operation.revertible();
        send(operation);
        return revertible;
    }

    /** Returns the collection of intervals with a label. It is empty until an interval is added. */
    public IntervalCollection getIntervalCollection(String label) {
        return new IntervalCollection(this, kernel.intervals(), label);
    }

    /** Returns the labels of the collections that have intervals, in ascending order. */
    public List<String> getIntervalCollectionLabels() {
        List<String> labels = kernel.intervals().labels();
        labels.removeIf(label -> kernel.intervals().all(label).isEmpty());
        return labels;
    }

    /**
     * Returns a position that follows edits until it is released.
     *
     * @param position from 0 to the length
     * @param side     whether it stays before the character on its right, or after the one on its left
     */
    public StablePosition createPosition(int position, Side side) {
        requirePosition(position, getLength());
        return new StablePosition(positions(), positions().gapAnchor(position, null, side == Side.BEFORE));
    }

    /**
     * Returns a position as JSON that other clients can pass to {@link #resolveCursor}, with the parameters of
     * {@link #createPosition}. It is meant to be sent at once, for example as presence, and not to be stored.
     */
    public JsonValue cursor(int position, Side side) {
        requirePosition(position, getLength());
        return Cursors.write(positions(), position, side, reference(), clientIdOrEmpty());
    }

    /**
     * Returns the position of a {@link #cursor} of any client, which follows edits until it is released.
     *
     * @return null if edits that its author had seen or made have not arrived yet; try again after each event. Also
     *         null if the cursor is too old: from before edits that all clients have acknowledged.
     * @throws IllegalArgumentException if the value is not a cursor
     */
    public @Nullable StablePosition resolveCursor(JsonValue cursor) {
        return Cursors.resolve(positions(), cursor, reference(), clientIdOrEmpty());
    }

    @Override
    protected void bound() {
        kernel.reference = this::reference;
    }

    /** {@inheritDoc} Notifies listeners of the intervals that could not be resubmitted. */
    @Override
    public void connectionChanged(boolean connected, @Nullable String clientId) {
        tell(kernel.events.end(false));
    }

    /** {@inheritDoc} Notifies listeners of the edits of a group that were applied before an invalid one. */
    @Override
    protected void closed(String reason) {
        tell(kernel.events.end(false));
    }

    void require(WriteOption option) {
        if (!kernel.options.contains(option)) {
            throw new IllegalStateException("this edit needs the write option " + option
                    + ", and all Fluid clients of the document must have enabled it too");
        }
    }

    boolean acceptsEdits() {
        return writable();
    }

    void afterBatch(Runnable work) {
        if (attached()) {
            afterMessage(work);
        } else {
            work.run();
        }
    }

    Subscription holdRemote() {
        return holdMessages();
    }

    String newIntervalId() {
        return replica + "-" + ++intervalIds;
    }

    void edit(IntervalEdit edit) {
        send(operation(List.of(), edit));
    }

    @Nullable
    Revertible revert(Revertible revertible) {
        if (revertible.redo != null) {
            StringOperation again = repeatable(revertible.redo);
            return again.edits.isEmpty() ? null : sendRevertible(again);
        }
        IntervalUndo interval = revertible.interval;
        StringOperation operation = operation(new ArrayList<>(),
                interval == null ? null : interval.inverse(kernel.intervals(), getLength()));
        Revertible redo = operation.revertible();
        redo.redo = revertible.repeat;
        operation.reverts = revertible;
        kernel.revert(revertible.edits, operation);
        boolean empty = operation.edits.isEmpty() && operation.interval == null;
        ChannelDriver.currentEdit(this).undoing(revertible.undoable().start(), () -> send(operation));
        return empty ? null : redo;
    }

    /** Called before an operation of a restore is applied. */
    void restoring(Restore restore, StringOperation operation) {
        if (collaborative != null && restore.author.own() && !operation.movesAnchor()) {
            collaborative.recordRestore(restore, operation);
        }
    }

    private void edit(@Nullable SequenceEdit edit) {
        if (edit != null) {
            send(operation(List.of(edit), null));
        }
    }

    private StringOperation operation(List<SequenceEdit> edits, @Nullable IntervalEdit interval) {
        StringOperation operation = new StringOperation(edits, interval);
        operation.string = this;
        operation.reference = reference();
        return operation;
    }

    /**
     * Submits an operation unless it is empty, and returns whether it did.
     *
     * <p>While a batch of another client is applied, new operations refer to the state before it, in which their
     * positions would be wrong. An empty operation then holds the place, and the edits follow after the batch.
     */
    boolean send(StringOperation operation) {
        if (operation.edits.isEmpty() && operation.interval == null) {
            return false;
        }
        if (operation.reference >= kernel.lastRemote && deferred.isEmpty() && operation.stamps.isEmpty()) {
            submit(operation);
            return true;
        }
        boolean defers = operation.reference < kernel.lastRemote || !deferred.isEmpty();
        try {
            operation.deferred = defers;
            submit(operation, () -> {
                operation.taken = true;
                if (defers) {
                    deferred.add(operation);
                }
            });
        } finally {
            if (!operation.taken) {
                kernel.revoke(operation);
                kernel.events.discard();
            } else if (defers && deferred.get(0) == operation) {
                afterMessage(this::sendDeferred);
            }
        }
        return true;
    }

    private void sendDeferred() {
        for (int i = 0; i < deferred.size(); i++) {
            StringOperation placeholder = deferred.get(i);
            if (!placeholder.stamps.isEmpty()) {
                StringOperation operation = operation(placeholder.edits, placeholder.interval);
                operation.stamps = placeholder.stamps;
                operation.revertible = placeholder.revertible;
                operation.reverts = placeholder.reverts;
                placeholder.stamps = List.of();
                placeholder.interval = null;
                placeholder.edits = List.of();
                ChannelDriver.of(this).resubmit(operation);
            }
        }
        deferred.clear();
        tell(kernel.events.end(false));
    }

    private StringOperation group(List<StringEdit> edits) {
        EditContext context = ChannelDriver.currentEdit(this).context();
        List<SequenceEdit> valid = new ArrayList<>(edits.size());
        int length = getLength();
        for (StringEdit edit : edits) {
            SequenceEdit next = switch (edit) {
                case StringEdit.Insert insert -> insertion(insert.position(), SegmentJoiner.content(insert.segment()),
                        insert.segment().length(), insert.segment().properties(), length);
                case StringEdit.Remove remove -> removal(remove.start(), remove.end(), length);
                case StringEdit.Annotate annotate ->
                        annotation(annotate.start(), annotate.end(), annotate.properties(), JsonObject.EMPTY, length);
            };
            if (next != null) {
                valid.add(next instanceof SequenceEdit.Insert insert
                        ? insert.at(insert.position(), context.names().apply(insert.position()))
                        : next);
                length += next instanceof SequenceEdit.Insert insert ? insert.length()
                        : next instanceof SequenceEdit.Remove remove ? remove.start() - remove.end() : 0;
            }
        }
        return operation(valid, null);
    }

    private static @Nullable SequenceEdit insertion(int position, Object content, int units, JsonObject properties,
            int length) {
        requirePosition(position, length);
        if (content instanceof StringCodec.MarkerContent marker && marker.refType() < 0) {
            throw new IllegalArgumentException("refType must be at least 0, was " + marker.refType());
        }
        return units == 0 ? null
                : new SequenceEdit.Insert(position, content, units, Properties.withoutNulls(properties));
    }

    private static @Nullable SequenceEdit removal(int start, int end, int length) {
        requireRange(start, end, length);
        return start == end ? null : new SequenceEdit.Remove(start, end);
    }

    private static @Nullable SequenceEdit annotation(int start, int end, JsonObject values, JsonObject adjustments,
            int length) {
        requireRange(start, end, length);
        if (values.has("markerId") || adjustments.has("markerId")) {
            throw new IllegalArgumentException("the property markerId can only be set by an insertion");
        }
        return start == end || values.size() + adjustments.size() == 0 ? null
                : new SequenceEdit.Annotate(start, end, values, adjustments);
    }

    private static void requireAdjustment(String name, JsonValue value) {
        JsonObject adjustment = value instanceof JsonObject object ? object : JsonObject.EMPTY;
        JsonValue min = adjustment.get("min");
        JsonValue max = adjustment.get("max");
        if (!(adjustment.get("delta") instanceof JsonNumber) || min != null && !(min instanceof JsonNumber)
                || max != null && !(max instanceof JsonNumber)
                || min instanceof JsonNumber low && max instanceof JsonNumber high && low.value() > high.value()) {
            throw new IllegalArgumentException("the adjustment of " + name
                    + " must have a numeric delta, and may have numbers min <= max, but was " + value.toJson());
        }
    }

    private static void requirePosition(int position, int length) {
        if (position < 0 || position > length) {
            throw new IllegalArgumentException("position must be from 0 to " + length + ", was " + position);
        }
    }

    private static void requireRange(int start, int end, int length) {
        if (start < 0 || start > end || end > length) {
            throw new IllegalArgumentException(
                    "the range must be ascending and from 0 to " + length + ", was " + start + " to " + end);
        }
    }

    /** Checks that two positions are those of characters or markers, in ascending order. */
    static void requireUnits(int start, int end, int length) {
        if (start < 0 || start > end || end >= length) {
            throw new IllegalArgumentException("start and end must be ascending, at least 0 and below the length "
                    + length + ", were " + start + " and " + end);
        }
    }

    private Positions positions() {
        return kernel.sequence().positions();
    }

    private String clientIdOrEmpty() {
        String clientId = clientId();
        return clientId == null ? "" : clientId;
    }
}
