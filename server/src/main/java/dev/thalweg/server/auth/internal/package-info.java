/** Revocation of tokens and of open connections. Start with {@code Authority}. */
@NullMarked
package dev.thalweg.server.auth.internal;

import org.jspecify.annotations.NullMarked;
