package dev.thalweg.web.internal.memory;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.web.platform.BrowserIds;
import dev.thalweg.web.platform.BrowserTimers;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Declares the exports of {@code memory.js}. */
public final class MemoryModule {
    private MemoryModule() {}

    /** A function without arguments. */
    @JSFunctor
    public interface Task extends JSObject {
        void run();
    }

    /** Sets a timer in the clients' program, which must know all timers to tell when everything is delivered. */
    @JSFunctor
    public interface Scheduler extends JSObject {
        /** Returns the function that cancels the timer. */
        Task schedule(double delayMillis, Task task);
    }

    /** Starts a service without documents. */
    @JSExport
    public static MemoryPort startService(Scheduler scheduler) {
        Timers clock = new BrowserTimers();
        MemoryServer server = new MemoryServer(new Timers() {
            @Override
            public double now() {
                return clock.now();
            }

            @Override
            public Subscription schedule(double delayMillis, Runnable task) {
                Task cancel = scheduler.schedule(delayMillis, task::run);
                return () -> cancel.run();
            }
        }, new BrowserIds());
        return (request, reply) -> server.receive(request, reply);
    }
}
