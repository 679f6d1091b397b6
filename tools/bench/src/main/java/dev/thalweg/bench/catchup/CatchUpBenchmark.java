package dev.thalweg.bench.catchup;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.container.Container;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.testkit.peers.NpmProject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench catchup}: the time and memory that a client needs to load a document. */
@Command(name = "catchup", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Loads a document with many operations after its summary, and one with a large summary, from the service: with",
    "Thalweg's clients on the JVM, in JavaScript and in WebAssembly, and with Fluid's client on Node.js."})
public final class CatchUpBenchmark implements Callable<Integer> {
    private static final Path WORK = Path.of("tools", "bench", "target", "catchup");
    private static final String HEAP = "-Xmx512m";
    private static final int KEYS = 1_000;
    private static final int VALUE = 1_000;
    private static final int AT_ONCE = 1_000;

    @Option(names = "--operations", defaultValue = "100000", description = "Number of operations in the long history (${DEFAULT-VALUE}).")
    private int operations;

    @Option(names = "--kilobytes", defaultValue = "10000", description = "Size of the large summary (${DEFAULT-VALUE}).")
    private int kilobytes;

    @Option(names = "--rounds", defaultValue = "5", description = "Measurements per client (${DEFAULT-VALUE}); the table has medians.")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    private interface Reader {
        Reading read(Task task) throws IOException, InterruptedException;
    }

    private record Way(String title, Reader reader) {}

    @Override
    public Integer call() throws IOException, InterruptedException, ServerException, StoreException {
        Rounds.check(rounds, page);
        Path stock = NpmProject.install("e2e/stock");
        StringBuilder table = new StringBuilder("""
                | document | client | median ms | slowest | most memory of the process, MB |
                |---|---|--:|--:|--:|
                """);
        // Unlike the programs, a plain server writes no summaries, which would replace the operations.
        try (ThalwegServer service = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                SqliteStore.open(Files.createTempDirectory(Files.createDirectories(WORK), "data")))) {
            String url = "http://127.0.0.1:" + service.port();
            List<Way> ways = List.of(
                    new Way("ours on the JVM", task -> Reading.by(java(url, task))),
                    new Way("ours in JavaScript, Chromium", task -> BrowserReader.read("js", url, task)),
                    new Way("ours in WebAssembly GC, Chromium", task -> BrowserReader.read("wasm", url, task)),
                    new Way("Fluid's on Node", task -> Reading.by(List.of("node", stock.resolve("read.mjs").toString(),
                            String.valueOf(service.port()), task.documentId(), String.valueOf(task.sequenceNumber()),
                            String.valueOf(task.keys())))));
            for (Task task : List.of(history(url), summary(url))) {
                for (Way way : ways) {
                    row(table, task, way);
                }
            }
        }
        if (page != null) {
            Page.replace(page, "catchup", "./dev bench catchup", table.toString());
        }
        return 0;
    }

    private void row(StringBuilder table, Task task, Way way) throws IOException, InterruptedException {
        List<Reading> readings = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            readings.add(way.reader().read(task));
        }
        readings.sort(Comparator.comparingDouble(Reading::millis));
        double memory = readings.stream().mapToDouble(Reading::kilobytes).max().orElseThrow() / 1024;
        String line = String.format(Locale.ROOT, "| %s | %s | %.0f | %.0f | %.0f |%n", task.title(), way.title(),
                Rounds.median(readings, Reading::millis), readings.getLast().millis(), memory);
        System.out.print(line);
        table.append(line);
    }

    private Task history(String url) {
        try (ThalwegClient client = JvmReader.client(url)) {
            SharedDocument<Container> document = client.create(JvmReader.TYPE, empty -> {
            }).join();
            for (int done = 0; done < operations; done += AT_ONCE) {
                int from = done;
                document.<@Nullable Void>read(container -> {
                    SharedMap map = container.object(JvmReader.MAP, SharedMap.TYPE);
                    for (int i = from; i < Math.min(operations, from + AT_ONCE); i++) {
                        map.set("key-" + i % KEYS, JsonValue.of(i));
                        // Sent in a message of its own, like the edits of people.
                        container.flush();
                    }
                    return null;
                });
                document.synced().join();
            }
            return new Task(String.format(Locale.ROOT, "%,d operations after the summary", operations),
                    document.id(), document.read(Container::sequenceNumber), Math.min(KEYS, operations));
        }
    }

    private Task summary(String url) {
        try (ThalwegClient client = JvmReader.client(url)) {
            SharedDocument<Container> document = client.create(JvmReader.TYPE, container -> {
                SharedMap map = container.object(JvmReader.MAP, SharedMap.TYPE);
                for (int i = 0; i < kilobytes; i++) {
                    map.set("key-" + i, JsonValue.of(String.valueOf(i).repeat(VALUE).substring(0, VALUE)));
                }
            }).join();
            return new Task(String.format(Locale.ROOT, "%,d kB in the summary", kilobytes), document.id(), 0,
                    kilobytes);
        }
    }

    private static List<String> java(String url, Task task) {
        // Logback would print that two services on the class path have a configuration file.
        return List.of(System.getProperty("java.home") + File.separator + "bin" + File.separator + "java", HEAP,
                "-Dlogback.statusListenerClass=ch.qos.logback.core.status.NopStatusListener", "-cp",
                System.getProperty("java.class.path"), JvmReader.class.getName(), url, task.documentId(),
                String.valueOf(task.sequenceNumber()), String.valueOf(task.keys()));
    }
}
