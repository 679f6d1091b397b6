package dev.thalweg.spring.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.server.auth.internal.Credential;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.userdetails.UserDetails;

/** Tells whether all tokens of a login have the same user id. Otherwise, clients request further tokens to find out. */
final class FixedIds {
    /* As a text, because spring-security-web is optional. */
    private static final String CONTEXT = "SPRING_SECURITY_CONTEXT";

    private FixedIds() {}

    /**
     * Returns false if in doubt, because a guest with a new id for each token would then be refused.
     *
     * @param claim what the authorizer says about the user
     */
    static boolean isFixed(Authentication user, JsonObject claim, HttpServletRequest request) {
        if (!Credential.user(claim).equals(user.getName())) {
            return false;
        }
        // A filter can also make up such a principal for each request.
        boolean hasAccount = user.getPrincipal() instanceof UserDetails
                || user.getPrincipal() instanceof AuthenticatedPrincipal;
        return BearerTokens.isUsedBy(user) || hasAccount && (request.getHeader(HttpHeaders.AUTHORIZATION) != null
                || isStored(user, request.getSession(false)));
    }

    private static boolean isStored(Authentication user, @Nullable HttpSession session) {
        try {
            Authentication stored = session != null && session.getAttribute(CONTEXT) instanceof SecurityContext context
                    ? context.getAuthentication() : null;
            return stored != null && stored.getName().equals(user.getName());
        } catch (IllegalStateException invalidated) {
            return false;
        }
    }
}
