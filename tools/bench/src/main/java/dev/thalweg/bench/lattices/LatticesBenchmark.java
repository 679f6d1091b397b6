package dev.thalweg.bench.lattices;

import com.typesafe.config.ConfigFactory;
import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.bench.lattices.Trials.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench lattices}: compares the speed and size of CRDTs. */
@Command(name = "lattices", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Performs the same operations on the CRDTs of Thalweg and of Apache Pekko Distributed Data, alternately in one JVM,",
    "and on maps of Yjs and Automerge on Node.js. Fails if the results of Thalweg and Pekko differ."})
public final class LatticesBenchmark implements Callable<Integer> {
    private static final int WARM_UP = 10;

    /* Long enough for the clock, and short enough that most rounds have no garbage collection. */
    private static final long ROUND_NANOS = 10_000_000;

    @Option(names = "--rounds", defaultValue = "31", description = "The number of measurements (${DEFAULT-VALUE}); the tables contain medians.")
    private int rounds;

    @Option(names = "--cycles", defaultValue = "1000000", description = "The number of removals and additions for the memory test (${DEFAULT-VALUE}).")
    private int cycles;

    @Option(names = "--write", paramLabel = "FILE", description = "Also put the tables into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    /**
     * A type of CRDT in both libraries.
     *
     * @param taken the number of keys in the initial state
     * @param free  the first key to change
     */
    private record Kind(String name, Side<?, ?> ours, Side<?, ?> pekkos, int taken, int free) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        Rounds.check(rounds, page);
        ActorSystem system = ActorSystem.create("gauges", ConfigFactory.parseString("pekko.loglevel = OFF")
                .withFallback(ConfigFactory.load()));
        try {
            String tables = tables(system);
            if (page != null) {
                Page.replace(page, "lattices", "./dev bench lattices", tables);
            }
            return 0;
        } finally {
            system.terminate();
        }
    }

    private String tables(ActorSystem system) throws IOException, InterruptedException {
        List<Kind> kinds = List.of(
                new Kind("OR-set of 10,000", Ours.orSet(Names::key), Pekkos.orSet(system, Names::key),
                        Trials.SIZE, Trials.SIZE),
                new Kind("LWW map of 10,000", Ours.lwwMap(), Pekkos.lwwMap(system), Trials.SIZE, Trials.SIZE),
                new Kind("OR-map of 10,000 counters", Ours.mapOfCounters(), Pekkos.mapOfCounters(system),
                        Trials.SIZE, Trials.SIZE),
                new Kind("G-counter of 100 replicas", Ours.gCounter(), Pekkos.gCounter(system), Trials.COUNTERS, 0));
        StringBuilder times = new StringBuilder("""
                | lattice | what is done | ours, µs | Pekko's, µs | times as fast |
                |---|---|--:|--:|--:|
                """);
        StringBuilder bytes = new StringBuilder("""
                | lattice | what travels | ours, bytes | Pekko's, bytes |
                |---|---|--:|--:|
                """);
        for (Kind kind : kinds) {
            Trials<?, ?> ours = new Trials<>(kind.ours(), kind.taken(), kind.free());
            Trials<?, ?> pekkos = new Trials<>(kind.pekkos(), kind.taken(), kind.free());
            time(times, kind, ours, pekkos);
            weigh(bytes, kind, "the state", ours.stateBytes(), pekkos.stateBytes());
            weigh(bytes, kind, "one change", ours.deltaBytes(), pekkos.deltaBytes());
            weigh(bytes, kind, "ten changes", ours.tenBytes(), pekkos.tenBytes());
        }
        Kind unlike = new Kind("OR-set of 10,000 names unlike each other", Ours.orSet(Names::unlike),
                Pekkos.orSet(system, Names::unlike), Trials.SIZE, Trials.SIZE);
        weigh(bytes, unlike, "the state", new Trials<>(unlike.ours(), Trials.SIZE, Trials.SIZE).stateBytes(),
                new Trials<>(unlike.pekkos(), Trials.SIZE, Trials.SIZE).stateBytes());
        String memory = memory(kinds.get(0));
        String node = MapsOnNode.table(rounds, cycles);
        return String.join("\n", times, bytes, memory, node);
    }

    private void time(StringBuilder table, Kind kind, Trials<?, ?> ours, Trials<?, ?> pekkos) {
        boolean removes = kind.free() > 0;
        List<Trial> mine = ours.timed(removes);
        List<Trial> theirs = pekkos.timed(removes);
        for (int i = 0; i < mine.size(); i++) {
            Trial one = mine.get(i);
            Trial other = theirs.get(i);
            same(kind.name() + ", " + one.what(), one.end().get(), other.end().get());
            double[][] micros = new double[2][rounds];
            for (int round = -WARM_UP; round < rounds; round++) {
                double first = micros(one.run());
                double second = micros(other.run());
                if (round >= 0) {
                    micros[0][round] = first;
                    micros[1][round] = second;
                }
            }
            double our = Rounds.median(micros[0]);
            double their = Rounds.median(micros[1]);
            line(table, String.format(Locale.ROOT, "| %s | %s | %.2f | %.2f | %.1f |%n", kind.name(), one.what(), our,
                    their, their / our));
        }
    }

    private static double micros(Supplier<Object> run) {
        int count = 0;
        int kept = 0;
        long start = System.nanoTime();
        long spent;
        do {
            kept += System.identityHashCode(run.get()) == 0 ? 1 : 0;
            count++;
            spent = System.nanoTime() - start;
        } while (spent < ROUND_NANOS);
        return (spent + kept) / 1e3 / count;
    }

    private static void weigh(StringBuilder table, Kind kind, String what, byte[] ours, byte[] pekkos) {
        line(table, String.format(Locale.ROOT, "| %s | %s | %,d | %,d |%n", kind.name(), what, ours.length,
                pekkos.length));
    }

    private String memory(Kind sets) {
        StringBuilder table = new StringBuilder("""
                | set of 1,000 elements at three replicas | on the heap, bytes | as it travels, bytes |
                |---|--:|--:|
                """);
        for (int many : new int[] {0, cycles}) {
            Cycles.Left ours = Cycles.measure(sets.ours(), many);
            Cycles.Left pekkos = Cycles.measure(sets.pekkos(), many);
            same("cycles", ours.end(), pekkos.end());
            line(table, String.format(Locale.ROOT, "| ours, after %,d removals and additions | %,d | %,d |%n", many,
                    ours.heap(), ours.bytes()));
            line(table, String.format(Locale.ROOT, "| Pekko's, after as many | %,d | %,d |%n", pekkos.heap(),
                    pekkos.bytes()));
        }
        return table.toString();
    }

    private static void same(String what, String ours, String pekkos) {
        if (!ours.equals(pekkos)) {
            throw new IllegalStateException(what + " comes to " + ours + " with us and to " + pekkos + " at Pekko's");
        }
    }

    private static void line(StringBuilder table, String line) {
        System.out.print(line);
        table.append(line);
    }
}
