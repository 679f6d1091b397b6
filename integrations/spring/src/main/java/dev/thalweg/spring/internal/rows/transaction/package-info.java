/** Runs the application's transactions within limits of time and connections. Start with {@code Transactions}. */
@NullMarked
package dev.thalweg.spring.internal.rows.transaction;

import org.jspecify.annotations.NullMarked;
