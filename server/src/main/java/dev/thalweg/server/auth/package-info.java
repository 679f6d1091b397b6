/**
 * Authorization: tenants with their keys, and the tokens signed with them. Start with
 * {@link dev.thalweg.server.auth.internal.TokenCheck}.
 */
@NullMarked
package dev.thalweg.server.auth;

import org.jspecify.annotations.NullMarked;
