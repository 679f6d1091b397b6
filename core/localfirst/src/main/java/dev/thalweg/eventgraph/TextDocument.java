package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.eventgraph.internal.Surrogates;
import dev.thalweg.eventgraph.internal.TextJson;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A local-first text: each replica can be edited without a server and exchanges events with the others. Replicas that
 * have received the same events have the same text, whatever the order in which the events arrived.
 *
 * <p>Positions and lengths count UTF-16 units, like those of {@link String}. An edit cannot split a surrogate pair.
 *
 * <p><b>Every replica needs an agent of its own.</b> No two replicas may use the same one concurrently, and a replica
 * must not restart from a copy that lacks events it has already sent. Otherwise different events get the same ids.
 * Replicas that receive both histories of an agent reject the second.
 *
 * <p>Not thread-safe.
 */
/*
 * Events and positions count UTF-16 code units, as Java and JavaScript do. Counting code points would require a
 * conversion of every position, at a cost that grows with the text. A surrogate pair is two events of one run, and
 * remote operations that would split one are rejected.
 *
 * The data that Walker needs for a merge is temporary. Between merges, a document has only its text and its events, so
 * it loads as fast as its file can be read, and costs little memory.
 */
public final class TextDocument extends AbstractEventDocument<TextChange> {
    /** The default limit for pending events, in units of text. */
    public static final int DEFAULT_WAITING = 1 << 22;

    private final Chars chars;
    private final Rope rope;
    private final Walker walker;
    /* Whether a surrogate was ever inserted, or the events are unread. Otherwise positions need no check for pairs. */
    private boolean surrogates;
    /* Created for requests that end inside a long deletion. */
    private @Nullable TextHistory history;

    /**
     * Creates an empty text.
     *
     * @param agent the id of this replica, which no other replica may use
     */
    public TextDocument(String agent) {
        this(agent, DEFAULT_WAITING);
    }

    /**
     * Creates an empty text.
     *
     * @param agent the id of this replica, which no other replica may use
     * @param maxWaiting the limit for events pending because dependencies are missing: the number of units that they
     *                   insert, with about one unit for each run and operation
     */
    public TextDocument(String agent, int maxWaiting) {
        this(agent, maxWaiting, new Rope(), 32, 16);
    }

    /** Creates an empty text with other node sizes. For tests. */
    TextDocument(String agent, int maxWaiting, Rope rope, int leafCapacity, int fan) {
        this(agent, maxWaiting, new Chars(64), rope, leafCapacity, fan);
    }

    private TextDocument(String agent, int maxWaiting, Chars chars, Rope rope, int leafCapacity, int fan) {
        super(new EventStore(agent, maxWaiting, chars));
        this.chars = chars;
        this.rope = rope;
        walker = new Walker(store.graph(), store.log(), leafCapacity, fan);
    }

    @Override
    public DocumentKind kind() {
        return DocumentKind.TEXT;
    }

    /** Returns the text. */
    public String text() {
        return rope.text(0, rope.length());
    }

    /**
     * Returns the text from {@code from} to before {@code to}.
     *
     * @throws IllegalArgumentException if the range is outside the text
     */
    public String text(int from, int to) {
        requireRange(from, to);
        return rope.text(from, to);
    }

    /**
     * Returns what the {@linkplain #waiting pending} events insert, in the order in which each author typed it. This is
     * all that can be recovered from them if the events that they depend on are lost.
     */
    public String waitingText() {
        StringBuilder text = new StringBuilder();
        for (Batch run : store.waitingRuns()) {
            // With an array as the argument, browser programs could not use native strings as builders.
            text.append(new String(((Chars) run.inserted).chars(), 0, run.inserted.length()));
        }
        return text.toString();
    }

    /** Returns the unit at a position before the end. */
    char unitAt(int position) {
        return rope.charAt(position);
    }

    void requireRange(int from, int to) {
        if (from < 0 || to < from || to > rope.length()) {
            throw new IllegalArgumentException(
                    "range " + from + " to " + to + " is outside the text of length " + rope.length());
        }
    }

