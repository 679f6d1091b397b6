package dev.thalweg.jvm.comments;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.Author;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The comments on some words of a text or on a {@linkplain #target target}, at one moment.
 *
 * @param text     the handle of the string. For a target, it refers to no structure
 * @param quote    the first 1,000 characters of the words when the thread was started, with a newline between blocks.
 *                 For a target, its label
 * @param from     the position of the first character of the words, or -1 if they are gone. For a target, 0 or -1
 * @param to       the position after their last character, or -1. For a target, the same as {@code from}
 * @param resolved null while the thread is open
 * @param comments the first comment and its replies; never empty
 */
public record CommentThread(String id, Handle text, String quote, int from, int to, @Nullable Resolution resolved,
        List<Comment> comments) {
    /** Who has resolved a thread, and when. */
    public record Resolution(Author author, Instant time) {}

    /** Copies the list of comments. */
    public CommentThread {
        comments = List.copyOf(comments);
    }

    /** Returns the field, row or document that the thread is about, or null if it is about words. */
    public @Nullable Target target() {
        return Target.read(text);
    }

    /** Returns whether the words are gone from the text, or the row of the target from its tree. */
    public boolean orphaned() {
        return from < 0;
    }
}
