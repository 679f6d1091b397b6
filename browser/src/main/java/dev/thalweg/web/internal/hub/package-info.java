/**
 * The compiled sync server for Cloudflare Workers and Deno. Start with {@link dev.thalweg.web.internal.hub.HubModule}.
 */
@NullMarked
package dev.thalweg.web.internal.hub;

import org.jspecify.annotations.NullMarked;
