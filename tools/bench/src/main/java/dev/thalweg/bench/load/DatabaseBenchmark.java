package dev.thalweg.bench.load;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.testkit.process.ChildProcess;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench database}: appends operations to PostgreSQL in several ways, alternately in several rounds. */
@Command(name = "database", mixinStandardHelpOptions = true, sortOptions = false, description = "Appends operations to PostgreSQL: with a bare statement and through the store, both directly and through a socket.")
public final class DatabaseBenchmark implements Callable<Integer> {
    private static final Path WORK = Path.of("tools", "bench", "target", "database");
    private static final String[] WAYS = {"bare fenced insert", "store", "bare fenced insert, through a socket",
        "service, through a socket", "service with SQLite, through a socket"};
    private static final int BARE_SOCKET = 2;
    private static final int IN_FLIGHT = 64;
    /* What the service stores for an operation that sets a key to 100 characters. */
    private static final String MESSAGE = "{\"text\":\"" + "x".repeat(440) + "\"}";

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "5", description = "How often everything is run (default ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "4", description = "How long each run is measured (default ${DEFAULT-VALUE}).")
    private double seconds;

    @Option(names = "--warm-up", paramLabel = "S", defaultValue = "20", description = "How long each run is warmed up before it is measured (default ${DEFAULT-VALUE}).")
    private double warmUp;

    @Option(names = "--write", paramLabel = "FILE", description = "Also put the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    /** Appends operations with consecutive numbers. */
    @FunctionalInterface
    private interface Appender {
        void append(int first) throws SQLException, StoreException;
    }

    @Override
    public Integer call() throws Exception {
        Rounds.check(rounds, page);
        double[][] rates = new double[WAYS.length][rounds];
        // The default of the test server is not to sync its files.
        try (EmbeddedPostgres server = EmbeddedPostgres.builder().setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on").start()) {
            PostgresSettings settings = new PostgresSettings(
                    "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres", "postgres", null);
            String bare = server.getJdbcUrl("postgres", "postgres");
            try (PostgresDatabase database = PostgresDatabase.open(settings)) {
                for (int round = 0; round < rounds; round++) {
                    rates[0][round] = bare(bare);
                    rates[1][round] = store(database);
                    rates[BARE_SOCKET][round] = bareSocket(bare);
                    rates[3][round] = service("--database", settings.url());
                    rates[4][round] = service("--data", WORK.resolve(UUID.randomUUID().toString()).toString());
                    System.err.printf(Locale.ROOT, "round %d: %,.0f, %,.0f, %,.0f, %,.0f and %,.0f operations/s%n",
                            round + 1, rates[0][round], rates[1][round], rates[2][round], rates[3][round],
                            rates[4][round]);
                }
            }
        }
        String table = table(rates);
        System.out.println(table);
        if (page != null) {
            Page.replace(page, "database", String.format(Locale.ROOT,
                    "./dev bench database --rounds %d --seconds %.0f --warm-up %.0f", rounds, seconds, warmUp), table);
        }
        return 0;
    }

    private static String table(double[][] rates) {
        StringBuilder table = new StringBuilder("""
                | operations are appended with | operations/s | range | share of the bare insert | through a socket |
                |---|--:|--:|--:|--:|
                """);
        for (int i = 0; i < WAYS.length; i++) {
            table.append(String.format(Locale.ROOT, "| %s | %,.0f | %s | %s | %s |%n", WAYS[i], Rounds.median(rates[i]),
                    Rounds.range("%,.0f", rates[i]), share(rates[i], rates[0]),
                    i < BARE_SOCKET ? "–" : share(rates[i], rates[BARE_SOCKET])));
        }
        return table.toString();
    }

    private static String share(double[] rates, double[] others) {
        return String.format(Locale.ROOT, "%.0f %%", 100 * Rounds.median(rates) / Rounds.median(others));
    }

    /* Appends groups of 64 operations, each as soon as the previous one is stored. */
    private double measure(Appender appender) throws SQLException, StoreException {
        int next = 1;
        long start = System.nanoTime();
        while (System.nanoTime() - start < warmUp * 1e9) {
            appender.append(next);
            next += IN_FLIGHT;
        }
        int before = next;
        start = System.nanoTime();
        while (System.nanoTime() - start < seconds * 1e9) {
            appender.append(next);
            next += IN_FLIGHT;
        }
        return (next - before) / ((System.nanoTime() - start) / 1e9);
    }

    private double bare(String url) throws SQLException, StoreException {
        try (BareInsert insert = new BareInsert(DriverManager.getConnection(url))) {
            String[] messages = new String[IN_FLIGHT];
            Arrays.fill(messages, MESSAGE);
            return measure(first -> insert.append(messages));
        }
    }

    private double store(PostgresDatabase database) throws SQLException, StoreException {
        try (PostgresStore store = new PostgresStore(database)) {
            DocumentKey document = new DocumentKey("bench", UUID.randomUUID().toString());
            store.write(List.of(new StoreWrite.Create(document, List.of(), "none", 0)));
            return measure(first -> {
                List<LoggedMessage> messages = new ArrayList<>(IN_FLIGHT);
                for (int i = 0; i < IN_FLIGHT; i++) {
                    messages.add(new LoggedMessage(first + i, false, MESSAGE));
                }
                store.write(List.of(new StoreWrite.Append(document, messages, null, null)));
            });
        }
    }

    private double service(String option, String storage) throws IOException, InterruptedException {
        int port = ChildProcess.freePort();
        return socket(Target.THALWEG, port, Target.java("dev.thalweg.service.Main", "--port", String.valueOf(port),
                "--rate", "1000000", option, storage));
    }

    private double bareSocket(String url) throws IOException, InterruptedException {
        int port = ChildProcess.freePort();
        return socket(Target.BARE, port, Target.java(BareFanOut.class.getName(), String.valueOf(port), url));
    }

    private double socket(Target target, int port, List<String> command) throws IOException, InterruptedException {
        try (ServiceProcess service = ServiceProcess.start(command, Map.of("THALWEG_DATABASE_USER", "postgres"), port,
                WORK.resolve("log.txt")); LoadRun run = new LoadRun(service, Preset.named("1w64"), target, 0)) {
            Figures figures = run.perform(warmUp, seconds);
            if (!figures.faults().isEmpty()) {
                throw new IOException(String.join("; ", figures.faults()));
            }
            return figures.operations();
        }
    }
}
