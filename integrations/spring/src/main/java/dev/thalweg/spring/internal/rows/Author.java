package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.Authorities;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.auth.internal.LocaleScope;
import dev.thalweg.server.internal.session.BatchCheck.Submission;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;

/**
 * Who has made an edit.
 *
 * @param locale        that of the author's page, if it has named one
 * @param isApplication whether it comes from a Java client of the application, for which a listener may be waiting
 * @param point         the point in the history before the edit
 */
public record Author(Authentication authentication, @Nullable Locale locale, boolean isApplication, int point) {
    static Author of(Submission submission) {
        TokenClaims claims = submission.claims();
        // The service also makes the restores of pages in this process.
        boolean isApplication = claims.scopes().contains(Scopes.MANAGE)
                || (Credential.isInProcess(claims) && !RestoreClient.is(submission.client()));
        return new Author(UsernamePasswordAuthenticationToken.authenticated(Credential.user(claims), "",
                AuthorityUtils.createAuthorityList(authorities(claims))), LocaleScope.in(claims.scopes()),
                isApplication, submission.messages().getFirst().sequenceNumber() - 1);
    }

    /** Returns the user's id. The name of the principal that the option {@code author} makes of it need not be stable. */
    public String id() {
        return authentication.getName();
    }

    private static Set<String> authorities(TokenClaims claims) {
        try {
            return Authorities.in(claims.scopes());
        } catch (IllegalStateException tooManyForToken) {
            return Set.of();
        }
    }
}
