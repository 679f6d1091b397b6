package dev.thalweg.spring.internal;

import dev.thalweg.embedded.EmbeddedMetrics;
import dev.thalweg.embedded.internal.ProjectionMeters;
import dev.thalweg.spring.internal.rows.RowLinks;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Health, metrics and hidden secrets, for applications with Actuator. */
@Configuration(proxyBeanMethods = false)
public final class ActuatorBeans {
    ActuatorBeans() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnEnabledHealthIndicator("thalweg")
    static final class Indicator {
        @Bean
        @ConditionalOnMissingBean(name = "thalwegHealthIndicator")
        HealthIndicator thalwegHealthIndicator(Service service, Projections projections, RowLinks links) {
            return () -> {
                Service.Status status = service.status().with(projections.problems()).with(links.problems());
                return Health.status(status.code()).withDetails(status.details()).build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(SanitizingFunction.class)
    static final class Secrets {
        /* With show-values, Actuator hides nothing by itself. */
        @Bean
        SanitizingFunction thalwegSecrets(ThalwegProperties properties) {
            return data -> data.getValue() instanceof String value && properties.revealsSecret(value)
                    ? data.withSanitizedValue() : data;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    static final class Metrics {
        /* Not a MeterBinder: the registry would depend on the authorizer, which may depend on the registry. */
        @Bean
        SmartInitializingSingleton thalwegMetrics(ObjectProvider<MeterRegistry> registries, Service service,
                DocumentTokens tokens, EditEvents events, Projections projections, CallObservations calls) {
            return () -> registries.ifUnique(registry -> {
                count(registry, "thalweg.token.requests", "issued", tokens.issued);
                count(registry, "thalweg.token.requests", "refused", tokens.refused);
                count(registry, "thalweg.events", "delivered", events.delivered);
                count(registry, "thalweg.events", "failed", events.failed);
                calls.timeWith((meter, nanos, tags) -> registry.timer(meter, tags).record(nanos, TimeUnit.NANOSECONDS));
                projections.observe(projection -> ProjectionMeters.bind(projection, registry));
                if (service instanceof LocalService local) {
                    new EmbeddedMetrics(local.embedded()).bindTo(registry);
                }
            });
        }

        private static void count(MeterRegistry registry, String name, String outcome, LongAdder count) {
            FunctionCounter.builder(name, count, LongAdder::doubleValue).tag("outcome", outcome).register(registry);
        }
    }
}
