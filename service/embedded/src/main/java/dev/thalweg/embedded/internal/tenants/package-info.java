/** The stored tenants of an embedded service, and their deletion. */
@NullMarked
package dev.thalweg.embedded.internal.tenants;

import org.jspecify.annotations.NullMarked;
