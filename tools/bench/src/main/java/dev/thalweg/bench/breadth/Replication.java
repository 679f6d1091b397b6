package dev.thalweg.bench.breadth;

import static dev.thalweg.bench.breadth.Feature.expect;
import static dev.thalweg.bench.breadth.Structures.LINE;
import static dev.thalweg.bench.breadth.Users.times;
import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.crdt.ORSet;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.eventgraph.TextUndoManager;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ReplicaNode;
import dev.thalweg.jvm.Shared;
import dev.thalweg.jvm.messenger.TcpMessenger;
import dev.thalweg.jvm.signing.JvmSigner;
import dev.thalweg.replication.data.Consistency;
import dev.thalweg.replication.data.DataType;
import dev.thalweg.replication.data.WriteReply;
import dev.thalweg.replication.eventsourcing.EntityKind;
import dev.thalweg.replication.eventsourcing.EventPage;
import dev.thalweg.replication.eventsourcing.EventSourced;
import dev.thalweg.schema.Codecs;
import dev.thalweg.testkit.async.Futures;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** What needs no order from a service: local-first documents, CRDTs, and replication between nodes. */
final class Replication {
    private static final DataType<ORSet> TAGS = DataType.of("tags", ORSet.EMPTY);
    private static final int IN_FLIGHT = 50;

    private Replication() {}

    static List<Feature<?>> all() {
        return List.of(text(), signedTable(), deltas(), store(), entities());
    }

    /** Two replicas of a text with n lines. The steps are those of {@code local-first.ts}. */
    private static final class Texts {
        private final TextDocument ada = new TextDocument("ada");
        private final TextDocument bob;
        private final TextUndoManager undo;
        private byte[] saved;

        Texts(Run run) throws ProtocolException {
            ada.insert(0, LINE.repeat(run.size));
            saved = ada.encode(true);
            bob = TextDocument.load("bob", saved);
            undo = new TextUndoManager(new TextHistory(ada));
        }
    }

    private static void replaceWords(TextDocument text, int lines, int column, String word) {
        times(lines, line -> {
            text.delete(line * LINE.length() + column, word.length());
            text.insert(line * LINE.length() + column, word);
        });
    }

    private static Feature<?> text() {
        return new Feature<>("Java", "local-first text", 500, Texts::new)
                .timed("replace a word in each line", (texts, n) -> replaceWords(texts.ada, n, 5, "diner"))
                .timed("undo the replacements", (texts, n) -> texts.undo.undo())
                .untimed((texts, n) -> {
                    replaceWords(texts.bob, n, 34, "dusk");
                    texts.saved = texts.bob.encode(true);
                })
                .timed("merge a branch", (texts, n) -> texts.ada.merge(texts.saved))
                .timed("save", (texts, n) -> texts.saved = texts.ada.encode(true))
                .timed("load and read",
                        (texts, n) -> expect(TextDocument.load("cy", texts.saved).text().length(), n * LINE.length()))
                .untimed((texts, n) -> texts.ada.delete(0, texts.ada.length()))
                .timed("undo the deletion of all", (texts, n) -> texts.undo.undo())
                .untimed((texts, n) -> expect(texts.ada.length(), n * LINE.length()));
    }

    private static Feature<?> signedTable() {
        var rows = Codecs.dictionary(Codecs.NUMBER);
        return new Feature<>("Java", "signed table", 10, run -> run.services.sqliteTenant().client())
                .timed("sign and save n edits", (client, n) -> {
                    try (var ledger = join(client.openSignedTables("ledger", JvmSigner.generate()))) {
                        times(n, i -> {
                            ledger.edit(tables -> tables.table("ledger", rows).upsert("row " + i, Map.of("sum", 1.0)));
                            join(ledger.synced());
                        });
                    }
                })
                .timed("open and verify", (client, n) -> {
                    try (var ledger = join(client.openSignedTables("ledger", JvmSigner.generate()))) {
                        expect(ledger.read(tables -> tables.table("ledger", rows).ids().size()), n);
                    }
                });
    }

