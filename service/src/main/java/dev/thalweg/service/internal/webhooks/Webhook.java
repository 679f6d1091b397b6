package dev.thalweg.service.internal.webhooks;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A URL that receives events of a tenant. Times are milliseconds since 1970.
 *
 * @param formerSecret the previous secret, which also signs until it expires
 * @param failing when the first delivery failed since the last one that succeeded, or 0
 * @param disabled the reason why nothing is sent, or null
 */
record Webhook(String id, String tenantId, String url, Set<EventType> events, String secret,
        @Nullable String formerSecret, long formerExpires, long created, long failing, @Nullable String disabled,
        Details details) {
    /**
     * What a webhook receives only if it asks for it.
     *
     * @param localFirst events about local-first documents
     * @param users the users who have made edits
     */
    record Details(boolean localFirst, boolean users) {
        static final Details NONE = new Details(false, false);
    }

    Webhook {
        events = Set.copyOf(events);
    }

    /** Returns the secrets that sign, the current one first. */
    List<String> secrets(long now) {
        return formerSecret == null || formerExpires <= now ? List.of(secret) : List.of(secret, formerSecret);
    }
}
