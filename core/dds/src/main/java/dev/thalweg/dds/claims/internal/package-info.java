/** The operations and merge rules of {@link dev.thalweg.dds.claims.SharedClaims}. Start with {@code ClaimsKernel}. */
@NullMarked
package dev.thalweg.dds.claims.internal;

import org.jspecify.annotations.NullMarked;
