package dev.thalweg.jvm.comments.internal;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.comments.ReviewEvent;
import dev.thalweg.jvm.internal.EditFollower;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the inbox and the import of files need of comments beyond their public methods. */
public final class CommentsAccess {
    private CommentsAccess() {}

    /** The superclass of {@code Comments}. */
    public abstract static class CommentsOwner {
        protected abstract ThreadContent content(String threadId);

        protected abstract void addImported(SharedString text, ImportedThread... threads);
    }

    /** The superclass of {@code ReviewEvents}. */
    public abstract static class EventsOwner {
        protected abstract Projection<?> projection(EditFollower.Deletions deletions);
    }

    /** The superclass of {@code ReviewEvent}. */
    public abstract static class EventOwner {
        protected @Nullable Participants participants() {
            return null;
        }
    }

    /** Returns the comments of a thread, and reads no other part of the document. */
    public static ThreadContent content(CommentsOwner comments, String threadId) {
        return comments.content(threadId);
    }

    /** Stores the comments of a file, and reads the text and the other comments only once for that. */
    public static void addImported(CommentsOwner comments, SharedString text, ImportedThread... threads) {
        comments.addImported(text, threads);
    }

    /** Returns the projection of the events, which also reports deleted documents. */
    public static Projection<?> projection(EventsOwner events, EditFollower.Deletions deletions) {
        return events.projection(deletions);
    }

    /** Returns the users whom the thread concerns. */
    public static Participants participants(ReviewEvent.Commented event) {
        EventOwner owner = event;
        return Objects.requireNonNull(owner.participants());
    }
}
