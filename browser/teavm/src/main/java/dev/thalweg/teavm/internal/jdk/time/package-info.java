/** Types of {@code java.time} that TeaVM lacks. */
@NullMarked
package dev.thalweg.teavm.internal.jdk.time;

import org.jspecify.annotations.NullMarked;
