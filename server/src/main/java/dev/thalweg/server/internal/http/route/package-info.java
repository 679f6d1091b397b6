/** The declarations of HTTP routes, in this module and in {@code service}. Start with {@code RouteTable}. */
@NullMarked
package dev.thalweg.server.internal.http.route;

import org.jspecify.annotations.NullMarked;
