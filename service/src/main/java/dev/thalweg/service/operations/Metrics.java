package dev.thalweg.service.operations;

import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.TokenError;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.cluster.ServiceCluster;
import dev.thalweg.service.retention.Deleted;
import dev.thalweg.service.retention.ServiceSummaries;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of a service in the format of Prometheus. {@code docs/monitoring.md} describes each of them. Operations
 * that were written together are measured once, so the time per operation is negligible.
 */
public final class Metrics implements ServerMonitor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Metrics.class);

    /* The buckets of histograms in milliseconds. */
    private static final Duration[] BUCKETS = {ms(1), ms(2), ms(5), ms(10), ms(20), ms(50), ms(100), ms(200), ms(500),
        ms(1000), ms(2000), ms(5000), ms(15_000)};

    private final PrometheusMeterRegistry registry = newRegistry();
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final Counter operations = registry.counter("thalweg.operations");
    private final Timer latency = histogram("thalweg.broadcast.latency");
    private final Timer writes = histogram("thalweg.store.write");
    private final Counter writeFailures = registry.counter("thalweg.store.failures");
    private final Counter deletedOperations = registry.counter("thalweg.deleted", "kind", "operations");
    private final Counter deletedSummaries = registry.counter("thalweg.deleted", "kind", "summaries");
    private final Counter deletedObjects = registry.counter("thalweg.deleted", "kind", "objects");
    private final Counter documentFailures = registry.counter("thalweg.document.failures");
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
    }

    private static PrometheusMeterRegistry newRegistry() {
        PrometheusMeterRegistry created = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        created.config().meterFilter(new HelpTexts());
        return created;
    }

    private static Duration ms(long millis) {
        return Duration.ofMillis(millis);
    }

    private Timer histogram(String name) {
        return Timer.builder(name).serviceLevelObjectives(BUCKETS).register(registry);
    }

    /** Adds the metrics of a started service. */
    public void observe(ThalwegServer server) {
        gauge("thalweg.clients", server, ThalwegServer::clients);
        gauge("thalweg.documents", server, ThalwegServer::documents);
        gauge("thalweg.localfirst.documents", server, started -> started.syncDocuments().size());
        gauge("thalweg.certificate.expires", server, ThalwegServer::certificateExpires);
        gauge("thalweg.store.full", server, started -> started.full() == null ? 0 : 1);
    }

    /** Adds the metrics of a started service that also writes summaries. */
    public void observe(ThalwegServer server, ServiceSummaries summaries) {
        observe(server);
        Gauge.builder("thalweg.documents.waiting", summaries, writing -> writing.waiting().size()).register(registry);
    }

    /** Adds the metrics of a cluster. */
    public void observe(ServiceCluster cluster) {
        Gauge.builder("thalweg.cluster.nodes", cluster, ServiceCluster::nodes).register(registry);
        Gauge.builder("thalweg.cluster.documents", cluster, ServiceCluster::owned).register(registry);
        FunctionCounter.builder("thalweg.cluster.handovers", cluster, ServiceCluster::handovers).register(registry);
    }

    private void gauge(String name, ThalwegServer server, ToDoubleFunction<ThalwegServer> value) {
        Gauge.builder(name, server, value).register(registry);
    }

    @Override
    public void broadcast(DocumentKey document, int count, long nanos) {
        operations.increment(count);
        latency.record(Duration.ofNanos(nanos));
    }

    @Override
    public void stored(long nanos, boolean succeeded) {
        writes.record(Duration.ofNanos(nanos));
        if (!succeeded) {
            writeFailures.increment();
        }
    }

    /** Called after old data was deleted. */
    public void deleted(Deleted data) {
        deletedOperations.increment((double) data.operations());
        deletedSummaries.increment((double) data.summaries());
        deletedObjects.increment((double) data.objects());
    }

    @Override
    public void refused(TokenError reason) {
        registry.counter("thalweg.tokens.refused", "reason", label(reason)).increment();
    }

    private static String label(TokenError reason) {
        return switch (reason) {
            case TokenError.Missing missing -> "missing";
            case TokenError.Expired expired -> "expired";
            case TokenError.NotYetValid early -> "not-yet-valid";
            case TokenError.BadSignature signature -> "signature";
            case TokenError.UnknownTenant tenant -> "unknown-tenant";
            case TokenError.WrongTenant tenant -> "wrong-tenant";
            case TokenError.WrongDocument document -> "wrong-document";
            case TokenError.MissingScope scope -> "scope";
            case TokenError.Malformed malformed -> "malformed";
            case TokenError.InvalidClaim claim -> "malformed";
            case TokenError.MissingExpiry expiry -> "malformed";
        };
    }

    @Override
    public void failed(DocumentKey document, String message, Throwable cause) {
        documentFailures.increment();
        LOG.atError().setCause(cause).addKeyValue("tenant", document.tenantId())
                .addKeyValue("document", document.documentId()).log(message);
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
