package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import java.time.Instant;
import java.util.List;

/** The comments with which a review explains conflicts. They are for the team, so exports leave them out. */
public final class ConflictNotes {
    private static final String ID = "conflict";
    private static final Author AUTHOR = new Author("word-review", "Word review");

    private ConflictNotes() {}

    public static String threadOf(String suggestion) {
        return suggestion + "." + ID;
    }

    public static Comment of(String body, Instant time) {
        return new Comment(ID, AUTHOR, body, time, null);
    }

    /** Returns threads without such comments. Replies to one stay. */
    public static List<CommentThread> without(List<CommentThread> threads) {
        return threads.stream().map(thread -> !thread.id().endsWith("." + ID) ? thread
                : new CommentThread(thread.id(), thread.text(), thread.quote(), thread.from(), thread.to(),
                        thread.resolved(), thread.comments().stream().filter(each -> !each.id().equals(ID)).toList()))
                .filter(thread -> !thread.comments().isEmpty()).toList();
    }
}
