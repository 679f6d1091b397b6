/** What requests and WebSockets have in common: connections and their timeouts, certificates and origins. */
@NullMarked
package dev.thalweg.server.internal.http.connection;

import org.jspecify.annotations.NullMarked;
