package dev.thalweg.service.internal.postgres;

import java.util.function.IntSupplier;

/**
 * The current numbers of a pool of connections.
 *
 * @param waiting threads that wait for a connection
 */
public record PoolUsage(IntSupplier active, IntSupplier idle, IntSupplier waiting, int limit) {}
