package dev.thalweg.spring.internal;

import dev.thalweg.jvm.CallObserver;
import dev.thalweg.jvm.internal.ObservedCall;
import dev.thalweg.jvm.internal.SafeLog;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Gives rules, projections and listeners a logging context, and an observation or a timer. Thread-safe. */
final class CallObservations implements CallObserver, SmartInitializingSingleton {
    /** Records a call that has no observation. Micrometer's timers are an optional dependency. */
    interface Timing {
        void record(String meter, long nanos, String... tags);
    }

    private final ObjectProvider<ObservationRegistry> registries;
    private final boolean tracesRules;
    /* These two are set late, because the registries can depend on beans that use the service. */
    private volatile ObservationRegistry registry = ObservationRegistry.NOOP;
    private volatile Timing timing = (meter, nanos, tags) -> {};

    CallObservations(ObjectProvider<ObservationRegistry> registries, boolean tracesRules) {
        this.registries = registries;
        this.tracesRules = tracesRules;
    }

    @Override
    public void afterSingletonsInstantiated() {
        registries.ifUnique(unique -> registry = unique);
    }

    void timeWith(Timing other) {
        timing = other;
    }

    @Override
    public Scope open(Call call) {
        return new OpenCall(call);
    }

    private final class OpenCall implements Scope {
        private final String meter;
        private final String name;
        /* A rule runs for each keystroke, so its spans would crowd out all others. */
        private final boolean onlyTimed;
        private final Observation observation;
        private final Observation.Scope scope;
        private final Map<String, @Nullable String> outerContext = new HashMap<>();
        private final long started = System.nanoTime();
        private String outcome = "success";
        private String error = "none";

        OpenCall(Call call) {
            meter = "thalweg." + call.kind() + ".calls";
            name = call.name();
            onlyTimed = call.kind().equals(ObservedCall.RULE) && !tracesRules;
            Map<String, String> ids = Map.of("thalweg.tenant", SafeLog.value(call.tenantId()), "thalweg.document",
                    SafeLog.value(call.documentId()), "thalweg.user", SafeLog.value(call.userId()));
            observation = Observation.createNotStarted(meter, onlyTimed ? ObservationRegistry.NOOP : registry)
                    .contextualName(call.kind() + " " + name).lowCardinalityKeyValue("name", name);
            ids.forEach(observation::highCardinalityKeyValue);
            scope = observation.start().openScope();
            ids.forEach(this::put);
            put("thalweg.kind", call.kind());
            put("thalweg.name", name);
        }

        private void put(String key, String value) {
            outerContext.put(key, MDC.get(key));
            MDC.put(key, value);
        }

        @Override
        public void rejected() {
            outcome = "rejected";
        }

        @Override
        public void failed(Throwable failure) {
            outcome = "failed";
            error = failure.getClass().getSimpleName();
            observation.error(failure);
        }

        @Override
        public void close() {
            outerContext.forEach((key, value) -> {
                if (value == null) {
                    MDC.remove(key);
                } else {
                    MDC.put(key, value);
                }
            });
            scope.close();
            observation.lowCardinalityKeyValue("outcome", outcome).stop();
            if (onlyTimed) {
                timing.record(meter, System.nanoTime() - started, "name", name, "outcome", outcome, "error", error);
            }
        }
    }
}
