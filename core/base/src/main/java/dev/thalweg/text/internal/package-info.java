/** What both implementations of {@link dev.thalweg.text.CollaborativeText} share. Not part of the API. */
@NullMarked
package dev.thalweg.text.internal;

import org.jspecify.annotations.NullMarked;
