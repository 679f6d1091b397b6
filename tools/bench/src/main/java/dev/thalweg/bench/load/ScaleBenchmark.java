package dev.thalweg.bench.load;

import dev.thalweg.bench.Page;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./dev bench scale}: the service with many documents, sockets or readers. */
@Command(name = "scale", mixinStandardHelpOptions = true, sortOptions = false, description = "Measures the service with 10,000 closed documents, 10,000 sockets, 1,000 readers of one document, or as many edits as it can take.")
public final class ScaleBenchmark implements Callable<Integer> {
    private static final Path WORK = Path.of("tools", "bench", "target", "scale");
    private static final int SOCKETS_PER_DOCUMENT = 10;

    /** What there is much of. */
    enum Kind {
        documents, sockets, readers, edits
    }

    @Parameters(paramLabel = "WHAT", description = "documents: memory one minute after they were closed; sockets: memory with one edit per minute each; readers: latency with 20 edits per second; edits: throughput of 16 documents at full load.")
    private Kind kind = Kind.documents;

    @Option(names = "--count", paramLabel = "N", description = "Other numbers than 10,000 documents or sockets and 1,000 readers.")
    private int count;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "60", description = "How long the load is measured, and the time after documents were closed (default ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--compress", description = "The clients use permessage-deflate, as browsers do.")
    private boolean compress;

    @Option(names = "--jvm", paramLabel = "OPTIONS", split = " ", description = "Runs service/target/thalweg-service.jar, which must have been built, with these options of the JVM.")
    private List<String> jvm = List.of();

    @Option(names = "--write", paramLabel = "FILE", description = "Also put the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    private final List<String> faults = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        int many = count > 0 ? count : kind == Kind.readers ? 1_000 : 10_000;
        int port = ChildProcess.freePort();
        List<String> command = Target.java("-Xmx1g", "dev.thalweg.service.Main");
        if (!jvm.isEmpty()) {
            // An ahead-of-time cache needs a jar.
            command.subList(1, command.size()).clear();
            command.addAll(jvm);
            command.addAll(List.of("-jar", Path.of("service/target/thalweg-service.jar").toAbsolutePath().toString()));
        }
        command.addAll(List.of("--port", String.valueOf(port), "--rate", "1000000", "--data",
                Files.createTempDirectory(Files.createDirectories(WORK), "data").toString()));
        String table;
        try (ServiceProcess service = ServiceProcess.start(command, Map.of(), port, WORK.resolve("log.txt"))) {
            table = switch (kind) {
                case documents -> documents(service, many);
                case sockets -> sockets(service, many);
                case readers -> readers(service, many);
                case edits -> edits(service);
            };
        }
        System.out.println(table);
        faults.forEach(System.err::println);
        if (page != null && faults.isEmpty()) {
            Page.replace(page, "scale-" + kind, "./dev bench scale " + kind + (compress ? " --compress" : "")
                    + (jvm.isEmpty() ? "" : " --jvm='" + String.join(" ", jvm) + "'"), table);
        }
        return faults.isEmpty() ? 0 : 1;
    }

    private Figures perform(LoadRun run, int measured) throws IOException, InterruptedException {
        Figures figures = run.compress(compress).perform(5, measured);
        faults.addAll(figures.faults());
        return figures;
    }

    private String documents(ServiceProcess service, int many) throws IOException, InterruptedException {
        ProcessMemory before = service.memory();
        ProcessMemory[] open = new ProcessMemory[1];
        Preset preset = new Preset("documents", many, 1, 0, new Pace.Rate(0.1), 100);
        try (LoadRun run = new LoadRun(service, preset, Target.THALWEG, 0)) {
            perform(run.inspect(() -> open[0] = service.memory()), 10);
        }
        TimeUnit.SECONDS.sleep(seconds);
        return """
                | documents | resident memory | reachable objects |
                |---|--:|--:|
                """ + row("none yet", before) + row(String.format(Locale.ROOT, "%,d open", many), open[0])
                + row(String.format(Locale.ROOT, "%,d closed, %d s later", many, seconds), service.memory());
    }

    private static String row(String name, ProcessMemory memory) {
        return String.format(Locale.ROOT, "| %s | %d MB | %d MB |%n", name, memory.resident() / 1_000_000,
                memory.heap() / 1_000_000);
    }

    private String sockets(ServiceProcess service, int many) throws IOException, InterruptedException {
        ProcessMemory[] during = new ProcessMemory[1];
        Preset preset = new Preset("sockets", many / SOCKETS_PER_DOCUMENT, SOCKETS_PER_DOCUMENT, 0,
                new Pace.Rate(1 / 60.0), 100);
        try (LoadRun run = new LoadRun(service, preset, Target.THALWEG, 0)) {
            Figures figures = perform(run.inspect(() -> during[0] = service.memory()), seconds);
            return String.format(Locale.ROOT, """
                    | sockets | documents | edits/s | p99 ms | cores | resident memory | reachable objects |
                    |--:|--:|--:|--:|--:|--:|--:|
                    | %,d | %,d | %.0f | %.1f | %.2f | %d MB | %d MB |
                    """, many, preset.documents(), figures.operations(), figures.p99(), figures.serverCores(),
                    during[0].resident() / 1_000_000, during[0].heap() / 1_000_000);
        }
    }

    private String edits(ServiceProcess service) throws IOException, InterruptedException {
        ProcessMemory[] during = new ProcessMemory[1];
        try (LoadRun run = new LoadRun(service, Preset.named("16docs"), Target.THALWEG, 0)) {
            Figures figures = perform(run.inspect(() -> during[0] = service.memory()), seconds);
            return String.format(Locale.ROOT, """
                    | edits/s | p50 ms | p99 ms | max ms | CPU µs per edit | resident memory |
                    |--:|--:|--:|--:|--:|--:|
                    | %,.0f | %.2f | %.2f | %.1f | %.0f | %d MB |
                    """, figures.operations(), figures.p50(), figures.p99(), figures.max(),
                    1e6 * figures.serverCores() / figures.operations(), during[0].resident() / 1_000_000);
        }
    }

    private String readers(ServiceProcess service, int many) throws IOException, InterruptedException {
        Preset preset = new Preset("readers", 1, 1, many, new Pace.Rate(20), 100);
        try (LoadRun run = new LoadRun(service, preset, Target.THALWEG, 0)) {
            Figures figures = perform(run.timeDeliveries(), seconds);
            return String.format(Locale.ROOT, """
                    | readers | edits/s | deliveries/s | p50 ms | p90 ms | p99 ms | max ms | cores: service | cores: load program |
                    |--:|--:|--:|--:|--:|--:|--:|--:|--:|
                    | %,d | %.0f | %,.0f | %.2f | %.2f | %.2f | %.1f | %.2f | %.2f |
                    """, many, figures.operations(), figures.deliveries(), figures.p50(), figures.p90(), figures.p99(),
                    figures.max(), figures.serverCores(), figures.generatorCores());
        }
    }
}
