package dev.thalweg.bench.replica;

import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench rejected-users}: how long a typist waits while a rule keeps rejecting the edits of others. */
@Command(name = "rejected-users", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Types in a large board, alone and beside users who repeat an edit that a rule rejects."})
public final class RejectedUsersBenchmark implements Callable<Integer> {
    private static final DocumentType<Container> BOARD = DocumentType.of(
            ContainerSchema.builder().object("cards", SharedMap.TYPE).object("notes", SharedString.TYPE).build());
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int WARM_UP_KEYS = 200;

    @Option(names = "--cards", defaultValue = "10000", description = "Cards, each with a string (${DEFAULT-VALUE}).")
    private int cards;

    @Option(names = "--users", defaultValue = "10", description = "Users whose edits are rejected (${DEFAULT-VALUE}).")
    private int users;

    @Option(names = "--seconds", defaultValue = "20", description = "Duration of each measurement (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    private final AtomicInteger rejections = new AtomicInteger();

    @Override
    public Integer call() throws Exception {
        if (cards < 1 || users < 1 || seconds < 1) {
            throw new IllegalArgumentException("--cards, --users and --seconds must be at least 1");
        }
        EditRule<Container> rule = EditRule.of(BOARD, id -> true, edit -> {
            if (edit.changes().stream().anyMatch(change -> change.path().contains("budget"))) {
                edit.reject("The budget is fixed");
            }
        });
        // The system's folder for temporary files may be in memory, where storing costs nothing.
        Path folder = Files.createTempDirectory(Path.of("tools", "bench", "target"), "rejected-users");
        String table;
        try (EmbeddedService service = EmbeddedService.builder().folder(folder).port(0).rule(rule)
                .tenant("bench", UUID.randomUUID().toString()).start()) {
            table = measure(service);
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        System.out.print(table);
        if (page != null) {
            Page.replace(page, "rejected-users",
                    "./dev bench rejected-users --cards " + cards + " --users " + users + " --seconds " + seconds,
                    table);
        }
        return 0;
    }

    private String measure(EmbeddedService service) throws InterruptedException {
        SharedDocument<Container> typist = join(service.client("typist").open("board", BOARD, this::addCards));
        List<SharedDocument<Container>> others = new ArrayList<>();
        for (int i = 0; i < users; i++) {
            others.add(join(service.client("user " + i).open("board", BOARD)));
        }
        for (int i = 0; i < WARM_UP_KEYS; i++) {
            type(typist);
        }
        String before = row(typist, 0);
        AtomicBoolean repeating = new AtomicBoolean(true);
        for (SharedDocument<Container> other : others) {
            other.onRejectedEdit(edit -> {
                rejections.incrementAndGet();
                if (repeating.get()) {
                    setBudget(other);
                }
            });
            setBudget(other);
        }
        String beside = row(typist, users);
        repeating.set(false);
        return "| rejected users | rejections | keys | median wait, ms | p90, ms | longest, ms |\n"
                + "|--:|--:|--:|--:|--:|--:|\n" + before + beside;
    }

    private void addCards(Container board) {
        for (int i = 0; i < cards; i++) {
            SharedString text = board.create(SharedString.TYPE);
            text.insertText(0, "Card " + i + " and what is to be done".repeat(8));
            board.object("cards", SharedMap.TYPE).set("card " + i, board.handle(text).toJson());
        }
    }

    private String row(SharedDocument<Container> typist, int rejectedUsers) throws InterruptedException {
        DoubleStream.Builder millis = DoubleStream.builder();
        for (long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos(); System.nanoTime() < end;) {
            long start = System.nanoTime();
            type(typist);
            millis.add((System.nanoTime() - start) / 1e6);
            Thread.sleep(PAUSE);
        }
        double[] waits = millis.build().sorted().toArray();
        return String.format(Locale.ROOT, "| %d | %,d | %,d | %,.1f | %,.1f | %,.1f |\n", rejectedUsers,
                rejections.get(),
                waits.length, Rounds.median(waits), waits[waits.length * 9 / 10], waits[waits.length - 1]);
    }

    private static void type(SharedDocument<Container> typist) {
        typist.edit(board -> board.object("notes", SharedString.TYPE).insertText(0, "x"));
        join(typist.synced());
    }

    private static void setBudget(SharedDocument<Container> user) {
        user.edit(board -> board.object("cards", SharedMap.TYPE).set("budget", JsonValue.of(900)));
    }
}
