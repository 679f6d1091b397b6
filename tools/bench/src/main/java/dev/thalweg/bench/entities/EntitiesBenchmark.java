package dev.thalweg.bench.entities;

import dev.thalweg.bench.Page;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.process.ProcessCommand;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench entities}: the rate of commands, and what idle entities cost, in Thalweg and Pekko. */
@Command(name = "entities", mixinStandardHelpOptions = true, sortOptions = false, description = "Sends commands to event-sourced entities on three nodes with PostgreSQL, beside Pekko's replicated event sourcing.")
public final class EntitiesBenchmark implements Callable<Integer> {
    private static final Path PEKKO = Path.of("tools", "bench", "peers", "pekko");
    private static final int MIN_COMMANDS = 20_000;

    @Option(names = "--entities", paramLabel = "N", split = ",", defaultValue = "1000,10000,100000", description = "The numbers of entities (default ${DEFAULT-VALUE}).")
    private List<Integer> sizes = List.of();

    @Option(names = "--systems", paramLabel = "NAME", split = ",", defaultValue = "Thalweg,Pekko", description = "What is measured (default ${DEFAULT-VALUE}).")
    private List<String> systems = List.of();

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "120", description = "After this time, no more commands are sent (default ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also put the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws Exception {
        StringBuilder table = new StringBuilder(
                """
                        | entities | system | commands | confirmed/s | then on all nodes after, s | CPU ms per command | heap per node after them, MB | when idle, MB | idle CPU, ms/s |
                        |--:|---|--:|--:|--:|--:|--:|--:|--:|
                        """);
        for (int size : sizes) {
            for (String system : systems) {
                String row = row(size, system, measure(size, system));
                System.err.print(row);
                table.append(row);
            }
        }
        System.out.println(table);
        if (page != null) {
            Page.replace(page, "entities", "./dev bench entities --seconds " + seconds, table.toString());
        }
        return 0;
    }

    private JsonObject measure(int size, String system) throws Exception {
        String classPath = System.getProperty("java.class.path");
        String nodes = ThalwegNodes.class.getName();
        if (system.equals("Pekko")) {
            classPath = buildPekko(classPath);
            nodes = "PekkoNodes";
        }
        // The default of the test server is not to sync its files.
        try (EmbeddedPostgres server = EmbeddedPostgres.builder().setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on").start()) {
            String output = ProcessCommand.java(List.of("-Xmx" + Nodes.COUNT * 256 + "m", "-XX:+ExitOnOutOfMemoryError",
                    "-cp", classPath, Workload.class.getName(), nodes, server.getJdbcUrl("postgres", "postgres"),
                    processId(server), String.valueOf(size), String.valueOf(Math.max(size, MIN_COMMANDS)),
                    String.valueOf(seconds))).limit(Duration.ofSeconds(2L * seconds + 360)).run();
            String result = output.substring(output.lastIndexOf(Workload.RESULT) + Workload.RESULT.length());
            return (JsonObject) JsonValue.parse(result.lines().findFirst().orElseThrow());
        }
    }

    private static String processId(EmbeddedPostgres server) throws SQLException {
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement
                        .executeQuery("SELECT split_part(pg_read_file('postmaster.pid'), chr(10), 1)")) {
            row.next();
            return row.getString(1);
        }
    }

    private static String buildPekko(String own) throws IOException {
        Path libraries = PEKKO.resolve("target/classpath.txt");
        if (!Files.exists(libraries)) {
            ProcessCommand.of("mvn", "-B", "-q", "dependency:build-classpath", "-Dmdep.outputFile=target/classpath.txt")
                    .folder(PEKKO).limit(Duration.ofMinutes(5)).run();
        }
        String classPath = String.join(File.pathSeparator, PEKKO.resolve("target").toString(), own,
                Files.readString(libraries).strip());
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", classPath, "-d",
                PEKKO.resolve("target").toString(), PEKKO.resolve("PekkoNodes.java").toString()) != 0) {
            throw new IOException("PekkoNodes.java cannot be compiled");
        }
        return classPath;
    }

    private static String row(int size, String system, JsonObject result) throws ProtocolException {
        double commands = result.number("commands");
        double megabytes = Nodes.COUNT * 1e6;
        return String.format(Locale.ROOT, "| %,d | %s | %,.0f | %,.0f | %s | %.2f | %.0f | %.0f | %.0f |%n", size,
                system,
                commands, commands / result.number("seconds"),
                String.format(Locale.ROOT, result.optionalBool("replicated", false) ? "%.1f" : "over %.0f",
                        result.number("lag")),
                result.number("cpu") / commands,
                result.number("busyHeap") / megabytes, result.number("idleHeap") / megabytes, result.number("idleCpu"));
    }
}
