package dev.thalweg.embedded;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The clients that an embedded service has given to its application. Thread-safe. */
final class OwnClients implements AutoCloseable {
    private final List<ThalwegClient> clients = new ArrayList<>();
    private int pruneAt = 16;
    private boolean closed;

    synchronized ThalwegClient open(Function<Platform, ServiceFactory> access) {
        if (closed) {
            throw new IllegalStateException("the service is closed");
        }
        if (clients.size() >= pruneAt) {
            // An application may open and close a client for each request.
            clients.removeIf(OwnClients::isClosed);
            pruneAt = Math.max(16, 2 * clients.size());
        }
        ThalwegClient client = ThalwegClient.at(access);
        clients.add(client);
        return client;
    }

    @SuppressWarnings("deprecation") // No other method of a client needs no document.
    private static boolean isClosed(ThalwegClient client) {
        return client.call(() -> true).isCompletedExceptionally();
    }

    synchronized int count() {
        return clients.size();
    }

    @Override
    public void close() {
        List<ThalwegClient> open;
        synchronized (this) {
            closed = true;
            open = List.copyOf(clients);
            clients.clear();
        }
        open.forEach(ThalwegClient::close);
    }
}
