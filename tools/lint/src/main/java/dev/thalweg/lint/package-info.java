/** The check of Java sources that {@code ./dev lint} runs. */
@NullMarked
package dev.thalweg.lint;

import org.jspecify.annotations.NullMarked;
