package dev.thalweg.bench.entities;

import dev.thalweg.bench.Heap;
import dev.thalweg.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The process of one measurement. Its last line is {@code result} and a JSON object. */
public final class Workload {
    static final String RESULT = "result ";

    private static final int IN_FLIGHT = 192;
    private static final int WARM_UP_ENTITIES = 300;
    private static final int WARM_UP_COMMANDS = 6_000;
    private static final Duration REPLICATION = Duration.ofSeconds(30);
    /* Both systems close an entity after ten idle seconds, and check that only now and then. */
    private static final Duration SETTLE = Duration.ofSeconds(17);
    private static final Duration IDLE = Duration.ofSeconds(10);

    private final Nodes nodes;
    private final ProcessHandle database;
    private final Duration limit;
    private long stored;

    private Workload(Nodes nodes, ProcessHandle database, Duration limit) {
        this.nodes = nodes;
        this.database = database;
        this.limit = limit;
    }

    /**
     * Measures and exits.
     *
     * @param args the class of the nodes, the URL and process id of PostgreSQL, the numbers of entities and commands, and the
     *             seconds after which no more commands are sent
     */
    public static void main(String[] args) throws Exception {
        Nodes nodes = Class.forName(args[0]).asSubclass(Nodes.class).getConstructor(String.class).newInstance(args[1]);
        new Workload(nodes, ProcessHandle.of(Long.parseLong(args[2])).orElseThrow(),
                Duration.ofSeconds(Long.parseLong(args[5])))
                .measure(Integer.parseInt(args[3]), Integer.parseInt(args[4]));
        Runtime.getRuntime().halt(0);
    }

    private void measure(int entities, int commands) throws InterruptedException {
        var _ = awaitReplication(send("warm-", WARM_UP_ENTITIES, WARM_UP_COMMANDS));
        double cpu = cpuMillis();
        long start = System.nanoTime();
        long confirmed = send("", entities, commands);
        long sent = System.nanoTime();
        JsonObject.Builder result = JsonObject.builder().put("commands", confirmed).put("seconds", (sent - start) / 1e9)
                .put("replicated", awaitReplication(confirmed)).put("lag", (System.nanoTime() - sent) / 1e9)
                .put("cpu", cpuMillis() - cpu).put("busyHeap", Heap.used());
        Thread.sleep(SETTLE);
        cpu = cpuMillis();
        Thread.sleep(IDLE);
        result.put("idleCpu", (cpuMillis() - cpu) / IDLE.toSeconds()).put("idleHeap", Heap.used());
        System.out.println(RESULT + result.build().toJson());
    }

    /* Successive commands of an entity go to different nodes. Returns the number of confirmed ones. */
    private long send(String prefix, int entities, int commands) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        Semaphore free = new Semaphore(IN_FLIGHT);
        AtomicLong confirmed = new AtomicLong();
        for (int i = 0; i < commands && System.nanoTime() < end
                && free.tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS); i++) {
            var _ = nodes.command((i % entities + i / entities) % Nodes.COUNT, prefix + i % entities)
                    .whenComplete((state, error) -> {
                        confirmed.addAndGet(error == null ? 1 : 0);
                        free.release();
                    });
        }
        free.acquire(IN_FLIGHT);
        return confirmed.get();
    }

    /* Returns whether all nodes have stored the events of the last commands in time. */
    private boolean awaitReplication(long commands) throws InterruptedException {
        long expected = stored + Nodes.COUNT * commands;
        long end = System.nanoTime() + REPLICATION.toNanos();
        for (stored = nodes.storedEvents(); stored < expected
                && System.nanoTime() < end; stored = nodes.storedEvents()) {
            Thread.sleep(20);
        }
        return stored >= expected;
    }

    private double cpuMillis() {
        return Stream.concat(Stream.of(ProcessHandle.current(), database), database.descendants())
                .mapToLong(process -> process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis()).sum();
    }
}