    /** Returns the length in UTF-16 units. */
    public int length() {
        return rope.length();
    }

    OperationLog log() {
        return store.log();
    }

    Chars chars() {
        return chars;
    }

    /**
     * Inserts text.
     *
     * @throws IllegalArgumentException if the position is outside the text or inside a surrogate pair, or if the
     *                                  inserted text has an unpaired surrogate
     */
    public void insert(int position, String inserted) {
        requireBoundary(position);
        if (inserted.isEmpty()) {
            return;
        }
        Surrogates.requirePaired(inserted);
        int event = store.append(inserted.length());
        surrogates |= chars.append(inserted);
        insertLast(event, position, inserted.length());
    }

    /** Inserts copies of units of this document at a valid position. */
    void insertUnchecked(int position, Chars copies, int from, int count) {
        int event = store.append(count);
        chars.append(copies, from, count);
        insertLast(event, position, count);
    }

    /* Inserts the units that were added to `chars` last. */
    private void insertLast(int event, int position, int count) {
        store.log().insert(event, position, count);
        rope.insert(position, chars.chars(), chars.length() - count, count);
    }

    /**
     * Deletes text.
     *
     * @throws IllegalArgumentException if the range is outside the text or would split a surrogate pair
     */
    public void delete(int position, int length) {
        requireBoundary(position);
        if (length < 0 || length > rope.length() - position) {
            throw new IllegalArgumentException(
                    "cannot delete " + length + " units at " + position + " from a text of length "
                            + rope.length());
        }
        requireBoundary(position + length);
        if (length == 0) {
            return;
        }
        deleteUnchecked(position, length);
    }

    /** Deletes a valid range. */
    void deleteUnchecked(int position, int length) {
        int event = store.append(length);
        store.log().delete(event, position, length, true);
        rope.delete(position, length);
    }

    void requireBoundary(int position) {
        if (position < 0 || position > rope.length()) {
            throw new IllegalArgumentException(
                    "position " + position + " is outside the text of length " + rope.length());
        }
        if (surrogates && position > 0 && position < rope.length()
                && Character.isLowSurrogate(rope.charAt(position))
                && Character.isHighSurrogate(rope.charAt(position - 1))) {
            throw new IllegalArgumentException("position " + position + " is inside a surrogate pair");
        }
    }

    /**
     * Merges events of other replicas. Tolerates reordering and duplicates: known events are ignored, and events with
     * missing dependencies stay pending until these arrive.
     *
     * @return how the text changed
     * @throws ProtocolException if an agent has two histories, a position is outside its author's text, or too many
     *                           events would be pending; the document is unchanged then
     */
    public MergeResult merge(List<TextRun> runs) throws ProtocolException {
        return merge(Batch.of(runs));
    }

    @Override
    public Batch read(List<EventRun> runs) throws ProtocolException {
        return Batch.of(TextJson.readRuns(runs));
    }

    @Override
    public MergeResult merge(Batch batch) throws ProtocolException {
        Splices done = new Splices(false);
        List<ProtocolException> refused = store.merge(batch, (version, firstNew) -> apply(version, firstNew, done));
        return new MergeResult(TextChange.of(done, this), refused);
    }

    private void apply(int[] version, int firstNew, Splices done) throws ProtocolException {
        checkMarks(firstNew);
        if (firstNew == store.graph().size()) {
            return;
        }
        Splices splices = Splices.of(store.log().runs() - store.log().find(firstNew));
        walker.merge(version, firstNew, rope.length(), splices);
        surrogates |= chars.haveSurrogates();
        for (int i = 0; i < splices.size(); i++) {
            int position = splices.position(i);
            int length = splices.length(i);
            int content = splices.content(i);
            if (content < 0) {
                rope.delete(position, length);
                done.delete(position, length);
            } else {
                rope.insert(position, chars.chars(), content, length);
                done.insert(position, content, length);
            }
        }
    }

