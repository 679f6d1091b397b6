package dev.thalweg.jvm;

/**
 * Surrounds the calls of an application's rules, projections and listeners, to give them a logging context, a timer or a
 * span. Pass it to the builder of an embedded service, or to {@link Projection#withObserver}. The Spring Boot starter has
 * one already.
 *
 * <pre>{@code
 * CallObserver logging = call -> MDC.putCloseable("document", call.documentId())::close;
 * }</pre>
 *
 * <p>It is used by many threads, and for each keystroke in a document with rules. It must neither block nor throw: an
 * exception counts as one of the observed call.
 *
 * <p>Without Spring, name each rule with {@code rule(name, rule)} of the builder. In Spring Boot, a rule has the name
 * of its bean, and the starter's observer is a bean that you can pass to your own projections. It puts the values of a
 * {@link Call} into the MDC, as {@code thalweg.kind}, {@code thalweg.name}, {@code thalweg.tenant},
 * {@code thalweg.document} and {@code thalweg.user}. Spring's structured logs include them. For a text log, set for
 * example {@code logging.pattern.level=%5p [%X{thalweg.document}]}.
 *
 * <p>The starter makes each call of a projection or listener a Micrometer observation, and each review event is a call
 * of its own. With Micrometer Tracing, each call has a span with the ids of the tenant, document and user, which is the
 * parent of your own spans. Rules run for each keystroke, so they have spans only with
 * {@code thalweg.embedded.trace-rules=true}. A span does not continue a trace of the page, because edits are combined
 * and can arrive days later.
 */
@FunctionalInterface
public interface CallObserver {
    /** Called on the thread of a call, directly before it. */
    Scope open(Call call);

    /** What is called, and for what. Applications do not implement this interface, which may get more methods. */
    interface Call {
        /** Returns {@code rule}, {@code projection} or {@code listener}. Later releases can add kinds. */
        String kind();

        /** Returns the name of the rule or projection, or {@code DocumentEdited} for a listener. */
        String name();

        /** Returns the id of the tenant, or an empty string if the client of a projection does not know it. */
        String tenantId();

        /** Returns the id of the document. Users may have chosen it, so escape it in logs. */
        String documentId();

        /** Returns the id of the user who has edited, or an empty string unless there is exactly one. */
        String userId();
    }

    /** Lasts for one call. All its methods are called on the thread of that call. */
    @FunctionalInterface
    interface Scope {
        /** Called if a rule has rejected its edit. */
        default void rejected() {}

        /** Called if the call has thrown. */
        default void failed(Throwable failure) {}

        /** Called last, when the call has ended, even if the service has stopped waiting for it. */
        void close();
    }
}
