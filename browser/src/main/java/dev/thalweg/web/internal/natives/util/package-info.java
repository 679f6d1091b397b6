/** Substitutes for classes of {@code java.util} that compile to less code than TeaVM's. */
@NullMarked
package dev.thalweg.web.internal.natives.util;

import org.jspecify.annotations.NullMarked;
