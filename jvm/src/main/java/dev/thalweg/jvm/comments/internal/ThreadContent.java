package dev.thalweg.jvm.comments.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A thread without the search for its words or its row, for which its text or tree would have to be decoded.
 *
 * @param comments in their order; empty if the thread has been deleted
 * @param text     like {@link CommentThread#text}; null if the thread has been deleted
 * @param node     that of its {@linkplain CommentThread#target target}, or null if it is about words
 */
/* It has only plain values, so that a client can keep the document after a read has returned one. */
public record ThreadContent(List<Written> comments, CommentThread.@Nullable Resolution resolved,
        @Nullable Handle text, @Nullable String node) {
    /** A comment with the users whom it mentions. */
    public record Written(Comment comment, List<Author> mentions) {}
}
