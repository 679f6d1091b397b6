/**
 * Opens, stores and closes the documents of a {@link dev.thalweg.jvm.ThalwegClient}. Start with {@code DocumentOpener},
 * and with {@code LocalFirstOpener} for local-first documents.
 */
@NullMarked
package dev.thalweg.jvm.internal.client;

import org.jspecify.annotations.NullMarked;
