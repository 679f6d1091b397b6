/** The declarations of HTTP routes, in this module and in {@code service}. Start with {@code RouteTable}. */
@NullMarked
package dev.thalweg.server.http.internal.route;

import org.jspecify.annotations.NullMarked;
