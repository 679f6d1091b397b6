package dev.thalweg.released;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.ReviewEvents;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;

/** Reads documents and stores whose edits have marks, a deep tree and a reset counter, and continues review events. */
final class StoredYard {
    private static final long LIMIT_SECONDS = 60;

    /** @param shelves has lists, of which each is the first element of the one before */
    record Yard(SharedDirectory books, SharedMap notes, SharedOrMap stock, SharedTree shelves) {
        static final DocumentType<Yard> TYPE = DocumentType.of(parts -> new Yard(
                parts.object("books", SharedDirectory.TYPE), parts.object("notes", SharedMap.TYPE),
                parts.object("stock", SharedOrMap.TALLY), parts.object("shelves", SharedTree.TYPE)));

        JsonObject contents() {
            List<String> names = new ArrayList<>();
            books.forEachSubDirectory((name, book) -> names.add(name + " " + book.keys()));
            return JsonObject.of("books", JsonArray.ofStrings(names), "notes", notes.snapshot());
        }

        JsonObject allContents() {
            TreeNode list = Objects.requireNonNull(shelves.root());
            int depth = 0;
            while (list.get(0).kind() != TreeNode.Kind.LEAF) {
                list = list.get(0);
                depth++;
            }
            return contents().with("sand", JsonValue.of((int) stock.count("sand"))).with("depth", JsonValue.of(depth))
                    .with("deepest", list.toJson());
        }
    }

    private StoredYard() {}

    /** Returns the contents of a document in its summary and in its log, and its count after another reset. */
    static JsonValue read(String address, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (ThalwegClient client = StoredLease.client(address, "reader", Scopes.ALL);
                SharedDocument<Yard> document = get(client.openExisting(id, Yard.TYPE))) {
            JsonObject.Builder read = JsonObject.builder().put("summary", document.read(Yard::allContents));
            // The service has written its summary after this point.
            int lastEdit = get(client.changes(id, 0, document.sequenceNumber())).getLast().sequenceNumber();
            try (SharedDocument<Yard> replayed = get(client.openAt(id, lastEdit, Yard.TYPE))) {
                read.put("log", replayed.read(Yard::allContents));
            }
            document.edit(yard -> {
                yard.stock().reset("sand");
                yard.stock().increment("sand", 1);
            });
            get(document.synced());
            int count = get(client.<Yard, Integer>read(id, Yard.TYPE, yard -> (int) yard.stock().count("sand")));
            return read.put("afterReset", count).build();
        }
    }

    /**
     * Sends Bob's edits. Returns the contents that the device and the service then have, and the number of returned edits.
     *
     * @param store a copy of the entry's folder
     */
    static JsonValue send(Path store, String address, JsonObject entry) throws Exception {
        String id = entry.string("id");
        List<Integer> returned = new CopyOnWriteArrayList<>();
        try (ThalwegClient client = StoredLease.client(address, "bob", Scopes.ALL)) {
            SharedDocument<Yard> document = get(client.openExisting(id, Yard.TYPE, store));
            document.onReturnedWork(work -> returned.add(work.edits().size()));
            // It fails if an edit is returned after this call.
            get(document.synced().exceptionally(rejected -> null));
            get(document.synced());
            return JsonObject.builder().put("device", document.read(Yard::contents))
                    .put("service", get(client.read(id, Yard.TYPE, Yard::contents)))
                    .put("returned", returned.stream().mapToInt(Integer::intValue).sum()).build();
        }
    }

    /** Continues review events until they have had the expected number of comments and have no backlog. Returns these. */
    static JsonValue comments(String address, JsonObject entry) throws Exception {
        Set<String> received = new ConcurrentSkipListSet<>();
        ReviewEvents events = ReviewEvents.of(entry.string("name"), "comments", id -> id.startsWith("talk-"))
                .onComment(event -> received.add(event.documentId() + ": " + event.comment().body()));
        try (ThalwegClient client = StoredLease.client(address, "reader", List.of(Scopes.READ, Scopes.MANAGE));
                RunningProjection running = client.project(events.projection())) {
            long start = System.nanoTime();
            while (System.nanoTime() - start < SECONDS.toNanos(LIMIT_SECONDS)
                    && (received.size() < entry.array("is").size() || running.backlog() > 0)) {
                Thread.sleep(50);
            }
        }
        return JsonArray.ofStrings(List.copyOf(received));
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT_SECONDS, SECONDS);
    }
}
