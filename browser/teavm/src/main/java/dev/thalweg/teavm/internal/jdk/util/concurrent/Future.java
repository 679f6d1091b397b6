package dev.thalweg.teavm.internal.jdk.util.concurrent;

import java.util.concurrent.ExecutionException;

/** Stands in for the interface of the JDK. */
public interface Future<T> {
    boolean cancel(boolean interrupt);

    boolean isCancelled();

    boolean isDone();

    T get() throws InterruptedException, ExecutionException;
}
