/**
 * What imports of files and the inbox need of comments. Start with
 * {@link dev.thalweg.jvm.comments.internal.ImportedThread}.
 */
@NullMarked
package dev.thalweg.jvm.comments.internal;

import org.jspecify.annotations.NullMarked;
