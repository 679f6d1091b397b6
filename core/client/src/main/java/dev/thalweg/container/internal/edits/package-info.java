/**
 * The contents of a document, and the pending operations that edit them. Start with {@code Channel} for the contents, and with
 * {@code Submissions} for the operations. Both share this package, because an operation belongs to its channel until it is
 * acknowledged.
 */
@NullMarked
package dev.thalweg.container.internal.edits;

import org.jspecify.annotations.NullMarked;
