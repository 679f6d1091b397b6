/** Replaces a class of {@code dev.thalweg.jvm.internal.platform}. */
@NullMarked
package dev.thalweg.teavm.internal.jvm.internal.platform;

import org.jspecify.annotations.NullMarked;
