/** Parts of the storage in PostgreSQL that only the command line of the service uses. They are not API. */
@NullMarked
package dev.thalweg.service.postgres.internal;

import org.jspecify.annotations.NullMarked;
