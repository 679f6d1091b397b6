/** Types of {@code java.util.concurrent} that TeaVM lacks. */
@NullMarked
package dev.thalweg.teavm.internal.jdk.util.concurrent;

import org.jspecify.annotations.NullMarked;
