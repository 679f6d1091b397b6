/**
 * Keeps the unsaved work of a Java page, with the rules and the classes of the npm package. Start with
 * {@link dev.thalweg.teavm.internal.page.work.PageDevice}.
 */
@NullMarked
package dev.thalweg.teavm.internal.page.work;

import org.jspecify.annotations.NullMarked;
