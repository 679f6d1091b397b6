/** Replaces a class of {@code dev.thalweg.jvm.tree.internal}. */
@NullMarked
package dev.thalweg.teavm.internal.jvm.tree.internal;

import org.jspecify.annotations.NullMarked;
