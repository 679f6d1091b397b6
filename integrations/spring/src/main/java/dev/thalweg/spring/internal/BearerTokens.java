package dev.thalweg.spring.internal;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.core.OAuth2Token;
import org.springframework.util.ClassUtils;

/** The bearer tokens of an application that is a resource server, whose libraries are optional. */
final class BearerTokens {
    private static final boolean PRESENT = ClassUtils.isPresent("org.springframework.security.oauth2.core.OAuth2Token",
            BearerTokens.class.getClassLoader());

    private BearerTokens() {}

    /** Returns whether a user has sent a JWT or an opaque token. */
    static boolean isUsedBy(Authentication user) {
        return PRESENT && user.getCredentials() instanceof OAuth2Token;
    }

    /** Returns when the JWT or opaque token of a user expires, or null if there is none or it does not say. */
    static @Nullable Instant expiry(Authentication user) {
        return PRESENT && user.getCredentials() instanceof OAuth2Token token ? token.getExpiresAt() : null;
    }
}
