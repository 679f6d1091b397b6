package dev.thalweg.service.internal.accounts;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of accounts. Immutable; each {@code with} returns a changed copy.
 *
 * @param registration whether everyone can create an account; without it, users need an invitation
 * @param administratorKey lets scripts manage all tenants and users, or null if there is none; at least
 *                         {@value #MIN_KEY} characters
 * @param publicUrl the service's address in browsers if that differs from the address it listens on, as behind a proxy;
 *                  cookies of an {@code https} address are never sent without encryption
 * @param proxies the number of reverse proxies in front of the service that add to {@code X-Forwarded-For}. With a
 *                wrong number, failed logins are not counted for the right address
 * @param sessionTime after which users log in again
 * @param tokenTime after which a document token expires, unless it is revoked earlier
 * @param providers where users can log in besides with a password; they need a public URL
 * @param redirects pages to which users can return after that, each exactly as it is requested
 * @param sameUsers the new issuers of providers, by id, at which every user has the same subject as before
 */
public record AccountOptions(boolean registration, @Nullable String administratorKey, @Nullable URI publicUrl,
        int proxies, Duration sessionTime, Duration tokenTime, List<LoginProvider> providers, Set<URI> redirects,
        Map<String, String> sameUsers) {
    /** No registration, no administrator key, no proxies, sessions of 30 days and document tokens of 15 minutes. */
    public static final AccountOptions DEFAULT = new AccountOptions(false, null, null, 0, Duration.ofDays(30),
            Duration.ofMinutes(15), List.of(), Set.of(), Map.of());

    private static final int MIN_KEY = 32;

    public AccountOptions {
        if (administratorKey != null && administratorKey.length() < MIN_KEY) {
            throw new IllegalArgumentException("the administrator key needs at least " + MIN_KEY + " characters, had "
                    + administratorKey.length());
        }
        if (publicUrl != null && publicUrl.getHost() == null) {
            throw new IllegalArgumentException("the public URL must be like https://docs.example.org, was '" + publicUrl
                    + "'");
        }
        if (proxies < 0 || sessionTime.toMillis() <= 0 || tokenTime.toSeconds() <= 0) {
            throw new IllegalArgumentException("proxies must be at least 0, and times positive, were " + proxies + ", "
                    + sessionTime + " and " + tokenTime);
        }
        if (publicUrl == null && !providers.isEmpty()) {
            throw new IllegalArgumentException("login providers send users back to the public URL, but there is none");
        }
        for (URI redirect : redirects) {
            if (redirect.getHost() == null || redirect.getFragment() != null) {
                throw new IllegalArgumentException("a redirect must be a URL without '#', was '" + redirect + "'");
            }
        }
        providers = List.copyOf(providers);
        redirects = Set.copyOf(redirects);
        sameUsers = Map.copyOf(sameUsers);
    }

    /** Returns the address of a path of the service in browsers. There must be a public URL. */
    URI address(String path) {
        return URI.create(String.valueOf(publicUrl).replaceAll("/$", "") + path);
    }

    /** Returns a copy that allows or forbids registration without an invitation. */
    public AccountOptions withRegistration(boolean allowed) {
        return new AccountOptions(allowed, administratorKey, publicUrl, proxies, sessionTime, tokenTime, providers,
                redirects, sameUsers);
    }

    /** Returns a copy with another administrator key. */
    public AccountOptions withAdministratorKey(@Nullable String key) {
        return new AccountOptions(registration, key, publicUrl, proxies, sessionTime, tokenTime, providers,
                redirects, sameUsers);
    }

    /** Returns a copy for a service behind reverse proxies. */
    public AccountOptions withProxies(@Nullable URI url, int count) {
        return new AccountOptions(registration, administratorKey, url, count, sessionTime, tokenTime, providers,
                redirects, sameUsers);
    }

    /** Returns a copy with other login providers, and the pages to which users return after logging in there. */
    public AccountOptions withProviders(List<LoginProvider> others, Set<URI> pages) {
        return new AccountOptions(registration, administratorKey, publicUrl, proxies, sessionTime, tokenTime, others,
                pages, sameUsers);
    }

    /** Returns a copy that accepts changed issuers of providers, by id, and lets their users keep the accounts. */
    public AccountOptions withSameUsers(Map<String, String> issuers) {
        return new AccountOptions(registration, administratorKey, publicUrl, proxies, sessionTime, tokenTime, providers,
                redirects, issuers);
    }
}
