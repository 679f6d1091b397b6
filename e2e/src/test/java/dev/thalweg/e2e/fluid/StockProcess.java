package dev.thalweg.e2e.fluid;

import dev.thalweg.e2e.support.StockClient;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The process of Fluid's clients in {@link MixedRuns}. They can loop endlessly, so it is started again when it has run
 * out of memory or was killed.
 */
final class StockProcess implements AutoCloseable {
    private static final int HEAP_MEGABYTES = 512;

    private final int port;
    private final String name;
    private StockClient client;

    StockProcess(int port, String name) throws IOException, InterruptedException {
        this.port = port;
        this.name = name;
        client = StockClient.startLimited(port, name, HEAP_MEGABYTES);
    }

    /** Returns the running client, or a new one. */
    synchronized StockClient client() {
        try {
            if (client.ended()) {
                close();
                client = StockClient.startLimited(port, name, HEAP_MEGABYTES);
            }
            return client;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Override
    public synchronized void close() {
        client.close();
    }
}
