/**
 * Local-first documents. The service persists their events and forwards them between replicas, but does not order them.
 * Start with {@link dev.thalweg.server.internal.sync.SyncService}.
 */
@NullMarked
package dev.thalweg.server.internal.sync;

import org.jspecify.annotations.NullMarked;
