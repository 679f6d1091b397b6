package org.example.board;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedMap;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.text.CollaborativeText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** Declares the document of a board, and edits boards as one more of their clients. */
@Service
@EnableScheduling
class BoardDocuments {
    // The build generates page/schema.ts from TYPE and these records.
    // The description is the handle of a SharedString, and the images are handles of blobs.
    // Fields that are added later must be optional.
    record Card(@Identifier String id, String title, Handle description, List<Handle> images, Optional<String> assignee,
            Optional<Instant> finished) {}

    record Column(@Identifier String id, String title, List<Card> cards) {}

    record Board(List<Column> columns) {}

    record Cards(TypedTree<Board> tree, DocumentObjects objects) {
        static Cards of(DocumentType.Parts parts) {
            return new Cards(parts.tree("board", TreeTypes.of("board", Board.class)), parts.objects());
        }

        List<TypedNode<Column>> columns() {
            return tree.root().array("columns", Column.class).nodes(Column.class);
        }

        Stream<Card> all() {
            return tree.root().value().columns().stream().flatMap(column -> column.cards().stream());
        }

        Optional<TypedNode<Card>> find(String id) {
            return tree.root().find(id, Card.class);
        }

        String description(Card card, Function<CollaborativeText, String> format) {
            return objects.find(card.description(), SharedString.TYPE)
                    .map(SharedString::collaborative).map(format).orElse("");
        }
    }

    /** @param limits the most cards that a column takes, by its id */
    record Contents(Cards cards, TypedMap<Double> limits, Comments comments) {}

    static final DocumentType<Contents> TYPE = DocumentType.of(parts -> new Contents(Cards.of(parts),
            parts.map("limits", Codecs.NUMBER), Comments.in(parts, "comments")));

    /** A type can leave out parts. This one also reads boards that have not been upgraded yet. */
    static final DocumentType<Cards> CARDS = DocumentType.of(Cards::of);

    private final ThalwegClient client;
    private final Accounts accounts;

    BoardDocuments(ThalwegClient client, Accounts accounts) {
        this.client = client;
        this.accounts = accounts;
    }

    void create(String id) {
        var columns = Stream.of("To do", "Doing", "Done").map(title -> new Column(null, title, List.of())).toList();
        client.open(id, TYPE, board -> board.cards().tree().initialize(new Board(columns))).join().close();
    }

    /**
     * Adds the parts that earlier boards lack. The page of a viewer or commenter cannot do that. It is repeated, because
     * the previous instance has the documents until a deployment has stopped it.
     */
    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
    void upgrade() {
        for (String id : accounts.boardsToUpgrade()) {
            try (var document = client.openExisting(id, TYPE).join()) {
                document.synced().join();
                accounts.markUpgraded(id);
            } catch (RuntimeException error) {
                LoggerFactory.getLogger(getClass()).warn("The board {} is upgraded later", id, error);
            }
        }
    }

    /** Returns the id of the new card, once the service has stored it. */
    String addCard(String id, String columnTitle, String title, String markdown) {
        String cardId = UUID.randomUUID().toString();
        try (var document = client.openExisting(id, CARDS).join()) {
            document.edit(board -> {
                var column = board.columns().stream()
                        .filter(node -> node.value().title().equals(columnTitle)).findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("There is no column " + columnTitle + "."));
                SharedString description = board.objects().create(SharedString.TYPE);
                RichTexts.setMarkdown(description.collaborative(), markdown);
                column.array("cards", Card.class).add(new Card(cardId, title, board.objects().handle(description),
                        List.of(), Optional.empty(), Optional.empty()));
            });
            document.synced().join();
        }
        return cardId;
    }
}
