/**
 * Storage in PostgreSQL. Start with {@link dev.thalweg.service.postgres.PostgresStore}.
 */
@NullMarked
package dev.thalweg.service.postgres;

import org.jspecify.annotations.NullMarked;
