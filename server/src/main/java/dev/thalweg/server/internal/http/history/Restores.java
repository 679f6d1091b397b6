package dev.thalweg.server.internal.http.history;

import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.history.internal.HistoryReplicas;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Restores documents with a client in this process that has the user and the scopes of the caller. It reaches the owner
 * of the document like any other client, also on another node.
 *
 * @param clients opens the documents of a tenant for a caller, and for a client with these timers
 */
public record Restores(BiFunction<TokenClaims, Timers, ServiceFactory> clients) {
    /** Returns the response of the route. Blocks. */
    JsonObject answer(TokenClaims caller, Restorer.Request request) throws Refusal, StoreException {
        JvmPlatform machine = new JvmPlatform();
        AtomicReference<@Nullable Exception> unexpected = new AtomicReference<>();
        CompletableFuture<JsonObject> response = machine.ask(outcome -> {
            Platform platform = machine.platform();
            Restorer.run(new ContainerServices(clients.apply(caller, platform.timers()), platform.timers(),
                    platform.ids(), Replicas.TYPES, ContainerOptions.DEFAULT, HistoryReplicas.RESTORER), request,
                    StoredHistory.MAX_SECONDS * 1000.0, unexpected::set, outcome);
        });
        // Only then has the client left the document.
        var _ = response.whenComplete((result, error) -> machine.close());
        try {
            return response.get(2L * StoredHistory.MAX_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new Refusal(503, "The restore takes too long. It may still take effect; look at the history");
        } catch (ExecutionException e) {
            Exception cause = unexpected.get();
            if (cause == null && e.getCause() instanceof ServiceException refused) {
                Failure failure = refused.failure();
                throw new Refusal(failure.code() < 400 ? 503 : failure.code(), failure.message(), 0,
                        Reason.in(failure));
            }
            throw new StoreException("cannot restore " + request.documentId(), cause == null ? e : cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted", e);
        }
    }
}
