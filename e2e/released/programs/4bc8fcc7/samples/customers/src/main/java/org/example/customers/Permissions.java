package org.example.customers;

import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import java.util.Optional;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.core.Authentication;
import org.springframework.stereotype.Component;

/** Gives the controllers the same rights as the form. Thalweg checks only the requests to its own routes. */
@Component
record Permissions(DocumentAuthorizer authorizer) {
    Optional<DocumentRole> roleOf(Authentication user, long customer) {
        return authorizer.roleOf(user, "customer-" + customer);
    }

    DocumentRole requireReader(Authentication user, long customer) {
        return roleOf(user, customer).orElseThrow(() -> new AccessDeniedException("No access to this customer"));
    }

    void requireEditor(Authentication user, long customer) {
        if (requireReader(user, customer) != DocumentRole.EDITOR) {
            throw new AccessDeniedException("This customer is read-only");
        }
    }
}
