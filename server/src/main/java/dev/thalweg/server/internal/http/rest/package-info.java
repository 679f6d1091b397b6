/** HTTP requests: their bodies and tokens, the REST routes, and pages. Start with {@code RestRoutes}. */
@NullMarked
package dev.thalweg.server.internal.http.rest;

import org.jspecify.annotations.NullMarked;
