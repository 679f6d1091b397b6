/** Copies documents between stores. Start with {@link dev.thalweg.service.internal.copy.DocumentCopy}. */
@NullMarked
package dev.thalweg.service.internal.copy;

import org.jspecify.annotations.NullMarked;
