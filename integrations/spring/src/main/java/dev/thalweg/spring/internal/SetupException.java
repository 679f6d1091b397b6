package dev.thalweg.spring.internal;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Prevents the start of an application, and says what to set. Its texts never contain secrets. */
public final class SetupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String action;

    SetupException(String problem, String action) {
        this(problem, action, null);
    }

    /** Creates an exception with what is wrong and what to do about it. */
    public SetupException(String problem, String action, @Nullable Throwable cause) {
        super(problem + " " + action, cause);
        this.problem = problem;
        this.action = action;
    }

    /** Prints the two texts instead of a stack trace, or of Spring Boot's general report about properties. */
    @Order(Ordered.HIGHEST_PRECEDENCE)
    static final class Analyzer extends AbstractFailureAnalyzer<SetupException> {
        @Override
        protected FailureAnalysis analyze(Throwable root, SetupException cause) {
            return new FailureAnalysis(cause.problem, cause.action, cause);
        }
    }
}
