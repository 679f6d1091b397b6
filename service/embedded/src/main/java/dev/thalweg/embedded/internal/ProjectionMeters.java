package dev.thalweg.embedded.internal;

import dev.thalweg.jvm.RunningProjection;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;

/** The metrics of projections. */
public final class ProjectionMeters {
    private ProjectionMeters() {}

    /** Registers those of one projection, in place of those of an earlier start. */
    public static void bind(RunningProjection projection, MeterRegistry registry) {
        Search.in(registry).name(name -> name.startsWith("thalweg.projection.")).tag("projection", projection.name())
                .meters().forEach(registry::remove);
        Gauge.builder("thalweg.projection.backlog", projection,
                running -> running.backlog() < 0 ? Double.NaN : (double) running.backlog())
                .description("Documents whose last change has not been projected")
                .tag("projection", projection.name()).register(registry);
        Gauge.builder("thalweg.projection.stalled", projection, running -> running.problem() == null ? 0 : 1)
                .description("1 while the feed cannot be read, or calls hang or keep failing")
                .tag("projection", projection.name()).register(registry);
        FunctionCounter.builder("thalweg.projection.failures", projection, running -> (double) running.failures())
                .description("Failed calls of a projection, and failed requests for its feed")
                .tag("projection", projection.name()).register(registry);
    }
}
