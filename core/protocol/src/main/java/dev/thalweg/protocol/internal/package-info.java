/**
 * The requests for connections, and the rules for tokens that all services share. Start with
 * {@link dev.thalweg.protocol.internal.TokenRules}.
 */
@NullMarked
package dev.thalweg.protocol.internal;

import org.jspecify.annotations.NullMarked;
