package dev.thalweg.service.internal.operations;

import dev.thalweg.embedded.internal.ClusterMeters;
import dev.thalweg.embedded.internal.ServiceMeters;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.TokenError;
import dev.thalweg.server.internal.session.FailureLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.cluster.ServiceCluster;
import dev.thalweg.service.internal.postgres.PoolUsage;
import dev.thalweg.service.internal.retention.Deleted;
import dev.thalweg.service.internal.retention.ServiceSummaries;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of a service in the format of Prometheus. {@code docs/monitoring.md} describes each of them. Operations
 * that were written together are measured once, so the time per operation is negligible.
 */
public final class Metrics implements ServerMonitor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Metrics.class);

    private final PrometheusMeterRegistry registry = newRegistry();
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final ServiceMeters meters = new ServiceMeters(registry);
    private final Counter deliveries = registry.counter("thalweg.webhook.deliveries");
    private final Counter deliveryFailures = registry.counter("thalweg.webhook.failures");
    private final AtomicLong waiting = new AtomicLong();

    /** Starts to measure the JVM and the process. */
    public Metrics() {
        collections.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        Gauge.builder("thalweg.webhook.waiting", waiting, AtomicLong::get).register(registry);
        // From the manifest of the jar.
        String version = Objects.requireNonNullElse(Metrics.class.getPackage().getImplementationVersion(), "unknown");
        Gauge.builder("thalweg.version", () -> 1).tag("version", version).register(registry);
    }

    private static PrometheusMeterRegistry newRegistry() {
        PrometheusMeterRegistry created = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        created.config().meterFilter(new HelpTexts());
        return created;
    }

    /** Adds the metrics of a started service. */
    public void observe(ThalwegServer server) {
        meters.observe(server);
    }

    /** Adds the metrics of a started service that also writes summaries. */
    public void observe(ThalwegServer server, ServiceSummaries summaries) {
        meters.observe(server, summaries);
    }

    /** Adds the metrics of the connections to a database. */
    public void observe(PoolUsage pool) {
        Gauge.builder("thalweg.pool.connections", pool.active()::getAsInt).tag("state", "active").register(registry);
        Gauge.builder("thalweg.pool.connections", pool.idle()::getAsInt).tag("state", "idle").register(registry);
        Gauge.builder("thalweg.pool.waiting", pool.waiting()::getAsInt).register(registry);
        Gauge.builder("thalweg.pool.limit", pool::limit).register(registry);
    }

    /** Adds the metrics of a cluster. */
    public void observe(ServiceCluster cluster) {
        ClusterMeters.bind(cluster, registry);
    }

    @Override
    public void broadcast(DocumentKey document, int count, long nanos) {
        meters.broadcast(document, count, nanos);
    }

    @Override
    public void stored(long nanos, boolean succeeded) {
        meters.stored(nanos, succeeded);
    }

    /** Called after old data was deleted. */
    public void deleted(Deleted data) {
        meters.deleted(data);
    }

    @Override
    public void replicaLoaded(DocumentKey document, long nanos) {
        meters.replicaLoaded(document, nanos);
    }

    @Override
    public void rejected(DocumentKey document, String reason) {
        meters.rejected(document, reason);
    }

    @Override
    public void deferred(DocumentKey document, String reason) {
        meters.deferred(document, reason);
    }

    @Override
    public void refused(TokenError reason) {
        meters.refused(reason);
    }

    @Override
    public void failed(DocumentKey document, String message, Throwable cause) {
        meters.failed(document, message, cause);
        if (FailureLog.SHARED.isNew(message, cause)) {
            LOG.atError().setCause(SafeLog.failure(cause)).addKeyValue("tenant", document.tenantId())
                    .addKeyValue("document", document.documentId()).log(SafeLog.message(message));
        }
    }

    /** Called after an event was sent to a webhook. */
    public void delivered(boolean succeeded) {
        (succeeded ? deliveries : deliveryFailures).increment();
    }

    /** Called with the number of events that are to be sent to webhooks. */
    public void waiting(long events) {
        waiting.set(events);
    }

    /** Returns all metrics in Prometheus' text format. */
    String text() {
        return registry.scrape();
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
