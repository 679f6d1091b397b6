package dev.thalweg.jvm.comments;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.Author;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Something that {@link ReviewEvents} reports. Immutable. Its threads and comments are as they were at its delivery. */
public abstract class ReviewEvent {
    /** What all events have. */
    record Origin(String id, String documentId, Author user, Instant time) {}

    private final Origin origin;

    ReviewEvent(Origin origin) {
        this.origin = origin;
    }

    /** Returns a UUID that is the same whenever this event is delivered. Make it a unique key, and ignore repetitions. */
    public final String id() {
        return origin.id();
    }

    /** Returns the id of the document. */
    public final String documentId() {
        return origin.documentId();
    }

    /**
     * Returns the user of the token with which the edit was made. Id and name are empty if the edit was erased before it
     * was reported.
     */
    public final Author user() {
        return origin.user();
    }

    /** Returns when the service has received the edit. For an erased edit, it is the time on the author's device. */
    public final Instant time() {
        return origin.time();
    }

    /** Leaves out the content, which may be private. */
    @Override
    public final String toString() {
        return getClass().getSimpleName() + " " + id() + " in " + documentId() + " by " + user().id();
    }

    /** A thread was started, or has got a reply. */
    public static final class Commented extends ReviewEvent {
        private final CommentThread thread;
        private final StoredComment comment;

        Commented(Origin origin, CommentThread thread, StoredComment comment) {
            super(origin);
            this.thread = thread;
            this.comment = comment;
        }

        /** Returns the thread with all its comments, also later ones. */
        public CommentThread thread() {
            return thread;
        }

        /** Returns the new comment. */
        public Comment comment() {
            return comment.comment();
        }

        /** Returns the users whom it mentions. Each also has a {@link Mentioned}. */
        public List<Author> mentions() {
            return comment.mentions();
        }
    }

    /** A comment or a text mentions a user. */
    public static final class Mentioned extends ReviewEvent {
        private final Author mentioned;
        private final Handle text;
        private final @Nullable CommentThread thread;
        private final @Nullable Comment comment;

        Mentioned(Origin origin, Author mentioned, Handle text, @Nullable CommentThread thread,
                @Nullable Comment comment) {
            super(origin);
            this.mentioned = mentioned;
            this.text = text;
            this.thread = thread;
            this.comment = comment;
        }

        /** Returns the user. Authors can name any id, so check that this one may read the document. */
        public Author mentioned() {
            return mentioned;
        }

        /** Returns the handle of the string with the mention, or else {@link CommentThread#text}. */
        public Handle text() {
            return text;
        }

        /** Returns the thread, or null for a mention in a text. */
        public @Nullable CommentThread thread() {
            return thread;
        }

        /** Returns the comment, or null for a mention in a text. */
        public @Nullable Comment comment() {
            return comment;
        }
    }

    /** A thread was resolved. */
    public static final class Resolved extends ReviewEvent {
        private final CommentThread thread;

        Resolved(Origin origin, CommentThread thread) {
            super(origin);
            this.thread = thread;
        }

        /** Returns the thread. */
        public CommentThread thread() {
            return thread;
        }
    }

    /** A suggestion was begun. Its author may still extend it. */
    public static final class Suggested extends ReviewEvent {
        private final TextReviews.Tag tag;

        Suggested(Origin origin, TextReviews.Tag tag) {
            super(origin);
            this.tag = tag;
        }

        /** Returns the id of the suggestion. */
        public String suggestionId() {
            return tag.id();
        }

        /** Returns the author whom the suggestion names. */
        public Author author() {
            return tag.author();
        }

        /** Returns the handle of its string. */
        public Handle text() {
            return tag.text();
        }
    }

    /** A suggestion was accepted or declined. */
    public static final class Decided extends ReviewEvent {
        private final TextReviews.Tag tag;
        private final boolean accepted;

        Decided(Origin origin, TextReviews.Tag tag, boolean accepted) {
            super(origin);
            this.tag = tag;
            this.accepted = accepted;
        }

        /** Returns the id of the suggestion. */
        public String suggestionId() {
            return tag.id();
        }

        /** Returns the author whom the suggestion named. {@link #user} has decided. */
        public Author author() {
            return tag.author();
        }

        /** Returns the handle of its string. */
        public Handle text() {
            return tag.text();
        }

        /** Returns true if it was accepted, and false if it was declined. */
        public boolean accepted() {
            return accepted;
        }
    }
}
