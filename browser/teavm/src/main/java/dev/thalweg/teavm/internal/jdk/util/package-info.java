/** Types of {@code java.util} whose versions in TeaVM differ from the JDK's. */
@NullMarked
package dev.thalweg.teavm.internal.jdk.util;

import org.jspecify.annotations.NullMarked;
