/**
 * The web console: pages for administrators, and for owners and admins of tenants, and the routes that they use. Start
 * with {@link dev.thalweg.service.internal.console.Console}.
 */
@NullMarked
package dev.thalweg.service.internal.console;

import org.jspecify.annotations.NullMarked;
