package dev.thalweg.spring.visits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.Limit;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Compares the visit of a linked row with that of a plain form: a clerk opens a row, changes one field, and leaves. The
 * {@link Registry} runs in a process of its own, and the clerk in Node.js. It needs Linux.
 */
public final class VisitBenchmark {
    private static final int ROWS = Integer.getInteger("thalweg.bench.rows", 300);
    /* A plain form needs more visits for the same precision, and until it is compiled. */
    private static final int PLAIN_ROUNDS = 3;
    private static final int WARM_UPS = 2;
    /* The service summarizes a document that its users have left, and later unloads it. */
    private static final Duration UNTIL_UNLOADED = Duration.ofMillis(Limit.DOCUMENT_IDLE_TIME.defaultValue());
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int MILLIS_PER_TICK = 10;

    /** The means of some visits. */
    private record Cost(double millis, double requests, double statements, double bytes) {
        String row(String title) {
            return String.format(Locale.ROOT, "| %s | %.1f ms | %.1f | %.1f | %,.0f |", title, millis, requests,
                    statements, bytes);
        }
    }

    private final ChildProcess application;
    private final String url;
    private final JdbcTemplate sql;
    private int measurements;

    private VisitBenchmark(ChildProcess application, int port, JdbcTemplate sql) {
        this.application = application;
        this.sql = sql;
        url = "http://127.0.0.1:" + port;
    }

    /** Returns the lines of a table. */
    public static List<String> measure(Path folder) throws IOException, InterruptedException {
        int port = ChildProcess.freePort();
        try (DatabaseServer server = DatabaseServer.postgres(Map.of("shared_preload_libraries", "pg_stat_statements"));
                // The time of a compiler's thread that has ended could not be subtracted.
                ChildProcess application = ProcessCommand.java(List.of("-Xmx1g", "--enable-native-access=ALL-UNNAMED",
                        "-XX:-UseDynamicNumberOfCompilerThreads", "-cp", System.getProperty("java.class.path"),
                        Registry.class.getName(), "--spring.config.name=none", "--logging.level.root=warn",
                        "--logging.level." + Registry.class.getName() + "=info", "--server.address=127.0.0.1",
                        "--server.port=" + port, "--spring.datasource.url=" + server.url(),
                        "--spring.jpa.hibernate.ddl-auto=update", "--logging.pattern.console=%m%n",
                        "--thalweg.tenant=acme", "--thalweg.embedded.data=" + folder,
                        "--thalweg.embedded.shared-port=true")).limit(LIMIT).start()) {
            application.awaitLine("Started " + Registry.class.getSimpleName());
            return new VisitBenchmark(application, port, new JdbcTemplate(new DriverManagerDataSource(server.url())))
                    .compare();
        }
    }

    private List<String> compare() throws IOException, InterruptedException {
        sql.execute("create extension pg_stat_statements; create index on depot (supplier_id)");
        sql.update("insert into supplier (id, version, name, address, town, phone, website, remark, payment_days,"
                + " priority, credit_limit, approved) select n, 0, 'Supplier ' || n, n || ' Harbour Road', 'Leith',"
                + " '0131 ' || n, 'https://example.org/' || n, '', 30, 2, 2500.00, '2024-05-06'"
                + " from generate_series(1, ?) n", 2 * ROWS);
        sql.update("insert into depot (id, supplier_id, town, lead_days)"
                + " select n, (n + 2) / 3, 'Town ' || n, 5 from generate_series(1, ?) n", 3 * 2 * ROWS);
        sql.execute("analyze");
        // The first of these creates the documents.
        for (int i = 0; i < WARM_UPS; i++) {
            Cost _ = plain();
            Cost _ = linked();
        }
        Cost plain = plain();
        Cost linked = linked();
        return List.of("\n| a visit | processor time | HTTP requests | statements | bytes added to the service |",
                "| --- | --: | --: | --: | --: |", plain.row("a plain form"), linked.row("a linked row"),
                String.format(Locale.ROOT, "%nThe linked row takes %.1f times the processor time.",
                        linked.millis / plain.millis));
    }

    /* It has rows of its own, so that no document has to follow its changes. */
    private Cost plain() throws IOException, InterruptedException {
        return visits("plain", ROWS + 1, PLAIN_ROUNDS, Duration.ZERO);
    }

    private Cost linked() throws IOException, InterruptedException {
        return visits("linked", 1, 1, UNTIL_UNLOADED);
    }

    private Cost visits(String kind, int firstKey, int rounds, Duration afterwards)
            throws IOException, InterruptedException {
        String remark = "Checked " + ++measurements;
        long bytes = storedBytes();
        long statements = statements();
        long millis = processorMillis();
        String requests = ProcessCommand.of("node", "src/test/resources/visits.mjs",
                "../../browser/target/module", url, kind, String.valueOf(firstKey),
                String.valueOf(ROWS), String.valueOf(rounds), remark).limit(LIMIT).run();
        Thread.sleep(afterwards);
        double visits = (double) ROWS * rounds;
        Cost cost = new Cost((processorMillis() - millis) / visits, Long.parseLong(requests.strip()) / visits,
                (statements() - statements) / visits, (storedBytes() - bytes) / visits);
        assertThat(sql.queryForObject("select count(*) from supplier where remark = ?", Integer.class, remark))
                .as(application.log()).isEqualTo(ROWS);
        return cost;
    }

    private long storedBytes() throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString("ada:secret".getBytes(StandardCharsets.UTF_8));
        try (HttpClient http = HttpClient.newHttpClient()) {
            return Long.parseLong(http.send(HttpRequest.newBuilder(URI.create(url + "/stored"))
                    .header("Authorization", "Basic " + login).build(), HttpResponse.BodyHandlers.ofString()).body());
        }
    }

    private long statements() {
        return sql.queryForObject("select sum(calls) from pg_stat_statements"
                + " where query !~* '^(begin|commit|rollback)' and query !~ 'pg_stat_statements'", Long.class);
    }

    /* The compilers are left out, because their work ends in an application that runs for long. */
    private long processorMillis() throws IOException {
        Path process = Path.of("/proc", String.valueOf(application.pid()));
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            long compiling = threads.map(VisitBenchmark::status).filter(line -> line.contains(" CompilerThre"))
                    .mapToLong(VisitBenchmark::ticks).sum();
            return MILLIS_PER_TICK * (ticks(status(process)) - compiling);
        }
    }

    /* It is empty for a thread that has just ended. */
    private static String status(Path processOrThread) {
        try {
            return Files.readString(processOrThread.resolve("stat"));
        } catch (IOException ended) {
            return "";
        }
    }

    /* The sum of utime and stime, which are the 12th and 13th fields after the name. */
    private static long ticks(String status) {
        String[] fields = status.substring(status.lastIndexOf(") ") + 2).split(" ", -1);
        return Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
    }
}
