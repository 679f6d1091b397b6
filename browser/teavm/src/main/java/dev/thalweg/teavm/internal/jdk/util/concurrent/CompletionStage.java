package dev.thalweg.teavm.internal.jdk.util.concurrent;

/** Stands in for the interface of the JDK. */
public interface CompletionStage<T> {
    CompletableFuture<T> toCompletableFuture();
}
