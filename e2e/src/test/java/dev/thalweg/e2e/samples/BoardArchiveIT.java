package dev.thalweg.e2e.samples;

import static dev.thalweg.e2e.samples.Boards.REGATTA;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.EditOutcome;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The job of {@code samples/board} archives cards of a board of 0.1.0 while users work on them. */
@Tag("interop")
class BoardArchiveIT {
    record Card(@Identifier String id, String title, Handle description, List<Handle> images, Optional<String> assignee,
            Optional<Instant> finished) {}

    record Column(@Identifier String id, String title, List<Card> cards) {}

    record Board(List<Column> columns) {}

    record Cards(TypedTree<Board> tree, DocumentObjects objects, Comments comments) {
        Optional<TypedNode<Card>> find(String id) {
            return tree.root().find(id, Card.class);
        }

        void finish(String id) {
            tree.upgradeSchema();
            find(id).orElseThrow().set("finished", Instant.EPOCH);
        }

        SharedString text(String id) {
            return objects.find(find(id).orElseThrow().value().description(), SharedString.TYPE).orElseThrow();
        }

        void type(String id, String word) {
            text(id).insertText(text(id).getLength(), word);
        }
    }

    private static final DocumentType<Cards> TYPE = DocumentType.of(parts -> new Cards(
            parts.tree("board", TreeTypes.of("board", Board.class)), parts.objects(), Comments.in(parts, "comments")));
    private static final Author PILOT = new Author("pilot", "pilot");
    /* The first has an open thread. */
    private static final String COURSE = "7d89cfd9-5b3a-450f-bab4-57663ee78a5b";
    private static final String FLAGS = "ca799771-59c8-4473-88c2-d2bb3f7f82a2";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private String address;
    private ThalwegClient client;
    private SharedDocument<Cards> board;

    @Test
    void hasEverySavedWord(@TempDir Path data) throws Exception {
        Boards.unpack("e9a8f026d", data);
        // This is what a job leaves behind that dies before its removal.
        Path row = Files.writeString(data.resolve("died.sql"),
                "insert into archive values ('%s', '%s', 'Hoist', 'outdated', X'', now())".formatted(REGATTA, FLAGS));
        try (ChildProcess backend = Boards.start(data, "--board.archive-after=0s", "--board.archive-every=20ms",
                "--spring.sql.init.data-locations=" + row.toUri())) {
            address = backend.awaitLine("Open ");
            try (ThalwegClient pilot = Boards.client(address, "pilot", REGATTA)) {
                client = pilot;
                board = join(client.openExisting(REGATTA, TYPE));
                assertThat(archive()).isEmpty();
                save(board.submit(cards -> cards.finish(COURSE)));
                anOfflineDragIsReturnedAndARestoredCardIsArchivedAgain();
                typeUntilTheCardsAreGone(new Random(1));
                assertThat(has(COURSE)).isTrue();
                assertThat(archive()).doesNotContainKey(COURSE);
            }
            Boards.request(address, "pilot", "users",
                    "{\"username\": \"stranger\", \"password\": \"only for this test\"}");
            for (String path : List.of("/archive", "/archive/" + FLAGS)) {
                assertThat(Boards.request(address, "stranger", "boards/" + REGATTA + path, null).statusCode())
                        .isEqualTo(403);
            }
        }
    }

    private void anOfflineDragIsReturnedAndARestoredCardIsArchivedAgain() {
        int before = board.sequenceNumber();
        try (SharedDocument<Cards> train = join(client.openExisting(REGATTA, TYPE))) {
            train.disconnect();
            var drag = train.submit(cards -> cards.tree().root().array("columns", Column.class).get(1)
                    .array("cards", Card.class).move(0, cards.find(FLAGS).orElseThrow()));
            save(board.submit(cards -> cards.finish(FLAGS)));
            assertThat(awaitArchived(FLAGS)).isEqualTo("Red and white.");
            train.connect();
            assertThat(join(drag)).isInstanceOfSatisfying(EditOutcome.Returned.class,
                    returned -> assertThat(returned.code()).isEqualTo("late-move"));
        }
        assertThat(has(FLAGS)).isFalse();

        join(client.restore(REGATTA, before, List.of("board")));
        await().atMost(LIMIT).until(() -> has(FLAGS) && archive().isEmpty());
        save(board.submit(cards -> {
            cards.type(FLAGS, " And blue.");
            cards.finish(FLAGS);
        }));
        assertThat(awaitArchived(FLAGS)).isEqualToNormalizingWhitespace("Red and white. And blue.");
    }

    private void typeUntilTheCardsAreGone(Random random) throws InterruptedException {
        Map<String, Map<String, CompletableFuture<EditOutcome>>> words = new HashMap<>();
        for (int i = 0; i < 4; i++) {
            String id = Boards.request(address, "pilot", "boards/" + REGATTA + "/cards",
                    "{\"column\": \"Done\", \"title\": \"Race\", \"description\": \"Notes\"}").body()
                    .split("\"", -1)[3];
            await().atMost(LIMIT).until(() -> has(id));
            words.put(id, new HashMap<>());
        }
        // Open threads keep the cards until the job knows of them. Its tries then meet new words until the typing slows down.
        List<String> threads = new ArrayList<>();
        save(board.submit(cards -> words.keySet().forEach(id -> {
            threads.add(cards.comments().add(cards.text(id), "Notes", PILOT, "Wait"));
            cards.find(id).orElseThrow().set("title", "Won");
            cards.finish(id);
        })));
        await().atMost(LIMIT)
                .until(() -> Boards.request(address, "pilot", "search?query=Won", null).body().contains("Won"));
        board.edit(cards -> threads.forEach(thread -> cards.comments().resolve(thread, PILOT)));
        List<String> left = new ArrayList<>(words.keySet());
        for (int round = 0; !left.isEmpty(); round++) {
            String word = " w" + round + ".";
            left.removeIf(id -> board.read(now -> now.find(id)
                    .map(card -> words.get(id).computeIfAbsent(word, _ -> board.submit(cards -> cards.type(id, word))))
                    .isEmpty()));
            Thread.sleep(random.nextInt(4 + round / 4));
        }
        words.forEach((id, typed) -> {
            String text = awaitArchived(id);
            typed.forEach((word, outcome) -> assertThat(text.contains(word)).as("%s is %s", word, join(outcome))
                    .isEqualTo(join(outcome).saved()));
        });
        assertThat(words.values().stream().flatMap(typed -> typed.values().stream())).as("words that were saved")
                .anyMatch(outcome -> join(outcome).saved());
    }

    private static void save(CompletableFuture<EditOutcome> outcome) {
        assertThat(join(outcome)).isEqualTo(new EditOutcome.Saved());
    }

    private boolean has(String id) {
        return board.read(cards -> cards.find(id).isPresent());
    }

    private String awaitArchived(String id) {
        return await().atMost(LIMIT).until(this::archive, texts -> texts.containsKey(id)).get(id).strip();
    }

    /** Returns the descriptions of the archived cards by their ids. */
    private Map<String, String> archive() {
        Map<String, String> texts = new HashMap<>();
        try {
            String list = Boards.request(address, "pilot", "boards/" + REGATTA + "/archive", null).body();
            for (JsonValue entry : ((JsonArray) JsonValue.parse(list)).values()) {
                texts.put(((JsonObject) entry).string("id"), ((JsonObject) entry).string("text"));
            }
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
        return texts;
    }
}
