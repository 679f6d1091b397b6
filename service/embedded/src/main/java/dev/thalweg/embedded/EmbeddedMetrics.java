package dev.thalweg.embedded;

import dev.thalweg.embedded.internal.ClusterMeters;
import dev.thalweg.embedded.internal.EmbeddedNode;
import dev.thalweg.embedded.internal.ProjectionMeters;
import dev.thalweg.embedded.internal.ServiceMeters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * The metrics of an embedded service for Micrometer, with the names that the production service uses. Counting begins
 * with {@link #bindTo}. The application needs {@code io.micrometer:micrometer-core}.
 */
public final class EmbeddedMetrics implements MeterBinder {
    private final EmbeddedService service;

    /** Measures nothing yet. */
    public EmbeddedMetrics(EmbeddedService service) {
        this.service = service;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        ServiceMeters meters = new ServiceMeters(registry);
        meters.observe(service.server(), service.summaries());
        EmbeddedNode node = service.node();
        if (node != null) {
            ClusterMeters.bind(node, registry);
        }
        service.projections().forEach(projection -> ProjectionMeters.bind(projection, registry));
        service.observers().add(meters, meters::deleted);
    }
}
