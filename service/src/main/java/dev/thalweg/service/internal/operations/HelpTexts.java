package dev.thalweg.service.internal.operations;

import static java.util.Map.entry;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import java.util.Map;

/** Adds the descriptions that Prometheus shows for the metrics of the service. */
final class HelpTexts implements MeterFilter {
    private static final Map<String, String> TEXTS = Map.ofEntries(
            entry("thalweg.version", "1, with the version of the service as a label"),
            entry("thalweg.pool.connections", "Pooled connections to the database"),
            entry("thalweg.pool.waiting", "Threads that wait for a pooled connection"),
            entry("thalweg.pool.limit", "Maximum number of pooled connections"),
            entry("thalweg.clients", "Open WebSockets and polling clients"),
            entry("thalweg.documents", "Service documents in memory"),
            entry("thalweg.replicas", "Replicas of service documents in memory"),
            entry("thalweg.replica.bytes", "Estimated memory of the replicas"),
            entry("thalweg.replica.load", "Time to load a replica"),
            entry("thalweg.edits.rejected", "Batches that were malformed or rejected by a rule"),
            entry("thalweg.edits.deferred", "Batches that their authors were asked to send again later"),
            entry("thalweg.localfirst.documents", "Local-first documents in memory"),
            entry("thalweg.operations", "Operations of clients that were stored and sent to the others"),
            entry("thalweg.broadcast.latency", "Time from receiving an operation to sending it to the others"),
            entry("thalweg.store.write", "Time of a write to the store"),
            entry("thalweg.store.failures", "Writes to the store that failed"),
            entry("thalweg.store.full", "1 while clients cannot add data"),
            entry("thalweg.document.failures", "Documents and summaries that could not be processed"),
            entry("thalweg.documents.waiting", "Documents that the service cannot summarize"),
            entry("thalweg.deleted", "Data deleted because of its age"),
            entry("thalweg.cluster.nodes", "Nodes that this one knows"),
            entry("thalweg.cluster.documents", "Documents that this node owns"),
            entry("thalweg.cluster.handovers", "Documents that this node has handed over to others"),
            entry("thalweg.cluster.disagreements", "Nodes that are only in the cluster or only in the database"),
            entry("thalweg.certificate.expires", "Expiry of the certificate in seconds since 1970"),
            entry("thalweg.tokens.refused", "Rejected tokens"),
            entry("thalweg.webhook.deliveries", "Events that webhooks have accepted"),
            entry("thalweg.webhook.failures", "Failed attempts to send an event to a webhook"),
            entry("thalweg.webhook.waiting", "Events that are to be sent to webhooks"));

    @Override
    public Meter.Id map(Meter.Id id) {
        String text = TEXTS.get(id.getName());
        return text == null ? id
                : new Meter.Id(id.getName(), Tags.of(id.getTags()), id.getBaseUnit(), text, id.getType());
    }
}
