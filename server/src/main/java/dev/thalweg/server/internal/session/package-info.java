/**
 * Ordered documents with open connections. Each {@code DocumentSession} is the only writer of its document: it
 * sequences operations, checks them with a replica, persists them, and then broadcasts them. Start with
 * {@link dev.thalweg.server.internal.session.Documents}. Sessions run on event loops and never block them; their {@code Ordering}
 * does the first three steps on other threads.
 */
@NullMarked
package dev.thalweg.server.internal.session;

import org.jspecify.annotations.NullMarked;
