package dev.thalweg.jvm.comments;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
import dev.thalweg.jvm.comments.internal.Participants;
import dev.thalweg.jvm.internal.EditFollower;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Something that {@link ReviewEvents} reports. Immutable. Its threads and comments are as they were at its delivery. */
public abstract class ReviewEvent extends CommentsAccess.EventOwner {
    /** What all events have. */
    record Origin(String id, EditFollower.Source source, Author user, Instant time) {}

    private final Origin origin;

    ReviewEvent(Origin origin) {
        this.origin = origin;
    }

    /**
     * Returns a UUID that is the same whenever this event is delivered. Make it a unique key, and ignore repetitions.
     *
     * <p>The tenants of one application never share an id.
     */
    public final String id() {
        return origin.id();
    }

    /** Returns the id of the document's tenant. */
    public final String tenantId() {
        return origin.source().tenantId();
    }

    /** Returns the id of the document. */
    public final String documentId() {
        return origin.source().documentId();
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
        private final Comment comment;
        private final List<Author> mentions;
        private final Participants participants;

        Commented(Origin origin, CommentThread thread, Comment comment, List<Author> mentions,
                Participants participants) {
            super(origin);
            this.thread = thread;
            this.comment = comment;
            this.mentions = mentions;
            this.participants = participants;
        }

        @Override
        protected Participants participants() {
            return participants;
        }

        /** Returns the thread with all its comments, also later ones. */
        public CommentThread thread() {
            return thread;
        }

        /** Returns the new comment. */
        public Comment comment() {
            return comment;
        }

        /** Returns the users whom it mentions. Each also has a {@link Mentioned}. */
        public List<Author> mentions() {
            return mentions;
        }
    }

    /** A comment has a new body or other mentions, also by an undo. Each such edit has another id. */
    public static final class Edited extends ReviewEvent {
        private final CommentThread thread;
        private final Comment comment;
        private final List<Author> mentions;

        Edited(Origin origin, CommentThread thread, Comment comment, List<Author> mentions) {
            super(origin);
            this.thread = thread;
            this.comment = comment;
            this.mentions = mentions;
        }

        /** Returns the thread with all its comments. */
        public CommentThread thread() {
            return thread;
        }

        /** Returns the comment with its latest body. */
        public Comment comment() {
            return comment;
        }

        /** Returns all users whom it mentions now. Those who were added also have a {@link Mentioned}. */
        public List<Author> mentions() {
            return mentions;
        }
    }

    /**
     * A comment was deleted, of which the handlers may never have heard. If an undo brings it back, its {@link Commented}
     * and {@link Mentioned} arrive again, with the ids that they had.
     */
    public static final class Deleted extends ReviewEvent {
        private final String threadId;
        private final String commentId;
        private final @Nullable CommentThread thread;

        Deleted(Origin origin, String threadId, String commentId, @Nullable CommentThread thread) {
            super(origin);
            this.threadId = threadId;
            this.commentId = commentId;
            this.thread = thread;
        }

        /** Returns the id of its thread. */
        public String threadId() {
            return threadId;
        }

        /** Returns the id of the comment. */
        public String commentId() {
            return commentId;
        }

        /** Returns the thread with its remaining comments, or null if there are none. */
        public @Nullable CommentThread thread() {
            return thread;
        }
    }

    /** A comment or a text mentions a user. */
    public static final class Mentioned extends ReviewEvent {
        private final Author mentioned;
        private final Handle text;
        private final @Nullable CommentThread thread;
        private final @Nullable Comment comment;
        private final TextReviews.Place place;
        private final String excerpt;

        Mentioned(Origin origin, Author mentioned, CommentThread thread, Comment comment) {
            super(origin);
            this.mentioned = mentioned;
            this.thread = thread;
            this.comment = comment;
            text = thread.text();
            place = TextReviews.Place.NONE;
            excerpt = comment.body();
        }

        Mentioned(Origin origin, Author mentioned, Handle text, TextReviews.Place place, String excerpt) {
            super(origin);
            this.mentioned = mentioned;
            this.text = text;
            this.place = place;
            this.excerpt = excerpt;
            thread = null;
            comment = null;
        }

        /**
         * Returns the user, who can be the author. Authors can name any id, so check that this one may read the
         * document.
         */
        public Author mentioned() {
            return mentioned;
        }

        /** Returns the handle of the string with the mention, or else {@link CommentThread#text}. */
        public Handle text() {
            return text;
        }

        /**
         * Returns the mention as {@code @label} with up to 100 characters of its block on each side, as plain text without
         * pending suggestions. An ellipsis stands for further words. For a mention in a comment, it is the whole body.
         * The words are as they were at the delivery.
         */
        public String excerpt() {
            return excerpt;
        }

        /** Returns the key of the part that is the text or has its handle; empty for a mention in a comment. */
        public String part() {
            return place.part();
        }

        /**
         * Returns the keys and indexes that led from the part to the text when that was edited, such as
         * {@code ["cards", "3", "description"]}; empty for a mention in a comment.
         */
        public List<String> path() {
            return place.path();
        }

        /** Returns the identifiers of the tree nodes on that path, the outermost first. They stay when rows move. */
        public List<String> identifiers() {
            return place.identifiers();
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

    /** A thread is no longer resolved. If that is undone, its {@link Resolved} arrives again, with the id that it had. */
    public static final class Reopened extends ReviewEvent {
        private final CommentThread thread;

        Reopened(Origin origin, CommentThread thread) {
            super(origin);
            this.thread = thread;
        }

        /** Returns the thread. */
        public CommentThread thread() {
            return thread;
        }
    }

    /**
     * A suggestion was begun. Its author may still extend it.
     *
     * <p>Words that the author adds offline to a suggestion that was decided meanwhile have the event id of that
     * suggestion.
     */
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

    /** A suggestion was accepted or declined. One that its author withdraws is reported as declined. */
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
