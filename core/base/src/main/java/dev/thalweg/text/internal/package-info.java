/** What both implementations of {@link dev.thalweg.text.CollaborativeText} share. */
@NullMarked
package dev.thalweg.text.internal;

import org.jspecify.annotations.NullMarked;
