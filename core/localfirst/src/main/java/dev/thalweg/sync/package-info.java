/**
 * Synchronization of local-first documents over a sync server, called hub.
 *
 * <p>On the client, start with {@link dev.thalweg.sync.SyncSession}, which keeps a document and its presence synchronized.
 * {@code SyncClient} makes single exchanges. On the server, {@link dev.thalweg.sync.SyncHub} merges and
 * persists the events of one document.
 *
 * <p>Events are exchanged by push and pull over HTTP; new events and presence arrive over a WebSocket. Not thread-safe.
 */
@NullMarked
package dev.thalweg.sync;

import org.jspecify.annotations.NullMarked;
