package dev.thalweg.teavm.internal.jdk.util.concurrent;

import org.jspecify.annotations.Nullable;

/** Stands in for the class of the JDK. */
public class TimeoutException extends Exception {
    private static final long serialVersionUID = 1;

    public TimeoutException() {}

    public TimeoutException(@Nullable String message) {
        super(message);
    }
}
