package dev.thalweg.embedded;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.internal.AllTenants;
import dev.thalweg.jvm.internal.ClientAccess;
import dev.thalweg.jvm.internal.ForwardingService;
import dev.thalweg.jvm.internal.LocalFirstService;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.sync.internal.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The clients that an embedded service has given to its application. Thread-safe. */
final class OwnClients implements AutoCloseable {
    private final List<ThalwegClient> clients = new ArrayList<>();
    /* Their projections use the other clients. */
    private final List<ThalwegClient> closedFirst = new CopyOnWriteArrayList<>();
    private final Duration closeTime;
    private final Set<Thread> threads = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private int pruneAt = 16;
    private boolean closed;

    /** The access of one client. It usually has no store, so edits are lost if closing does not wait for them. */
    private record Access(String tenantId, LocalFirstService service, Duration closeTime, boolean addedTenant,
            @Nullable AllTenants allTenants) implements LocalFirstService, ForwardingService {
        @Override
        public Link.Transport transport(String name) {
            return service.transport(name);
        }

        @Override
        public boolean manages() {
            return service.manages();
        }

        @Override
        public void manage(ManagementRequest request, String target, JsonObject arguments,
                Outcome<JsonObject> outcome) {
            service.manage(request, target, arguments, outcome);
        }

        @Override
        public String userName() {
            return service.userName();
        }

        @Override
        public boolean joinsOnEdit() {
            return true;
        }
    }

    /** @param closeTime for how long a document that is closed waits until its edits are stored */
    OwnClients(Duration closeTime) {
        this.closeTime = closeTime;
    }

    ThalwegClient open(String tenantId, Function<Platform, ServiceFactory> access) {
        return start(tenantId, access, false, null);
    }

    /** Opens a client of another tenant than the builder's. It needs no platform thread. */
    ThalwegClient openOfAddedTenant(String tenantId, Function<Platform, ServiceFactory> access) {
        return start(tenantId, access, true, null);
    }

    /** Opens a client of the builder's tenant whose projections and migrations cover all tenants. */
    ThalwegClient openForAll(String tenantId, Function<Platform, ServiceFactory> access, AllTenants tenants) {
        ThalwegClient client = start(tenantId, access, false, tenants);
        closedFirst.add(client);
        return client;
    }

    private synchronized ThalwegClient start(String tenantId, Function<Platform, ServiceFactory> access, boolean added,
            @Nullable AllTenants tenants) {
        if (closed) {
            throw new IllegalStateException("the service is closed");
        }
        if (clients.size() >= pruneAt) {
            // An application may open and close a client for each request.
            clients.removeIf(ThalwegClient::isClosed);
            pruneAt = Math.max(16, 2 * clients.size());
        }
        Function<Platform, ServiceFactory> service = platform -> {
            // This is the first task of the client's thread.
            platform.timers().schedule(0, () -> threads.add(Thread.currentThread()));
            return new Access(tenantId, (LocalFirstService) access.apply(platform), closeTime, added, tenants);
        };
        ThalwegClient client = ThalwegClient.at(service, added);
        clients.add(client);
        return client;
    }

    /** Returns whether the caller is on the thread of one of these clients. */
    boolean isOwnThread() {
        return threads.contains(Thread.currentThread());
    }

    /** Completes or fails when the service has answered the edits that the clients have made so far. */
    synchronized CompletableFuture<Void> editsSent() {
        return CompletableFuture.allOf(clients.stream().filter(client -> !client.isClosed())
                .map(ClientAccess::editsSent).toArray(CompletableFuture<?>[]::new));
    }

    synchronized int count() {
        return clients.size();
    }

    @Override
    public void close() {
        closedFirst.forEach(ThalwegClient::close);
        List<ThalwegClient> open;
        synchronized (this) {
            closed = true;
            open = List.copyOf(clients);
            clients.clear();
        }
        open.forEach(ThalwegClient::close);
    }
}
