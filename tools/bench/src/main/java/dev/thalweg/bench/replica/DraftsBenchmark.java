package dev.thalweg.bench.replica;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench drafts}: the time to open and merge a draft, compared with reading and loading the document. */
@Command(name = "drafts", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Opens and merges drafts of a board that an embedded service has loaded."})
public final class DraftsBenchmark implements Callable<Integer> {
    private static final DocumentType<TypedTree<Board>> TYPE = DocumentType
            .of(parts -> parts.tree("board", TreeTypes.of("bench", Board.class)));

    record Card(@Identifier String id, String title, int hours) {}

    record Board(List<Card> cards) {}

    /** The times of one round in milliseconds. */
    private record Round(double read, double load, double open, double merge) {}

    @Option(names = "--cards", defaultValue = "1000,10000", split = ",", description = "The sizes of the boards (${DEFAULT-VALUE}).")
    private int[] sizes = {};

    @Option(names = "--rounds", defaultValue = "21", description = "Measured rounds, after as many to warm up (${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws Exception {
        Rounds.check(rounds, page);
        StringBuilder table = new StringBuilder("| cards | `read`, ms | `openExisting`, ms | `draft`, ms | "
                + "`draft` ÷ (`read` + `openExisting`) | `merge`, ms |\n|--:|--:|--:|--:|--:|--:|\n");
        try (EmbeddedService service = EmbeddedService.builder().inMemory().port(0)
                .tenant("bench", UUID.randomUUID().toString()).start()) {
            for (int cards : sizes) {
                List<Round> measured = measure(service, cards);
                double read = Rounds.median(measured, Round::read);
                double load = Rounds.median(measured, Round::load);
                double open = Rounds.median(measured, Round::open);
                table.append(String.format(Locale.ROOT, "| %,d | %.1f | %.1f | %.1f | %.2f | %.1f |\n", cards, read,
                        load, open, open / (read + load), Rounds.median(measured, Round::merge)));
            }
        }
        System.out.print(table);
        if (page != null) {
            Page.replace(page, "drafts", "./dev bench drafts", table.toString());
        }
        return 0;
    }

    private List<Round> measure(EmbeddedService service, int cards) {
        if (cards < 2) {
            throw new IllegalArgumentException("--cards must be at least 2, was " + cards);
        }
        String id = "board-" + cards;
        ThalwegClient backend = service.client("backend");
        Board first = new Board(IntStream.range(0, cards).mapToObj(i -> new Card("c" + i, "Card " + i, 0)).toList());
        List<Round> measured = new ArrayList<>();
        try (var user = service.client("ada").open(id, TYPE, tree -> tree.initialize(first)).join()) {
            for (int round = -rounds; round < rounds; round++) {
                // The edit keeps the document loaded in the service.
                user.edit(tree -> addHour(tree, 0));
                user.synced().join();
                Round times = round(backend, id);
                if (round >= 0) {
                    measured.add(times);
                }
            }
        }
        return measured;
    }

    private static Round round(ThalwegClient backend, String id) {
        long start = System.nanoTime();
        var unusedSize = backend.read(id, TYPE, tree -> tree.root().array("cards", Card.class).size()).join();
        double read = millisSince(start);

        start = System.nanoTime();
        SharedDocument<TypedTree<Board>> loaded = backend.openExisting(id, TYPE).join();
        double load = millisSince(start);
        loaded.close();

        start = System.nanoTime();
        try (Draft<TypedTree<Board>> draft = backend.draft(id, TYPE).join()) {
            double open = millisSince(start);
            draft.edit(tree -> addHour(tree, 1));
            start = System.nanoTime();
            var unusedPoint = draft.merge().join();
            return new Round(read, load, open, millisSince(start));
        }
    }

    private static void addHour(TypedTree<Board> tree, int index) {
        tree.root().array("cards", Card.class).get(index)
                .update(old -> new Card(old.id(), old.title(), old.hours() + 1));
    }

    private static double millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e6;
    }
}
