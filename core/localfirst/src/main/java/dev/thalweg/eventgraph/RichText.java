package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.eventgraph.internal.TextHost;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.text.CollaborativeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A text with formatting, based on a {@link TextDocument}. Marks set properties of ranges, as in Peritext: S. Litt, S.
 * Lim, M. Kleppmann and P. van Hardenberg, "Peritext: A CRDT for Collaborative Rich Text Editing", CSCW 2022.
 *
 * <p>Marks are events of the text document and are stored and merged with it. Where marks with the same name overlap,
 * the last writer wins: the later event by {@link EventGraph#time}, then by agent. Marks with different names are
 * independent. Properties that may overlap with themselves, such as comments, therefore need a name for each instance.
 *
 * <p>Edit the text through this class, so that text inserted at the edge of a mark is formatted as {@link Expand}
 * specifies, even if the edge is at deleted text.
 */
/*
 * Text is inserted directly after the previous visible unit, and so before the deleted units that follow it. A mark
 * that ends after one of these would then include the new text, and one that starts there would not. `insert` detects
 * this and adds marks that correct the range from the new text to the edge, so that text typed next needs no more
 * corrections.
 */
public final class RichText extends AbstractEventDocument<RichChange> {
    private final TextHistory history;
    private final TextDocument document;
    private final MarkIndex index;
    private int processed;
    /* For this replica's own marks, by event: where they may have replaced others. Recorded only for undo. */
    private final NavigableMap<Integer, List<MarkIndex.Range>> replaced = new TreeMap<>();
    /* The marks that rollbacks have added. Reverting one with the step around it would bring back what was rolled back. */
    private final IntList ofRollbacks = new IntList(0);
    /* The copies that undo has inserted, or null if there is no undo. */
    private @Nullable Copies restored;
    /* The end of the last insertion and the number of events after it. Typing on from there needs no corrections. */
    private int typedTo;
    private int typedEvents = -1;
    private final TextHost host = new TextHost();
    private @Nullable CollaborativeText collaborative;
    /** Receives each change, and whether it is local. */
    BiConsumer<RichChange, Boolean> observer = (change, local) -> {};

    /** Creates a formatted view of a text. */
    public RichText(TextHistory history) {
        super(history.document().store());
        this.history = history;
        document = history.document();
        index = new MarkIndex(history);
        catchUp();
        index.changes();
    }

    /**
     * Calls a check before each edit from now on.
     *
     * @param check throws an exception to reject the edit
     */
    public void checkEdits(Runnable check) {
        store.checkEdits(check);
    }

    /**
     * Returns this text with the interface that editors use, always the same object. From now on, do not edit or merge
     * the {@link TextDocument} directly. During {@link CollaborativeText#holdRemote}, {@link #merge} returns an empty
     * change and takes effect when the hold ends, which throws an {@link IllegalStateException} if that fails.
     */
    public CollaborativeText collaborative() {
        if (collaborative == null) {
            collaborative = new CollaborativeRichText(this);
        }
        return collaborative;
    }

    @Override
    protected TextHost host() {
        return host;
    }

    /** Returns the history of the text, for authorship and stable positions. */
    public TextHistory history() {
        return history;
    }

    /**
     * Returns whether there are no marks, as in most texts. Edits then change only the text and need no history.
     * Callers that do not need a {@link RichChange} may edit the {@link TextDocument} directly.
     */
    public boolean isPlain() {
        document.graph();
        return document.chars().marks.isEmpty();
    }

    private void catchUp() {
        int end = document.graph().size();
        if (processed == end) {
            return;
        }
        if (isPlain()) {
            processed = end;
            return;
        }
        history.units();
        OperationLog log = document.log();
        for (int run = log.find(processed); run < log.runs(); run++) {
            if (log.kind(run) == OperationHead.MARK) {
                for (int event = Math.max(processed, log.lv(run)); event < log.lv(run) + log.length(run); event++) {
                    index.add(event, document.mark(event), replaced.containsKey(event));
                }
            }
        }
        processed = end;
    }

    /**
     * Inserts text. It gets the properties of the marks that surround it or expand over it.
     *
     * @return how the text changed
     * @throws IllegalArgumentException as {@link TextDocument#insert}
     */
    public RichChange insert(int position, String text) {
        catchUp();
        if (isPlain()) {
            document.insert(position, text);
            return text.isEmpty() ? RichChange.NONE
                    : plain(position, new RichChange.Edit.Insert(text, JsonObject.EMPTY));
        }
        Map<String, Correction> corrections = new TreeMap<>();
        if (!text.isEmpty()) {
            document.requireBoundary(position);
            if (position != typedTo || processed != typedEvents) {
                findCorrections(position, corrections);
            }
        }
        int event = document.graph().size();
        document.insert(position, text);
        for (Map.Entry<String, Correction> each : corrections.entrySet()) {
            Correction correction = each.getValue();
            add(new TextMark(new TextCursor(document.graph().id(event), Affinity.AFTER), correction.end(),
                    each.getKey(),
                    correction.value()));
        }
        if (!text.isEmpty()) {
            typedTo = position + text.length();
            typedEvents = document.graph().size();
        }
        TextChange.Builder change = new TextChange.Builder();
        change.retain(position);
        change.insert(text.toCharArray(), 0, text.length());
        return observed(settle(change.build()), true);
    }

    private record Correction(TextCursor end, JsonValue value) {}

    private void findCorrections(int position, Map<String, Correction> corrections) {
        int at = position == 0 ? index.find(-1, Affinity.BEFORE)
                : index.find(history.units().unitAt(position - 1), Affinity.BEFORE);
        int last = position == document.length() ? index.size() - 1
                : index.find(history.units().unitAt(position), Affinity.AFTER);
        MarkIndex.Boundary natural = index.boundary(at);
        for (int i = at + 1; i <= last; i++) {
            MarkIndex.Boundary boundary = index.boundary(i);
            if (boundary.place.affinity() != Affinity.BEFORE || isRestored(boundary.unit)) {
                continue;
            }
            Map<String, Integer> before = index.boundary(i - 1).latest;
            boundary.latest.forEach((name, event) -> {
                if (!event.equals(before.get(name))) {
                    corrections.put(name, new Correction(boundary.place, index.value(event)));
                }
            });
            before.forEach((name, event) -> {
                if (!boundary.latest.containsKey(name)) {
                    corrections.put(name, new Correction(boundary.place, JsonNull.NULL));
                }
            });
        }
        for (String name : List.copyOf(corrections.keySet())) {
            Correction correction = corrections.get(name);
            if (correction != null && correction.value().equals(index.value(natural.latest.get(name)))) {
                corrections.remove(name);
            }
        }
    }

    /* Whether a copy stands for a deleted unit. The edges of marks are then at the copy. */
    private boolean isRestored(int unit) {
        int copy = restored == null ? unit : restored.latest(unit);
        return copy != unit && history.units().isVisible(copy);
    }

    /**
     * Deletes text.
     *
     * @return how the text changed
     * @throws IllegalArgumentException as {@link TextDocument#delete}
     */
    public RichChange delete(int position, int length) {
        catchUp();
        document.delete(position, length);
        if (isPlain()) {
            return length == 0 ? RichChange.NONE : plain(position, new RichChange.Edit.Delete(length));
        }
        TextChange.Builder change = new TextChange.Builder();
        if (length > 0) {
            change.retain(position);
            change.delete(length);
        }
        return observed(settle(change.build()), true);
    }

    /* The change of an edit in a text without marks, which cannot affect any properties. */
    private RichChange plain(int position, RichChange.Edit edit) {
        return observed(new RichChange(position == 0 ? List.of(edit)
                : List.of(new RichChange.Edit.Retain(position, JsonObject.EMPTY), edit)), true);
    }

    private RichChange observed(RichChange change, boolean local) {
        observer.accept(change, local);
        return change;
    }

    /**
     * Sets a property of a range.
     *
     * @param value the value, or JSON null to remove the property
     * @param expand whether text inserted at the edges gets the property
     * @return how the text changed
     * @throws IllegalArgumentException if the range is empty or outside the text, the name is empty, or the value is
     *                                  nested too deep
     */
    public RichChange mark(int from, int to, String name, JsonValue value, Expand expand) {
        document.requireRange(from, to);
        document.requireBoundary(from);
        document.requireBoundary(to);
        if (from == to) {
            throw new IllegalArgumentException("cannot mark the empty range at " + from);
        }
        catchUp();
        boolean typing = processed == typedEvents;
        add(new TextMark(history.cursor(from, expand.before ? Affinity.BEFORE : Affinity.AFTER),
                history.cursor(to, expand.after ? Affinity.AFTER : Affinity.BEFORE), name, value));
        // The mark covers all deleted units between two visible ones or none, so it needs no new corrections.
        typedEvents = typing ? processed : -1;
        return observed(settle(TextChange.NONE), true);
    }

    /** Removes a property of a range: {@link #mark} with JSON null. */
    public RichChange unmark(int from, int to, String name, Expand expand) {
        return mark(from, to, name, JsonNull.NULL, expand);
    }

    private void add(TextMark mark) {
        if (restored != null) {
            replaced.put(document.graph().size(),
                    new ArrayList<>(List.of(new MarkIndex.Range(mark.start(), mark.end()))));
        }
        document.mark(mark);
        catchUp();
    }

    /** Returns the copies that all undo managers of this text share, and starts to record replaced marks. */
    Copies copies() {
        if (restored == null) {
            restored = new Copies();
        }
        return restored;
    }

    /** Discards the marks that were replaced by events before this one. */
    void forgetReplaced(int event) {
        IntKeys.remove(replaced, 0, event);
        index.forgetRestored(event);
    }

    /* Whether the mark can still be reverted. */
    private boolean canRevert(@Nullable Integer mark) {
        return mark != null && replaced.containsKey(mark);
    }

    /** Restores the properties that one of this replica's marks replaced, except where they have changed since. */
    void revert(int event) {
        catchUp();
        List<MarkIndex.Range> ranges = replaced.remove(event);
        if (ranges == null || ofRollbacks.has(event)) {
            return;
        }
        String name = document.mark(event).name();
        for (MarkIndex.Replaced part : index.where(event, name, ranges)) {
            int before = part.event();
            if (before >= 0) {
                index.restore(document.graph().size(), before);
            }
            add(new TextMark(part.start(), part.end(), name, before < 0 ? JsonNull.NULL : index.value(before)));
        }
    }

    /**
     * Gives copies of units the properties of the originals, both now and when a mark of this replica is reverted
     * later. The same holds for the position after each unit, so that marks expand as before.
     *
     * @param originals in the order of the text
     * @param firstCopy the copy of the first unit, which the others follow
     */
    void copyMarks(List<UnitHistory.Piece> originals, int firstCopy) {
        if (isPlain()) {
            return;
        }
        catchUp();
        IntList units = new IntList();
        for (UnitHistory.Piece piece : originals) {
            for (int i = 0; i < piece.count(); i++) {
                units.add(piece.unit() + i);
            }
        }
        // Step 2 * i is unit i, and the next step is the position after it.
        int step = 0;
        while (step < 2 * units.size()) {
            int copy = firstCopy + step / 2;
            int wanted = index.find(units.get(step / 2), affinity(step));
            int natural = index.find(copy, affinity(step));
            int end = 2 * (step / 2 + neighbours(copy, wanted, units, step / 2));
            // The section of the originals may end among these neighbours.
            for (int low = step + 1; low < end;) {
                int middle = (low + end) >>> 1;
                if (index.isAfter(wanted, units.get(middle / 2), affinity(middle))) {
                    end = middle;
                } else {
                    low = middle + 1;
                }
            }
            int last = firstCopy + (end - 1) / 2;
            copyMarks(index.boundary(wanted), index.boundary(natural), new MarkIndex.Range(cursor(copy, affinity(step)),
                    cursor(end % 2 == 1 ? last : history.units().after(last), affinity(end))));
            step = end;
        }
    }

    /* Counts the copies from one on that are neighbours. May stop once their originals have left a section. */
    private int neighbours(int copy, int section, IntList originals, int at) {
        UnitHistory units = history.units();
        int count = units.alike(copy);
        while (at + count < originals.size() && units.after(copy + count - 1) == copy + count
                && !index.isAfter(section, originals.get(at + count), Affinity.AFTER)) {
            count += units.alike(copy + count);
        }
        return Math.min(count, originals.size() - at);
    }

    /* The side of its unit at which a step of copyMarks begins. */
    private static Affinity affinity(int step) {
        return step % 2 == 0 ? Affinity.AFTER : Affinity.BEFORE;
    }

    private TextCursor cursor(int unit, Affinity affinity) {
        return new TextCursor(unit < 0 ? null : document.graph().id(unit), affinity);
    }

    private void copyMarks(MarkIndex.Boundary wanted, MarkIndex.Boundary natural, MarkIndex.Range copies) {
        index.copy(wanted, natural, copies, replaced);
        TreeSet<String> names = new TreeSet<>(wanted.latest.keySet());
        names.addAll(natural.latest.keySet());
        for (String name : names) {
            Integer mark = wanted.latest.get(name);
            Integer other = natural.latest.get(name);
            JsonValue value = index.value(mark);
            if (!value.equals(index.value(other))
                    || !index.isSame(mark, other) && (canRevert(mark) || canRevert(other))) {
                if (mark != null) {
                    index.restore(document.graph().size(), mark);
                }
                add(new TextMark(copies.start(), copies.end(), name, value));
            }
        }
    }

    @Override
    public DocumentKind kind() {
        return document.kind();
    }

    @Override
    public List<EventRun> eventsSince(Map<String, Integer> vector, int limit) {
        return document.eventsSince(vector, limit);
    }

    @Override
    public List<EventRun> eventsFrom(int localVersion) {
        return document.eventsFrom(localVersion);
    }

    @Override
    public byte[] encode(boolean withText) {
        return document.encode(withText);
    }

    @Override
    public Batch read(List<EventRun> runs) throws ProtocolException {
        return document.read(runs);
    }

    /** Merges events of other replicas, like {@link TextDocument#merge(byte[])}. */
    public RichMergeResult merge(byte[] bytes) throws ProtocolException {
        return merge(read(bytes));
    }

    @Override
    public RichMergeResult merge(Batch batch) throws ProtocolException {
        if (host.isHeld()) {
            host.merge(() -> mergeHeld(batch));
            return new RichMergeResult(RichChange.NONE, List.of());
        }
        catchUp();
        MergeResult result = document.merge(batch);
        return new RichMergeResult(observed(settle(result.change()), false), result.refused());
    }

    private void mergeHeld(Batch batch) {
        try {
            var _ = merge(batch);
            host.edited.run();
        } catch (ProtocolException e) {
            throw new IllegalStateException("events that were held cannot be merged: " + e.getMessage(), e);
        }
    }

    /** Reverts events of this replica that need not be the last ones. */
    void revert(TextUndoManager manager, UndoManager.Step step) {
        catchUp();
        observed(settle(manager.revert(step)), true);
    }

    /**
     * Undoes a step with a manager created for this text, see {@link TextUndoManager#undo}.
     *
     * @return how the text changed
     */
    public RichChange undo(TextUndoManager manager) {
        catchUp();
        return observed(settle(manager.undo()), true);
    }

    /**
     * Redoes a step with a manager created for this text, see {@link TextUndoManager#redo}.
     *
     * @return how the text changed
     */
    public RichChange redo(TextUndoManager manager) {
        catchUp();
        return observed(settle(manager.redo()), true);
    }

    /** Reverts edits with a manager created for this text, see {@link TextUndoManager#rollBack}. */
    public RichChange rollBack(TextUndoManager manager, int savepoint) {
        catchUp();
        int first = document.graph().size();
        TextChange change = manager.rollBack(savepoint);
        for (Integer mark = replaced.ceilingKey(first); mark != null; mark = replaced.ceilingKey(mark + 1)) {
            ofRollbacks.add(mark);
        }
        return observed(settle(change), true);
    }

    /** Returns the text without marks. */
    public String text() {
        return document.text();
    }

    /** Returns the length of the text in UTF-16 units. */
    public int length() {
        return document.length();
    }

    /** Returns the whole text as insertions with their properties. */
    public RichChange contents() {
        return new RichChange(contents(0, document.length()));
    }

    /**
     * Returns a part of the text as insertions with their properties.
     *
     * @throws IllegalArgumentException if the range is outside the text
     */
    public List<RichChange.Edit> contents(int from, int to) {
        document.requireRange(from, to);
        catchUp();
        List<RichChange.Edit> contents = new ArrayList<>();
        if (from == to) {
            return contents;
        }
        if (isPlain()) {
            contents.add(new RichChange.Edit.Insert(document.text(from, to), JsonObject.EMPTY));
            return contents;
        }
        int at = index.find(history.units().unitAt(from), Affinity.AFTER);
        // The start and the properties of the text that is not in the list yet.
        int start = from;
        JsonObject attributes = index.attributes(index.boundary(at));
        for (int position = from; position < to; at++) {
            int end = Math.min(to, index.end(at));
            if (end > position) {
                JsonObject next = index.attributes(index.boundary(at));
                if (!next.equals(attributes)) {
                    contents.add(new RichChange.Edit.Insert(document.text(start, position), attributes));
                    start = position;
                    attributes = next;
                }
                position = end;
            }
        }
        contents.add(new RichChange.Edit.Insert(document.text(start, to), attributes));
        return contents;
    }

    /* Combines a change of the text with the changes of properties since the last call. */
    private RichChange settle(TextChange change) {
        catchUp();
        List<MarkIndex.Changed> changed = index.changes();
        List<RichChange.Edit> edits = new ArrayList<>();
        int position = 0;
        int next = 0;
        for (TextChange.Edit edit : change.edits()) {
            switch (edit) {
                case TextChange.Edit.Retain retain -> {
                    next = retain(position, position + retain.length(), changed, next, edits);
                    position += retain.length();
                }
                case TextChange.Edit.Insert insert -> {
                    int end = position + insert.text().length();
                    if (isPlain()) {
                        edits.add(new RichChange.Edit.Insert(insert.text(), JsonObject.EMPTY));
                    } else {
                        edits.addAll(contents(position, end));
                    }
                    position = end;
                }
                case TextChange.Edit.Delete delete -> edits.add(new RichChange.Edit.Delete(delete.length()));
            }
        }
        retain(position, document.length(), changed, next, edits);
        while (!edits.isEmpty() && edits.get(edits.size() - 1) instanceof RichChange.Edit.Retain last
                && last.attributes().size() == 0) {
            edits.remove(edits.size() - 1);
        }
        return new RichChange(edits);
    }

    /*
     * Adds edits that keep a range, with the changed properties in it. Returns the index of the first change that may
     * extend beyond the range.
     */
    private static int retain(int from, int to, List<MarkIndex.Changed> changed, int first,
            List<RichChange.Edit> edits) {
        int position = from;
        int at = first;
        while (at < changed.size() && changed.get(at).from() < to) {
            MarkIndex.Changed range = changed.get(at);
            int start = Math.max(position, range.from());
            int end = Math.min(to, range.to());
            if (start < end) {
                addRetain(start - position, JsonObject.EMPTY, edits);
                addRetain(end - start, range.attributes(), edits);
                position = end;
            }
            if (range.to() > to) {
                break;
            }
            at++;
        }
        addRetain(to - position, JsonObject.EMPTY, edits);
        return at;
    }

    private static void addRetain(int length, JsonObject attributes, List<RichChange.Edit> into) {
        if (length <= 0) {
            return;
        }
        if (!into.isEmpty() && into.get(into.size() - 1) instanceof RichChange.Edit.Retain last
                && last.attributes().equals(attributes)) {
            into.set(into.size() - 1, new RichChange.Edit.Retain(last.length() + length, attributes));
        } else {
            into.add(new RichChange.Edit.Retain(length, attributes));
        }
    }
}
