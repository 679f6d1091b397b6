package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.get;
import static dev.thalweg.embedded.Services.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.storage.internal.Blobs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The setting {@code collect-after} with real clients. {@code GarbageTest} has the rules. */
class CollectionTest {
    private record Card(String title, Handle description) {}

    private record Board(List<Card> cards) {}

    private record Contents(TypedTree<Board> tree, DocumentObjects objects) {
        TypedArrayNode<Card> cards() {
            return tree.root().array("cards", Card.class);
        }

        Handle add(String title) {
            SharedString description = objects.create(SharedString.TYPE);
            description.insertText(0, "about " + title);
            cards().add(new Card(title, objects.handle(description)));
            return objects.handle(description);
        }

        SharedString string(Handle handle) {
            return objects.find(handle, SharedString.TYPE).orElseThrow();
        }

        boolean has(Handle handle) {
            return objects.find(handle, SharedString.TYPE).isPresent();
        }

        List<String> descriptions() {
            return tree.root().value().cards().stream().map(card -> string(card.description()).getText()).toList();
        }
    }

    private static final DocumentType<Contents> TYPE = DocumentType
            .of(parts -> new Contents(parts.tree("board", TreeTypes.of("board", Board.class)), parts.objects()));

    @TempDir
    Path folder;

    private Handle kept;
    private Handle deleted;

    private EmbeddedService.Builder builder() {
        return Services.builder().folder(folder.resolve("service"))
                .settings(settings -> settings.withLimits(settings.limits().with(Limit.SUMMARY_IDLE_TIME, 20)));
    }

    /* Returns a board whose last edit has deleted one of two cards. */
    private SharedDocument<Contents> create(ThalwegClient client) {
        SharedDocument<Contents> board = get(
                client.open("board", TYPE, first -> first.tree().initialize(new Board(List.of()))));
        board.edit(contents -> {
            kept = contents.add("paint");
            deleted = contents.add("salaries");
        });
        get(board.synced());
        return board;
    }

    private static void deleteSecond(SharedDocument<Contents> board) {
        board.edit(contents -> contents.cards().remove(1));
        get(board.synced());
    }

    private void assertStays(ThalwegClient client) {
        await().during(Duration.ofMillis(1600)).atMost(Duration.ofSeconds(60))
                .until(() -> get(client.read("board", TYPE, contents -> contents.has(deleted))));
    }

