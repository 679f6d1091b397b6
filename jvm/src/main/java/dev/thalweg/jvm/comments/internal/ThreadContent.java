package dev.thalweg.jvm.comments.internal;

import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A thread without its place, for which its text or tree would have to be decoded.
 *
 * @param comments in their order; empty if the thread has been deleted
 */
public record ThreadContent(List<Written> comments, CommentThread.@Nullable Resolution resolved) {
    /** A comment with the users whom it mentions. */
    public record Written(Comment comment, List<Author> mentions) {}
}
