package dev.thalweg.spring.internal.inbox;

import static dev.thalweg.spring.internal.inbox.Office.change;
import static dev.thalweg.spring.internal.inbox.Office.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.internal.inbox.Office.Plan;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Measures counts and lists with PostgreSQL, for {@code ./dev bench inbox}. Builds do not run it. */
class InboxBenchmark {
    private static final int CARDS = Integer.getInteger("thalweg.bench.cards", 1000);
    private static final int ROUNDS = 21;

    record Card(String title, Handle description) {}

    record Board(List<Card> cards) {}

    record Content(Plan plan, TypedTree<Board> board, DocumentObjects objects) {
        static final DocumentType<Content> TYPE = DocumentType.of(parts -> new Content(Plan.in(parts),
                parts.tree("board", TreeTypes.of("board", Board.class)), parts.objects()));
    }

    private final List<String> report = new ArrayList<>(
            List.of("| request | first | median | processor time |\n| --- | --: | --: | --: |"));

    @Test
    @Timeout(1800)
    void tenThousandNotifications(@TempDir Path folder) throws Exception {
        try (DatabaseServer server = DatabaseServer.postgres();
                Office office = new Office(new Office.Settings(), Office.OneTenant.class, server.url(),
                        "thalweg.embedded.port=0", "thalweg.embedded.data=" + folder)) {
            fill(office, "small", content -> content.plan().text().insertText(0, "Deliver within 60 days"));
            for (int i = 0; i < 300; i++) {
                office.count("small");
                office.get("small", "/service");
            }
            measure("the route `service`, for comparison", 200, () -> office.get("small", "/service"));
            measure("a count", 200, () -> office.count("small"));
            measureList(office, "small", "a list, small documents");
            fill(office, "texts", content -> content.plan().text().insertText(0, "Sixty days. ".repeat(25_000)));
            measureList(office, "texts", "a list, texts of 300,000 characters");
            fill(office, "boards",
                    content -> content.board().initialize(new Board(IntStream.range(0, CARDS).mapToObj(i -> {
                        SharedString text = content.objects().create(SharedString.TYPE);
                        text.insertText(0, "Check the figures of part " + i + " before Friday. ".repeat(10));
                        return new Card("Card " + i, content.objects().handle(text));
                    }).toList())));
            measureList(office, "boards", "a list, boards with " + CARDS + " cards");
        }
        Files.write(Path.of("target", "inbox.txt"), report);
    }

    /* The latest 20 of the 1,000 documents exist, and a list reads all of these. */
    private static void fill(Office office, String user, Consumer<Content> first) {
        ThalwegClient backend = office.context.getBean(ThalwegClient.class);
        for (int i = 0; i < 20; i++) {
            SharedDocument<Content> document = backend.open(user + i, Content.TYPE, first).join();
            change(document, now -> now.plan().start("ada", "@" + user + " Please have a look"));
            document.close();
        }
        until(() -> office.rows("user_id = '" + user + "'") == 20);
        office.update(
                "insert into thalweg_inbox select 'acme', '" + user + "', gen_random_uuid(), 'old' || n % 980, false,"
                        + " 't' || n, 'c', 'reply', 1000000 + n, true, null, false from generate_series(1, 9980) n");
        office.update("analyze thalweg_inbox");
    }

    private void measureList(Office office, String user, String title) throws Exception {
        measure(title, ROUNDS, () -> office.list(user));
        assertThat(office.list(user)).hasSize(20).allMatch(line -> line.endsWith("Please have a look"));
    }

    private void measure(String title, int rounds, Callable<?> request) throws Exception {
        double[] millis = new double[rounds];
        Duration before = processorTime();
        for (int i = 0; i < rounds; i++) {
            long start = System.nanoTime();
            request.call();
            millis[i] = (System.nanoTime() - start) / 1e6;
        }
        double processor = processorTime().minus(before).toMillis() / (double) rounds;
        double first = millis[0];
        Arrays.sort(millis);
        report.add(String.format(Locale.ROOT, "| %s | %.0f ms | %.1f ms | %.1f ms |", title, first, millis[rounds / 2],
                processor));
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
