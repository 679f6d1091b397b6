package org.example.assistant;

import dev.thalweg.rules.EditRule;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import java.util.Optional;
import java.util.Set;
import org.springframework.context.annotation.Bean;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.stereotype.Component;

/** Who may do what. The service enforces this for each user's pages and agents alike. */
@Component
class Access implements DocumentAuthorizer {
    static boolean isStaff(Authentication user) {
        return AuthorityUtils.authorityListToSet(user.getAuthorities()).contains("ROLE_STAFF");
    }

    /** Staff edit all contracts. Customers read their own, in which they can comment and suggest changes of the text. */
    @Override
    public Optional<DocumentRole> roleOf(Authentication user, String id) {
        if (isStaff(user)) {
            return Optional.of(DocumentRole.EDITOR);
        }
        return Contract.customerOf(id).equals(user.getName()) ? Optional.of(DocumentRole.VIEWER) : Optional.empty();
    }

    @Override
    public Set<String> writableParts(Authentication user, String id) {
        return Set.of("comments");
    }

    @Override
    public Set<String> suggestibleParts(Authentication user, String id) {
        return Set.of("text");
    }

    @Override
    public Optional<DocumentRole> internalRoleOf(Authentication user, String id) {
        return isStaff(user) ? Optional.of(DocumentRole.EDITOR) : Optional.empty();
    }

    /** It makes no difference whether a user has typed the value, or has applied an agent's proposal. */
    @Bean
    EditRule<Contract> paymentLimit() {
        return EditRule.of(Contract.TYPE, id -> true, edit -> {
            if (edit.after().terms().root().value().paymentDays().orElse(0) > 90) {
                edit.reject("paymentDays", null, "Payment is due within 90 days at most.");
            }
        });
    }
}
