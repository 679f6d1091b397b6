/** Reads, locks and writes the rows of JPA entities, and checks their mapping. Start with {@code JpaStore}. */
@NullMarked
package dev.thalweg.spring.internal.rows.jpa;

import org.jspecify.annotations.NullMarked;
