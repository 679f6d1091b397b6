package dev.thalweg.jvm.comments;

import dev.thalweg.container.internal.format.StoredComments;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.Side;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.Quotation.Range;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
import dev.thalweg.jvm.comments.internal.ImportedThread;
import dev.thalweg.jvm.comments.internal.ThreadContent;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.Declarations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The threads of comments on all texts and {@linkplain Target targets} of a service document. They are one part of its
 * type:
 *
 * <pre>{@code
 * record Page(SharedString body, Comments comments) {
 *     static final DocumentType<Page> TYPE = DocumentType.of(parts -> new Page(
 *             parts.object("body", SharedString.TYPE), Comments.in(parts, "comments")));
 * }
 * }</pre>
 *
 * <p>Call its methods inside {@code read} or {@code edit} of the document. Their results are immutable and can be used
 * anywhere. The time of those that list threads grows with the number of comments.
 *
 * <p>A comment can mention up to 50 users. Of those that a method gets, the ones count whose {@code @name} is in the
 * body. {@link ReviewEvents} reports them.
 *
 * <p>Edits throw an {@link IllegalArgumentException} and change nothing if a thread or comment does not exist, or if a
 * body is blank or has more than 10,000 characters. They throw an {@link IllegalStateException} if the document is
 * read-only. Only the {@link #rule} checks authors.
 */
public final class Comments extends CommentsAccess.CommentsOwner {
    static final Comparator<CommentThread> TEXT_ORDER = Comparator
            .comparing((CommentThread thread) -> thread.text().path()).thenComparing(CommentThread::orphaned)
            .thenComparingInt(CommentThread::from).thenComparing(thread -> thread.comments().getFirst().created())
            .thenComparing(CommentThread::id);

    /**
     * A value that a thread proposes for its {@linkplain CommentThread#target target}. Both values have the stored form,
     * and JSON's null stands for none.
     *
     * @param from what the field had then
     */
    public record Proposal(JsonValue from, JsonValue to) {}

    private final SharedMap map;
    private final DocumentObjects objects;
    private final String label;
    private final Rows rows;

    private Comments(SharedMap map, DocumentObjects objects, String part) {
        this.map = map;
        this.objects = objects;
        label = "part:" + part;
        rows = new Rows(objects);
    }

    /**
     * Declares the comments as a part of a document. In JavaScript, that part is a {@code SharedMap}.
     *
     * @param part its key; pages use {@code comments} by default
     */
    public static Comments in(DocumentType.Parts parts, String part) {
        Declarations.get().declareComments(parts, part);
        return new Comments(parts.object(part, SharedMap.TYPE), parts.objects(), part);
    }

    /**
     * Returns the rule that users write only under the id and name in their token, and neither edit nor delete the
     * comments of others. They can resolve and reopen every thread, and restore its anchor. The rule ignores other parts.
     *
     * <p>An embedded service applies this rule by itself to internal documents, and wherever the type of another rule or
     * of a link has comments. Its moderators are then those with the scope {@code doc:manage}, such as the backend. A
     * result of this method replaces that for its part and its documents.
     *
     * <p>The rule has these corner cases:
     *
     * <ul>
     * <li>It sees an edit when that arrives. If Ada deletes a thread offline while Bob replies, her deletion is
     *     rejected, and the thread stays whole.
     * <li>A user may move the anchor of others in an edit that also changes that text, but may not remove it. Without
     *     an edit of the text, a user may put the anchor back on its quotation, extend it, or place it if its words are
     *     gone.
     * <li>An undo is rejected if it would bring back a resolution under the name of another user.
     * <li>A restore keeps the comments, so every writer may make one. If the restore names their part, it counts as an
     *     edit of each comment that differs.
     * <li>A reply must have the text and the quotation of its thread. Times are not compared with the service's clock.
     * <li>A thread that was stored with values above the limits can still be answered, edited, resolved and deleted:
     *     such a value is accepted if the edited comment had it before, or if a reply copies it from a comment that the
     *     same edit does not write. An undo that would bring back such a deleted thread is rejected.
     * </ul>
     *
     * @param documents selects documents by their ids
     */
    public static EditRule<Comments> rule(String part, Predicate<String> documents) {
        return rule(part, documents, edit -> false);
    }

    /**
     * Returns the same rule with exceptions.
     *
     * @param moderators selects the edits that are accepted anyway, usually by their user. Only these can delete the
     *                   comments of others, or create and copy a document that has some
     */
    public static EditRule<Comments> rule(String part, Predicate<String> documents, Predicate<Edit<?>> moderators) {
        Objects.requireNonNull(moderators, "moderators");
        var type = DocumentType.of(parts -> in(parts, part)).release(Rules.EVERY_RELEASE);
        return EditRule.of(type, documents, edit -> {
            Reason reason = new AuthorCheck(edit, part).reason();
            if (reason != null && !moderators.test(edit)) {
                Rules.reject(edit, reason);
            }
        });
    }

    /** Returns all threads, grouped by text or target, also those of texts that the document no longer refers to. */
    public List<CommentThread> threads() {
        return threads(handle -> true);
    }

    /** Returns the threads of a text in the order of their words, followed by those whose words are gone. */
    public List<CommentThread> threads(SharedString text) {
        return threads(objects.handle(text)::equals);
    }

    /** Returns the threads of a target and of its fields, the oldest first. Those of the rows in it are not included. */
    public List<CommentThread> threads(Target target) {
        return threads(handle -> target.includes(Target.read(handle))).stream()
                .sorted(Comparator.comparing((CommentThread thread) -> thread.comments().getFirst().created())
                        .thenComparing(CommentThread::id))
                .toList();
    }

    /** Returns a thread, unless it has been deleted. */
    public Optional<CommentThread> thread(String id) {
        return Optional.of(ofThread(id)).filter(comments -> !comments.isEmpty())
                .map(comments -> read(comments, new Searches()));
    }

    @Override
    protected ThreadContent content(String threadId) {
        List<StoredComment> comments = ofThread(threadId);
        Handle text = comments.isEmpty() ? null : comments.getFirst().quotation().text();
        Target target = text == null ? null : Target.read(text);
        return new ThreadContent(
                comments.stream().map(each -> new ThreadContent.Written(each.comment(), each.mentions())).toList(),
                resolution(threadId), text, target == null ? null : target.node());
    }

    /** Returns the users whom a comment mentions; none if it has been deleted. */
    public List<Author> mentions(String threadId, String commentId) {
        StoredComment comment = stored(threadId + "/" + commentId);
        return comment == null ? List.of() : comment.mentions();
    }

    /**
     * Starts a thread on a field, a row or the whole document.
     *
     * @param quote a label of at most 1,000 characters, which is still shown when the row is gone
     * @return the id of the thread
     * @throws IllegalArgumentException if the document lacks the part or the row, or if the label is too long
     */
    public String add(Target target, String quote, Author author, String body) {
        return add(target, quote, author, body, List.of());
    }

    /** Like {@link #add(Target, String, Author, String)}, with mentions. */
    public String add(Target target, String quote, Author author, String body, List<Author> mentions) {
        String id = newId();
        write(id, author, body, 0, quotation(target, quote), mentions);
        return id;
    }

    private Quotation quotation(Target target, String quote) {
        if (!rows.has(target, new HashSet<>())) {
            throw new IllegalArgumentException("the document does not have " + target);
        }
        if (quote.length() > Quotation.MAX_QUOTE) {
            throw new IllegalArgumentException(
                    "a label has " + quote.length() + " characters, the limit is " + Quotation.MAX_QUOTE);
        }
        return new Quotation(target.handle(), quote, null);
    }

    /**
     * Starts a thread that proposes a value for a field, which a person can apply. Otherwise like
     * {@link #add(Target, String, Author, String)}.
     *
     * @param from the present value in its stored form, or JSON's null if there is none
     * @param to   the same for the new value
     * @throws IllegalArgumentException also for the whole document, and if the values have a handle or more than 10,000
     *                                  characters
     */
    public String propose(Target target, String quote, Author author, String body, JsonValue from, JsonValue to) {
        return propose(target, quote, author, body, JsonObject.of("from", from, "to", to));
    }

    /**
     * Like {@link #propose(Target, String, Author, String, JsonValue, JsonValue)}, for one of several values.
     *
     * @param group a random id. People can apply all proposals of the author that have it with one click
     */
    public String propose(Target target, String quote, Author author, String body, JsonValue from, JsonValue to,
            String group) {
        return propose(target, quote, author, body,
                JsonObject.of("from", from, "to", to).with("group", JsonValue.of(group)));
    }

    private String propose(Target target, String quote, Author author, String body, JsonObject proposal) {
        Reason reason = Proposals.invalid(target, proposal);
        if (reason != null) {
            throw new IllegalArgumentException(reason.sentence());
        }
        StoredComment first = comment(newId(), author, body, 0, quotation(target, quote), List.of());
        store(first, first.toJson().with(Proposals.MEMBER, proposal));
        return first.thread();
    }

    /** Returns the value that a thread proposes, if it exists and does so. */
    public Optional<Proposal> proposal(String threadId) {
        return ofThread(threadId).stream().findFirst()
                .map(first -> Proposals.read(Target.read(first.quotation().text()), map.get(first.key())));
    }

    /**
     * Starts a thread on words that occur once in a text.
     *
     * @param words without formatting, and with a newline between blocks. Suggested insertions are searched only if the
     *              text without them lacks the words
     * @return the id of the thread
     * @throws IllegalArgumentException if the words are missing or occur several times
     */
    public String add(SharedString text, String words, Author author, String body) {
        return add(text, words, author, body, List.of());
    }

    /** Like {@link #add(SharedString, String, Author, String)}, with mentions. */
    public String add(SharedString text, String words, Author author, String body, List<Author> mentions) {
        // The end of a block and the start of the next one are a newline each.
        Pattern pattern = Pattern
                .compile(Arrays.stream(words.split("\n+", -1)).map(Pattern::quote).collect(Collectors.joining("\n+")));
        List<Range> found = Quotation.search(text, pattern, false);
        found = found.isEmpty() ? Quotation.search(text, pattern, true) : found;
        Range range = found.isEmpty() ? null : found.getFirst();
        if (range == null || found.size() > 1) {
            throw new IllegalArgumentException("the words \"" + words + "\" must occur once in the text, but occur "
                    + (range == null ? "nowhere" : "several times"));
        }
        return add(text, range.from(), range.to(), author, body, mentions);
    }

    /**
     * Starts a thread on a range of a text. Positions count markers, like those of the string.
     *
     * @param to the position after the last character
     * @return the id of the thread
     * @throws IllegalArgumentException if the range is not in the text, splits a character or has no content
     */
    public String add(SharedString text, int from, int to, Author author, String body) {
        return add(text, from, to, author, body, List.of());
    }

    /** Like {@link #add(SharedString, int, int, Author, String)}, with mentions. */
    public String add(SharedString text, int from, int to, Author author, String body, List<Author> mentions) {
        SearchedText searched = Lookups.characters(text);
        String characters = searched.characters;
        Range range = from < 0 || to > characters.length() || Quotation.splits(characters, from)
                || Quotation.splits(characters, to) ? null : Quotation.trimmed(text, from, to);
        if (range == null) {
            throw new IllegalArgumentException("the range from " + from + " to " + to
                    + " must have whole characters of the text, whose length is " + characters.length());
        }
        String id = newId();
        write(id, author, body, 0, Quotation.of(objects.handle(text), searched, range), mentions);
        return anchor(text, id, range);
    }

    @Override
    protected void addImported(SharedString text, ImportedThread... threads) {
        SearchedText searched = Lookups.characters(text);
        String characters = searched.characters;
        Map<String, List<StoredComment>> existing = stored(id -> true);
        for (ImportedThread thread : threads) {
            List<StoredComment> earlier = existing.get(thread.id());
            Range range = earlier == null ? Quotation.trimmed(text, thread.from(), thread.to()) : null;
            Quotation quotation = new Quotation(Target.DOCUMENT.handle(), "", null);
            if (earlier != null) {
                Quotation first = earlier.getFirst().quotation();
                quotation = first.isSurroundedIn(characters) ? first : new Quotation(first.text(), first.quote(), null);
            } else if (range != null) {
                quotation = Quotation.of(Objects.requireNonNullElseGet(thread.shared(), () -> objects.handle(text)),
                        searched, range);
            }
            double order = earlier == null ? 0 : earlier.getLast().order() + 1;
            for (Comment comment : thread.comments()) {
                requireBody(comment.body());
                StoredComment stored = new StoredComment(thread.id(), comment, order++, quotation, List.of());
                map.set(stored.key(), stored.toJson());
            }
            if (range != null && thread.shared() == null) {
                anchor(text, thread.id(), range);
            }
            if (thread.resolved()) {
                Comment last = thread.comments().getLast();
                map.set(thread.id(),
                        StoredComment.signed(last.author()).put("time", last.created().toEpochMilli()).build());
            }
        }
    }

    private String anchor(SharedString text, String id, Range range) {
        text.enable(WriteOption.INTERVAL_STICKINESS);
        return anchors(text).add(range.from(), Side.BEFORE, range.to() - 1, Side.AFTER,
                JsonObject.of("intervalId", JsonValue.of(id)));
    }

    /** Adds a comment to a thread, and returns its id. */
    public String reply(String threadId, Author author, String body) {
        return reply(threadId, author, body, List.of());
    }

    /** Like {@link #reply(String, Author, String)}, with mentions. */
    public String reply(String threadId, Author author, String body, List<Author> mentions) {
        List<StoredComment> comments = existing(threadId);
        Quotation first = comments.getFirst().quotation();
        return write(threadId, author, body, comments.getLast().order() + 1,
                hasSurroundings(threadId, first) ? first : new Quotation(first.text(), first.quote(), null), mentions);
    }

    /** Replaces the body of a comment. It keeps the mentions whose names the new body has. */
    public void edit(String threadId, String commentId, String body) {
        edit(threadId, commentId, body, mentions(threadId, commentId));
    }

    /** Replaces the body of a comment and its mentions. */
    public void edit(String threadId, String commentId, String body, List<Author> mentions) {
        requireBody(body);
        String key = key(threadId, commentId);
        JsonValue stored = Objects.requireNonNull(map.get(key));
        if (!hasSurroundings(threadId, Objects.requireNonNull(StoredComment.read(key, stored)).quotation())) {
            stored = StoredComments.withoutSurroundings(stored);
        }
        JsonValue listed = Mentions.toJson(body, mentions);
        stored = listed == null ? StoredComments.without(stored, "mentions")
                : ((JsonObject) stored).with("mentions", listed);
        map.set(key, ((JsonObject) stored).with("body", JsonValue.of(body)).with("edited", now()));
    }

    /* Surroundings that the text no longer has may have been erased, and must not be stored again. */
    private boolean hasSurroundings(String threadId, Quotation quotation) {
        return quotation.around() != null && text(quotation).filter(text -> {
            // The words are usually at their anchor.
            SequenceInterval anchor = anchors(text).getIntervalById(threadId);
            String characters = Lookups.characters(text).characters;
            return anchor != null && quotation.isSurroundedAt(characters, anchor.start())
                    || quotation.isSurroundedIn(characters);
        }).isPresent();
    }

    /** Deletes a comment. Its thread ends with the last one. */
    public void delete(String threadId, String commentId) {
        String key = key(threadId, commentId);
        if (existing(threadId).size() == 1) {
            delete(threadId);
        } else {
            map.delete(key);
        }
    }

    /** Deletes a thread with all its comments. A concurrent reply stays. */
    public void delete(String threadId) {
        List<StoredComment> comments = existing(threadId);
        comments.forEach(comment -> map.delete(comment.key()));
        removeResolution(threadId);
        text(comments.getFirst().quotation()).ifPresent(text -> anchors(text).removeIntervalById(threadId));
    }

    /** Marks a thread as resolved, unless it is. */
    public void resolve(String threadId, Author author) {
        existing(threadId);
        if (StoredComment.resolution(map.get(threadId)) == null) {
            map.set(threadId, StoredComment.signed(author).put("time", now()).build());
        }
    }

    /** Opens a thread again if it is resolved. */
    public void reopen(String threadId) {
        existing(threadId);
        removeResolution(threadId);
    }

    /** Returns the comments of some threads in their order, by the id of the thread. */
    Map<String, List<StoredComment>> stored(Predicate<String> threadIds) {
        Map<String, List<StoredComment>> threads = new HashMap<>();
        map.forEach((key, value) -> {
            int slash = key.indexOf('/');
            StoredComment comment = slash > 0 && threadIds.test(key.substring(0, slash))
                    ? StoredComment.read(key, value) : null;
            if (comment != null) {
                threads.computeIfAbsent(comment.thread(), id -> new ArrayList<>()).add(comment);
            }
        });
        threads.values().forEach(comments -> comments.sort(StoredComment.ORDER));
        return threads;
    }

    private List<StoredComment> ofThread(String threadId) {
        return Lookups.keys(map, threadId).stream().map(this::stored).filter(Objects::nonNull)
                .sorted(StoredComment.ORDER).toList();
    }

    /** Returns the comment under a key of the map, or null. */
    @Nullable
    StoredComment stored(String key) {
        return StoredComment.read(key, map.get(key));
    }

    Optional<SharedString> text(Quotation quotation) {
        return objects.find(quotation.text(), SharedString.TYPE);
    }

    private List<CommentThread> threads(Predicate<Handle> texts) {
        Searches searches = new Searches();
        return stored(id -> true).values().stream()
                .filter(comments -> texts.test(comments.getFirst().quotation().text()))
                .map(comments -> read(comments, searches)).sorted(TEXT_ORDER).toList();
    }

    /** What has been searched for some threads of one state. */
    static final class Searches {
        private final Map<Handle, String> characters = new HashMap<>();
        private final Set<String> trees = new HashSet<>();
    }

    /** @param comments all of a thread, in their order */
    CommentThread read(List<StoredComment> comments, Searches searches) {
        String id = comments.getFirst().thread();
        return read(comments, resolution(id), objects, rows, searches, text -> {
            SequenceInterval anchor = anchors(text).getIntervalById(id);
            return anchor == null ? null : new Range(anchor.start(), anchor.end() + 1);
        });
    }

    CommentThread.@Nullable Resolution resolution(String threadId) {
        return StoredComment.resolution(map.get(threadId));
    }

    /**
     * Does the same for the texts and rows of any document.
     *
     * @param anchors returns the range of the thread in its text, or null if it has none
     */
    static CommentThread read(List<StoredComment> comments, CommentThread.@Nullable Resolution resolved,
            DocumentObjects objects, Rows rows, Searches searches, Function<SharedString, @Nullable Range> anchors) {
        String id = comments.getFirst().thread();
        Quotation quotation = comments.getFirst().quotation();
        Target target = Target.read(quotation.text());
        SharedString text = target == null ? objects.find(quotation.text(), SharedString.TYPE).orElse(null) : null;
        Range range = target != null && rows.has(target, searches.trees) ? new Range(0, 0) : null;
        if (text != null) {
            Range anchor = anchors.apply(text);
            range = anchor == null ? null : quotation.anchored(text, anchor.from(), anchor.to() - 1);
            if (range == null) {
                range = quotation.find(searches.characters.computeIfAbsent(quotation.text(),
                        handle -> Quotation.characters(text, 0, text.getLength())));
            }
        }
        return new CommentThread(id, quotation.text(), quotation.quote().replaceAll("\n+", "\n"),
                range == null ? -1 : range.from(), range == null ? -1 : range.to(), resolved,
                comments.stream().map(StoredComment::comment).toList());
    }

    private String write(String threadId, Author author, String body, double order, Quotation quotation,
            List<Author> mentions) {
        StoredComment stored = comment(threadId, author, body, order, quotation, mentions);
        store(stored, stored.toJson());
        return stored.comment().id();
    }

    /* With these marks, a new comment and a removal of its row cannot miss each other. */
    private void store(StoredComment comment, JsonValue value) {
        Handle text = comment.quotation().text();
        Target target = Target.read(text);
        JsonObject previous = ChannelDriver.mark(map,
                target == null ? Marks.about("", text.path()) : Marks.about(target.node(), ""));
        try {
            map.set(comment.key(), value);
        } finally {
            ChannelDriver.mark(map, previous);
        }
    }

    private static StoredComment comment(String threadId, Author author, String body, double order,
            Quotation quotation, List<Author> mentions) {
        requireBody(body);
        return new StoredComment(threadId, new Comment(newId(), author, body, Instant.now(), null), order, quotation,
                mentions);
    }

    private void removeResolution(String threadId) {
        if (map.has(threadId)) {
            map.delete(threadId);
        }
    }

    private List<StoredComment> existing(String threadId) {
        List<StoredComment> comments = ofThread(threadId);
        if (comments.isEmpty()) {
            throw new IllegalArgumentException("there is no thread " + threadId);
        }
        return comments;
    }

    private String key(String threadId, String commentId) {
        String key = threadId + "/" + commentId;
        if (stored(key) == null) {
            throw new IllegalArgumentException("there is no comment " + commentId + " in the thread " + threadId);
        }
        return key;
    }

    private IntervalCollection anchors(SharedString text) {
        return text.getIntervalCollection(label);
    }

    private static void requireBody(String body) {
        Reason reason = StoredComment.invalidBody(body);
        if (reason != null) {
            throw new IllegalArgumentException(reason.sentence());
        }
    }

    private static JsonValue now() {
        return JsonValue.of((double) Instant.now().toEpochMilli());
    }

    private static String newId() {
        return UUID.randomUUID().toString();
    }
}
