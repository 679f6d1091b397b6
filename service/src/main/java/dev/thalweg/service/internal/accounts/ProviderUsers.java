package dev.thalweg.service.internal.accounts;

import dev.thalweg.service.internal.accounts.AccountStore.Added;
import dev.thalweg.service.internal.accounts.AccountStore.Identity;
import dev.thalweg.service.internal.accounts.AccountStore.User;
import java.sql.SQLException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Finds the users of a {@link LoginProvider}, and creates their accounts at the first login. Blocks. */
final class ProviderUsers {
    private final AccountStore store;
    private final AccountOptions options;
    private final LongSupplier clock;

    ProviderUsers(AccountStore store, AccountOptions options, LongSupplier clock) {
        this.store = store;
        this.options = options;
        this.clock = clock;
    }

    /**
     * Returns the user with a profile.
     *
     * @param hash of an invitation, or null
     * @throws AccountException if a new user needs an invitation, the invitation is not valid, or the user is locked
     */
    User find(String provider, ProviderClient.Profile profile, @Nullable String hash)
            throws AccountException, SQLException {
        Identity identity = new Identity(provider, profile.subject());
        User user = store.user(identity);
        if (user == null) {
            if (hash == null && !options.registration()) {
                throw new AccountException(403, "Registration needs an invitation");
            }
            user = new User(Secrets.USER + Secrets.id(), UserRoutes.shortened(profile.name().get()), null,
                    clock.getAsLong());
            if (store.addUser(user, null, identity, hash, clock.getAsLong()) != Added.OK) {
                throw UserRoutes.notInvited();
            }
            return user;
        }
        Sessions.requireUnlocked(user);
        if (hash != null && store.accept(hash, user.id(), clock.getAsLong()) == null) {
            throw UserRoutes.notInvited();
        }
        return user;
    }
}
