package dev.thalweg.jvm.internal;

import dev.thalweg.jvm.ThalwegClient;
import java.util.concurrent.CompletableFuture;

/** What the embedded service needs of a {@link ThalwegClient} beyond its public methods. */
public final class ClientAccess {
    private ClientAccess() {}

    /** The superclass of {@code ThalwegClient}. */
    public abstract static class Owner {
        protected abstract CompletableFuture<Void> editsSent();
    }

    /** Completes or fails when no document has edits on their way to the service. */
    public static CompletableFuture<Void> editsSent(Owner client) {
        return client.editsSent();
    }
}
