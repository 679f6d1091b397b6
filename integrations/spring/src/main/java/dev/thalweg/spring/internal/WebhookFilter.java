package dev.thalweg.spring.internal;

import dev.thalweg.jvm.events.InvalidWebhookException;
import dev.thalweg.jvm.events.WebhookEvent;
import dev.thalweg.jvm.events.WebhookVerifier;
import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.Ordered;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Publishes the webhooks of a remote service as application events. Their signatures authenticate them, so this filter
 * responds before Spring Security's login and CSRF checks. A {@code SecurityFilterChain} for the route would switch off
 * the application's default one.
 */
final class WebhookFilter extends OncePerRequestFilter implements Ordered {
    /* Spring Security's filter has -100. */
    private static final int ORDER = -200;
    private static final int MAX_BYTES = 1 << 20;

    private final RoutePrefix prefix;
    private final WebhookVerifier verifier;
    private final ApplicationEventPublisher publisher;
    private final EditEvents edits;

    WebhookFilter(ThalwegProperties properties, RoutePrefix prefix, ApplicationEventPublisher publisher,
            EditEvents edits) {
        try {
            verifier = new WebhookVerifier(properties.webhookSecret());
        } catch (IllegalArgumentException e) {
            throw new SetupException("thalweg.webhook-secret is not the secret of a webhook.",
                    "Set it to the value that the service returned when the webhook was registered. It begins with whsec_.");
        }
        this.prefix = prefix;
        this.publisher = publisher;
        this.edits = edits;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !request.getMethod().equals("POST") || !prefix.routeOf(request).equals("/webhook");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException {
        byte[] body = request.getInputStream().readNBytes(MAX_BYTES + 1);
        if (body.length > MAX_BYTES) {
            refuse(response, 413, "The body has more than " + MAX_BYTES + " bytes");
            return;
        }
        WebhookEvent event;
        try {
            event = verifier.verify(request::getHeader, body);
        } catch (InvalidWebhookException e) {
            refuse(response, 401, String.valueOf(e.getMessage()));
            return;
        }
        try {
            publisher.publishEvent(event);
            event.edited().ifPresent(edits::publish);
            response.setStatus(204);
        } catch (RuntimeException e) {
            // The application's error page may redirect to its login. This status makes the service try again.
            logger.error("A listener failed for the webhook " + event.type(), e);
            refuse(response, 500, "A listener failed");
        }
    }

    private static void refuse(HttpServletResponse response, int status, String message) throws IOException {
        response.setStatus(status);
        response.setContentType("text/plain;charset=UTF-8");
        response.getWriter().write(message);
    }

    @Override
    public int getOrder() {
        return ORDER;
    }
}
