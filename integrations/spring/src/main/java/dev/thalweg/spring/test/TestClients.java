package dev.thalweg.spring.test;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.spring.internal.DocumentTokens;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;

/**
 * Creates the clients of users in a {@link ThalwegTest}. They connect as pages do, with the tokens that the application's
 * {@link dev.thalweg.spring.DocumentAuthorizer} permits. They are closed with the application at the latest.
 */
public final class TestClients {
    private final EmbeddedService service;
    private final DocumentTokens tokens;
    private final List<ThalwegClient> clients = new CopyOnWriteArrayList<>();

    TestClients(EmbeddedService service, DocumentTokens tokens) {
        this.service = service;
        this.tokens = tokens;
    }

    /**
     * Returns a new client of a user. With a {@link dev.thalweg.spring.TenantResolver}, it works in the user's tenant.
     *
     * @param authorities for example {@code ROLE_ADMIN}
     * @throws ServiceException with the code 403 if the user has no tenant
     */
    public ThalwegClient of(String name, String... authorities) {
        return of(user(name, authorities));
    }

    /** Returns a new client of a user, for authorizers that need their own kind of principal. */
    public ThalwegClient of(Authentication user) {
        return connect(user, null);
    }

    /**
     * Returns a new client of a user whose page asks for a tenant, such as that of a guest.
     *
     * @throws ServiceException with the code 403 if the resolver does not permit that tenant
     */
    public ThalwegClient inTenant(String tenantId, String name, String... authorities) {
        return connect(user(name, authorities), tenantId);
    }

    /** Like {@link #inTenant(String, String, String...)}, for any kind of principal. */
    public ThalwegClient inTenant(String tenantId, Authentication user) {
        return connect(user, tenantId);
    }

    private static Authentication user(String name, String... authorities) {
        return UsernamePasswordAuthenticationToken.authenticated(name, "",
                AuthorityUtils.createAuthorityList(authorities));
    }

    private String tenant(Authentication user, @Nullable String requested) {
        SecurityContext outer = SecurityContextHolder.getContext();
        SecurityContextHolder.setContext(new SecurityContextImpl(user));
        try {
            return Objects.requireNonNullElse(tokens.tenant(user, requested), service.tenant());
        } catch (DocumentTokens.Refusal refusal) {
            throw new ServiceException(refusal.failure());
        } finally {
            SecurityContextHolder.setContext(outer);
        }
    }

    private ThalwegClient connect(Authentication user, @Nullable String requested) {
        String tenant = tenant(user, requested);
        ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(service.address(), tenant),
                (request, outcome) -> Thread.ofVirtual()
                        .start(() -> issue(user, tenant, request.documentId(), outcome)));
        clients.add(client);
        return client;
    }

    /* On a thread of its own, like a request: the authorizer may block and use method security. */
    private void issue(Authentication user, String tenant, String documentId, Outcome<String> outcome) {
        SecurityContextHolder.getContext().setAuthentication(user);
        try {
            outcome.succeeded(tokens.issue(user, tenant, documentId));
        } catch (DocumentTokens.Refusal refusal) {
            outcome.failed(refusal.failure());
        } catch (RuntimeException e) {
            outcome.failed(Failure.permanent(500, "the DocumentAuthorizer failed: " + e));
        }
    }

    @EventListener(ContextClosedEvent.class)
    void close() {
        clients.forEach(ThalwegClient::close);
    }
}
