package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.crdt.ORSet;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.messenger.TcpMessenger;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.data.Consistency;
import dev.thalweg.replication.data.DataType;
import dev.thalweg.replication.data.DistributedData;
import dev.thalweg.replication.data.Key;
import dev.thalweg.replication.data.WriteReply;
import dev.thalweg.replication.eventsourcing.EventSourced;
import dev.thalweg.replication.eventsourcing.ReplicatedEntity;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with real sockets and files. */
class ReplicaNodeTest {
    private static final Key<ORSet> CART = DataType.of("cart", ORSet.EMPTY).key("ada");
    private static final TcpMessenger.Secret SECRET = secret("a secret for all nodes");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final Map<String, InetSocketAddress> nodes = new HashMap<>();

    /** A counter. Commands and events are amounts. */
    private static final class Count implements EventSourced<Integer, Integer, Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public List<Integer> handle(Integer total, Integer by) {
            return List.of(by);
        }

        @Override
        public Integer apply(Integer total, Integer by) {
            return total + by;
        }

        @Override
        public JsonValue writeEvent(Integer by) {
            return new JsonNumber(by);
        }

        @Override
        public Integer readEvent(JsonValue json) throws ProtocolException {
            return JsonCasts.integer(json, "event", 0, 1000);
        }

        @Override
        public JsonValue writeState(Integer total) {
            return new JsonNumber(total);
        }

