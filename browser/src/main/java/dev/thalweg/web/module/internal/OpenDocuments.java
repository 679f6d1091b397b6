package dev.thalweg.web.module.internal;

import dev.thalweg.container.AttachState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.platform.Subscription;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The open documents of a client, whose tokens also serve to read their history. */
/* A token that outlived its document would answer after a logout, so there is no cache of tokens. */
final class OpenDocuments {
    private final Map<Container, ServiceEndpoint> endpoints = new HashMap<>();

    /** Notes a container until it is closed, and returns it. It must be no draft and no earlier version. */
    Container add(ServiceEndpoint endpoint, Container container) {
        if (!container.disposed()) {
            endpoints.put(container, endpoint);
            Subscription _ = container.subscribe(event -> {
                if (event instanceof ContainerEvent.Closed) {
                    endpoints.remove(container);
                }
            });
        }
        return container;
    }

    /** Returns the service through which a document is open, or null. */
    @Nullable
    DocumentService find(DocumentUrl url) {
        for (Map.Entry<Container, ServiceEndpoint> open : endpoints.entrySet()) {
            Container container = open.getKey();
            if (container.attachState() == AttachState.ATTACHED && container.documentId().equals(url.documentId())
                    && open.getValue().equals(url.endpoint())) {
                return ContainerRuntime.of(container).service();
            }
        }
        return null;
    }
}
