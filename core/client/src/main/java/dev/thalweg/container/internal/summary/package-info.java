/** When a client writes a summary, and what that contains. Start with {@code Summarizer}. */
@NullMarked
package dev.thalweg.container.internal.summary;

import org.jspecify.annotations.NullMarked;
