package dev.thalweg.teavm.internal.page;

import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Throwables;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * Turns a trap of WebAssembly, such as a stack overflow, into an exception. A trap skips all {@code catch} and
 * {@code finally} blocks, and only JavaScript can catch it. It may have struck in the middle of any change, so all clients
 * are closed afterwards.
 */
@SuppressWarnings("StaticAssignmentOfThrowable") // It only carries the exception past JavaScript.
public final class Traps {
    private static final Listeners<Failure> CLIENTS = new Listeners<>();
    /* One function for all calls, because creating it costs much more than calling it. */
    private static @Nullable JSObject entry;
    private static @Nullable Runnable next;
    private static @Nullable Throwable thrown;

    private Traps() {}

    static Subscription subscribe(Consumer<Failure> client) {
        return CLIENTS.add(client::accept);
    }

    public static void run(Runnable code) {
        if (entry == null) {
            entry = function(Traps::enter);
        }
        next = Objects.requireNonNull(code);
        String trap = attempt(entry);
        Throwable exception = thrown;
        thrown = null;
        if (trap != null) {
            CLIENTS.tell(Failure.permanent(0, "the client was closed after an error of WebAssembly: " + trap));
            throw new IllegalStateException(trap);
        } else if (exception != null) {
            Throwables.rethrow(exception);
        }
    }

    public static void accept(Consumer<@Nullable Object> code, @Nullable Object value) {
        run(() -> code.accept(value));
    }

    private static void enter() {
        Runnable code = Objects.requireNonNull(next);
        next = null;
        try {
            code.run();
        } catch (Throwable e) {
            thrown = e;
        }
    }

    @JSFunctor
    private interface Entry extends JSObject {
        void run();
    }

    @JSBody(params = "entry", script = "return entry;")
    private static native JSObject function(Entry entry);

    @JSBody(params = "entry", script = "try { entry(); return null; } catch (e) { console.error(e); return String(e); }")
    private static native @Nullable String attempt(JSObject entry);
}
