/** Follows the feeds of a service for projections and migrations. Start with {@code Feed}. */
@NullMarked
package dev.thalweg.jvm.internal.projection;

import org.jspecify.annotations.NullMarked;
