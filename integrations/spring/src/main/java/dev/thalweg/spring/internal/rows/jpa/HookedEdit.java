package dev.thalweg.spring.internal.rows.jpa;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The edit that an application's {@code around} hook gets. Unless it has succeeded exactly once, the write fails. */
public final class HookedEdit implements Runnable {
    private final Thread thread = Thread.currentThread();
    private final Runnable edit;
    private boolean available = true;
    private @Nullable RuntimeException failure = new IllegalStateException("the hook has not run the edit");

    private HookedEdit(Runnable edit) {
        this.edit = edit;
    }

    /** Calls a hook, and throws the failure of the edit even if the hook has caught it. */
    public static void passTo(Consumer<Runnable> hook, Runnable edit) {
        HookedEdit hooked = new HookedEdit(edit);
        try {
            hook.accept(hooked);
        } finally {
            hooked.available = false;
        }
        if (hooked.failure != null) {
            throw hooked.failure;
        }
    }

    @Override
    public void run() {
        if (!thread.equals(Thread.currentThread()) || !available) {
            throw new IllegalStateException("the hook must run the edit once, on the calling thread");
        }
        available = false;
        try {
            edit.run();
            failure = null;
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }
}
