/** What a backend learns about edits, from an embedded service or from webhooks. Start with {@link DocumentEdited}. */
@NullMarked
package dev.thalweg.jvm.events;

import org.jspecify.annotations.NullMarked;
