package dev.thalweg.jvm.internal;

import dev.thalweg.jvm.CallObserver;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A call of the application's code. */
public record ObservedCall(String kind, String name, String tenantId, String documentId, String userId)
        implements
            CallObserver.Call {
    /** The kind of the calls of rules. */
    public static final String RULE = "rule";

    /**
     * The application's code.
     *
     * @param <E> what it throws
     */
    @FunctionalInterface
    public interface Code<E extends Exception> {
        /** Calls it. */
        void run() throws E;
    }

    /** Returns the call of a listener. */
    public static ObservedCall ofListener(String tenantId, String documentId, Set<String> users) {
        return new ObservedCall("listener", "DocumentEdited", tenantId, documentId, onlyUser(users));
    }

    /** Returns the id of a user if there is exactly one, or else an empty string. */
    public static String onlyUser(Set<String> users) {
        return users.size() == 1 ? users.iterator().next() : "";
    }

    /** Runs code inside a scope of each observer. That of the first is the outermost. */
    public <E extends Exception> void run(List<CallObserver> observers, Code<E> code) throws E {
        run(observers, code, () -> false);
    }

    /** Does the same for a rule, of which a function tells afterwards whether it has rejected its edit. */
    public <E extends Exception> void run(List<CallObserver> observers, Code<E> code, BooleanSupplier rejected)
            throws E {
        if (observers.isEmpty()) {
            code.run();
            return;
        }
        CallObserver.Scope scope = observers.getFirst().open(this);
        try {
            run(observers.subList(1, observers.size()), code, rejected);
            if (rejected.getAsBoolean()) {
                scope.rejected();
            }
        } catch (Throwable e) {
            scope.failed(e);
            throw e;
        } finally {
            scope.close();
        }
    }
}
