/**
 * Attendees of a document and their ephemeral values, such as cursors, sent as signals. Start with
 * {@link dev.thalweg.presence.internal.Presence}.
 */
@NullMarked
package dev.thalweg.presence.internal;

import org.jspecify.annotations.NullMarked;
