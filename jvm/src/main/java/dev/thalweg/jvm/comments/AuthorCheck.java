package dev.thalweg.jvm.comments;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.Quotation.Range;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Edit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides about one edit for {@link Comments#rule}. It reads the document only for a new comment or a lone anchor. */
final class AuthorCheck {
    private static final Reason MALFORMED = Reasons.malformedComments();

    private final Edit<Comments> edit;
    private final String part;
    private @Nullable Set<Handle> editedTexts;
    private @Nullable Map<String, List<StoredComment>> threads;
    /* It is filled together with the threads. */
    private final Set<String> changedKeys = new HashSet<>();

    AuthorCheck(Edit<Comments> edit, String part) {
        this.edit = edit;
        this.part = part;
    }

    /** Returns why the edit must be rejected, or null. */
    @Nullable
    Reason reason() {
        for (Change change : edit.changes()) {
            if (!change.part().equals(part)) {
                continue;
            }
            Reason reason = check(change);
            reason = reason == null ? excess(change) : reason;
            if (reason != null) {
                return reason;
            }
        }
        return null;
    }

    private @Nullable Reason check(Change change) {
        List<String> path = change.path();
        return switch (change.kind()) {
            case SCHEMA -> path.isEmpty() ? null : MALFORMED;
            case SET, REMOVE -> path.size() != 1 ? MALFORMED
                    : path.getFirst().contains("/") ? comment(path.getFirst(), change) : resolution(change.after());
            case INTERVAL -> anchor(change);
            case INSERT, MOVE, FORMAT, OTHER -> MALFORMED;
        };
    }

    /* A thread that exceeds the limits can be continued, because a moderator or an earlier release has accepted it. */
    private @Nullable Reason excess(Change change) {
        if (change.kind() == Change.Kind.SCHEMA || !(change.after() instanceof JsonObject after)
                || change.kind() == Change.Kind.INTERVAL && change.listsContent() && !edit.creates()) {
            return null;
        }
        String key = change.path().getLast();
        JsonObject before = object(change.before());
        StoredComment comment = StoredComment.read(key, after);
        if (comment != null) {
            Reason reason = CommentLimits.thread(comment);
            return reason != null && Stream.concat(Stream.ofNullable(StoredComment.read(key, before)),
                    unchanged(comment.thread())).noneMatch(other -> isSame(other.quotation(), comment.quotation()))
                            ? reason : CommentLimits.comment(comment.comment().id(), before, after);
        }
        Reason reason = CommentLimits.threadId(key);
        if (reason != null && before.size() == 0 && thread(key).isEmpty()) {
            return reason;
        }
        return change.kind() == Change.Kind.INTERVAL
                ? CommentLimits.anchor(object(before.get("properties")), object(after.get("properties")))
                : CommentLimits.resolution(after);
    }

    private static JsonObject object(@Nullable JsonValue value) {
        return value instanceof JsonObject json ? json : JsonObject.EMPTY;
    }

    private @Nullable Reason resolution(@Nullable JsonValue value) {
        CommentThread.Resolution resolution = StoredComment.resolution(value);
        return value == null ? null : resolution == null ? MALFORMED : otherName(resolution.author());
    }

    private @Nullable Reason comment(String key, Change change) {
        StoredComment before = StoredComment.read(key, change.before());
        StoredComment after = StoredComment.read(key, change.after());
        if (before != null && !isOwn(before.comment().author())) {
            return Reasons.commentOfOthers();
        }
        if (after == null) {
            return change.after() == null ? null : MALFORMED;
        }
        // The name in the token may have changed since the comment was written.
        Reason reason = before != null && before.comment().author().equals(after.comment().author()) ? null
                : otherName(after.comment().author());
        if (reason == null) {
            reason = StoredComment.invalidBody(after.comment().body());
        }
        if (reason == null) {
            reason = Proposals.check(after, change.before(), change.after());
        }
        if (reason != null || before != null && before.quotation().equals(after.quotation())) {
            return reason;
        }
        // Readers take the quotation from the first comment, which this one can become.
        Quotation others = quotationOfOthers(after.thread());
        return others == null || isSame(others, after.quotation()) ? null
                : Reasons.otherQuotation();
    }

    /* The surroundings can differ: stored replies of an earlier release lack them, and an erasure deletes them. */
    private static boolean isSame(Quotation one, Quotation other) {
        return one.text().equals(other.text()) && one.quote().equals(other.quote());
    }

    private @Nullable Reason anchor(Change change) {
        // An editor's undo or paste can take the words anywhere, and so can deleting and typing them.
        if (change.after() != null && editedTexts().contains(change.structure())) {
            return null;
        }
        Quotation quotation = quotationOfOthers(change.path().getLast());
        SharedString text = quotation == null ? null : edit.after().text(quotation).orElse(null);
        if (quotation == null || text == null) {
            return null;
        }
        if (change.after() == null) {
            return Reasons.threadOfOthers();
        }
        Range before = words(quotation, text, change.before());
        Range after = words(quotation, text, change.after());
        // Every page restores the anchors of an editor that does not, and some of the words may have remained.
        boolean restores = before == null || after != null
                && (after.from() <= before.from() && after.to() >= before.to() || quotation.isAt(text, after));
        return restores ? null : Reasons.anchorOfOthers();
    }

    private static @Nullable Range words(Quotation quotation, SharedString text, @Nullable JsonValue anchor) {
        return anchor instanceof JsonObject json && json.get("start") instanceof JsonNumber first
                && json.get("end") instanceof JsonNumber last
                        ? quotation.anchored(text, (int) first.value(), (int) last.value()) : null;
    }

    private @Nullable Reason otherName(Author author) {
        String name = edit.user().get("name") instanceof JsonString own ? own.value() : edit.userId();
        if (isOwn(author) && (author.name().equals(name) || author.name().equals(author.id()))) {
            return null;
        }
        return edit.creates() ? Reasons.otherAuthorInNewDocument(edit.userId(), name)
                : Reasons.otherAuthor(edit.userId(), name);
    }

    private boolean isOwn(Author author) {
        return !author.id().isEmpty() && author.id().equals(edit.userId());
    }

    /** Returns the quotation of the first comment that another user has in a thread after the edit, or null. */
    private @Nullable Quotation quotationOfOthers(String threadId) {
        return thread(threadId).stream().filter(each -> !isOwn(each.comment().author())).findFirst()
                .map(StoredComment::quotation).orElse(null);
    }

    /** Returns the comments of a thread that the edit has not written. */
    private Stream<StoredComment> unchanged(String threadId) {
        return thread(threadId).stream().filter(each -> !changedKeys.contains(each.key()));
    }

    /** Returns the comments that a changed thread has after the edit. */
    private List<StoredComment> thread(String threadId) {
        if (threads == null) {
            Set<String> changed = new HashSet<>();
            for (Change change : edit.changes()) {
                if (change.part().equals(part) && !change.path().isEmpty()) {
                    String last = change.path().getLast();
                    changedKeys.add(last);
                    changed.add(last.contains("/") ? last.substring(0, last.indexOf('/')) : last);
                }
            }
            threads = edit.after().stored(changed::contains);
        }
        return threads.getOrDefault(threadId, List.of());
    }

    /** Returns the strings in which the edit inserts or removes text. */
    private Set<Handle> editedTexts() {
        if (editedTexts == null) {
            editedTexts = new HashSet<>();
            for (Change change : edit.changes()) {
                Handle structure = change.structure();
                if (structure != null && change.position() >= 0 && change.kind() != Change.Kind.FORMAT
                        && !change.listsContent()) {
                    editedTexts.add(structure);
                }
            }
        }
        return editedTexts;
    }
}
