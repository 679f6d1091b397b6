package dev.thalweg.bench.growth;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.internal.session.SummaryControl;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench history}: the requests about the history of a long text, compared with opening it. */
@Command(name = "history", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Measures the history of a document with many operations."})
public final class HistoryBenchmark implements Callable<Integer> {
    private static final String TENANT = "tinylicious";
    private static final String ID = "report";
    private static final String OPEN = "open the document";
    private static final String FIRST_PAGE = "first page of the history";
    private static final String RESTARTED = ", first request after a restart";
    private static final int POINTS = 20;
    private static final int RESTARTS = 5;
    private static final DocumentType<Container> TEXT = DocumentType
            .of(ContainerSchema.builder().object("text", SharedString.TYPE).build());

    @Option(names = "--operations", defaultValue = "100000", description = "Keystrokes (${DEFAULT-VALUE}).")
    private int operations;

    @Option(names = "--rounds", defaultValue = "15", description = "Rounds (${DEFAULT-VALUE}); the table has medians.")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    /* Milliseconds by request. */
    private final Map<String, List<Double>> times = new LinkedHashMap<>();

    @Override
    public Integer call() throws Exception {
        Rounds.check(rounds, page);
        Path folder = Files.createTempDirectory("thalweg-history");
        try {
            try (ThalwegServer server = start(folder); ThalwegClient client = client(server)) {
                int last = type(server);
                if (last < operations) {
                    throw new IllegalStateException("the keystrokes have become only " + last + " messages");
                }
                measure(client, last);
                // That has warmed up the JVM.
                times.clear();
                measure(client, last);
            }
            for (int i = 0; i < 2 * RESTARTS; i++) {
                try (ThalwegServer server = start(folder); ThalwegClient client = client(server)) {
                    // The connection is not part of the request.
                    client.open("other").join().close();
                    if (i % 2 == 0) {
                        time(OPEN + RESTARTED, () -> client.openExisting(ID, TEXT).join()).close();
                    } else {
                        var _ = time(FIRST_PAGE + RESTARTED, () -> client.history(ID).join());
                    }
                }
            }
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        String table = table();
        System.out.print(table);
        if (page != null) {
            Page.replace(page, "history", "./dev bench history", table);
        }
        return 0;
    }

    private static ThalwegServer start(Path folder) throws ServerException, StoreException {
        ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                SqliteStore.open(folder));
        ServerAccess.replicas(server).summaries().start(SummaryControl.Times.of(ResourceLimits.DEFAULT));
        return server;
    }

    private static ThalwegClient client(ThalwegServer server) {
        return ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Reader"));
    }

    /* Two users take turns. Returns the last sequence number. */
    private int type(ThalwegServer server) {
        Random random = new Random(1);
        try (ThalwegClient ada = ThalwegClient.at(server.access(DocumentAccess.writer(TENANT, "Ada")));
                ThalwegClient bob = ThalwegClient.at(server.access(DocumentAccess.writer(TENANT, "Bob")))) {
            List<SharedDocument<Container>> typists = List.of(ada.open(ID, TEXT).join(), bob.open(ID, TEXT).join());
            for (int turn = 0; turn < operations / 100; turn++) {
                SharedDocument<Container> typist = typists.get(turn % 2);
                // Not in edit(), which would make one operation of all keystrokes.
                typist.<Boolean>ask((container, answer) -> {
                    SharedString text = container.object("text", SharedString.TYPE);
                    int position = random.nextInt(text.getLength() + 1);
                    for (int i = 0; i < 100; i++) {
                        text.insertText(position + i, String.valueOf((char) ('a' + random.nextInt(26))));
                        container.flush();
                    }
                    answer.succeeded(true);
                }).join();
                typist.synced().join();
            }
            typists.forEach(SharedDocument::close);
        }
        // As the service does when the last client has left. Opening the document is fastest then.
        DocumentKey key = new DocumentKey(TENANT, ID);
        ServerAccess.run(server, key, OpenDocument::summarize).join();
        return ServerAccess.run(server, key, OpenDocument::sequenceNumber).join();
    }

    private void measure(ThalwegClient client, int last) {
        for (int round = 0; round < rounds; round++) {
            time(OPEN, () -> client.openExisting(ID, TEXT).join()).close();
            var period = time(FIRST_PAGE, () -> client.history(ID).join()).periods().reversed().stream()
                    .filter(each -> each.sequenceNumber() > 0).findFirst().orElseThrow();
            var unusedPage = time("page with a limit of 1,000 periods", () -> client.history(ID, null, 1000).join());
            var unusedEdits = time("changes of a period",
                    () -> client.changes(ID, period.from(), period.sequenceNumber()).join());
            Random random = new Random(2);
            for (int i = 0; i < POINTS; i++) {
                int point = (int) ((i + random.nextDouble()) * last / POINTS);
                time("point " + i, () -> client.openAt(ID, point, TEXT).join()).close();
            }
        }
    }

    private <T> T time(String request, Supplier<T> task) {
        long start = System.nanoTime();
        T result = task.get();
        double millis = (System.nanoTime() - start) / 1e6;
        times.computeIfAbsent(request, _ -> new ArrayList<>()).add(millis);
        return result;
    }

    private String table() {
        Map<String, Double> medians = new LinkedHashMap<>();
        List<Double> points = new ArrayList<>();
        times.forEach((request, millis) -> {
            if (request.startsWith("point ")) {
                points.add(median(millis));
            } else {
                medians.put(request, median(millis));
            }
            if (points.size() == POINTS) {
                medians.put("open a point, median", median(points));
                medians.put("open a point, slowest", points.stream().max(Double::compare).orElseThrow());
            }
        });
        StringBuilder table = new StringBuilder("| request | ms | compared with opening |\n|---|--:|--:|\n");
        medians.forEach((request, millis) -> table.append(String.format(Locale.ROOT, "| %s | %.1f | %.2f |%n", request,
                millis, millis / medians.getOrDefault(request.endsWith(RESTARTED) ? OPEN + RESTARTED : OPEN, 0.0))));
        return table.toString();
    }

    private static double median(List<Double> values) {
        return Rounds.median(values.stream().mapToDouble(Double::doubleValue).toArray());
    }
}
