/**
 * Storage in PostgreSQL. Start with {@link dev.thalweg.service.internal.postgres.PostgresStore}.
 */
@NullMarked
package dev.thalweg.service.internal.postgres;

import org.jspecify.annotations.NullMarked;
