/**
 * The rules for tokens that all services share. Start with {@link dev.thalweg.protocol.internal.TokenRules}. Not part
 * of the API.
 */
@NullMarked
package dev.thalweg.protocol.internal;

import org.jspecify.annotations.NullMarked;
