package dev.thalweg.web.module.internal.js;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.function.Consumer;
import java.util.function.Function;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/**
 * Converts asynchronous calls to JavaScript promises. If the call itself throws an exception, the promise rejects.
 *
 * <p>{@code call} starts the operation with the callback that it receives; {@code convert} converts the result. If the
 * {@code signal} in {@code options} is aborted first, the promise rejects with its reason, and the operation continues.
 */
public final class JsPromises {
    /** Starts an operation. */
    @JSFunctor
    public interface Call extends JSObject {
        JSPromise<Object> start();
    }

    private JsPromises() {}

    /** Starts an operation, or leaves that to the function that {@code internal/hooks.ts} has set for a key. */
    @JSBody(params = {"owner", "key", "call"}, script = """
            var hook = owner[Symbol.for(key)];
            return hook ? hook(call) : call();""")
    public static native JSPromise<Object> hooked(Object owner, String key, Call call);

    /** Starts an operation that may fail. */
    public static <T> JSPromise<Object> start(JSObject options, Consumer<Outcome<T>> call,
            Function<T, Object> convert) {
        return start(options, call, convert, late -> {});
    }

    /**
     * Starts an operation that may fail.
     *
     * @param late receives the result if the signal was aborted before
     */
    public static <T> JSPromise<Object> start(JSObject options, Consumer<Outcome<T>> call, Function<T, Object> convert,
            Consumer<T> late) {
        return new JSPromise<>((resolve, reject) -> {
            AbortOption abort = new AbortOption(options, reason -> reject.accept(reason));
            if (abort.isAborted()) {
                return;
            }
            Outcome<T> outcome = new Outcome<>() {
                @Override
                public void succeeded(T value) {
                    abort.end();
                    if (abort.isAborted()) {
                        late.accept(value);
                    } else {
                        resolve.accept(convert.apply(value));
                    }
                }

                @Override
                public void failed(Failure failure) {
                    abort.end();
                    reject.accept(Errors.of(failure));
                }
            };
            try {
                call.accept(outcome);
            } catch (RuntimeException e) {
                abort.end();
                throw e;
            }
        });
    }
}
