/**
 * Classes that replace others of the same name in programs for browsers: {@code json.JsonNumbers} here replaces {@code
 * dev.thalweg.json.JsonNumbers}, and {@code util.ArrayList} replaces {@code java.util.ArrayList}. TeaVM calls this a
 * substitution policy.
 *
 * <p>A substitute must behave like the original, also for applications, except that the collections have no {@code clone} and
 * throw no {@code ConcurrentModificationException}. The conformance scenario {@code spelling}, {@code
 * CollectionsTest} and {@code CRC32Test} compare them.
 *
 * <p>In JavaScript, the browser's own functions format numbers and strings, and do percent-encoding and Base64. That
 * makes programs faster and 2 kB smaller after gzip, also in other projects that depend on {@code thalweg-browser}. The
 * collections are 1.7 kB smaller than those of TeaVM, and {@code CRC32} is three times as fast. As on the JVM,
 * {@code removeIf} of a list and sorting a sorted list take linear time.
 * <ul>
 * <li>The browser decodes JSON strings with escapes, such as the contents of operations, but {@code core} reports their
 *     errors.
 * <li>The browser converts long ASCII texts to bytes and back. {@code core} converts other UTF-8, because browsers
 *     insert another number of replacement characters for invalid bytes.
 * <li>In WebAssembly, {@code core} does all of this itself, because copying strings and arrays to the browser would
 *     cost more.
 * </ul>
 */
@NullMarked
package dev.thalweg.web.internal.natives;

import org.jspecify.annotations.NullMarked;
