package dev.thalweg.bench.growth;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.SummaryControl;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench board}: what the service and a backend pay for a board that has one string for each card. */
@Command(name = "board", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Measures reads, projection calls, rejections, openings and the pause for a summary in boards of different sizes."})
public final class BoardBenchmark implements Callable<Integer> {
    private static final String TENANT = "tinylicious";
    private static final long DAY = 86_400_000;
    private static final String FORBIDDEN = "forbidden";
    private static final DocumentType<Container> BOARD = DocumentType
            .of(ContainerSchema.builder().object("cards", SharedMap.TYPE).build());

    @Option(names = "--cards", split = ",", defaultValue = "1000,10000", description = "Sizes of the boards (${DEFAULT-VALUE}).")
    private List<Integer> sizes = List.of();

    @Option(names = "--rounds", defaultValue = "9", description = "Rounds (${DEFAULT-VALUE}); the table has medians.")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    private interface Step {
        void run() throws Exception;
    }

    @Override
    public Integer call() throws Exception {
        Rounds.check(rounds, page);
        Map<String, List<Double>> rows = new LinkedHashMap<>();
        Path folder = Files.createTempDirectory("thalweg-board");
        EditRule<Container> rule = EditRule.of(BOARD, id -> true, edit -> {
            if (edit.changes().stream().anyMatch(change -> change.path().contains(FORBIDDEN))) {
                edit.reject("This key is reserved");
            }
        });
        // The first limit would only add pauses.
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)).withRule(rule)
                .withLimits(ResourceLimits.DEFAULT.with(Limit.REFUSAL_TIME, 60_000).with(Limit.CHECK_TIME, 60_000));
        try (ThalwegServer server = ThalwegServer.start(settings, SqliteStore.open(folder),
                outcomes -> new MemoryJournal()); HttpClient http = HttpClient.newHttpClient()) {
            // The first board only warms up the JVM.
            new Board(server, http, "warm-up", sizes.getFirst()).measure(new LinkedHashMap<>());
            for (int cards : sizes) {
                new Board(server, http, "board-" + cards, cards).measure(rows);
            }
        } finally {
            SummariesBenchmark.delete(folder);
        }
        StringBuilder table = new StringBuilder("| |");
        sizes.forEach(cards -> table.append(String.format(Locale.ROOT, " %,d cards |", cards)));
        table.append(" ratio |\n|---|").append("--:|".repeat(sizes.size() + 1)).append('\n');
        rows.forEach((name, figures) -> {
            table.append("| ").append(name).append(" |");
            figures.forEach(figure -> table.append(String.format(Locale.ROOT, " %,.1f |", figure)));
            table.append(String.format(Locale.ROOT, " %.1f |\n", figures.getLast() / figures.getFirst()));
        });
        System.out.print(table);
        if (page != null) {
            Page.replace(page, "board", "./dev bench board", table.toString());
        }
        return 0;
    }

    /** One board with its editor, and a backend that reads it. */
    private final class Board {
        private final ThalwegServer server;
        private final HttpClient http;
        private final DocumentKey key;
        private final ThalwegClient editor;
        private final ThalwegClient backend;
        private final SharedDocument<Container> board;
        private final long editorThread;
        private int responseBytes;

        Board(ThalwegServer server, HttpClient http, String id, int cards) {
            this.server = server;
            this.http = http;
            key = new DocumentKey(TENANT, id);
            summariesAfter(Integer.MAX_VALUE);
            editor = ThalwegClient.at(server.access(DocumentAccess.writer(TENANT, "editor")));
            backend = ThalwegClient.at(server.access(new DocumentAccess(TENANT,
                    JsonObject.of("id", JsonValue.of("backend")), List.of(Scopes.READ, Scopes.MANAGE))));
            board = editor.open(id, BOARD).join();
            board.onRejectedEdit(edit -> {});
            editorThread = board.read(container -> Thread.currentThread().threadId());
            var _ = SummariesBenchmark.fill(board, cards);
            summarize();
        }

        void measure(Map<String, List<Double>> rows) throws Exception {
            try (editor; backend) {
                add(rows, "read after an edit, CPU ms",
                        cpu(this::type, () -> backend.read(key.documentId(), BOARD, Board::firstText).join()));
                add(rows, "edit and its projection call, CPU ms", projection());
                add(rows, "rejection and the next edit, CPU ms", cpu(() -> {}, this::rejectAndType));
                add(rows, "first opening after a summary, CPU ms", cpu(() -> {
                    type();
                    summarize();
                }, this::open));
                add(rows, "further opening, CPU ms", cpu(this::type, this::open));
                add(rows, "its response, kB", responseBytes / 1000.0);
                add(rows, "longest wait of an edit during a summary, ms", pause());
            }
        }

        private static void add(Map<String, List<Double>> rows, String name, double figure) {
            rows.computeIfAbsent(name, absent -> new ArrayList<>()).add(figure);
        }

        /* Returns the median, without the editor's own time. */
        private double cpu(Step preparation, Step measured) throws Exception {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            double[] millis = new double[rounds];
            for (int round = 0; round < rounds; round++) {
                preparation.run();
                long before = SummariesBenchmark.cpuNanos() - threads.getThreadCpuTime(editorThread);
                measured.run();
                millis[round] = (SummariesBenchmark.cpuNanos() - threads.getThreadCpuTime(editorThread) - before) / 1e6;
            }
            return Rounds.median(millis);
        }

        private double projection() throws Exception {
            BlockingQueue<String> projected = new LinkedBlockingQueue<>();
            RunningProjection running = backend.project(Projection.of(key.documentId(), BOARD, key.documentId()::equals,
                    state -> projected.add(state.read(Board::firstText))).withPause(Duration.ZERO));
            try (running) {
                var unusedFirst = projected.take();
                return cpu(() -> {}, () -> {
                    type();
                    String text = board.read(Board::firstText);
                    while (!projected.take().equals(text)) {
                        // A call may be repeated with an earlier state.
                    }
                });
            }
        }

        private void rejectAndType() {
            board.edit(container -> container.object("cards", SharedMap.TYPE).set(FORBIDDEN, JsonValue.of(1)));
            var _ = board.synced().exceptionally(rejected -> null).join();
            if (board.read(container -> container.object("cards", SharedMap.TYPE).has(FORBIDDEN))) {
                throw new IllegalStateException("the edit was not rejected");
            }
            type();
        }

        /* The request with which Thalweg's clients open a document. */
        private void open() throws IOException, InterruptedException {
            String token = new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "reader").sign(TENANT,
                    key.documentId());
            HttpResponse<byte[]> response = http.send(HttpRequest
                    .newBuilder(URI.create(server.address() + "repos/" + TENANT + "/commits?contents=1&packed=1"))
                    .header("authorization", "Basic " + token).header("accept-encoding", "gzip").build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                throw new IOException("the service has answered an opening with " + response.statusCode());
            }
            responseBytes = response.body().length;
        }

        /* With this setting, a summary is overdue after ten operations. */
        private double pause() throws StoreException {
            summariesAfter(1);
            double[] millis = new double[rounds];
            for (int round = 0; round < rounds; round++) {
                String before = latest();
                while (latest().equals(before)) {
                    long start = System.nanoTime();
                    type();
                    millis[round] = Math.max(millis[round], (System.nanoTime() - start) / 1e6);
                }
            }
            return Rounds.median(millis);
        }

        private String latest() throws StoreException {
            return String.valueOf(ServerAccess.replicas(server).store().ref(key, key.documentId()));
        }

        private void summariesAfter(int operations) {
            ServerAccess.replicas(server).summaries().start(new SummaryControl.Times(DAY, operations, DAY));
        }

        private void summarize() {
            var _ = SummariesBenchmark.summarize(server, key);
        }

        private void type() {
            board.edit(container -> firstCard(container).insertText(0, "x"));
            board.synced().join();
        }

        private static SharedString firstCard(Container container) {
            JsonValue value = Objects.requireNonNull(container.object("cards", SharedMap.TYPE).get("card 0"));
            return container.channel(Objects.requireNonNull(Handle.read(value)).path(), SharedString.TYPE);
        }

        private static String firstText(Container container) {
            return firstCard(container).getText();
        }
    }
}
