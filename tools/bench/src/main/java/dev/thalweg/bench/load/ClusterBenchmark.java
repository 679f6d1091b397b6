package dev.thalweg.bench.load;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.testkit.process.ChildProcess;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench cluster}: the same load on one service and on a cluster of three, alternately in several rounds. */
@Command(name = "cluster", mixinStandardHelpOptions = true, sortOptions = false, description = "Compares the processor time for an operation in a cluster of three nodes with that in a single service.")
public final class ClusterBenchmark implements Callable<Integer> {
    private static final Path WORK = Path.of("tools", "bench", "target", "cluster");
    private static final int NODES = 3;
    private static final int START_SECONDS = 60;
    /* Before each measurement, for the new connections and documents. */
    private static final double SETTLING = 2;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "3", description = "How often both are measured (default ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "6", description = "How long each measurement takes (default ${DEFAULT-VALUE}).")
    private double seconds;

    @Option(names = "--warm-up", paramLabel = "S", defaultValue = "20", description = "How long each is warmed up before the first round (default ${DEFAULT-VALUE}). The first half has no pauses.")
    private double warmUp;

    @Option(names = "--documents", paramLabel = "N", defaultValue = "20", description = "How many documents are edited at the same time (default ${DEFAULT-VALUE}).")
    private int documents;

    @Option(names = "--writers", paramLabel = "N", defaultValue = "6", description = "How many clients edit each document (default ${DEFAULT-VALUE}).")
    private int writers;

    @Option(names = "--rates", paramLabel = "N", split = ",", defaultValue = "5,25", description = "How many operations each of them sends per second; every rate is measured (default ${DEFAULT-VALUE}).")
    private List<Double> rates = List.of();

    @Option(names = "--write", paramLabel = "FILE", description = "Also put the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException {
        Rounds.check(rounds, page);
        List<ServiceProcess> all = new ArrayList<>();
        List<List<Figures>> single = rates.stream().<List<Figures>>map(rate -> new ArrayList<>()).toList();
        List<List<Figures>> clustered = rates.stream().<List<Figures>>map(rate -> new ArrayList<>()).toList();
        try (EmbeddedPostgres server = EmbeddedPostgres.start()) {
            List<ServiceProcess> one = start(server, "single", 1, all);
            List<ServiceProcess> three = start(server, "clustered", NODES, all);
            perform(one, rates.getLast(), warmUp, 1);
            perform(three, rates.getLast(), warmUp, 1);
            for (int round = 1; round <= rounds; round++) {
                for (int i = 0; i < rates.size(); i++) {
                    single.get(i).add(perform(one, rates.get(i), SETTLING, seconds));
                    clustered.get(i).add(perform(three, rates.get(i), SETTLING, seconds));
                    System.err.printf(Locale.ROOT, "round %d: %.0f and %.0f µs for each of %.0f operations/s%n", round,
                            cost(single.get(i).getLast()), cost(clustered.get(i).getLast()),
                            clustered.get(i).getLast().operations());
                }
            }
        } finally {
            all.forEach(ServiceProcess::close);
        }
        StringBuilder table = new StringBuilder("""
                | operations/s | nodes | p50 ms | p99 ms | CPU µs per operation | times one node |
                |--:|--:|--:|--:|--:|--:|
                """);
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < rates.size(); i++) {
            Figures one = Figures.medians(single.get(i));
            Figures three = Figures.medians(clustered.get(i));
            table.append(row(1, one, one)).append(row(NODES, three, one));
            faults.addAll(one.faults());
            faults.addAll(three.faults());
        }
        System.out.println(table);
        faults.forEach(System.err::println);
        if (page != null && faults.isEmpty()) {
            Page.replace(page, "cluster", String.format(Locale.ROOT,
                    "./dev bench cluster --rounds %d --seconds %.0f --warm-up %.0f", rounds, seconds, warmUp),
                    table.toString());
        }
        return faults.isEmpty() ? 0 : 1;
    }

    private static String row(int nodes, Figures figures, Figures one) {
        return String.format(Locale.ROOT, "| %,.0f | %d | %.2f | %.2f | %.0f | %.2f |%n", figures.operations(), nodes,
                figures.p50(), figures.p99(), cost(figures), cost(figures) / cost(one));
    }

    /* Microseconds of processor time for an operation. */
    private static double cost(Figures figures) {
        return figures.serverCores() * 1e6 / figures.operations();
    }

    private Figures perform(List<ServiceProcess> nodes, double rate, double before, double measured)
            throws IOException, InterruptedException {
        Preset preset = new Preset("cluster", documents, writers, 0, new Pace.Rate(rate), 100);
        try (LoadRun run = new LoadRun(nodes, preset, Target.THALWEG, 0)) {
            return run.ignoreCompiler().perform(before, measured);
        }
    }

    private static List<ServiceProcess> start(EmbeddedPostgres server, String database, int count,
            List<ServiceProcess> all) throws IOException, InterruptedException, SQLException {
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + database);
        }
        List<ServiceProcess> nodes = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            int port = ChildProcess.freePort();
            List<String> command = Target.java("dev.thalweg.service.Main", "--port", String.valueOf(port), "--rate",
                    "1000000", "--database", "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/" + database);
            // As in the unit file for systemd. The second option keeps the threads whose processor time is subtracted.
            command.addAll(1, List.of("-Xmx1g", "-XX:-UseDynamicNumberOfCompilerThreads"));
            if (count > 1) {
                command.addAll(List.of("--cluster", "127.0.0.1:" + ChildProcess.freePort()));
            }
            ServiceProcess node = ServiceProcess.start(command, Map.of("THALWEG_DATABASE_USER", "postgres"), port,
                    WORK.resolve(database + i + ".txt"));
            all.add(node);
            nodes.add(node);
            awaitMember(node);
        }
        return nodes;
    }

    /* A service prints its address when it can be used. */
    private static void awaitMember(ServiceProcess node) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (!node.output().contains("http://127.0.0.1:" + node.port())) {
            if (!node.alive() || System.nanoTime() > deadline) {
                throw new IOException("the service did not start; its output:\n" + node.output());
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }
}
