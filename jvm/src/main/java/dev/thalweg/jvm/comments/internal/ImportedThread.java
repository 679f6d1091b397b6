package dev.thalweg.jvm.comments.internal;

import dev.thalweg.jvm.comments.Comment;
import java.util.List;

/**
 * Comments from a file, with the ids and times that they are to have.
 *
 * @param id       if a thread has it, the comments become its replies, and the range does not count
 * @param from     the position of the first character. Without any words, the thread is about the whole document
 * @param to       the position after the last one
 * @param resolved whether the author of the last comment has resolved it
 */
public record ImportedThread(String id, int from, int to, boolean resolved, List<Comment> comments) {}
