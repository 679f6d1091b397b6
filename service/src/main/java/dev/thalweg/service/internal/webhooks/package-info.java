/**
 * Sends events about documents to URLs that tenants register. Start with {@link dev.thalweg.service.internal.webhooks.Webhooks}.
 */
@NullMarked
package dev.thalweg.service.internal.webhooks;

import org.jspecify.annotations.NullMarked;
