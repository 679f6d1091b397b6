/**
 * Recorded editing histories in the formats of other projects, and ways to replay them. Start with
 * {@link dev.thalweg.testkit.trace.TracePlayer}.
 */
@NullMarked
package dev.thalweg.testkit.trace;

import org.jspecify.annotations.NullMarked;