    private void awaitRemoval(ThalwegClient client) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !get(client.read("board", TYPE, contents -> contents.has(deleted))));
    }

    @Test
    void aDocumentThatNobodyOpensAgainLosesItsDeletedPartsAndAnOfflineStoreItsEditOfThem() throws Exception {
        Path device = folder.resolve("device");
        try (EmbeddedService service = builder().start();
                ThalwegClient ada = Services.remote(service, "Ada");
                ThalwegClient ben = Services.remote(service, "Ben")) {
            SharedDocument<Contents> hers = create(ada);
            SharedDocument<Contents> his = get(ben.openExisting("board", TYPE, device));
            his.disconnect();
            his.edit(contents -> contents.string(deleted).insertText(0, "late "));
            his.edit(contents -> contents.string(kept).insertText(0, "more "));
            get(his.stored());
            deleteSecond(hers);
            var unused = get(service.client("Backend").lock("board"));
        }
        try (EmbeddedService service = builder().collectAfter(Duration.ofSeconds(1)).start();
                ThalwegClient cy = Services.remote(service, "Cy")) {
            assertStays(cy);
            var unused = get(service.client("Backend").unlock("board"));
            awaitRemoval(cy);
        }
        // Neither a restart nor the end of the setting makes the service forget the removal.
        try (EmbeddedService service = builder().start();
                ThalwegClient ben = Services.remote(service, "Ben")) {
            BlockingQueue<RejectedEdit> rejected = new LinkedBlockingQueue<>();
            SharedDocument<Contents> his = get(ben.openExisting("board", TYPE, device));
            var unused = his.onRejectedEdit(rejected::add);

            RejectedEdit edit = next(rejected);
            assertThat(edit.reason()).contains(deleted.path(), "removed");
            assertThat(edit.edits()).singleElement().asString().contains("late ");
            await().atMost(Duration.ofSeconds(60)).until(() -> !his.isDirty());
            assertThat(his.<List<String>>read(Contents::descriptions)).containsExactly("more about paint");
            assertThat(get(ben.read("board", TYPE, Contents::descriptions))).containsExactly("more about paint");
        }
    }

    @Test
    void nothingIsRemovedWhileAClientIsConnectedAndALateUndoIsRejected() throws Exception {
        // A rule makes the service keep an index of handles, which must survive the removal.
        EditRule<Contents> rule = EditRule.of(TYPE, id -> true, edit -> assertThat(edit.changes()).isNotNull());
        try (EmbeddedService service = builder().rule(rule).collectAfter(Duration.ofSeconds(1)).start();
                ThalwegClient ada = Services.remote(service, "Ada")) {
            SharedDocument<Contents> board = create(ada);
            deleteSecond(board);
            assertStays(ada);

            board.disconnect();
            awaitRemoval(ada);
            BlockingQueue<RejectedEdit> rejected = new LinkedBlockingQueue<>();
            var unused = board.onRejectedEdit(rejected::add);
            assertThat(board.undo()).isTrue();
            board.edit(contents -> contents.add("oars"));
            board.connect();

            assertThat(next(rejected).reason()).contains("refers to " + deleted.path());
            await().atMost(Duration.ofSeconds(60)).until(() -> !board.isDirty());
            assertThat(board.<List<String>>read(Contents::descriptions)).containsExactly("about paint", "about oars");
            assertThat(get(ada.read("board", TYPE, Contents::descriptions))).containsExactly("about paint",
                    "about oars");
        }
    }

    @Test
    void theImageOfARichTextStaysUntilItIsDeletedAndReturnsWithARestore() throws Exception {
        DocumentType<SharedString> type = DocumentType.of(parts -> parts.object("body", SharedString.TYPE));
        try (EmbeddedService service = builder().collectAfter(Duration.ofSeconds(1)).start();
                ThalwegClient ada = Services.remote(service, "Ada")) {
            SharedDocument<SharedString> report = get(ada.open("report", type));
            kept = get(report.uploadBlob(new byte[] {1}));
            deleted = get(report.uploadBlob(new byte[] {2}));
            Handle lost = get(report.uploadBlob(new byte[] {3}));
            report.edit(text -> List.of(kept, deleted, lost).forEach(image -> addImage(text, image)));
            get(report.synced());
            int point = report.sequenceNumber();
            report.edit(text -> text.removeText(0, 2));
            get(report.synced());
            report.disconnect();
            await().atMost(Duration.ofSeconds(60)).until(() -> !has(ada, type, deleted));
            assertThat(has(ada, type, kept)).isTrue();

            BlockingQueue<RejectedEdit> rejected = new LinkedBlockingQueue<>();
            var unused = report.onRejectedEdit(rejected::add);
            report.edit(text -> addImage(text, deleted));
            report.connect();
            assertThat(next(rejected).reason()).contains("refers to " + deleted.path());

            ManagedStore store = ServerAccess.replicas(service.server()).store().managed();
            DocumentKey key = new DocumentKey("acme", "report");
            await().until(() -> store.deleteObjects(key, List.of(Blobs.id(new byte[] {3})),
                    Set.copyOf(store.commits(key))));
            assertThat(get(ada.restore("report", point)).omitted())
                    .containsExactly("body: the attachment " + lost.path() + ", which has been deleted");
            assertThat(get(get(ada.openExisting("report", type)).readBlob(deleted))).containsExactly(2);
        }
    }

    private static void addImage(SharedString text, Handle image) {
        text.insertMarker(0, 0, JsonObject.of("$embed", JsonValue.of("image"), "$.src", JsonValue.of(image.path())));
    }

    private static boolean has(ThalwegClient client, DocumentType<SharedString> type, Handle image) {
        return get(client.read("report", DocumentType.of(type.schema()),
                container -> container.resolve(image) instanceof Resolved.Attachment));
    }

    @Test
    void theTimeIsAtLeastASecond() {
        assertThatThrownBy(() -> builder().collectAfter(Duration.ZERO)).hasMessageContaining("PT0S");
    }
}
