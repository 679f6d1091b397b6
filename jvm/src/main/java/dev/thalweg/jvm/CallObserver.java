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
