package dev.thalweg.service.internal.accounts;

import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.service.internal.accounts.AccountStore.Session;
import dev.thalweg.service.internal.accounts.AccountStore.User;
import java.sql.SQLException;
import java.util.function.LongSupplier;

/** Starts sessions. */
final class Sessions {
    private static final int MAX_CLIENT = 200;

    private final AccountStore store;
    private final AccountOptions options;
    private final LongSupplier clock;

    Sessions(AccountStore store, AccountOptions options, LongSupplier clock) {
        this.store = store;
        this.options = options;
        this.clock = clock;
    }

    /** A new session and its token, of which only the hash is stored. */
    record Started(Session session, String token) {}

    static void requireUnlocked(User user) throws AccountException {
        if (user.locked()) {
            throw new AccountException(403, "This account is locked; ask an administrator");
        }
    }

    /** Starts a session for the program that sent a request. */
    Started start(Request request, User user) throws AccountException, SQLException {
        return start(request, user, options.sessionTime().toMillis());
    }

    /** Starts a session that ends after some time, at the latest after that of other sessions. */
    Started start(Request request, User user, long millis) throws AccountException, SQLException {
        requireUnlocked(user);
        String token = Secrets.secret(Secrets.SESSION);
        long now = clock.getAsLong();
        String client = request.headers().getOrDefault("user-agent", "");
        Session session = new Session(Secrets.id(), user.id(),
                client.substring(0, Math.min(MAX_CLIENT, client.length())), now,
                now + Math.min(millis, options.sessionTime().toMillis()));
        store.addSession(session, Secrets.hash(token));
        return new Started(session, token);
    }
}
