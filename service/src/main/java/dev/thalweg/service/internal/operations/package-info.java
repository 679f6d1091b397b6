/**
 * What operators observe of a running service: metrics, health, logs. {@link dev.thalweg.service.internal.operations.Operations}
 * answers their requests.
 */
@NullMarked
package dev.thalweg.service.internal.operations;

import org.jspecify.annotations.NullMarked;
