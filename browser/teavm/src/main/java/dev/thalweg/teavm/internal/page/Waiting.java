package dev.thalweg.teavm.internal.page;

import dev.thalweg.web.platform.BrowserTimers;
import java.util.concurrent.CompletableFuture;
import org.teavm.interop.Async;
import org.teavm.interop.AsyncCallback;

/** What happens before {@code join()} and {@code get()} in the method {@code main} of a page. */
public final class Waiting {
    private Waiting() {}

    public static void untilDone(CompletableFuture<?> future) {
        if (!future.isDone()) {
            suspend(future);
        }
    }

    @Async
    private static native Object suspend(CompletableFuture<?> future);

    /* The timer lets the client finish its task before main continues. */
    @SuppressWarnings("UnusedMethod") // TeaVM calls it for the native method.
    private static void suspend(CompletableFuture<?> future, AsyncCallback<Object> resume) {
        var _ = future.whenComplete((_, _) -> new BrowserTimers().schedule(0, () -> resume.complete(future)));
    }
}
