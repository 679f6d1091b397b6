package dev.thalweg.released;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ReturnedItem;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.RevertPreview;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads boards with joined commits, reverts and comments on cards, and repeats the returned work in their stores. */
final class StoredBoard {
    private static final long LIMIT_SECONDS = 60;

    record Card(@Identifier String id, String title, @Nullable Handle description) {}

    record Lanes(List<Card> todo, List<Card> done) {}

    record Board(TypedTree<Lanes> lanes, SharedMap notes, SharedString text, SharedCounter votes, Comments comments,
            DocumentObjects objects) {
        static final DocumentType<Board> TYPE = DocumentType.of(parts -> new Board(
                parts.tree("lanes", TreeTypes.of("released", Lanes.class)), parts.object("notes", SharedMap.TYPE),
                parts.object("text", SharedString.TYPE), parts.object("votes", SharedCounter.TYPE),
                Comments.in(parts, "comments"), parts.objects()));

        JsonObject contents() {
            Lanes cards = lanes.root().value();
            return JsonObject.builder().put("todo", strings(cards.todo().stream().map(this::describe)))
                    .put("done", strings(cards.done().stream().map(this::describe))).put("notes", notes.snapshot())
                    .put("text", text.getText()).put("votes", votes.snapshot())
                    .put("threads", strings(comments.threads().stream()
                            .map(thread -> thread.quote() + " "
                                    + thread.comments().stream().map(Comment::body).toList())
                            .sorted()))
                    .build();
        }

        private String describe(Card card) {
            Handle description = card.description();
            return card.id() + ": " + card.title() + (description == null ? ""
                    : " (" + objects.find(description, SharedString.TYPE).orElseThrow().getText() + ")");
        }
    }

    private StoredBoard() {}

    /** Returns the contents of a document, which its log must also lead to, and the changes of its edits. */
    static JsonValue read(String address, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (ThalwegClient client = StoredLease.client(address, "reader", Scopes.ALL);
                SharedDocument<Board> document = get(client.openExisting(id, Board.TYPE))) {
            List<StoredEdit> edits = get(client.changes(id, 0, document.sequenceNumber()));
            JsonObject contents = document.read(Board::contents);
            // The service has written its summary after this point.
            try (SharedDocument<Board> replayed = get(
                    client.openAt(id, edits.getLast().sequenceNumber(), Board.TYPE))) {
                assertThat(replayed.<JsonObject>read(Board::contents).toJson()).isEqualTo(contents.toJson());
            }
            return contents.with("edits", strings(edits.stream().map(
                    edit -> edit.user().id() + " " + edit.changes().stream().map(StoredBoard::describe).toList())));
        }
    }

    /** Returns what the revert of a stored edit would change, and the later work that it would discard. */
    static JsonValue previewRevert(String address, JsonObject entry) throws Exception {
        String id = entry.string("id");
        int edit = entry.integer("sequenceNumber", 1, Integer.MAX_VALUE);
        try (ThalwegClient client = StoredLease.client(address, "bob", Scopes.ALL)) {
            RevertPreview preview = get(client.revertRequest(id, get(client.changes(id, edit - 1, edit))).preview());
            return JsonObject.of("changes", strings(preview.changes().stream().map(StoredBoard::describe)), "discarded",
                    strings(preview.discarded().stream()
                            .map(later -> later.user().id() + " " + later.change().part())));
        }
    }

    /**
     * Sends Bob's edits, and repeats all returned work that can be repeated. Returns its items and what the service then has.
     *
     * @param store a copy of the entry's folder
     */
    static JsonValue send(Path store, String address, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (ThalwegClient client = StoredLease.client(address, "bob", Scopes.ALL)) {
            JsonObject.Builder read = JsonObject.builder();
            if ("Node.js".equals(entry.optionalString("platform"))) {
                read.put("items", StoredDevice.repeatInNode(store, address, id));
            } else {
                SharedDocument<Board> document = get(client.openExisting(id, Board.TYPE, store));
                // It fails if an edit is returned after this call.
                get(document.synced().exceptionally(_ -> null));
                get(document.synced());
                CompletableFuture<List<ReturnedItem>> returned = new CompletableFuture<>();
                var _ = document.watchReturnedWork(
                        all -> returned.complete(all.stream().flatMap(work -> work.items().stream()).toList()));
                read.put("items", new JsonArray(get(returned).stream().map(StoredBoard::repeat).toList()));
                get(document.synced());
            }
            return read.put("service", get(client.read(id, Board.TYPE, Board::contents))).build();
        }
    }

    /* The result has the same form as in items.mjs. */
    private static JsonValue repeat(ReturnedItem item) {
        JsonObject labels = item.edits().getFirst().labels();
        JsonObject.Builder read = JsonObject.builder().put("reason", item.reason());
        List.of("code", "field", "key", "arguments").forEach(name -> read.putIfPresent(name, labels.get(name)));
        return read.put("users", strings(item.users().stream().map(ReturnedItem.User::id)))
                .put("ids", strings(item.edits().stream().map(UnsentEdit::id)))
                .put("places", new JsonArray(item.edits().stream().flatMap(edit -> edit.places().stream())
                        .map(StoredBoard::describe).toList()))
                .put("repeated", item.repeat()).build();
    }

    private static JsonValue describe(EditPlace place) {
        JsonObject.Builder read = JsonObject.builder();
        List.of("action", "part", "path", "identifiers", "value", "replaced")
                .forEach(name -> read.putIfPresent(name, place.toJson().get(name)));
        return read.build();
    }

    private static String describe(Change change) {
        return change.kind() + " " + change.part()
                + (change.path().isEmpty() ? "" : "." + String.join(".", change.path()));
    }

    private static JsonArray strings(Stream<String> strings) {
        return JsonArray.ofStrings(strings.toList());
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT_SECONDS, SECONDS);
    }
}
