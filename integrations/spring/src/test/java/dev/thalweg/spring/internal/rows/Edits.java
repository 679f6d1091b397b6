package dev.thalweg.spring.internal.rows;

import static org.awaitility.Awaitility.await;

import dev.thalweg.container.DeferredEdit;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.platform.Subscription;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;

/** Makes edits, and waits for the service's decision. */
public final class Edits {
    private Edits() {}

    public static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofSeconds(60));
    }

    public static <T> T result(CompletableFuture<T> future) {
        return future.orTimeout(60, TimeUnit.SECONDS).join();
    }

    public static <T> void save(SharedDocument<T> document, Consumer<T> edit) {
        document.edit(edit);
        result(document.synced());
    }

    public static CompletableFuture<DeferredEdit> deferral(SharedDocument<?> form) {
        CompletableFuture<DeferredEdit> deferred = new CompletableFuture<>();
        form.onDeferredEdit(deferred::complete);
        return deferred;
    }

    /** Returns the field, the code and the reason. */
    public static <T> String rejection(SharedDocument<T> document, Consumer<T> edit) {
        CompletableFuture<RejectedEdit> rejected = new CompletableFuture<>();
        Subscription listening = document.onRejectedEdit(rejected::complete);
        document.edit(edit);
        RejectedEdit answer = result(rejected);
        listening.cancel();
        soon().until(() -> !document.isDirty());
        return answer.field() + " " + answer.code() + ": " + answer.reason();
    }
}
