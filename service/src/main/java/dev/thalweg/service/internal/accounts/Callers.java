package dev.thalweg.service.internal.accounts;

import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.service.internal.accounts.AccountStore.SignedIn;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.net.URI;
import java.sql.SQLException;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who sent a request. Programs send a session token or the administrator key as {@code Authorization:
 * Bearer}. Pages of the service can use a cookie instead, which their scripts cannot read. The cookie is ignored in
 * requests of other sites.
 */
final class Callers {
    private static final String COOKIE = "thalweg-session";

    private final AccountStore store;
    private final AccountOptions options;
    private final LongSupplier clock;

    Callers(AccountStore store, AccountOptions options, LongSupplier clock) {
        this.store = store;
        this.options = options;
        this.clock = clock;
    }

    /** Returns who sent a request, or throws with status 401. */
    Caller of(Request request) throws AccountException, SQLException {
        String header = request.header("authorization");
        String token = header == null ? cookie(request) : bearer(header);
        if (token == null) {
            throw new AccountException(401, header != null ? "The header Authorization must be 'Bearer' and a token"
                    : request.header("cookie") != null && !sameOrigin(request)
                            ? "Pages of other sites must send their token in the header Authorization"
                            : "Log in first");
        }
        String key = options.administratorKey();
        if (header != null && key != null && Secrets.same(key, token)) {
            return new Caller.Administrator();
        }
        SignedIn signedIn = store.session(Secrets.hash(token), clock.getAsLong());
        if (signedIn == null) {
            throw new AccountException(401, "The session has expired or was ended; log in again");
        }
        return new Caller.LoggedIn(signedIn.user(), signedIn.session());
    }

    /** Returns the document token that a request has instead of a session, or null. */
    @Nullable
    String documentToken(Request request) {
        String header = request.header("authorization");
        String token = header == null ? null : bearer(header);
        String key = options.administratorKey();
        // Sessions contain no dots.
        return token == null || token.indexOf('.') < 0 || key != null && Secrets.same(key, token) ? null : token;
    }

    /** Returns the user who sent a request, or throws. */
    Caller.LoggedIn user(Request request) throws AccountException, SQLException {
        return switch (of(request)) {
            case Caller.LoggedIn user -> user;
            case Caller.Administrator administrator -> throw new AccountException(403,
                    "The administrator key belongs to no user");
        };
    }

    /** Throws unless an administrator sent a request, or a script with the administrator key. */
    void requireAdministrator(Request request) throws AccountException, SQLException {
        requireAdministrator(of(request));
    }

    static void requireAdministrator(Caller caller) throws AccountException {
        if (!caller.administrates()) {
            throw new AccountException(403, "This needs an administrator");
        }
    }

    private static @Nullable String bearer(String header) {
        return header.toLowerCase(Locale.ROOT).startsWith("bearer ") ? header.substring(7).strip() : null;
    }

    private @Nullable String cookie(Request request) {
        return sameOrigin(request) ? cookie(request, COOKIE) : null;
    }

    /** Returns the value of a cookie, or null. */
    static @Nullable String cookie(Request request, String name) {
        return ServerCookieDecoder.LAX.decodeAll(request.headers().getOrDefault("cookie", "")).stream()
                .filter(cookie -> cookie.name().equals(name)).map(Cookie::value).findFirst().orElse(null);
    }

    /** Returns a response that sets the cookie, or removes it if there is no token. */
    Response withCookie(Request request, Response response, @Nullable String token) {
        URI url = options.publicUrl();
        boolean encrypted = url != null && "https".equalsIgnoreCase(url.getScheme())
                || request.headers().getOrDefault("origin", "").startsWith("https:");
        return response.withHeader("set-cookie",
                COOKIE + "=" + (token == null ? "" : token) + "; Path=/; Max-Age="
                        + (token == null ? 0 : options.sessionTime().toSeconds()) + "; HttpOnly; SameSite=Strict"
                        + (encrypted ? "; Secure" : ""));
    }

    /** Throws if a page of another site asks for a cookie: it could log its visitors in to an account of its own. */
    void requireSameOrigin(Request request) throws AccountException {
        if (!sameOrigin(request)) {
            throw new AccountException(403, "Pages of other sites cannot log in with a cookie");
        }
    }

    /*
     * Returns whether a request comes from a page of this service, or not from a page at all. Browsers send the first
     * header only over encrypted connections and to this machine.
     */
    private boolean sameOrigin(Request request) {
        String site = request.header("sec-fetch-site");
        if (site != null) {
            return site.equals("same-origin") || site.equals("none");
        }
        String origin = request.header("origin");
        if (origin == null) {
            return true;
        }
        int slashes = origin.indexOf("//");
        String authority = slashes < 0 ? origin : origin.substring(slashes + 2);
        URI url = options.publicUrl();
        return authority.equalsIgnoreCase(request.header("host"))
                || url != null && authority.equalsIgnoreCase(url.getAuthority());
    }

    /** Returns the address of the client, which the last proxies may have added to a header. */
    String address(Request request) {
        String header = request.header("x-forwarded-for");
        if (options.proxies() == 0 || header == null) {
            return request.client();
        }
        String[] addresses = header.split(",", -1);
        return addresses[Math.max(0, addresses.length - options.proxies())].strip();
    }
}
