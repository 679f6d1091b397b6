package dev.thalweg.spring;

import dev.thalweg.json.JsonObject;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;

/**
 * Decides who may open which document. Without such a bean, the application issues no tokens.
 *
 * <pre>
 * &#64;Bean
 * DocumentAuthorizer access(Boards boards) {
 *     return (user, documentId) -&gt; boards.roleOf(user.getName(), documentId);
 * }
 * </pre>
 *
 * <p>It is called on the thread of a request when a page opens a document, and again before each token expires. To apply a
 * change at once, call the {@link AccessRevoker}.
 *
 * <p>In an application without Spring Security's filters, the {@code Authentication} wraps the principal of the request
 * and has no authorities, unless a filter has put one into {@code SecurityContextHolder}. In a resource server, a token
 * expires no later than the bearer token for which it was issued. A user with the id in {@code thalweg.user} gets no
 * tokens.
 */
@FunctionalInterface
public interface DocumentAuthorizer {
    /**
     * Returns the role of a user in a document. It must not change anything, because other sites can cause the request.
     *
     * @param user       has logged in; never anonymous
     * @param documentId any text that the user has sent, but not empty. The document may be of either kind, and may not
     *                   exist yet
     * @return empty if the user has no access
     */
    Optional<DocumentRole> roleOf(Authentication user, String documentId);

    /**
     * Returns the parts of a service document that a {@link DocumentRole#VIEWER} may edit nevertheless, such as its
     * comments. By default there are none. It is not called for editors, who may edit all parts.
     *
     * @return names of parts in the document's type
     */
    default Set<String> writableParts(Authentication user, String documentId) {
        return Set.of();
    }

    /**
     * Returns the parts of a service document in whose texts a {@link DocumentRole#VIEWER} may suggest changes. By default
     * there are none. It is not called for editors, who may suggest in all parts.
     *
     * @return names of parts in the document's type
     */
    default Set<String> suggestibleParts(Authentication user, String documentId) {
        return Set.of();
    }

    /**
     * Returns the authorities that rules get from {@code Edit.authorities()}; by default all of the user's. If the
     * application has rules, they are in the user's token, and other users do not see them. Each takes ten characters more
     * than its name, and a token has room for 2,000. That is enough for about 70 authorities.
     */
    default Set<String> authorities(Authentication user, String documentId) {
        return user.getAuthorities().stream().map(GrantedAuthority::getAuthority).filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the time since which a user may read the history of a service document, such as that of the invitation. By
     * default it is empty, and the user may read all of it. With a time, the user cannot open a local-first document.
     */
    default Optional<Instant> historySince(Authentication user, String documentId) {
        return Optional.empty();
    }

    /**
     * Returns what everyone in a document sees of a user. By default, {@code id} and {@code name} are both
     * {@code Authentication.getName()}.
     *
     * @return has a unique {@code id} of 1 to 256 characters, by which events and revocations refer to the user
     */
    default JsonObject user(Authentication user) {
        return JsonObject.builder().put("id", user.getName()).put("name", user.getName()).build();
    }

    /**
     * Returns the role of a user in the {@linkplain dev.thalweg.jvm.Internal internal document} beside a service document.
     * By default nobody has one. It is called only for users who have a role in that document, and no other method ever
     * gets the id of an internal one.
     *
     * @param documentId the id of the shared document
     */
    default Optional<DocumentRole> internalRoleOf(Authentication user, String documentId) {
        return Optional.empty();
    }

    /**
     * Returns a copy that admits users to internal documents, also for all its tenants.
     *
     * @param staff its {@link #roleOf} becomes the {@link #internalRoleOf} of the copy
     */
    default DocumentAuthorizer withInternal(DocumentAuthorizer staff) {
        return new StaffAuthorizer(this, Objects.requireNonNull(staff, "staff"));
    }

    /** Returns its argument, so that {@link #withInternal} can be called on a lambda or a method reference. */
    static DocumentAuthorizer of(DocumentAuthorizer authorizer) {
        return Objects.requireNonNull(authorizer, "authorizer");
    }

    /**
     * Returns the authorizer that decides about the documents of one tenant; by default this one. It is called for each
     * token if the application has a {@link TenantResolver}, which has admitted the user to that tenant.
     */
    default DocumentAuthorizer forTenant(String tenantId) {
        return this;
    }

    /**
     * Returns an authorizer that knows the tenant of each document. Use it if users can work in several tenants, because
     * these can have documents with the same id. Without a {@link TenantResolver}, it refuses all users.
     *
     * @param authorizers returns the authorizer for the id of a tenant
     */
    static DocumentAuthorizer perTenant(Function<String, DocumentAuthorizer> authorizers) {
        return new DocumentAuthorizer() {
            @Override
            public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
                return Optional.empty();
            }

            @Override
            public DocumentAuthorizer forTenant(String tenantId) {
                return authorizers.apply(tenantId);
            }
        };
    }
}
