package dev.thalweg.embedded.internal;

import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.TokenError;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.retention.Deleted;
import dev.thalweg.service.internal.retention.ServiceSummaries;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.function.ToDoubleFunction;

/** The metrics that every service has, in any registry. {@code docs/monitoring.md} describes each of them. */
public final class ServiceMeters implements ServerMonitor {
    /* The buckets of histograms in milliseconds. */
    private static final Duration[] BUCKETS = {ms(1), ms(2), ms(5), ms(10), ms(20), ms(50), ms(100), ms(200), ms(500),
        ms(1000), ms(2000), ms(5000), ms(15_000)};

    private final MeterRegistry registry;
    private final Counter operations;
    private final Timer latency;
    private final Timer writes;
    private final Counter writeFailures;
    private final Counter deletedOperations;
    private final Counter deletedSummaries;
    private final Counter deletedObjects;
    private final Counter documentFailures;
    private final Timer replicaLoads;
    private final Counter rejections;
    private final Counter deferrals;

    /** Registers the counters and timers. */
    public ServiceMeters(MeterRegistry registry) {
        this.registry = registry;
        operations = registry.counter("thalweg.operations");
        latency = histogram("thalweg.broadcast.latency");
        writes = histogram("thalweg.store.write");
        writeFailures = registry.counter("thalweg.store.failures");
        deletedOperations = registry.counter("thalweg.deleted", "kind", "operations");
        deletedSummaries = registry.counter("thalweg.deleted", "kind", "summaries");
        deletedObjects = registry.counter("thalweg.deleted", "kind", "objects");
        documentFailures = registry.counter("thalweg.document.failures");
        replicaLoads = histogram("thalweg.replica.load");
        rejections = registry.counter("thalweg.edits.rejected");
        deferrals = registry.counter("thalweg.edits.deferred");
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
        gauge("thalweg.replicas", server, started -> ServerAccess.replicas(started).count());
        gauge("thalweg.replica.bytes", server, started -> (double) ServerAccess.replicas(started).bytes());
        gauge("thalweg.localfirst.documents", server, started -> started.syncDocuments().size());
        gauge("thalweg.certificate.expires", server, ThalwegServer::certificateExpires);
        gauge("thalweg.store.full", server, started -> started.full() == null ? 0 : 1);
    }

    /** Adds the metrics of a started service that also writes summaries. */
    public void observe(ThalwegServer server, ServiceSummaries summaries) {
        observe(server);
        Gauge.builder("thalweg.documents.waiting", summaries, writing -> writing.waiting().size()).register(registry);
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
    public void replicaLoaded(DocumentKey document, long nanos) {
        replicaLoads.record(Duration.ofNanos(nanos));
    }

    @Override
    public void rejected(DocumentKey document, String reason) {
        rejections.increment();
    }

    @Override
    public void deferred(DocumentKey document, String reason) {
        deferrals.increment();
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

    /** Only counts: another monitor logs errors. */
    @Override
    public void failed(DocumentKey document, String message, Throwable cause) {
        documentFailures.increment();
    }
}
