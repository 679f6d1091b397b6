/**
 * The interfaces through which the core reaches its environment: time, randomness, WebSockets and HTTP. The JVM, the
 * browser and the tests implement them; see {@link dev.thalweg.platform.Platform}. Asynchronous results arrive through
 * {@link dev.thalweg.platform.Outcome}.
 */
@NullMarked
package dev.thalweg.platform;

import org.jspecify.annotations.NullMarked;
