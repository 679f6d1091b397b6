package dev.thalweg.embedded;

import static dev.thalweg.embedded.Libraries.require;

import dev.thalweg.embedded.internal.ClusterAddress;
import dev.thalweg.embedded.internal.DoubtfulSettings;
import dev.thalweg.embedded.internal.EmbeddedNode;
import dev.thalweg.embedded.internal.ServiceParts;
import dev.thalweg.embedded.internal.Shutdown;
import dev.thalweg.embedded.internal.Shutdown.Part;
import dev.thalweg.embedded.internal.tenants.TenantRegistry;
import dev.thalweg.jvm.CallObserver;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.storage.StoreException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Starts the parts of an embedded service, and stops them again if one fails. */
final class ServiceStart {
    private static final System.Logger LOG = SafeLog.of(EmbeddedService.class);

    private ServiceStart() {}

    static EmbeddedService run(EmbeddedService.Builder builder, String tenant, StorageChoice storage)
            throws ServerException {
        ClusterAddress cluster = builder.cluster;
        Libraries.requireVersions(ServiceStart.class.getClassLoader());
        List<String> keys = builder.previousKey == null ? List.of(builder.key)
                : List.of(builder.key, builder.previousKey);
        String backend = builder.tenantBackend;
        TenantRegistry registry = new TenantRegistry(tenant, keys);
        Tenants signers = backend == null ? Tenants.withKeys(Map.of(tenant, keys))
                : Tenants.of(Map.of()).withLookup(registry);
        ServerSettings settings = builder.changes.apply(builder.base.withBriefHealth()
                .withOptions(builder.base.options().withTenants(signers)));
        List<CallObserver> calls = List.copyOf(builder.callObservers);
        Observers observers = new Observers(builder.listenerTime, builder.listenerThreads, calls);
        Consumer<Throwable> crashed = observers::crashed;
        // The summaries log errors, which the default monitor would repeat.
        // Afterwards, so that a function that returns other settings cannot drop them.
        for (NamedRule<?> rule : CommentRules.addTo(builder.rules)) {
            settings = settings.withRule(rule.observed(calls));
        }
        settings = settings.withFatalErrors(crashed.andThen(settings.fatalErrors()))
                .withMonitor(settings.monitor().equals(ServerMonitor.NONE) ? observers
                        : ServerMonitor.of(List.of(observers, settings.monitor())));
        Shutdown shutdown = new Shutdown();
        shutdown.add(Part.LISTENERS, observers::stop);
        Runnable removeThreadLocals = NettyReferences.threadLocals();
        EmbeddedService started = null;
        try {
            for (Consumer<? super DocumentEdited> listener : builder.listeners) {
                var _ = observers.add(listener);
            }
            if (cluster != null) {
                require("a cluster", Map.of(ClusterAddress.CLASS, ClusterAddress.ARTIFACT));
            }
            ServiceParts parts = storage.open(shutdown, settings.limits(), cluster != null);
            parts.collectAfter(builder.collectAfter);
            if (backend != null) {
                parts.onJournal(registry::open);
            } else {
                DoubtfulSettings.checkTenant(tenant, parts.store());
            }
            parts.storeAttachments(builder.bucket);
            DataSource tables = parts.tables();
            EmbeddedNode node = cluster == null || tables == null ? null
                    : new EmbeddedNode(cluster, builder.clusterTimes, tables, settings, shutdown);
            ThalwegServer server = parts.start(node == null ? settings : node.addTo(settings), builder.retention,
                    observers::deleted);
            if (node != null) {
                node.join();
            }
            OwnClients clients = new OwnClients(builder.closeTime);
            shutdown.add(Part.OWN_CLIENTS, clients);
            ThalwegTenants tenants = null;
            if (backend != null) {
                tenants = new ThalwegTenants(
                        new TenantContext(registry, server, parts, clients, backend, node != null));
                shutdown.add(Part.TENANTS, tenants::stop);
                tenants.start();
            }
            started = new EmbeddedService(tenant, server, parts, observers, clients, tenants,
                    node, shutdown);
            started.project(builder.projections.values(), calls);
            return started;
        } catch (StoreException | IOException e) {
            throw new ServerException(String.valueOf(e.getMessage()), e);
        } finally {
            if (started == null) {
                shutdown.run(
                        error -> LOG.log(System.Logger.Level.WARNING, "A part of the service did not stop", error));
                NettyReferences.endRecorderListener();
            }
            removeThreadLocals.run();
        }
    }
}
