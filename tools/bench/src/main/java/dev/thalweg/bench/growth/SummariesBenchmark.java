package dev.thalweg.bench.growth;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.internal.session.SummaryControl;
import dev.thalweg.server.internal.session.SummaryResult;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.SqliteStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench summaries}: the cost of a summary after one edit of a board that has one string for each card. */
@Command(name = "summaries", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Measures the CPU time of a summary after one edit, in boards of different sizes."})
public final class SummariesBenchmark implements Callable<Integer> {
    private static final String TENANT = "tinylicious";
    private static final long DAY = 86_400_000;
    private static final DocumentType<Container> BOARD = DocumentType
            .of(ContainerSchema.builder().object("cards", SharedMap.TYPE).build());

    @Option(names = "--rounds", defaultValue = "15", description = "Rounds (${DEFAULT-VALUE}); the table has medians.")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    /** @param millis of CPU time */
    record Cost(double millis, long bytes) {}

    @Override
    public Integer call() throws Exception {
        Rounds.check(rounds, page);
        StringBuilder table = new StringBuilder("""
                | cards | first summary, ms | after one edit, ms | slowest | its objects, kB |
                |--:|--:|--:|--:|--:|
                """);
        Path folder = Files.createTempDirectory("thalweg-summaries");
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                SqliteStore.open(folder));
                ThalwegClient client = ThalwegClient.at(server.access(DocumentAccess.writer(TENANT, "bench")))) {
            // The client then writes no summaries, and the service only those that are measured.
            ServerAccess.replicas(server).summaries().start(new SummaryControl.Times(DAY, Integer.MAX_VALUE, DAY));
            for (int cards : new int[] {150, 1_000, 10_000}) {
                table.append(row(server, client, cards));
            }
        } finally {
            delete(folder);
        }
        System.out.print(table);
        if (page != null) {
            Page.replace(page, "summaries", "./dev bench summaries", table.toString());
        }
        return 0;
    }

    private String row(ThalwegServer server, ThalwegClient client, int cards) {
        DocumentKey key = new DocumentKey(TENANT, "board-" + cards);
        try (SharedDocument<Container> board = client.open(key.documentId(), BOARD).join()) {
            List<SharedString> texts = fill(board, cards);
            Cost first = summarize(server, key);
            double[] millis = new double[rounds];
            long bytes = 0;
            for (int round = 0; round < rounds; round++) {
                SharedString text = texts.get(round % cards);
                board.edit(container -> text.insertText(0, "x"));
                board.synced().join();
                Cost cost = summarize(server, key);
                millis[round] = cost.millis();
                bytes = cost.bytes();
            }
            return String.format(Locale.ROOT, "| %,d | %,.0f | %.1f | %.1f | %,d |%n", cards, first.millis(),
                    Rounds.median(millis), Arrays.stream(millis).max().orElseThrow(), bytes / 1000);
        }
    }

    /** Adds cards to an empty board, and returns their texts when they are stored. */
    static List<SharedString> fill(SharedDocument<Container> board, int cards) {
        List<SharedString> texts = new ArrayList<>();
        while (texts.size() < cards) {
            board.edit(container -> {
                for (int i = 0; i < 50; i++) {
                    SharedString text = container.create(SharedString.TYPE);
                    text.insertText(0, "card " + texts.size() + " and some words".repeat(12));
                    container.object("cards", SharedMap.TYPE).set("card " + texts.size(),
                            container.handle(text).toJson());
                    texts.add(text);
                }
            });
        }
        board.synced().join();
        return texts;
    }

    static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    static Cost summarize(ThalwegServer server, DocumentKey key) {
        long before = cpuNanos();
        SummaryResult result = ServerAccess.run(server, key, OpenDocument::summarize).join();
        // The next task runs when the acknowledgement is stored.
        ServerAccess.run(server, key, OpenDocument::sequenceNumber).join();
        if (result instanceof SummaryResult.Written written) {
            return new Cost((cpuNanos() - before) / 1e6, written.bytes());
        }
        throw new IllegalStateException(result.toString());
    }

    /* Of all Java threads, which excludes the compilers and the garbage collector. */
    static long cpuNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getAllThreadIds()).map(id -> Math.max(0, threads.getThreadCpuTime(id))).sum();
    }
}
