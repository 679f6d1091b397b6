/**
 * The network interface of the service, on Vert.x: WebSockets, REST routes and pages. Start with
 * {@link dev.thalweg.server.internal.http.Listener}. Connections run on event loops, which must not block; classes that block
 * say so.
 */
@NullMarked
package dev.thalweg.server.internal.http;

import org.jspecify.annotations.NullMarked;
