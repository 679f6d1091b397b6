package dev.thalweg.server.internal.session;

import dev.thalweg.platform.Subscription;
import java.util.function.Consumer;

/**
 * A loop that reports exceptions of its tasks, so that their owner does not continue in an inconsistent state.
 *
 * @param loop runs the tasks
 * @param failure called on the loop
 */
record GuardedLoop(Loop loop, Consumer<Throwable> failure) implements Loop {
    @Override
    public boolean inside() {
        return loop.inside();
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(guarded(task));
    }

    @Override
    public Subscription after(long millis, Runnable task) {
        return loop.after(millis, guarded(task));
    }

    @Override
    public void run(Runnable task) {
        loop.run(guarded(task));
    }

    private Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                failure.accept(e);
            } catch (Error e) {
                failure.accept(e);
                throw e;
            }
        };
    }
}
