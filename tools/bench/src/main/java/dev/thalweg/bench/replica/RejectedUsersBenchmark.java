package dev.thalweg.bench.replica;

import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench rejected-users}: how long a typist waits while the service keeps refusing the edits of others. */
@Command(name = "rejected-users", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Types in a large board: alone, beside users who repeat an edit that a rule rejects, and beside late edits."})
public final class RejectedUsersBenchmark implements Callable<Integer> {
    private static final DocumentType<Container> BOARD = DocumentType.of(
            ContainerSchema.builder().object("cards", SharedMap.TYPE).object("notes", SharedString.TYPE).build());
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int WARM_UP_KEYS = 200;

    @Option(names = "--cards", defaultValue = "10000", description = "Cards, each with a string (${DEFAULT-VALUE}).")
    private int cards;

    @Option(names = "--users", defaultValue = "10", description = "Users whose edits are refused (${DEFAULT-VALUE}).")
    private int users;

    @Option(names = "--seconds", defaultValue = "12", description = "Duration of each measurement (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    private final AtomicInteger refusals = new AtomicInteger();
    private final AtomicInteger loads = new AtomicInteger();
    private final AtomicInteger removedCards = new AtomicInteger();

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
                .settings(settings -> settings.withMonitor(new Refusals()))
                .tenant("bench", UUID.randomUUID().toString())
                .start()) {
            table = "| the other users | refused edits | loads of the replica | keys | median wait, ms | p90, ms | longest, ms |\n"
                    + "|---|--:|--:|--:|--:|--:|--:|\n" + besideRejections(service) + besideLateEdits(service);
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

    private String besideRejections(EmbeddedService service) throws InterruptedException {
        try (Board board = new Board(service, "rejections")) {
            String idle = row("do nothing", board.typist);
            for (SharedDocument<Container> other : board.others) {
                board.repeat(other, () -> other.edit(parts -> cardsOf(parts).set("budget", JsonValue.of(900))));
            }
            return idle + row("repeat a rejected edit", board.typist);
        }
    }

    /* It has a board of its own, because the rejections have used up the refusal-time of theirs. */
    private String besideLateEdits(EmbeddedService service) throws InterruptedException {
        try (Board board = new Board(service, "late")) {
            SharedDocument<Container> author = board.open(service, "author");
            for (SharedDocument<Container> other : board.others) {
                board.repeat(other, () -> removeUnseenWords(other, author));
            }
            return row("remove cards that were just edited", board.typist);
        }
    }

    /* A client receives nothing during an edit, so it is the service that finds the removal late. */
    private void removeUnseenWords(SharedDocument<Container> user, SharedDocument<Container> author) {
        String card = "card " + removedCards.getAndIncrement() % cards;
        user.edit(parts -> {
            cardsOf(parts).delete(card);
            join(CompletableFuture.runAsync(() -> {
                author.edit(own -> textOf(own, card).insertText(0, "Urgent: "));
                join(author.synced());
            }, Thread::startVirtualThread));
        });
    }

    private static SharedMap cardsOf(Container board) {
        return board.object("cards", SharedMap.TYPE);
    }

    private static SharedString textOf(Container board, String card) {
        Handle handle = Objects.requireNonNull(Handle.read(cardsOf(board).get(card)));
        return (SharedString) ((Resolved.Structure) board.resolve(handle)).object();
    }

    private void addCards(Container board) {
        for (int i = 0; i < cards; i++) {
            SharedString text = board.create(SharedString.TYPE);
            text.insertText(0, "Card " + i + " and what is to be done".repeat(8));
            cardsOf(board).set("card " + i, board.handle(text).toJson());
        }
    }

    private String row(String others, SharedDocument<Container> typist) throws InterruptedException {
        DoubleStream.Builder millis = DoubleStream.builder();
        for (long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos(); System.nanoTime() < end;) {
            long start = System.nanoTime();
            type(typist);
            millis.add((System.nanoTime() - start) / 1e6);
            Thread.sleep(PAUSE);
        }
        double[] waits = millis.build().sorted().toArray();
        return String.format(Locale.ROOT, "| %s | %,d | %,d | %,d | %,.1f | %,.1f | %,.1f |\n", others, refusals.get(),
                loads.get(), waits.length, Rounds.median(waits), waits[waits.length * 9 / 10], waits[waits.length - 1]);
    }

    private static void type(SharedDocument<Container> typist) {
        typist.edit(board -> board.object("notes", SharedString.TYPE).insertText(0, "x"));
        join(typist.synced());
    }

    /** A new board that all users have opened. */
    private final class Board implements AutoCloseable {
        final SharedDocument<Container> typist;
        final List<SharedDocument<Container>> others = new ArrayList<>();
        private final String id;
        private final List<SharedDocument<Container>> opened = new ArrayList<>();
        private final ExecutorService repetitions = Executors.newCachedThreadPool();
        private volatile boolean closed;

        Board(EmbeddedService service, String id) {
            this.id = id;
            typist = join(service.client("typist").open(id, BOARD, RejectedUsersBenchmark.this::addCards));
            for (int i = 0; i < users; i++) {
                others.add(open(service, "user " + i));
            }
            for (int i = 0; i < WARM_UP_KEYS; i++) {
                type(typist);
            }
            refusals.set(0);
            loads.set(0);
        }

        /** Opens it for a further user, until the last repetition has ended. */
        SharedDocument<Container> open(EmbeddedService service, String user) {
            opened.add(join(service.client(user).open(id, BOARD)));
            return opened.getLast();
        }

        /** Makes an edit now, and again whenever the user gets it back. */
        void repeat(SharedDocument<Container> user, Runnable edit) {
            user.onRejectedEdit(returned -> {
                if (!closed) {
                    repetitions.execute(edit);
                }
            });
            repetitions.execute(edit);
        }

        @Override
        public void close() {
            closed = true;
            repetitions.close();
            opened.forEach(SharedDocument::discardAndClose);
            typist.close();
        }
    }

    private final class Refusals implements ServerMonitor {
        @Override
        public void replicaLoaded(DocumentKey document, long nanos) {
            loads.incrementAndGet();
        }

        @Override
        public void rejected(DocumentKey document, String reason) {
            refusals.incrementAndGet();
        }

        @Override
        public void deferred(DocumentKey document, String reason) {
            if (reason.equals(Reasons.outdated().sentence())) {
                refusals.incrementAndGet();
            }
        }
    }
}
