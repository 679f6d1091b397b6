/**
 * The interfaces through which the core reaches its environment: time, randomness, WebSockets and HTTP. The JVM, the
 * browser and the tests implement them; see {@link dev.thalweg.platform.Platform}.
 *
 * <p>Asynchronous results arrive through {@link dev.thalweg.platform.Outcome}, and
 * {@link dev.thalweg.platform.internal.RetryPolicy} decides which errors are permanent.
 */
@NullMarked
package dev.thalweg.platform;

import org.jspecify.annotations.NullMarked;
