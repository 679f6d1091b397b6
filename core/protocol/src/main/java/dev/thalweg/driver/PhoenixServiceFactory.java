package dev.thalweg.driver;

import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.storage.SummaryNode;

/**
 * Connects to services over Phoenix Channels, the protocol of Levee, instead of Socket.IO. Everything else is like
 * {@link SocketIoServiceFactory}. Levee itself needs {@link LeveeServiceFactory}.
 *
 * <pre>{@code
 * var client = ThalwegClient.at(platform -> new PhoenixServiceFactory(platform, endpoint, tokens));
 * }</pre>
 */
public final class PhoenixServiceFactory implements ServiceFactory {
    private final SocketIoServiceFactory factory;

    /** Creates a factory with {@link DriverOptions#DEFAULT}. */
    public PhoenixServiceFactory(Platform platform, ServiceEndpoint endpoint, TokenProvider tokens) {
        this(platform, endpoint, tokens, DriverOptions.DEFAULT);
    }

    /** Creates a factory. */
    public PhoenixServiceFactory(Platform platform, ServiceEndpoint endpoint, TokenProvider tokens,
            DriverOptions options) {
        Platform phoenix = new Platform(platform.timers(), platform.ids(),
                (url, listener) -> new PhoenixSocket(platform, options, endpoint.socketUrl(), listener),
                platform.http());
        factory = new SocketIoServiceFactory(phoenix, endpoint, tokens, options);
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        factory.create(documentId, summary, outcome);
    }

    @Override
    public void createCopy(String documentId, String sourceId, SummaryNode.Tree tree, Outcome<String> outcome) {
        factory.createCopy(documentId, sourceId, tree, outcome);
    }

    @Override
    public DocumentService open(String documentId) {
        return factory.open(documentId);
    }
}
