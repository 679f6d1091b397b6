/**
 * Runs {@link dev.thalweg.jvm.ThalwegClient} in pages. A page uses the classes of {@code dev.thalweg.jvm}; with this jar on
 * its class path, TeaVM compiles them for the browser. {@link dev.thalweg.teavm.Backend} gives a page its client, and
 * {@link dev.thalweg.teavm.Watch} rebuilds a page while you write it.
 */
@NullMarked
package dev.thalweg.teavm;

import org.jspecify.annotations.NullMarked;
