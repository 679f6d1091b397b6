package dev.thalweg.bench.breadth;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** One run of a feature: its size, what it has opened, and the processes whose time counts. */
final class Run implements AutoCloseable {
    final int size;
    final Services services;

    private final List<ProcessHandle> processes = new ArrayList<>(List.of(ProcessHandle.current()));
    private final Deque<Runnable> closings = new ArrayDeque<>();

    Run(int size, Services services) {
        this.size = size;
        this.services = services;
    }

    /** Closes something at the end of the run, and returns it. */
    <T extends AutoCloseable> T own(T resource) {
        closings.push(() -> Services.close(resource));
        return resource;
    }

    /** Also counts the time of a process and its children. */
    void count(ProcessHandle process) {
        processes.add(process);
    }

    /** Returns the counted processes. */
    List<ProcessHandle> processes() {
        List<ProcessHandle> all = new ArrayList<>(processes);
        processes.stream().skip(1).flatMap(ProcessHandle::children).forEach(all::add);
        return all;
    }

    @Override
    public void close() {
        closings.forEach(Runnable::run);
    }
}
