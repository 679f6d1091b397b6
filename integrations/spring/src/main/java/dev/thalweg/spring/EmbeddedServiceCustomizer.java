package dev.thalweg.spring;

import dev.thalweg.embedded.EmbeddedService;

/** A bean that sets what has no property, such as the limits or the TLS files of the embedded service. */
@FunctionalInterface
public interface EmbeddedServiceCustomizer {
    /** Called after the properties were applied. Must not change the tenant or its key. */
    void customize(EmbeddedService.Builder builder);
}
