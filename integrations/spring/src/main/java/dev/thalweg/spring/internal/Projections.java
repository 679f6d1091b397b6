package dev.thalweg.spring.internal;

import dev.thalweg.jvm.CallObserver;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.RunningProjection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/** Runs the application's {@link Projection} beans, from when all beans exist until the service is about to stop. */
final class Projections implements SmartLifecycle {
    private final Function<Projection<?>, RunningProjection> starter;
    /* They are looked up late, because they may depend on the client. */
    private final ObjectProvider<Projection<?>> beans;
    private final CallObserver calls;
    private final List<RunningProjection> running = new CopyOnWriteArrayList<>();
    private Consumer<RunningProjection> observer = projection -> {};
    private boolean started;

    Projections(Function<Projection<?>, RunningProjection> starter, ObjectProvider<Projection<?>> beans,
            CallObserver calls) {
        this.starter = starter;
        this.beans = beans;
        this.calls = calls;
    }

    /** Sets what is called for each projection that starts later. */
    synchronized void observe(Consumer<RunningProjection> listener) {
        observer = listener;
    }

    /** Describes each projection that is falling behind. */
    List<String> problems() {
        return running.stream().map(RunningProjection::problem).filter(Objects::nonNull).toList();
    }

    @Override
    public synchronized void start() {
        List<Projection<?>> all = beans.orderedStream().toList();
        Set<String> names = new HashSet<>();
        for (Projection<?> projection : all) {
            if (!names.add(projection.name())) {
                throw new SetupException("Two Projection beans have the name '" + projection.name() + "'.",
                        "Give each projection a name of its own, under which its progress is stored.");
            }
        }
        started = true;
        all.forEach(projection -> running.add(starter.apply(projection.withObserver(calls))));
        running.forEach(observer);
    }

    @Override
    public synchronized void stop() {
        started = false;
        running.forEach(RunningProjection::close);
        running.clear();
    }

    @Override
    public synchronized boolean isRunning() {
        return started;
    }

    @Override
    public int getPhase() {
        return ServiceLifecycle.PHASE + 1;
    }
}
