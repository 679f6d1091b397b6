package dev.thalweg.service.internal.accounts;

import dev.thalweg.service.internal.accounts.AccountStore.Session;
import dev.thalweg.service.internal.accounts.AccountStore.User;

/** Who sent a request. */
sealed interface Caller {
    /** A script with the administrator key. */
    record Administrator() implements Caller {}

    /** A user who has logged in. */
    record LoggedIn(User user, Session session) implements Caller {}

    /** Returns whether this caller manages all tenants and users. */
    default boolean administrates() {
        return switch (this) {
            case Administrator script -> true;
            case LoggedIn loggedIn -> loggedIn.user().administrator();
        };
    }

    /** Returns the id for the audit log. */
    default String actor() {
        return switch (this) {
            case Administrator script -> "administrator";
            case LoggedIn loggedIn -> loggedIn.user().id();
        };
    }
}
