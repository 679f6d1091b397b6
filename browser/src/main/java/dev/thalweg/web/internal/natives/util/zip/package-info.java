/** Substitutes for classes of {@code java.util.zip} that are faster than TeaVM's. */
@NullMarked
package dev.thalweg.web.internal.natives.util.zip;

import org.jspecify.annotations.NullMarked;
