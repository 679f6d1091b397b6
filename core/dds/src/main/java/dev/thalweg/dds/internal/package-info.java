/**
 * Compressed ids, which a container shares with its channels. Not API. Start with
 * {@link dev.thalweg.dds.internal.DocumentIds}.
 */
@NullMarked
package dev.thalweg.dds.internal;

import org.jspecify.annotations.NullMarked;
