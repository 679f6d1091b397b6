/**
 * Classes that replace others of the same name in programs for browsers: {@code json.JsonNumbers} here replaces {@code
 * dev.thalweg.json.JsonNumbers}, and {@code util.ArrayList} replaces {@code java.util.ArrayList}. TeaVM calls this a
 * substitution policy.
 *
 * <p>A substitute must behave exactly like the original. The conformance scenario {@code spelling}, {@code
 * CollectionsTest} and {@code CRC32Test} compare them.
 */
@NullMarked
package dev.thalweg.web.internal.natives;

import org.jspecify.annotations.NullMarked;
