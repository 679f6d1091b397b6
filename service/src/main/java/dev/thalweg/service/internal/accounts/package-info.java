/**
 * Users, sessions, tenants and their members. Start with {@link dev.thalweg.service.internal.accounts.Accounts}.
 */
@NullMarked
package dev.thalweg.service.internal.accounts;

import org.jspecify.annotations.NullMarked;