    /* Checks that the authors of marks had the units to which these are anchored. */
    private void checkMarks(int firstNew) throws ProtocolException {
        if (chars.marks.isEmpty()) {
            return;
        }
        OperationLog log = store.log();
        int size = store.graph().size();
        for (int run = log.find(firstNew); run < log.runs(); run++) {
            if (log.kind(run) == OperationHead.MARK) {
                for (int event = Math.max(firstNew, log.lv(run)); event < Math.min(size,
                        log.lv(run) + log.length(run)); event++) {
                    requireSeen(event, mark(event).start());
                    requireSeen(event, mark(event).end());
                }
            }
        }
    }

    private void requireSeen(int event, TextCursor place) throws ProtocolException {
        EventId unit = place.unit();
        if (unit == null) {
            return;
        }
        EventGraph graph = store.graph();
        int found = graph.find(unit);
        if (found < 0 || store.log().kind(store.log().find(found)) != OperationHead.INSERT
                || !graph.contains(graph.parents(event), found)) {
            EventId id = graph.id(event);
            throw new ProtocolException("event " + id.sequence() + " of " + id.agent() + " marks text at unit "
                    + unit.sequence() + " of " + unit.agent() + ", which its author cannot have seen");
        }
    }

    /** Returns the mark that an event added. */
    TextMark mark(int event) {
        OperationLog log = store.log();
        int run = log.find(event);
        return chars.marks.get(log.position(run) + event - log.lv(run));
    }

    /** Adds a mark whose anchors exist. */
    void mark(TextMark mark) {
        int event = store.append(1);
        chars.marks.add(mark);
        store.log().mark(event, 1);
    }

    /**
     * Returns the text at a version. Replays the history from the start; {@link TextHistory} is faster for several
     * similar versions.
     *
     * @throws IllegalArgumentException if the version has unknown events
     */
    public String textAt(List<EventId> version) {
        Splices splices = new Splices(false);
        try {
            walker.checkout(store.graph().versionOf(version), splices);
        } catch (ProtocolException e) {
            throw new IllegalStateException("the document has invalid events", e);
        }
        Rope result = new Rope();
        for (int i = 0; i < splices.size(); i++) {
            if (splices.content(i) < 0) {
                result.delete(splices.position(i), splices.length(i));
            } else {
                result.insert(splices.position(i), chars.chars(), splices.content(i), splices.length(i));
            }
        }
        return result.text(0, result.length());
    }

    /**
     * Creates a branch: an independent document that starts from a version of this one. Merge the edits of either into
     * the other with {@link #merge(TextDocument)}.
     *
     * @param agent the id of the new replica, which no other replica may use
     * @param version the {@link #version()} to start from
     * @throws IllegalArgumentException if the agent is this document's or the version has unknown events
     */
    public TextDocument fork(String agent, List<EventId> version) {
        store.requireOther(agent);
        try {
            return load(agent, encodeAt(version));
        } catch (ProtocolException e) {
            throw new IllegalStateException("encoded events cannot be decoded", e);
        }
    }

    /** Merges the events that another document, such as a branch, has and this one lacks. */
    public MergeResult merge(TextDocument other) throws ProtocolException {
        return merge(other.encodeSince(versionVector()));
    }

    /** Returns all events. */
    public List<TextRun> runs() {
        return runsSince(Map.of());
    }

    /** Returns the events that a replica with the given version vector lacks. */
    public List<TextRun> runsSince(Map<String, Integer> vector) {
        List<TextRun> runs = new ArrayList<>();
        store.since(vector, (from, to) -> runs.add(run(from, to)));
        return runs;
    }

    @Override
    public List<EventRun> eventsSince(Map<String, Integer> vector, int limit) {
        List<EventRun> runs = new ArrayList<>();
        store.since(vector, limit, this::endBetweenPairs,
                (from, to) -> runs.add(TextJson.event(run(from, to), store.graph().time(from))));
        return runs;
    }

