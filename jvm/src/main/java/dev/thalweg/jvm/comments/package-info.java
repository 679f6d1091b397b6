/**
 * Comments in a service document, in the form that {@code thalweg/comments} uses in pages, and events for notifications.
 * Start with {@link dev.thalweg.jvm.comments.Comments} or {@link dev.thalweg.jvm.comments.ReviewEvents}.
 */
@NullMarked
package dev.thalweg.jvm.comments;

import org.jspecify.annotations.NullMarked;