    private static Feature<?> deltas() {
        return new Feature<>("Java", "ORSet", 3000, run -> new ArrayList<ORSet>())
                .timed("add n elements", (deltas, n) -> {
                    ORSet set = ORSet.EMPTY;
                    for (int i = 0; i < n; i++) {
                        deltas.add(set.add("ada", "tag " + i));
                        set = set.join(deltas.getLast());
                    }
                })
                .untimed((deltas, n) -> Collections.shuffle(deltas, new Random(1)))
                .timed("join their deltas in a random order",
                        (deltas, n) -> expect(deltas.stream().reduce(ORSet.EMPTY, ORSet::join).size(), n));
    }

    /* Starts two nodes, and opens the same thing on both. */
    private static <T> List<T> onTwoNodes(Run run, Function<ReplicaNode, CompletableFuture<T>> open)
            throws IOException {
        Map<String, InetSocketAddress> addresses = new HashMap<>();
        for (String name : List.of("river", "mill")) {
            addresses.put(name, new InetSocketAddress(InetAddress.getLoopbackAddress(), ChildProcess.freePort()));
        }
        var secret = new TcpMessenger.Secret(Services.KEY.getBytes(StandardCharsets.UTF_8));
        List<CompletableFuture<T>> opening = addresses.keySet().stream()
                .map(name -> run.own(join(ReplicaNode.open(name, addresses, secret, run.services.newFolder()))))
                .map(open).toList();
        return opening.stream().map(Futures::join).toList();
    }

    private static void request(int count, IntFunction<CompletableFuture<?>> request) {
        for (int first = 0; first < count; first += IN_FLIGHT) {
            join(CompletableFuture.allOf(IntStream.range(first, Math.min(count, first + IN_FLIGHT)).mapToObj(request)
                    .toArray(CompletableFuture<?>[]::new)));
        }
    }

    private static Feature<?> store() {
        return new Feature<>("Java", "key-value store", 200, run -> onTwoNodes(run, node -> node.store(TAGS)))
                .timed("write n keys to two nodes", (stores, n) -> {
                    request(n, i -> stores.getFirst().<WriteReply>ask((store, answer) -> store.update(TAGS.key("k" + i),
                            (tags, replica) -> tags.add(replica, "new"), Consistency.all(), 30_000, answer)));
                    expect(stores.getLast().read(store -> store.keys().size()), n);
                });
    }

    /** Counts its commands. */
    private static final class Visits implements EventSourced<String, String, Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public List<String> handle(Integer count, String visitor) {
            return List.of(visitor);
        }

        @Override
        public Integer apply(Integer count, String visitor) {
            return count + 1;
        }

        @Override
        public JsonValue writeEvent(String visitor) {
            return JsonValue.of(visitor);
        }

        @Override
        public String readEvent(JsonValue json) throws ProtocolException {
            return JsonCasts.string(json, "visitor");
        }

        @Override
        public JsonValue writeState(Integer count) {
            return JsonValue.of(count);
        }

        @Override
        public Integer readState(JsonValue json) throws ProtocolException {
            return JsonCasts.integer(json, "count", 0, Integer.MAX_VALUE);
        }
    }

    /* Reads the events of a kind as a projection does, until it has some number of them. */
    private static void project(Shared<EntityKind<String, String, Integer>> kind, int count)
            throws InterruptedException {
        String next = EntityKind.START;
        for (int read = 0; read < count;) {
            String offset = next;
            EventPage<String> page = join(kind.ask((entities, answer) -> entities.events(offset, 1000, answer)));
            read += page.events().size();
            next = page.next();
            if (!page.more()) {
                Thread.sleep(10);
            }
        }
    }

    private static Feature<?> entities() {
        return new Feature<>("Java", "entities", 50,
                run -> onTwoNodes(run, node -> node.entities("room-", new Visits())))
                .timed("create n on two nodes", (kinds, n) -> {
                    request(n, i -> kinds.get(i % 2)
                            .<Integer>ask((kind, answer) -> kind.command("room-" + i, "ada", answer)));
                    project(kinds.getFirst(), n);
                })
                .timed("n concurrent commands for one", (kinds, n) -> {
                    request(n, i -> kinds.get(i % 2)
                            .<Integer>ask((kind, answer) -> kind.command("room-0", "bob", answer)));
                    project(kinds.getFirst(), 2 * n);
                })
                .timed("project their events", (kinds, n) -> project(kinds.getFirst(), 2 * n));
    }
}
