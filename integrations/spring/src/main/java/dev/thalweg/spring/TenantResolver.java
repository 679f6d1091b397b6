package dev.thalweg.spring;

import java.util.Optional;
import org.springframework.security.core.Authentication;

/**
 * Names the tenant of a user. With such a bean, the embedded service has many tenants, which the application manages with
 * the bean {@link dev.thalweg.embedded.ThalwegTenants}. The starter then provides no {@code ThalwegClient} and no
 * {@link AccessRevoker}, because each tenant has its own client and revocations.
 *
 * <pre>
 * &#64;Bean
 * TenantResolver tenantResolver(Accounts accounts) {
 *     return user -&gt; accounts.organizationOf(user.getName());
 * }
 * </pre>
 *
 * <p>It is called on the thread of a request, before the {@link DocumentAuthorizer}.
 *
 * <p>With such a bean, the routes {@code service} and {@code token} need a login, and accept the parameter
 * {@code tenant}. Without that parameter, they use {@link #tenantOf}. The response of {@code service} also has
 * {@code "multiTenant": true}. An application without a resolver ignores the parameter.
 *
 * <ul>
 * <li>If the request names no tenant and the user has none, both routes respond with 403. So they do if the tenant was
 * never created or was deleted. Open documents close as after a withdrawn role.
 * <li>If {@link #permits} refuses the tenant, {@code service} responds with 403 and {@code token} with 401. Open
 * documents close, and their stores keep the pending edits.
 * <li>If the tenant is suspended, {@code service} responds with 200 and {@code token} with 503. Open documents keep
 * their edits and try to reconnect. A page cannot open a document that it has not stored, so check
 * {@code Tenant.isSuspended()} and show a notice of your own.
 * </ul>
 */
@FunctionalInterface
public interface TenantResolver {
    /**
     * Returns the tenant in which a user's pages work, unless they ask for another one.
     *
     * @param user has logged in; never anonymous
     * @return the id of a tenant that the application has created, or empty if the user has none
     */
    Optional<String> tenantOf(Authentication user);

    /**
     * Returns whether a user may work in the tenant that a page asks for. By default, only that of {@link #tenantOf} is
     * permitted. Override it for guests and for members of several organizations, and permit their own tenant, too.
     *
     * @param tenantId any text that the user has sent
     */
    default boolean permits(Authentication user, String tenantId) {
        return tenantOf(user).filter(tenantId::equals).isPresent();
    }
}
