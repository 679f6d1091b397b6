/** Limits that clients and tenants share: sockets, requests, memory and rates. Start with {@code Budgets}. */
@NullMarked
package dev.thalweg.server.http.internal.quota;

import org.jspecify.annotations.NullMarked;
