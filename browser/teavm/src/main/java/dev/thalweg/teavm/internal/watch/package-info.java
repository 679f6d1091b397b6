/** The two compilers of {@link dev.thalweg.teavm.Watch}. */
@NullMarked
package dev.thalweg.teavm.internal.watch;

import org.jspecify.annotations.NullMarked;
