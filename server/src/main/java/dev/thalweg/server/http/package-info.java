/**
 * Routes that a program adds to the service: {@link dev.thalweg.server.http.Endpoint} for JSON, and {@link
 * dev.thalweg.server.http.HttpEndpoint} for any request.
 */
@NullMarked
package dev.thalweg.server.http;

import org.jspecify.annotations.NullMarked;
