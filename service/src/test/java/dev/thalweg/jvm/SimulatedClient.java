package dev.thalweg.jvm;

import dev.thalweg.container.ContainerServices;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.jvm.internal.client.ClientSettings;
import dev.thalweg.jvm.internal.client.DocumentManager;
import dev.thalweg.jvm.internal.client.DocumentOpener;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.jvm.internal.platform.EventLoop;
import dev.thalweg.jvm.internal.projection.MigrationRun;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Lets the simulation run the projections and migrations of a {@link ThalwegClient} on its own thread and clock. */
public final class SimulatedClient implements AutoCloseable {
    private final ClientThread platform;
    private final DocumentOpener documents;
    private final DocumentManager manager;

    /**
     * @param inside whether a task of the timers is running
     * @param wait   runs the simulation until a condition holds
     */
    public SimulatedClient(Timers timers, BooleanSupplier inside, Consumer<BooleanSupplier> wait, Ids ids,
            ServiceFactory service) {
        platform = new ClientThread(new Loop(timers, inside, wait), ids);
        ClientSettings settings = ClientSettings.of(service, ThalwegClient.allTypes(), ContainerServices.WRITER, null);
        documents = new DocumentOpener(platform, settings);
        manager = new DocumentManager(platform, settings);
    }

    /** Returns a projection that works only in {@link #poll}. */
    public RunningProjection project(Projection<?> projection) {
        return new RunningProjection(projection, manager, documents,
                () -> TimeUnit.MILLISECONDS.toNanos((long) platform.platform().timers().now()), ended -> {});
    }

    /** Polls the feed of a projection once, and makes the calls that are due. */
    public static void poll(RunningProjection projection) {
        try {
            projection.readPage((id, call) -> call.run());
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Makes one pass of a migration. */
    public CompletableFuture<MigrationProgress> migrate(Migration<?> migration) {
        CompletableFuture<MigrationProgress> result = new CompletableFuture<>();
        new MigrationRun(migration, manager, documents, result).run(new SameThread());
        return result;
    }

    /** Must be called in a task of the timers. The client is closed when their next tasks have run. */
    @Override
    public void close() {
        platform.close();
    }

    private static final class Loop extends EventLoop {
        private final Timers timers;
        private final BooleanSupplier inside;
        private final Consumer<BooleanSupplier> wait;

        Loop(Timers timers, BooleanSupplier inside, Consumer<BooleanSupplier> wait) {
            super("simulated");
            this.timers = timers;
            this.inside = inside;
            this.wait = wait;
        }

        @Override
        public double now() {
            return timers.now();
        }

        @Override
        public Subscription schedule(double delayMillis, Runnable task) {
            return timers.schedule(delayMillis, task);
        }

        @Override
        public void afterTurn(Runnable task) {
            timers.afterTurn(task);
        }

        @Override
        public void execute(Runnable task) {
            timers.schedule(0, task);
        }

        @Override
        public boolean inside() {
            return inside.getAsBoolean();
        }

        @Override
        public void beforeWaiting(Future<?> future) {
            super.beforeWaiting(future);
            wait.accept(future::isDone);
        }
    }

    private static final class SameThread extends AbstractExecutorService {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return true;
        }

        @Override
        public boolean isTerminated() {
            return true;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
