/** Checks tokens, and revokes them with their open connections. Start with {@code TokenCheck} and {@code Authority}. */
@NullMarked
package dev.thalweg.server.auth.internal;

import org.jspecify.annotations.NullMarked;
