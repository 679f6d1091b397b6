/** Tenants with the keys that sign their tokens. Start with {@link dev.thalweg.server.auth.Tenants}. */
@NullMarked
package dev.thalweg.server.auth;

import org.jspecify.annotations.NullMarked;
