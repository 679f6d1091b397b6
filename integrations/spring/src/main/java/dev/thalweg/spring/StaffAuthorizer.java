package dev.thalweg.spring;

import dev.thalweg.json.JsonObject;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.springframework.security.core.Authentication;

/** The result of {@link DocumentAuthorizer#withInternal}. It must pass on every other method of the interface. */
record StaffAuthorizer(DocumentAuthorizer shared, DocumentAuthorizer staff) implements DocumentAuthorizer {
    @Override
    public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
        return shared.roleOf(user, documentId);
    }

    @Override
    public Optional<DocumentRole> internalRoleOf(Authentication user, String documentId) {
        return staff.roleOf(user, documentId);
    }

    @Override
    public Set<String> writableParts(Authentication user, String documentId) {
        return shared.writableParts(user, documentId);
    }

    @Override
    public Set<String> suggestibleParts(Authentication user, String documentId) {
        return shared.suggestibleParts(user, documentId);
    }

    @Override
    public Set<String> authorities(Authentication user, String documentId) {
        return shared.authorities(user, documentId);
    }

    @Override
    public Optional<Instant> historySince(Authentication user, String documentId) {
        return shared.historySince(user, documentId);
    }

    @Override
    public JsonObject user(Authentication user) {
        return shared.user(user);
    }

    @Override
    public DocumentAuthorizer forTenant(String tenantId) {
        return new StaffAuthorizer(shared.forTenant(tenantId), staff.forTenant(tenantId));
    }
}
