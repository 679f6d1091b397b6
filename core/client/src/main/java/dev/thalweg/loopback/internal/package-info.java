/**
 * An in-memory service for service documents. Start with {@link dev.thalweg.loopback.internal.LoopbackService}. It is
 * deterministic: time passes only when a test advances the clock, and messages arrive only when a test delivers them,
 * unless automatic delivery is chosen.
 */
@NullMarked
package dev.thalweg.loopback.internal;

import org.jspecify.annotations.NullMarked;
