package dev.thalweg.released;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.HistoryPage;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads documents with suggestions, erased histories and migrations, and stores with undos and returned work. */
final class StoredLease {
    private static final long LIMIT_SECONDS = 60;
    private static final List<String> MANAGER = List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE);

    record Key(String door) {}

    record Ring(List<Key> keys) {}

    /** @param rooms has two columns */
    record Lease(SharedMap notes, SharedString text, SharedMatrix rooms, TypedTree<Ring> ring, SharedCounter rent,
            Comments comments, DocumentObjects objects) {
        static final DocumentType<Lease> TYPE = DocumentType.of(parts -> new Lease(
                parts.object("notes", SharedMap.TYPE), parts.object("text", SharedString.TYPE),
                parts.object("rooms", SharedMatrix.TYPE), parts.tree("ring", TreeTypes.of("released", Ring.class)),
                parts.object("rent", SharedCounter.TYPE), Comments.in(parts, "comments"), parts.objects()));

        JsonObject contents() {
            return JsonObject.builder().put("notes", notes.snapshot()).put("text", text.getText())
                    .put("rooms", strings(IntStream.range(0, rooms.rowCount())
                            .mapToObj(row -> JsonArray.of(rooms.getCell(row, 0), rooms.getCell(row, 1)).toJson())))
                    .put("keys", strings(ring.root().value().keys().stream().map(Key::door)))
                    .put("rent", rent.snapshot())
                    .put("suggestions", strings(Suggestions.list(text).stream().map(each -> each.author().name() + ": -"
                            + each.deleted() + " +" + each.inserted() + " " + each.formatted())))
                    .put("threads", strings(comments.threads().stream().map(
                            thread -> thread.quote() + (thread.orphaned() ? ", orphaned" : " at " + thread.from()))))
                    .build();
        }
    }

    private StoredLease() {}

    /** Returns the contents of a document and of its named versions, its editable parts, and its history. */
    static JsonValue read(String address, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (ThalwegClient client = client(address, "reader", MANAGER);
                SharedDocument<Lease> document = get(client.openExisting(id, Lease.TYPE))) {
            get(document.synced());
            List<JsonValue> versions = new ArrayList<>();
            for (NamedVersion version : get(client.namedVersions(id))) {
                try (SharedDocument<Lease> then = get(client.openVersion(id, version.id(), Lease.TYPE))) {
                    versions.add(then.read(Lease::contents).with("name", JsonValue.of(version.name())));
                }
            }
            HistoryPage history = get(client.history(id));
            try (SharedDocument<Lease> oldest = get(client.openAt(id, history.oldest(), Lease.TYPE))) {
                return JsonObject.builder().put("contents", document.read(Lease::contents))
                        .put("editable", strings(Stream.of("text", "comments").filter(document::canEdit)))
                        .put("oldest", history.oldest()).put("oldestText", oldest.<String>read(at -> at.text.getText()))
                        .put("firstUser", history.periods().getLast().users().getFirst().id())
                        .put("versions", new JsonArray(versions)).build();
            }
        }
    }

    /** Edits a string that was last in the notes with a token for these, and returns what the service then has. */
    static JsonValue editRemoved(String address, JsonObject entry) throws Exception {
        Handle handle = new Handle(entry.string("path"));
        try (ThalwegClient client = client(address, "limited", List.of(Scopes.READ, "part:write:notes"));
                SharedDocument<Lease> document = get(client.openExisting(entry.string("id"), Lease.TYPE))) {
            document.edit(lease -> lease.objects.find(handle, SharedString.TYPE).orElseThrow().insertText(0, "Late "));
            get(document.synced());
            return get(client.<Lease, JsonValue>read(entry.string("id"), Lease.TYPE,
                    lease -> JsonValue.of(lease.objects.find(handle, SharedString.TYPE).orElseThrow().getText())));
        }
    }

    /** Continues a migration, and returns the documents that it still had to look at. */
    static JsonValue migrate(String address, JsonObject entry) throws Exception {
        Set<String> called = new ConcurrentSkipListSet<>();
        try (ThalwegClient client = client(address, "migrator", MANAGER)) {
            get(client.migrate(Migration.of(entry.string("name"), Lease.TYPE,
                    entry.array("documents").strings()::contains, (id, lease) -> {
                        called.add(id);
                        if (!lease.notes.has("currency")) {
                            lease.notes.set("currency", JsonValue.of("EUR"));
                        }
                    })));
        }
        return strings(called.stream());
    }

    /**
     * Sends the edits of a store. Returns the contents that the device and the service then have, and
     * the notes of the work that was returned.
     *
     * @param store a copy of the entry's folder
     */
    static JsonValue send(Path store, String address, JsonObject entry) throws Exception {
        String id = entry.string("id");
        List<JsonValue> returned = new CopyOnWriteArrayList<>();
        try (ThalwegClient client = client(address, entry.string("user"), Scopes.ALL)) {
            SharedDocument<Lease> document = get(client.openExisting(id, Lease.TYPE, store));
            document.onReturnedWork(work -> returned.add(work.document().notes.snapshot()));
            get(document.synced());
            return JsonObject.builder().put("device", document.read(Lease::contents))
                    .put("service", get(client.read(id, Lease.TYPE, Lease::contents)))
                    .put("returned", new JsonArray(returned)).build();
        }
    }

    static ThalwegClient client(String address, String user, List<String> scopes) {
        return ThalwegClient.at(ServiceEndpoint.at(address, "tinylicious"), new TokenIssuer("tinylicious", "12345")
                .provider(JsonObject.of("id", JsonValue.of(user)), scopes));
    }

    private static JsonArray strings(Stream<String> strings) {
        return JsonArray.ofStrings(strings.toList());
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }
}
