package dev.thalweg.server.internal.http.socket;

import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.TokenExpiry;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.internal.OpenConnections;
import dev.thalweg.server.internal.session.Loop;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection when its token expires or is revoked. Before it expires, it asks the client for a new token. Used
 * on the connection's loop.
 */
public final class TokenLifetime {
    private static final long LONGEST_TIMER = 3_600_000;

    private final Loop loop;
    private final LongSupplier clock;
    private final DoubleConsumer renew;
    private final Runnable expired;
    private TokenClaims claims;
    private double notice;
    private boolean noticed;
    private boolean over;
    private @Nullable Subscription timer;
    private @Nullable OpenConnections connections;
    private OpenConnections.@Nullable Entry entry;

    /**
     * @param clock returns milliseconds since 1970
     * @param renew asks the client for a new token; receives the remaining seconds
     * @param expired closes the connection
     */
    public TokenLifetime(Loop loop, LongSupplier clock, TokenClaims claims, DoubleConsumer renew, Runnable expired) {
        this.loop = loop;
        this.clock = clock;
        this.claims = claims;
        this.renew = renew;
        this.expired = expired;
        notice = notice();
        arm();
    }

    /**
     * Adds the connection to those that can be revoked, until {@link #end}.
     *
     * @param token the one with the claims
     * @param id of the client
     * @param denied closes the connection, which must ignore its client from then on
     */
    public void watch(OpenConnections all, @Nullable String token, String id, boolean localFirst,
            Consumer<Access.Denied> denied) {
        connections = all;
        entry = all.add(all.credential(token == null ? "" : token, claims), id, localFirst, loop::after, denied);
    }

    private double notice() {
        return TokenExpiry.notice(claims, (double) clock.getAsLong());
    }

    private double left() {
        return claims.expires() * 1000 - clock.getAsLong();
    }

    private void arm() {
        double next = noticed ? left() : notice - clock.getAsLong();
        timer = loop.after((long) Math.max(1, Math.min(next, LONGEST_TIMER)), this::tick);
    }

    private void tick() {
        if (over) {
            return;
        }
        if (left() <= 0) {
            over = true;
            expired.run();
            return;
        }
        if (!noticed && clock.getAsLong() >= notice) {
            noticed = true;
            renew.accept(Math.ceil(left() / 1000));
        }
        arm();
    }

    /** Returns whether the client has been asked for a new token and has not sent it yet. */
    public boolean renewing() {
        return noticed;
    }

    /** Continues with a new token if it {@linkplain TokenExpiry#replaces can replace} the current one. */
    public void renew(TokenClaims others, @Nullable String token) {
        if (!TokenExpiry.replaces(others, claims)) {
            return;
        }
        claims = others;
        if (entry != null && connections != null && token != null) {
            entry.replace(connections.credential(token, others));
        }
        // The running timer reads the new times when it fires.
        noticed = false;
        notice = notice();
    }

    /**
     * Called when the connection is closed. Otherwise the timer would keep all its objects in memory until the token
     * expires.
     */
    public void end() {
        over = true;
        if (entry != null) {
            entry.remove();
        }
        Subscription running = timer;
        if (running != null) {
            running.cancel();
        }
    }
}
