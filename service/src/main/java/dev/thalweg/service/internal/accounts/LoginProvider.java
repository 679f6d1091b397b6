package dev.thalweg.service.internal.accounts;

import java.net.URI;

/**
 * A service where users have an account already. Its identifier is part of stored identities and must not change. Its
 * issuer can change only with {@link AccountOptions#withSameUsers}.
 */
/*
 * The providers are tested with the npm package oidc-provider, and with an imitation of GitHub.
 */
public sealed interface LoginProvider {
    /** Returns the name in URLs, for example {@code google}. */
    String id();

    /** Returns the id of this service at the provider. */
    String clientId();

    /** Returns the password of this service at the provider. */
    String clientSecret();

    /**
     * A provider that supports OpenID Connect with discovery.
     *
     * <p>Logins use the authorization code with PKCE, and the scopes {@code openid} and {@code profile}. Each step can
     * reach another node of a cluster. The issuer must equal that of the configuration, except for a slash at the end;
     * the service checks this at its start, and logs a warning. ID tokens must be signed with RSA or ECDSA, or with
     * HMAC and a secret of at least 32 bytes.
     *
     * <p>The name of a new user is the claim {@code name}, or else {@code given_name} and {@code family_name},
     * {@code preferred_username} or {@code nickname}, from the ID token or the UserInfo endpoint. Such a user has no
     * password to reset.
     *
     * @param issuer for example {@code https://accounts.google.com}
     */
    record OpenId(String id, URI issuer, String clientId, String clientSecret) implements LoginProvider {
        public OpenId {
            check(id);
        }

        @Override
        public String toString() {
            return "OpenId[" + id + ", " + issuer + "]";
        }
    }

    /**
     * GitHub, or a GitHub Enterprise server.
     *
     * @param web for example {@code https://github.com}
     * @param api for example {@code https://api.github.com}
     */
    record GitHub(String id, URI web, URI api, String clientId, String clientSecret) implements LoginProvider {
        public GitHub {
            check(id);
        }

        /** Creates the provider {@code github}. */
        public GitHub(String clientId, String clientSecret) {
            this("github", URI.create("https://github.com"), URI.create("https://api.github.com"), clientId,
                    clientSecret);
        }

        @Override
        public String toString() {
            return "GitHub[" + id + ", " + web + "]";
        }
    }

    private static void check(String id) {
        if (!id.matches("[a-z0-9-]{1,40}") || id.equals("complete")) {
            throw new IllegalArgumentException(
                    "the id of a login provider has 1 to 40 small letters, digits and dashes,"
                            + " and is not 'complete', was '" + id + "'");
        }
    }
}
