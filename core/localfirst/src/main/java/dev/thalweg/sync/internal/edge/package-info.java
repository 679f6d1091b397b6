/**
 * The sync API for runtimes with one thread and a key-value store, such as Cloudflare Workers and Deno. Start with
 * {@link dev.thalweg.sync.internal.edge.EdgeService}.
 */
@NullMarked
package dev.thalweg.sync.internal.edge;

import org.jspecify.annotations.NullMarked;
