package dev.thalweg.spring.internal.inbox;

import java.util.Locale;

/** Why a user is notified. */
enum Reason {
    MENTION, COMMENT, REPLY, RESOLVED, SUGGESTION, DECISION, NOTICE;

    /** Returns how the table, the routes and the API name it. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
