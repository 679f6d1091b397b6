/**
 * Open local-first documents, their stores on a device, and the messages and journals of hubs. Start with
 * {@link dev.thalweg.sync.internal.OpenDocument}.
 */
@NullMarked
package dev.thalweg.sync.internal;

import org.jspecify.annotations.NullMarked;