        @Override
        public Integer readState(JsonValue json) throws ProtocolException {
            return JsonCasts.integer(json, "state", 0, Integer.MAX_VALUE);
        }
    }

    private static TcpMessenger.Secret secret(String text) {
        return new TcpMessenger.Secret(text.getBytes(StandardCharsets.UTF_8));
    }

    @BeforeEach
    void chooseAddresses() throws IOException {
        for (String name : List.of("river", "mill", "weir")) {
            nodes.put(name, new InetSocketAddress(InetAddress.getLoopbackAddress(), ChildProcess.freePort()));
        }
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    private ReplicaNode open(String name, TcpMessenger.Secret secret) {
        ReplicaNode node = ReplicaNode.open(name, nodes, secret, folder.resolve(name)).join();
        open.add(node);
        return node;
    }

    private ReplicaNode open(String name) {
        return open(name, SECRET);
    }

    private static Shared<DistributedData> store(ReplicaNode node) {
        return node.store(CART.type()).join();
    }

    private static void add(Shared<DistributedData> store, String item) {
        store.edit(data -> data.update(CART, (cart, replica) -> cart.add(replica, item)));
    }

    private static CompletableFuture<WriteReply> add(Shared<DistributedData> store, String item,
            Consistency consistency, int timeoutMillis) {
        return store.ask((data, answer) -> data.update(CART, (cart, replica) -> cart.add(replica, item), consistency,
                timeoutMillis, answer));
    }

    private static List<String> items(Shared<DistributedData> store) {
        return store.read(data -> {
            ORSet cart = data.get(CART);
            return cart == null ? List.of() : cart.elements();
        });
    }

    private static void assertFails(CompletableFuture<?> future, Class<? extends Exception> type, String message) {
        assertThatThrownBy(() -> future.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join())
                .isInstanceOf(CompletionException.class).cause().isInstanceOf(type).hasMessageContaining(message);
    }

    @Tag("slow")
    @Test
    void replicatesAndNamesNodesThatMissAWrite() {
        Shared<DistributedData> river = store(open("river"));
        Shared<DistributedData> mill = store(open("mill"));
        List<String> notified = new CopyOnWriteArrayList<>();
        mill.subscribe(data -> notified.add(String.join(" ", data.get(CART).elements())));

        assertThat(add(river, "tea", Consistency.majority(), 30_000).join())
                .isEqualTo(new WriteReply.Written(List.of("mill", "river")));
        assertThat(items(mill)).containsExactly("tea");
        assertThat(add(mill, "eggs", Consistency.all(), 4_000).join())
                .isEqualTo(new WriteReply.TimedOut(List.of("mill", "river"), List.of("weir")));
        assertThat(items(river)).containsExactly("eggs", "tea");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(notified).contains("tea", "eggs tea"));

        // A node that starts later gets everything.
        Shared<DistributedData> weir = store(open("weir"));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(items(weir)).containsExactly("eggs", "tea"));
    }

    @Test
    void continuesWithTheDataInItsFolder() {
        ReplicaNode first = open("river");
        add(store(first), "tea");
        first.close();
        assertThat(items(store(open("river")))).containsExactly("tea");
    }

    @Tag("slow")
    @Test
    void sendsAndStoresAllEditsBeforeItCloses() {
        ReplicaNode river = open("river");
        Shared<DistributedData> mill = store(open("mill"));
        Shared<DistributedData> closing = store(river);
        add(closing, "item 0", Consistency.majority(), 30_000).join();
        for (int i = 1; i < 100; i++) {
            add(closing, "item " + i);
        }
        river.close();
        // Only river had them, so they were sent before it closed.
        await().atMost(LIMIT).untilAsserted(() -> assertThat(items(mill)).hasSize(100));
        assertThat(closing.closed()).isCompleted();
        assertThatThrownBy(() -> items(closing)).isInstanceOf(IllegalStateException.class)
                .hasMessage("the store of node river is closed");
        assertThatThrownBy(() -> river.store(CART.type())).isInstanceOf(IllegalStateException.class)
                .hasMessage("node river is closed");
        assertThat(items(store(open("river")))).hasSize(100);
    }

    @Tag("slow")
    @Test
    void entitiesContinueWithTheirEvents() {
        nodes.remove("weir");
        ReplicaNode river = open("river");
        CompletableFuture<Shared<ReplicatedEntity<Integer, Integer, Integer>>> opening = river.entity("tally",
                new Count());
        Shared<ReplicatedEntity<Integer, Integer, Integer>> mill = open("mill").entity("tally", new Count()).join();
        Shared<ReplicatedEntity<Integer, Integer, Integer>> tally = opening.join();
        assertThat(tally.<Integer>ask((entity, answer) -> entity.command(5, answer)).join()).isEqualTo(5);
        tally.edit(entity -> entity.command(2, Outcome.ignored()));
        river.close();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(mill.<Integer>read(ReplicatedEntity::state)).isEqualTo(7));
        assertThat(mill.<Integer>ask((entity, answer) -> entity.command(10, answer)).join()).isEqualTo(17);

        Shared<ReplicatedEntity<Integer, Integer, Integer>> again = open("river").entity("tally", new Count()).join();
        await().atMost(LIMIT).untilAsserted(
                () -> assertThat(again.<Integer>read(ReplicatedEntity::state)).isEqualTo(17));
    }

    @Tag("slow")
    @Test
    void anEntityKeepsItsReplicaIdWhileItsNodeIsOpen() {
        nodes.remove("weir");
        ReplicaNode river = open("river");
        ReplicaNode mill = open("mill");
        var opening = mill.entity("tally", new Count());
        var tally = river.entity("tally", new Count()).join();
        opening.join();
        mill.close();
        for (int total = 1; total <= 2; total++) {
            assertThat(tally.<Integer>ask((entity, answer) -> entity.command(1, answer)).join()).isEqualTo(total);
            tally.close();
            tally = river.entity("tally", new Count()).join();
        }
        assertThat(tally.<Integer>read(entity -> entity.seen().toJson().size())).isOne();
    }

    @Tag("slow")
    @Test
    void entitiesOfAKindOpenWhileOtherNodesAreDown() {
        nodes.remove("weir");
        ReplicaNode river = open("river");
        var declaring = river.entities("tally-", new Count());
        var early = river.entity("tally-1", new Count());
        try (ReplicaNode mill = open("mill")) {
            mill.entities("tally-", new Count()).join();
            declaring.join();
        }
        assertThat(early.join().<Integer>ask((entity, answer) -> entity.command(5, answer)).join()).isEqualTo(5);
        early.join().close();
        assertThat(declaring.join().<Integer>ask((kind, answer) -> kind.command("tally-1", 2, answer)).join())
                .isEqualTo(7);
        assertFails(river.entities("tally", new Count()), IllegalStateException.class,
                "the kinds tally- and tally could have the same ids");
        // A folder with data needs no other node for a new kind.
        river.close();
        river = open("river");
        assertThat(river.entities("other-", new Count())).succeedsWithin(LIMIT);
        river.entities("tally-", new Count()).join();

        var there = open("mill").entities("tally-", new Count()).join();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(
                there.<Integer>ask((kind, answer) -> kind.state("tally-1", answer)).join()).isEqualTo(7));
    }

    @Tag("slow")
    @Test
    void closingCompletesEverythingPending() {
        ReplicaNode river = open("river");
        Shared<DistributedData> store = store(river);
        CompletableFuture<WriteReply> written = add(store, "tea", Consistency.all(), 60_000);
        // Waits for the other nodes.
        CompletableFuture<?> entity = river.entity("tally", new Count());
        river.close();
        assertFails(written, ServiceException.class, "the store of node river was closed");
        assertFails(entity, ServiceException.class, "node river was closed");
        river.close();
    }

    @Tag("slow")
    @Test
    void canBeClosedOnItsOwnThread() {
        ReplicaNode river = open("river");
        Shared<DistributedData> store = store(river);
        store.edit(data -> {
            data.update(CART, (cart, replica) -> cart.add(replica, "tea"));
            river.close();
            data.update(CART, (cart, replica) -> cart.add(replica, "eggs"));
        });
        river.close();
        assertThat(items(store(open("river")))).containsExactly("eggs", "tea");
    }

    @Tag("slow")
    @Test
    void reportsAnotherSecret() {
        List<String> logged = new CopyOnWriteArrayList<>();
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord record) {
                logged.add(new SimpleFormatter().formatMessage(record));
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger logger = Logger.getLogger(ReplicaNode.class.getName());
        logger.addHandler(handler);
        try {
            Shared<DistributedData> river = store(open("river"));
            store(open("mill", secret("another secret than river's")));
            // Whether river itself responds in time depends on its disk.
            assertThat(add(river, "tea", Consistency.majority(), 500).join()).isIn(
                    new WriteReply.TimedOut(List.of("river"), List.of("mill", "weir")),
                    new WriteReply.TimedOut(List.of(), List.of("mill", "river", "weir")));
            assumeThat(ServiceLoader.load(System.LoggerFinder.class)).as("another logging library").isEmpty();
            await().atMost(LIMIT).untilAsserted(() -> assertThat(logged).contains(
                    "Node river, mill: the node rejected the connection: the nodes have different secrets"));
        } finally {
            logger.removeHandler(handler);
        }
    }

    @Tag("slow")
    @Test
    void rejectsWhatCannotBeOpened() throws IOException {
        assertThatThrownBy(() -> ReplicaNode.open("pond", nodes, SECRET, folder))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("node pond is not among the nodes [mill, river, weir]");

        ReplicaNode river = open("river");
        assertFails(ReplicaNode.open("mill", nodes, SECRET, folder.resolve("river")), ServiceException.class,
                "the folder " + folder.resolve("river") + " cannot be opened: the journal in");
        int port = nodes.get("river").getPort();
        assertFails(ReplicaNode.open("river", nodes, SECRET, folder.resolve("other")), ServiceException.class,
                "node river cannot listen on " + nodes.get("river").getHostString() + ":" + port);
        // The folder was released.
        FileJournal.open(folder.resolve("other"), (file, from, length, reason) -> {
        }).close();
        Path file = Files.writeString(folder.resolve("file"), "text");
        assertFails(ReplicaNode.open("mill", nodes, SECRET, file), ServiceException.class,
                "the folder " + file + " cannot be opened: ");

        assertThatThrownBy(river::store).hasMessage("a store needs at least one type of values");
        Shared<DistributedData> store = store(river);
        assertFails(river.store(CART.type()), IllegalStateException.class, "the store of node river is open already");
        store.close();
        assertThat(items(store(river))).isEmpty();
        assertThatThrownBy(() -> river.entity("", new Count())).hasMessageContaining("1 to 248 bytes");
    }

    @Test
    void rejectsEditsOnOtherThreads() {
        Shared<DistributedData> store = store(open("river"));
        DistributedData data = store.read(inside -> inside);
        assertThatThrownBy(() -> data.update(CART, (cart, replica) -> cart.add(replica, "tea")))
                .isInstanceOf(IllegalStateException.class).hasMessageContaining("Shared.edit");
        assertThat(items(store)).isEmpty();
    }

    @Tag("slow")
    @Test
    void usesOtherMessengersAndJournals() throws IOException {
        List<Shared<DistributedData>> stores = new ArrayList<>();
        List<TcpMessenger> messengers = new ArrayList<>();
        for (String name : List.of("river", "mill")) {
            TcpMessenger messenger = TcpMessenger.open(new TcpMessenger.Parameters(name, nodes.get(name), nodes::get,
                    SECRET, Runnable::run, (node, what) -> {
                    }));
            messengers.add(messenger);
            ReplicaNode node = ReplicaNode.open(messenger, Membership.of(List.of("river", "mill")),
                    FileJournal.open(folder.resolve(name), (file, from, length, reason) -> {
                    })).join();
            open.add(node);
            stores.add(store(node));
        }
        open.addAll(messengers);
        assertThat(add(stores.get(0), "tea", Consistency.all(), 30_000).join())
                .isEqualTo(new WriteReply.Written(List.of("mill", "river")));
        assertThat(items(stores.get(1))).containsExactly("tea");
        try (FileJournal unused = FileJournal.open(folder.resolve("unused"), (file, from, length, reason) -> {
        })) {
            assertThatThrownBy(() -> ReplicaNode.open(messengers.get(0), Membership.of(List.of("mill")), unused))
                    .hasMessage("node river is not among the nodes [mill]");
        }
    }
}
