package dev.thalweg.spring.internal.inbox;

import static dev.thalweg.spring.internal.inbox.Office.author;
import static dev.thalweg.spring.internal.inbox.Office.change;
import static dev.thalweg.spring.internal.inbox.Office.edit;
import static dev.thalweg.spring.internal.inbox.Office.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
import dev.thalweg.jvm.comments.internal.ImportedThread;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.Notifier;
import dev.thalweg.spring.internal.inbox.Office.Plan;
import dev.thalweg.text.TextEdit;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The pages of nodes, and the notices of the application. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InboxCardsTest {
    record Task(@Identifier String id, String title) {}

    record Card(@Identifier String id, String title, Handle description, List<Task> tasks) {}

    record Board(List<Card> cards) {}

    private record Parts(TypedTree<Board> tree, DocumentObjects objects, Comments comments) {
        static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
                parts.tree("board", TreeTypes.of("board", Board.class)), parts.objects(),
                Comments.in(parts, "comments")));

        Card card(String id, String title) {
            SharedString text = objects.create(SharedString.TYPE);
            text.insertText(0, "Buy some");
            return new Card(id, title, objects.handle(text), List.of(new Task("task of " + id, "Call")));
        }

        SharedString text(int card) {
            return objects.find(tree.root().value().cards().get(card).description(), SharedString.TYPE).orElseThrow();
        }

        String start(Target target, String body) {
            return comments.add(target, "Card", author("ada"), body, Plan.mentions(body));
        }
    }

    private final Office.Settings settings = new Office.Settings();
    /* The keys and the nodes for which the application's functions throw. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    private final Set<String> withdrawn = ConcurrentHashMap.newKeySet();
    private final List<Inbox.Notice> asked = new CopyOnWriteArrayList<>();
    private Office office;
    private Notifier notifier;
    private ThalwegClient backend;
    private String id;
    private SharedDocument<Parts> board;

    @BeforeAll
    void start(@TempDir Path folder) {
        settings.options = inbox -> inbox.nodes((tenant, document, node) -> {
            requireWorking(node.id());
            return Optional.of(node).filter(each -> each.type().equals("board.Card"))
                    .map(card -> new Inbox.Page(card.text("title"), "/cards/" + card.id()));
        }).notices(notice -> {
            asked.add(notice);
            requireWorking(notice.key());
            return withdrawn.contains(notice.key()) ? Optional.empty() : Optional.of("Words of " + notice.key());
        });
        office = new Office(settings, Office.OneTenant.class, "jdbc:h2:mem:cards", "thalweg.embedded.data=" + folder,
                "thalweg.embedded.shared-port=true");
        notifier = office.context.getBean(Notifier.class);
        backend = office.context.getBean(ThalwegClient.class);
    }

    private void requireWorking(String name) {
        if (failing.contains(name)) {
            throw new IllegalStateException("the function of the test fails");
        }
    }

    @AfterAll
    void stop() {
        office.close();
    }

    @BeforeEach
    void open() {
        office.update("delete from thalweg_inbox");
        List.of(settings.reminders, failing, withdrawn, asked).forEach(each -> each.clear());
        id = UUID.randomUUID().toString();
        board = backend.open(id, Parts.TYPE, first -> first.tree()
                .initialize(new Board(List.of(first.card("a", "Ropes"), first.card("b", "Tents"))))).join();
    }

    private List<String> pages(String user) throws Exception {
        List<String> pages = new ArrayList<>();
        for (JsonObject entry : office.entries(user)) {
            pages.add(entry.string("reason") + " " + entry.string("title").replace("Title of " + id, "Board") + " "
                    + entry.string("url").replace(id, "ID"));
        }
        return pages;
    }

    @Test
    void aThreadOpensTheCardOfItsTextOrTargetAsLongAsThatExists() throws Exception {
        String onText = edit(board, now -> now.comments().add(now.text(1), "some", author("ada"), "@bo How many?",
                Plan.mentions("@bo")));
        String onTask = edit(board, now -> now.start(Target.of("board", "task of a", "title"), "@cem Whom?"));
        edit(board, now -> now.start(Target.DOCUMENT, "@dan Done?"));
        until(() -> office.rows("true") == 3);

        assertThat(pages("bo")).containsExactly("mention Tents /app/cards/b?thalweg-thread=" + onText);
        assertThat(pages("cem")).containsExactly("mention Ropes /app/cards/a?thalweg-thread=" + onTask);
        assertThat(pages("dan")).singleElement().asString().startsWith("mention Board /app/plans/ID");
        office.remindNow();
        assertThat(settings.reminders).flatExtracting(Inbox.Reminder::entries).extracting(Inbox.Entry::title)
                .containsExactlyInAnyOrder("Ropes", "Tents", "Title of " + id);

        failing.add("a");
        change(board, now -> now.tree().root().array("cards", Card.class).remove(1));
        for (String user : List.of("bo", "cem")) {
            assertThat(pages(user)).singleElement().asString().startsWith("mention Board /app/plans/ID");
        }
    }

    @Test
    void anInternalNoteNamesItsCardOnlyForAReaderOfTheBoard() throws Exception {
        SharedDocument<Comments> notes = Internal
                .open(backend, id, DocumentType.of(parts -> Comments.in(parts, "comments"))).join();
        String thread = edit(notes, now -> now.add(Target.DOCUMENT, "Card", author("ada"), "@bo @cem Too dear",
                Plan.mentions("@bo @cem")));
        until(() -> office.rows("true") == 2);
        // Only pages start notes on the rows of the shared document.
        change(Internal.open(backend, id, DocumentType.of(parts -> parts.object("comments", SharedMap.TYPE))).join(),
                map -> List.copyOf(map.keys()).forEach(key -> map.set(key,
                        ((JsonObject) map.get(key)).with("text", JsonValue.of("/_target/board/b/")))));
        settings.refused.add("cem " + id);

        assertThat(pages("bo"))
                .containsExactly("mention Tents /app/cards/b?thalweg-thread=" + thread + "&thalweg-internal=true");
        assertThat(pages("cem")).isEmpty();
    }

    @Test
    void mentionsAndSuggestionsInTextsHaveAnEntryForEachCard() throws Exception {
        for (int card : List.of(0, 1, 1)) {
            change(board, now -> now.text(card).insertMarker(1, 1, JsonObject.builder().put("$embed", "mention")
                    .put("$.id", "bo").put("$.label", "bo").put("$.key", UUID.randomUUID().toString()).build()));
        }
        settings.watchers.put(id, List.of("wim"));
        SharedDocument<Parts> cems = office.context.getBean(EmbeddedService.class).client("cem")
                .openExisting(id, Parts.TYPE).join();
        change(cems, now -> Suggestions.by(author("cem"), now.text(0))
                .apply(List.of(new TextEdit.Insert("Please ", JsonObject.EMPTY))));
        String suggestion = cems.read(now -> Suggestions.list(now.text(0)).getFirst().id());
        until(() -> office.rows("true") == 4);

        assertThat(pages("bo")).containsExactlyInAnyOrder("mention Ropes /app/cards/a", "mention Tents /app/cards/b");
        assertThat(pages("wim")).containsExactly("suggestion Ropes /app/cards/a?thalweg-thread=" + suggestion);
        assertThat(office.state("wim", "document=" + id).array("marks").toJson())
                .contains("\"thread\":\"\",\"comment\":\"" + suggestion);
        assertThat(rowsOfThreads()).isZero();

        until(() -> board.read(now -> !Suggestions.list(now.text(0)).isEmpty()));
        change(board, now -> Suggestions.accept(now.text(0), suggestion));
        until(() -> office.count("cem") == 1);
        assertThat(pages("cem")).containsExactly("decision Ropes /app/cards/a");
        assertThat(pages("wim")).isEmpty();
    }

    /* The stored reasons of notices and of rows in texts differ from these. */
    private int rowsOfThreads() {
        return office.rows("reason in ('mention', 'comment', 'reply', 'resolved', 'suggestion', 'decision')");
    }

    @Test
    void eachKeyIsOneEntryThatOpensItsCard() throws Exception {
        for (String key : List.of("first", "first", "second")) {
            notifier.send("bo", id, "b", key);
        }
        notifier.send(new Inbox.Notice("acme", "bo", id, "", "first"));

        assertThat(office.count("bo")).isEqualTo(3);
        assertThat(asked).as("a count needs no words").isEmpty();
        assertThat(office.list("bo")).containsExactly("* notice  Words of first", "* notice  Words of second",
                "* notice  Words of first");
        assertThat(asked).contains(new Inbox.Notice("acme", "bo", id, "b", "second"));
        assertThat(pages("bo")).containsExactly("notice Board /app/plans/ID?tenant=acme#top",
                "notice Tents /app/cards/b", "notice Tents /app/cards/b");
        assertThat(office.state("bo", "document=" + id).toJson()).doesNotContain("first");
        assertThat(office.sql.queryForList("select * from thalweg_inbox").toString()).doesNotContain("Words", "Tents");
        assertThat(rowsOfThreads()).isZero();

        office.markRead("bo", "ids=" + office.entries("bo").get(1).array("ids").strings().getFirst());
        notifier.send("bo", id, "b", "second");
        assertThat(office.count("bo")).isEqualTo(2);
        office.remindNow();
        assertThat(settings.reminded()).containsExactly("bo[Words of first, Words of first]");

        board.close();
        backend.delete(id).join();
        until(() -> office.rows("true") == 0);
    }

    @Test
    void accessIsCheckedBeforeTheWordsAreAskedFor() throws Exception {
        notifier.send("bo", id, "a", "assigned");
        settings.refused.add("bo " + id);
        assertThat(office.count("bo")).isZero();
        assertThat(office.list("bo")).isEmpty();
        office.remindNow();
        assertThat(settings.reminders).isEmpty();
        assertThat(asked).isEmpty();

        settings.refused.clear();
        assertThat(office.list("bo")).containsExactly("* notice  Words of assigned");
    }

    @Test
    void aNoticeWithoutWordsStaysWithdrawnAndOneThatFailsWaits() throws Exception {
        List.of("outdated", "broken", "fine").forEach(key -> notifier.send("bo", id, "a", key));
        withdrawn.add("outdated");
        failing.add("broken");
        assertThat(office.list("bo")).containsExactly("* notice  Words of fine");
        office.remindNow();

        withdrawn.clear();
        failing.clear();
        notifier.send("bo", id, "a", "outdated");
        assertThat(office.list("bo")).containsExactly("* notice  Words of fine", "* notice  Words of broken");
        office.remindNow();
        assertThat(settings.reminded()).containsExactly("bo[Words of fine]", "bo[Words of broken]");
    }

    @Test
    void aThreadWithTheIdOfACardTakesNoNoticeAlong() throws Exception {
        notifier.send("bo", id, "a", "assigned");
        change(board,
                now -> CommentsAccess.addImported(now.comments(), now.text(0), new ImportedThread("a", 0, 3, false,
                        List.of(new Comment("1", author("ada"), "Imported", Instant.now(), null)))));
        change(board, now -> now.comments().delete("a"));
        edit(board, now -> now.start(Target.DOCUMENT, "@cem Last"));
        until(() -> office.count("cem") == 1);

        assertThat(office.count("bo")).isOne();
    }

    @Test
    void aTransactionNotifiesOnlyIfItIsCommitted() throws Exception {
        var transactions = new TransactionTemplate(
                new DataSourceTransactionManager(office.context.getBean(DataSource.class)));
        transactions.executeWithoutResult(status -> {
            notifier.send("bo", id, "a", "rolled back");
            status.setRollbackOnly();
        });
        transactions.executeWithoutResult(status -> {
            notifier.send("bo", id, "a", "committed");
            assertThat(office.rows("true")).isZero();
        });
        until(() -> office.count("bo") > 0);

        assertThat(office.list("bo")).containsExactly("* notice  Words of committed");
    }

    @Test
    void aNoticeThatNobodyCouldSeeIsAnError() {
        assertThatIllegalArgumentException().isThrownBy(() -> notifier.send("bo", id, "a", "k".repeat(257)))
                .withMessageContainingAll("key must have 1 to 256 characters", "had 257");
        assertThatIllegalArgumentException().isThrownBy(() -> notifier.send("", id, "a", "key"))
                .withMessageStartingWith("userId");
        assertThatIllegalArgumentException().isThrownBy(() -> notifier.send("bo", id, "a\0", "key"))
                .withMessageStartingWith("nodeId");
        assertThatIllegalArgumentException().isThrownBy(() -> notifier.send("bo", "thalweg#internal:" + id, "", "key"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> notifier.send(new Inbox.Notice("north", "bo", id, "", "key")))
                .withMessage("the tenant must be acme, was north");
    }
}
