package dev.thalweg.spring.test;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.spring.internal.DocumentTokens;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;

/**
 * Creates the clients of users in a {@link ThalwegTest}. They connect as pages do, with the tokens that the application's
 * {@link dev.thalweg.spring.DocumentAuthorizer} permits. They are closed with the application at the latest.
 */
public final class TestClients {
    private final ServiceEndpoint endpoint;
    private final DocumentTokens tokens;
    private final List<ThalwegClient> clients = new CopyOnWriteArrayList<>();

    TestClients(EmbeddedService service, DocumentTokens tokens) {
        endpoint = ServiceEndpoint.at(service.address(), service.tenant());
        this.tokens = tokens;
    }

    /**
     * Returns a new client of a user.
     *
     * @param authorities for example {@code ROLE_ADMIN}
     */
    public ThalwegClient of(String name, String... authorities) {
        return of(UsernamePasswordAuthenticationToken.authenticated(name, "",
                AuthorityUtils.createAuthorityList(authorities)));
    }

    /** Returns a new client of a user, for authorizers that need their own kind of principal. */
    public ThalwegClient of(Authentication user) {
        ThalwegClient client = ThalwegClient.at(endpoint, (request, outcome) -> Thread.ofVirtual()
                .start(() -> issue(user, request.documentId(), outcome)));
        clients.add(client);
        return client;
    }

    /* On a thread of its own, like a request: the authorizer may block and use method security. */
    private void issue(Authentication user, String documentId, Outcome<String> outcome) {
        SecurityContextHolder.getContext().setAuthentication(user);
        try {
            outcome.succeeded(tokens.issue(user, documentId));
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
