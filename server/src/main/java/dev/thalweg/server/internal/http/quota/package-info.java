/** Limits that clients and tenants share: sockets, requests, memory and rates. Start with {@code Budgets}. */
@NullMarked
package dev.thalweg.server.internal.http.quota;

import org.jspecify.annotations.NullMarked;
