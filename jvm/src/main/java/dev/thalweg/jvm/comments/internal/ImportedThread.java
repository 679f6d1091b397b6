package dev.thalweg.jvm.comments.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.comments.Comment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Comments from a file, with the ids and times that they are to have.
 *
 * @param id       if a thread has it, the comments become its replies, and the range does not count
 * @param from     the position of the first character. Without any words, the thread is about the whole document
 * @param to       the position after the last one
 * @param resolved whether the author of the last comment has resolved it
 * @param shared   for an internal thread, the handle of the text in the shared document. That text then gets no anchor
 */
public record ImportedThread(String id, int from, int to, boolean resolved, List<Comment> comments,
        @Nullable Handle shared) {
    /** A thread in the document of its text. */
    public ImportedThread(String id, int from, int to, boolean resolved, List<Comment> comments) {
        this(id, from, to, resolved, comments, null);
    }

    /** Returns this thread as an internal one. */
    public ImportedThread beside(Handle text) {
        return new ImportedThread(id, from, to, resolved, comments, text);
    }
}
