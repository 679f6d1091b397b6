package dev.thalweg.bench.replica;

import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.bench.Heap;
import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench replica}: the processor time and the memory of the service's replicas. */
@Command(name = "replica", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Measures the service's time per keystroke with and without a replica and a rule, and the memory of edited documents."})
public final class ReplicaBenchmark implements Callable<Integer> {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("text", SharedString.TYPE)
            .object("map", SharedMap.TYPE).build();
    private static final String TENANT = ServiceEndpoint.DEVELOPMENT_TENANT;
    private static final String SENTENCE = "Fifty characters of a text that somebody has typed";
    /* The default of replica-memory with a heap of 1 GiB. */
    private static final long MEMORY = 384 << 20;
    private static final int WARM_UP = 3;

    private static final DocumentType<Container> TYPE = DocumentType.of(SCHEMA);
    private static final EditRule<Container> RULE = EditRule.of(TYPE, id -> id.startsWith("ruled-"), edit -> {
        for (Change change : edit.changes()) {
            if (!edit.creates() && (!change.part().equals("text") || !change.path().isEmpty()
                    || change.after() instanceof JsonObject after && JsonValue.of("!").equals(after.get("text")))) {
                edit.reject("only typing without exclamation marks is permitted");
            }
        }
    });

    @Option(names = "--keystrokes", defaultValue = "1000", description = "Keystrokes per round (${DEFAULT-VALUE}).")
    private int keystrokes;

    @Option(names = "--rounds", defaultValue = "7", description = "Rounds (${DEFAULT-VALUE}); the table has medians.")
    private int rounds;

    @Option(names = "--documents", defaultValue = "1000", description = "Documents of 100 kB (${DEFAULT-VALUE}).")
    private int documents;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the tables into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    private final StringBuilder tables = new StringBuilder();

    @Override
    public Integer call() throws Exception {
        Rounds.check(rounds, page);
        Path folder = Files.createTempDirectory("thalweg-replica");
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)).withRule(RULE)
                .withLimits(ResourceLimits.DEFAULT.with(Limit.REPLICA_MEMORY, MEMORY)
                        .with(Limit.DOCUMENT_IDLE_TIME, 3_600_000).with(Limit.SUMMARY_OPERATIONS, Integer.MAX_VALUE));
        try (ThalwegServer server = ThalwegServer.start(settings, SqliteStore.open(folder),
                outcomes -> new MemoryJournal());
                ThalwegClient client = ThalwegClient.at(server.access(DocumentAccess.writer(TENANT, "bench")))) {
            keystrokes(server, client);
            memory(server, client);
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
            }
        }
        if (page != null) {
            Page.replace(page, "replica", "./dev bench replica", tables.toString());
        }
        return 0;
    }

    private void keystrokes(ThalwegServer server, ThalwegClient client) {
        try (JvmPlatform platform = new JvmPlatform()) {
            ServiceFactory service = new SocketIoServiceFactory(platform.platform(),
                    ServiceEndpoint.at("http://127.0.0.1:" + server.port(), TENANT),
                    new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "Ada"));
            String[] names = {"no replica", "10 kB", "1 MB", "10 kB with a rule", "1 MB with a rule"};
            String[] ids = {
                join(platform.<String>ask(id -> service.create("", new SummaryBuilder().text("a", "b").build(), id))),
                create(client, document -> text(document).insertText(0, SENTENCE.repeat(200))),
                create(client, document -> text(document).insertText(0, SENTENCE.repeat(20_000))),
                ruled(client, 200), ruled(client, 20_000)};
            Typists[] typists = Stream.of(ids).map(id -> new Typists(platform, service.open(id)))
                    .toArray(Typists[]::new);
            double[][] all = new double[ids.length][rounds];
            double[][] ordering = new double[ids.length][rounds];
            for (int round = -WARM_UP; round < rounds; round++) {
                for (int k = 0; k < ids.length; k++) {
                    long before = nanos("thalweg-ordering", "thalweg-committer", "thalweg-worker", "vert.x-eventloop");
                    long orderingBefore = nanos("thalweg-ordering");
                    typists[k].type(keystrokes);
                    if (round >= 0) {
                        all[k][round] = (nanos("thalweg-ordering", "thalweg-committer", "thalweg-worker",
                                "vert.x-eventloop")
                                - before) / 1e3 / keystrokes;
                        ordering[k][round] = (nanos("thalweg-ordering") - orderingBefore) / 1e3 / keystrokes;
                    }
                }
            }
            line("| text | µs of the service's threads per keystroke | of these, in `Ordering` | added by the replica or the rule |");
            line("|---|--:|--:|--:|");
            for (int k = 0; k < ids.length; k++) {
                // A document with a rule is compared with the same one without.
                int base = k < 3 ? 0 : k - 2;
                line("| %s | %.0f | %.1f | %.1f %% |", names[k], Rounds.median(all[k]), Rounds.median(ordering[k]),
                        100 * (Rounds.median(ordering[k]) - Rounds.median(ordering[base])) / Rounds.median(all[base]));
            }
        }
    }

    private void memory(ThalwegServer server, ThalwegClient client) {
        line("");
        line("| documents of 100 kB | number | replicas kept | kB of heap per document | kB estimated |");
        line("|---|--:|--:|--:|--:|");
        documents(server, client, "one text", documents - 2 * (documents / 3),
                document -> text(document).insertText(0, SENTENCE.repeat(2000)));
        documents(server, client, "a map of 1,000 records", documents / 3, document -> {
            for (int i = 0; i < 1000; i++) {
                map(document).set("record" + i,
                        JsonObject.of("title", JsonValue.of(SENTENCE), "votes", JsonValue.of(i)));
            }
        });
        documents(server, client, "100 cards with a string each", documents / 3, document -> {
            for (int i = 0; i < 100; i++) {
                SharedString card = document.create(SharedString.TYPE);
                card.insertText(0, SENTENCE.repeat(20));
                map(document).set("card" + i, document.handle(card).toJson());
            }
        });
        line("");
        line("The heap then has %,d MiB in use, with %,d replicas.", Heap.used() >> 20,
                ServerAccess.replicas(server).count());
    }

    private void documents(ThalwegServer server, ThalwegClient client, String name, int count,
            Consumer<Container> fill) {
        long heap = Heap.used();
        long estimate = ServerAccess.replicas(server).bytes();
        int replicas = ServerAccess.replicas(server).count();
        for (int i = 0; i < count; i++) {
            create(client, fill);
        }
        line("| %s | %,d | %,d | %,d | %,d |", name, count, ServerAccess.replicas(server).count() - replicas,
                (Heap.used() - heap) / 1000 / count, (ServerAccess.replicas(server).bytes() - estimate) / 1000 / count);
    }

    private static String ruled(ThalwegClient client, int sentences) {
        String id = "ruled-" + sentences;
        join(client.open(id, TYPE, document -> text(document).insertText(0, SENTENCE.repeat(sentences)))).close();
        return id;
    }

    /* Creates a document and edits it once. */
    private static String create(ThalwegClient client, Consumer<Container> fill) {
        try (SharedDocument<Container> document = join(client.create(DocumentType.of(SCHEMA), fill))) {
            document.edit(content -> text(content).insertText(0, "x"));
            join(document.synced());
            return document.id();
        }
    }

    /* Returns the processor time of the threads whose names begin with one of these. */
    private static long nanos(String... prefixes) {
        long sum = 0;
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (Stream.of(prefixes).anyMatch(thread.getName()::startsWith)) {
                sum += Math.max(0, ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()));
            }
        }
        return sum;
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation needs a library.
    private void line(String format, Object... values) {
        String line = String.format(Locale.ROOT, format, values);
        System.out.println(line);
        tables.append(line).append('\n');
    }

    private static SharedString text(Container document) {
        return document.object("text", SharedString.TYPE);
    }

    private static SharedMap map(Container document) {
        return document.object("map", SharedMap.TYPE);
    }
}
