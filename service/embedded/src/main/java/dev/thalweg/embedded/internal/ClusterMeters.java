package dev.thalweg.embedded.internal;

import dev.thalweg.service.internal.cluster.ServiceCluster;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** The metrics of a node of a cluster. It needs both optional dependencies. */
public final class ClusterMeters {
    private ClusterMeters() {}

    /** Registers those of a production service. */
    public static void bind(ServiceCluster cluster, MeterRegistry registry) {
        Gauge.builder("thalweg.cluster.nodes", cluster, ServiceCluster::nodes).register(registry);
        Gauge.builder("thalweg.cluster.documents", cluster, ServiceCluster::owned).register(registry);
        FunctionCounter.builder("thalweg.cluster.handovers", cluster, ServiceCluster::handovers).register(registry);
        Gauge.builder("thalweg.cluster.disagreements", cluster, node -> node.status().disagreeing().size())
                .register(registry);
    }

    /** Registers those of an embedded service. */
    public static void bind(EmbeddedNode node, MeterRegistry registry) {
        bind(node.cluster(), registry);
    }
}