    /*
     * Returns where a range of events may end so that its receiver does not get half of a surrogate pair. The log does
     * not have the text that a deletion removed, so the range ends before a deletion if possible. Only a deletion
     * longer than the requested range is looked up in the history.
     */
    private int endBetweenPairs(int from, int to) {
        OperationLog log = store.log();
        int run = log.find(to);
        int first = log.lv(run);
        if (!chars.haveSurrogates() || first == to || log.kind(run) == OperationHead.MARK) {
            return to;
        }
        if (log.kind(run) == OperationHead.INSERT) {
            return log.isWithin(to) ? to - 1 : to;
        }
        if (first > from) {
            return first;
        }
        if (history == null) {
            history = new TextHistory(this);
        }
        return history.splitsPair(to) ? to - 1 : to;
    }

    @Override
    public List<EventRun> eventsFrom(int localVersion) {
        List<EventRun> runs = new ArrayList<>();
        store.from(localVersion, (from, to) -> runs.add(TextJson.event(run(from, to), store.graph().time(from))));
        return runs;
    }

    /**
     * Encodes all events, including pending ones.
     *
     * @param withText whether to include the text, so that {@link #load} need not replay the events
     */
    @Override
    public byte[] encode(boolean withText) {
        if (!withText) {
            return store.encode(null);
        }
        ByteSink state = new ByteSink(rope.length() / 2 + 16);
        CompressedBlock.writeFastText(state, text());
        return store.encode(state);
    }

    /**
     * Encodes the events of a version.
     *
     * @throws IllegalArgumentException if the version has unknown events
     */
    public byte[] encodeAt(List<EventId> version) {
        return store.encodeAt(version);
    }

    /** Merges the result of {@link #encode}, {@link #encodeSince} or {@link #encodeFrom}, like {@link #merge(List)}. */
    public MergeResult merge(byte[] bytes) throws ProtocolException {
        return merge(read(bytes));
    }

    /**
     * Loads a document from a file of this replica. If the file has the text, {@code load} trusts it and verifies only
     * the checksums of the events, which are read when they are first needed. Use {@link #merge(byte[])} for files from
     * others.
     *
     * @throws ProtocolException if the file is damaged or lacks dependencies of its events. If only the events behind
     *                           an intact checksum are invalid, the first call that needs them throws an
     *                           {@link IllegalStateException}.
     */
    public static TextDocument load(String agent, byte[] bytes) throws ProtocolException {
        TextDocument document = new TextDocument(agent);
        EventFormat.Contents contents = document.store.read(bytes);
        ByteSource state = contents.state();
        if (state == null) {
            Splices done = new Splices(true);
            document.store.load(contents,
                    (version, firstNew) -> document.apply(version, firstNew, done));
        } else {
            String text = CompressedBlock.readString(state);
            state.requireEnd("the text");
            document.store.loadLater(contents,
                    (version, firstNew) -> document.surrogates = document.chars.haveSurrogates());
            document.rope.load(text);
            document.surrogates = true;
        }
        return document;
    }

    private TextRun run(int from, int to) {
        OperationLog log = store.log();
        List<TextOperation> operations = new ArrayList<>();
        int run = log.find(from);
        int event = from;
        while (event < to) {
            int start = log.lv(run);
            int end = Math.min(to, start + log.length(run));
            addOperations(log, run, event - start, end - start, operations);
            event = end;
            run++;
        }
        return new TextRun(store.graph().id(from), store.parents(from), operations);
    }

    private void addOperations(OperationLog log, int run, int from, int to, List<TextOperation> operations) {
        switch (log.kind(run)) {
            case OperationHead.INSERT -> operations.add(new TextOperation.Insert(log.position(run, from, to),
                    new String(chars.chars(), log.content(run) + from, to - from)));
            case OperationHead.MARK -> {
                int first = log.position(run, from, to);
                for (int i = 0; i < to - from; i++) {
                    operations.add(new TextOperation.Mark(chars.marks.get(first + i)));
                }
            }
            case OperationHead.DELETE -> operations.add(new TextOperation.Delete(log.position(run), to - from));
            default -> {
                for (int i = from; i < to; i++) {
                    operations.add(new TextOperation.Delete(log.position(run, i, i + 1), 1));
                }
            }
        }
    }

    /** Checks internal consistency. For tests. */
    void check() {
        rope.check();
        walker.check();
    }
}
