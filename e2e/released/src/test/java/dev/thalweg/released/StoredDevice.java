package dev.thalweg.released;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.RecordCodecs;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.platform.Failure;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** Opens the documents of both kinds that a release stored on a device, as {@code devices.mjs} does in JavaScript. */
final class StoredDevice {
    private static final long LIMIT_SECONDS = 60;
    private static final Path MODULES = Node.ROOT.resolve("web/target/module");

    record Card(String title) {}

    record Lane(List<Card> cards) {}

    record Pump(String place) {}

    record Board(SharedMap notes, SharedString text, SharedMatrix table, TypedTree<Lane> lane, SharedCounter votes,
            SharedCounter likes) {
        static final DocumentType<Board> TYPE = DocumentType.of(parts -> new Board(
                parts.object("notes", SharedMap.TYPE), parts.object("text", SharedString.TYPE),
                parts.object("table", SharedMatrix.TYPE), parts.tree("lane", TreeTypes.of("released", Lane.class)),
                parts.object("votes", SharedCounter.TYPE), parts.object("likes", SharedCounter.TYPE)));
    }

    private StoredDevice() {}

    /**
     * Returns the contents of the store and, if online, what the service has after the store's edits were sent.
     *
     * @param store a copy of the entry's folder
     */
    static JsonValue read(Path store, JsonObject entry, String address, boolean online) throws Exception {
        String device = entry.string("device");
        if (entry.string("platform").equals("Node.js")) {
            Assumptions.assumeTrue(Files.exists(MODULES.resolve("thalweg-full.js")), "the modules were not compiled");
            Node.install();
            return JsonValue.parse(Node.run("e2e/released/device.mjs", MODULES.toString(), store.toString(), device,
                    address, online ? "online" : "offline", Node.PROJECT).getLast());
        }
        JsonObject stored = JsonObject.of("stored", documents(store, device, address, online));
        return online ? stored.with("sent", documents(null, device, address, true)) : stored;
    }

    /** Returns what two users of one store in Node.js have, and then the service. */
    static JsonValue owners(Path store, String address) throws Exception {
        Assumptions.assumeTrue(Files.exists(MODULES.resolve("thalweg-full.js")), "the modules were not compiled");
        return JsonValue.parse(
                Node.run("e2e/released/owners.mjs", MODULES.toString(), store.toString(), address).getLast());
    }

    /** Sends the edits of a store in Node.js and repeats its returned work. Returns the items of that work. */
    static JsonValue repeatInNode(Path store, String address, String id) throws Exception {
        Assumptions.assumeTrue(Files.exists(MODULES.resolve("thalweg-full.js")), "the modules were not compiled");
        return JsonValue.parse(
                Node.run("e2e/released/items.mjs", MODULES.toString(), store.toString(), address, id).getLast());
    }

    private static JsonObject documents(@Nullable Path store, String device, String address, boolean online)
            throws Exception {
        // Without a token, nothing is sent to the address that the store has recorded.
        TokenProvider tokens = online ? new InsecureTokenProvider("12345", "reader")
                : (request, outcome) -> outcome.failed(Failure.temporary(0, "offline"));
        try (ThalwegClient client = ThalwegClient.at(address, tokens)) {
            String board = device + "-board";
            String text = device + "-text";
            String list = device + "-list";
            String tables = device + "-tables";
            return JsonObject.builder()
                    .put("board", board(store == null ? client.open(board, Board.TYPE)
                            : client.open(board, Board.TYPE, store), online))
                    .put("text", read(store == null ? client.openText(text) : client.openText(text, store), online,
                            rich -> JsonValue.of(rich.text())))
                    .put("list", read(store == null ? client.openList(list, Codecs.STRING)
                            : client.openList(list, Codecs.STRING, store), online,
                            stops -> JsonArray
                                    .ofStrings(stops.toList().stream().map(stop -> stop.orElse("?")).toList())))
                    .put("tables", read(store == null ? client.openTables(tables) : client.openTables(tables, store),
                            online, all -> JsonValue.of(all.table("pumps", RecordCodecs.of(Pump.class))
                                    .get("north").orElse(new Pump("?")).place())))
                    .build();
        }
    }

    private static JsonValue board(CompletableFuture<SharedDocument<Board>> opening, boolean online)
            throws Exception {
        SharedDocument<Board> document = opening.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        List<String> unsent = new CopyOnWriteArrayList<>();
        document.onUnsentEdit(edit -> unsent.add(edit.reason()));
        return read(opening, online, board -> JsonObject.builder()
                .put("gate", board.notes().get("gate"))
                .put("text", board.text().getText())
                .put("cells", JsonArray.of(board.table().getCell(0, 0), board.table().getCell(0, 1)))
                .put("cards",
                        JsonArray.ofStrings(board.lane().root().value().cards().stream().map(Card::title).toList()))
                .put("counts", JsonArray.of(board.votes().snapshot(), board.likes().snapshot()))
                .put("unsent", JsonArray.ofStrings(unsent)).build());
    }

    private static <T> JsonValue read(CompletableFuture<SharedDocument<T>> opening, boolean online,
            Function<T, JsonValue> contents) throws Exception {
        SharedDocument<T> document = opening.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        if (online) {
            document.synced().get(LIMIT_SECONDS, TimeUnit.SECONDS);
        }
        // Otherwise closing waits for the service.
        document.disconnect();
        return document.read(contents);
    }
}
