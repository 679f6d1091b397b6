package dev.thalweg.teavm.internal.jdk.util.concurrent;

import org.jspecify.annotations.Nullable;

/** Stands in for the class of the JDK. */
public class CompletionException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public CompletionException(@Nullable Throwable cause) {
        super(cause == null ? null : cause.toString(), cause);
    }

    public CompletionException(@Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
