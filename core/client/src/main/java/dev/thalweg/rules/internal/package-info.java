/**
 * Finds the changes of a batch on a replica, and applies rules to them. Start with
 * {@link dev.thalweg.rules.internal.ChangeRecorder}.
 */
@NullMarked
package dev.thalweg.rules.internal;

import org.jspecify.annotations.NullMarked;
