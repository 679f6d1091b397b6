package dev.thalweg.server.client;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedMap;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Documents that are opened by name, at a real server. */
class SharedDocumentTest {
    private record Poll(TypedMap<String> names, SharedCounter votes) {
        static final DocumentType<Poll> TYPE = DocumentType.of(parts -> new Poll(
                parts.map("names", Codecs.STRING), parts.object("votes", SharedCounter.TYPE)));
    }

    private static final int EDITS = 200;

    @TempDir
    Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private ThalwegServer server;

    @BeforeEach
    void start() throws Exception {
        server = start(0);
    }

    private static ThalwegServer start(int port) throws Exception {
        return ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", port)),
                new MemoryStore(), outcomes -> new MemoryJournal());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
        server.close();
    }

    private ThalwegClient client(String user) {
        ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", user));
        opened.add(client);
        return client;
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(20));
    }

    @Test
    void clientsThatOpenOneNameEditOneDocument() throws Exception {
        CompletableFuture<SharedDocument<Poll>> opening = client("Ada").open("poll", Poll.TYPE,
                first -> first.votes().increment(10));
        SharedDocument<Poll> bobs = get(client("Bob").open("poll", Poll.TYPE, first -> first.votes().increment(10)));
        SharedDocument<Poll> adas = get(opening);
        List<Long> heard = new CopyOnWriteArrayList<>();
        bobs.subscribe(poll -> heard.add(poll.votes().value()));
        adas.edit(poll -> {
            poll.names().set("1", "Ada");
            poll.votes().increment(1);
        });
        get(adas.synced());
        soon().until(() -> bobs.read(poll -> poll.votes().value()) == 11);
        assertThat(bobs.<String>read(poll -> poll.names().get("1").orElse("nobody"))).isEqualTo("Ada");
        soon().until(() -> heard.equals(List.of(11L)));
        assertThat(adas.undo()).isTrue();
        assertThat(adas.<List<String>>read(poll -> poll.names().keys())).isEmpty();
        assertThat(adas.undo()).isFalse();
        assertThat(adas.redo()).isTrue();
        get(adas.synced());
        soon().until(() -> bobs.read(poll -> poll.names().keys().size()) == 1);
    }

    @Test
    void aDocumentCanBeOpenedByItsUrlAndWithoutAType() throws Exception {
        SharedDocument<SharedMap> gauges = get(client("Ada").open("river-gauges"));
        gauges.edit(map -> map.set("mill-race", JsonValue.of(24)));
        get(gauges.synced());
        String host = server.address().substring("http://".length());
        SharedDocument<SharedMap> same = get(client("Bob")
                .open("thalweg://" + host + "/" + ServiceEndpoint.DEVELOPMENT_TENANT + "/river-gauges"));
        assertThat(same.id()).isEqualTo("river-gauges");
        assertThat(same.<Object>read(map -> map.get("mill-race"))).isEqualTo(JsonValue.of(24));
        assertThatThrownBy(() -> get(client("Cy").open("river-gauges", Poll.TYPE))).cause()
                .isInstanceOf(ServiceException.class).hasMessageContaining("names").hasMessageContaining("root");
    }

    @Test
    void everyThreadCanEditButOnlyInsideEdit() throws Exception {
        SharedDocument<Poll> poll = get(client("Ada").open("poll", Poll.TYPE));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> edits = new ArrayList<>();
            for (int i = 0; i < EDITS; i++) {
                edits.add(threads.submit(() -> poll.edit(now -> now.votes().increment(1))));
            }
            for (Future<?> edit : edits) {
                edit.get();
            }
        }
        assertThat(poll.<Long>read(now -> now.votes().value())).isEqualTo((long) EDITS);
        SharedCounter escaped = poll.read(Poll::votes);
        assertThatThrownBy(() -> escaped.increment(1)).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Shared.edit");
        assertThatThrownBy(() -> poll.edit(now -> {
            now.votes().increment(5);
            poll.synced().join();
        })).isInstanceOf(IllegalStateException.class).hasMessageContaining("thenAccept");
        assertThatThrownBy(() -> poll.edit(now -> {
            throw new AssertionError("wrong");
        })).isInstanceOf(AssertionError.class).hasMessage("wrong");
        assertThatThrownBy(() -> poll.edit(now -> {
            now.votes().increment(5);
            throw new IllegalArgumentException("changed my mind");
        })).isInstanceOf(IllegalArgumentException.class).hasMessage("changed my mind");
        assertThat(poll.<Long>read(now -> now.votes().value())).isEqualTo((long) EDITS);
    }

    @Test
    void aDocumentThatClosesWhileItsStateIsRequestedReportsClosed() throws Exception {
        SharedDocument<Poll> poll = get(client("Ada").open("poll", Poll.TYPE));
        poll.disconnect();
        FutureTask<ConnectionState> state = new FutureTask<>(poll::connectionState);
        Thread asking = new Thread(state);
        poll.<Boolean>read(now -> {
            asking.start();
            // It waits for the client's thread, which is this one.
            soon().until(() -> asking.getState() == Thread.State.WAITING);
            poll.close();
            return true;
        });
        assertThat(state.get(20, TimeUnit.SECONDS)).isEqualTo(ConnectionState.CLOSED);
    }

    @Test
    void closingSendsEditsAndFailsWhatIsPending() throws Exception {
        ThalwegClient ada = client("Ada");
        SharedDocument<Poll> poll = get(ada.open("poll", Poll.TYPE));
        poll.edit(now -> now.votes().increment(3));
        poll.close();
        assertThat(get(poll.closed())).isNull();
        assertThatThrownBy(() -> poll.edit(now -> now.votes().increment(1))).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("document poll is closed");
        assertThat(poll.connectionState()).isEqualTo(ConnectionState.CLOSED);

        SharedDocument<Poll> again = get(ada.open("poll", Poll.TYPE));
        assertThat(again.<Long>read(now -> now.votes().value())).isEqualTo(3L);
        again.disconnect();
        again.edit(now -> now.votes().increment(1));
        CompletableFuture<?> never = again.synced();
        ada.close();
        assertThatThrownBy(never::join).isInstanceOf(CompletionException.class).cause()
                .isInstanceOf(ServiceException.class).hasMessageContaining("document poll was closed");
        assertThatThrownBy(() -> ada.open("poll", Poll.TYPE)).isInstanceOf(IllegalStateException.class)
                .hasMessage("the client is closed");
        assertThatThrownBy(() -> ada.openText("minutes")).isInstanceOf(IllegalStateException.class)
                .hasMessage("the client is closed");
    }

    @Test
    void closingAClientFailsWhatIsBeingOpened() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            ThalwegClient ada = ThalwegClient.at("http://127.0.0.1:" + silent.getLocalPort(),
                    new InsecureTokenProvider("12345", "Ada"));
            List<CompletableFuture<?>> pending = List.of(ada.open("poll", Poll.TYPE), ada.openText("minutes"),
                    ada.versions("poll"), ada.create(Poll.TYPE, first -> {
                    }));
            ada.close();
            for (CompletableFuture<?> each : pending) {
                assertThatThrownBy(() -> get(each)).cause().isInstanceOf(ServiceException.class)
                        .hasMessageContaining("closed");
            }
        }
    }

    @Test
    void aReadOnlyClientOpensButDoesNotCreateDocuments() throws Exception {
        ThalwegClient reader = ThalwegClient.at(
                ServiceEndpoint.at(server.address(), ServiceEndpoint.DEVELOPMENT_TENANT),
                new InsecureTokenProvider("12345", "Reader"),
                ChannelTypes.of(SharedMap.TYPE, SharedCounter.TYPE), ContainerServices.READER);
        opened.add(reader);
        for (CompletableFuture<?> missing : List.of(reader.open("poll", Poll.TYPE),
                client("Bob").openExisting("poll", Poll.TYPE))) {
            assertThatThrownBy(() -> get(missing)).cause().isInstanceOf(ServiceException.class)
                    .hasMessageContaining("poll");
        }
        SharedDocument<Poll> adas = get(client("Ada").open("poll", Poll.TYPE));
        SharedDocument<Poll> read = get(reader.open("poll", Poll.TYPE));
        adas.edit(now -> now.votes().increment(1));
        soon().until(() -> read.read(now -> now.votes().value()) == 1);
        assertThatThrownBy(() -> read.edit(now -> now.votes().increment(1))).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("read-only");
    }

    @Test
    void typedPartsNotifyTheirListeners() throws Exception {
        SharedDocument<Poll> poll = get(client("Ada").open("poll", Poll.TYPE));
        List<List<String>> seen = new CopyOnWriteArrayList<>();
        poll.edit(now -> now.names().subscribe(names -> seen.add(names.keys())));
        poll.edit(now -> now.names().set("1", "Ada"));
        assertThat(seen).containsExactly(List.of("1"));
    }

    @Test
    void presenceHasTheUserName() throws Exception {
        SharedDocument<Poll> adas = get(client("Ada").open("poll", Poll.TYPE));
        SharedDocument<Poll> bobs = get(client("Bob").open("poll", Poll.TYPE));
        PresenceValue<String> hers = adas.presence("looking at", Codecs.STRING);
        PresenceValue<String> his = bobs.presence("looking at", Codecs.STRING);
        List<String> seen = new CopyOnWriteArrayList<>();
        hers.subscribe(others -> others.forEach(who -> seen.add(who.name() + ": " + who.value())));
        his.set("names");
        soon().until(() -> seen.contains("Bob: names"));
        his.clear();
        soon().until(() -> hers.others().isEmpty());
    }

    @Test
    void aTextIsStoredInAFolderAndEditedOffline() throws Exception {
        ThalwegClient ada = client("Ada");
        SharedDocument<RichText> minutes = get(ada.openText("minutes", folder));
        minutes.edit(text -> text.insert(0, "Written online. "));
        get(minutes.synced());
        minutes.disconnect();
        minutes.edit(text -> text.insert(text.length(), "Written offline."));
        ada.close();

        SharedDocument<RichText> bobs = get(client("Bob").openText("minutes"));
        assertThat(bobs.<String>read(RichText::text)).isEqualTo("Written online. ");
        RichText escaped = bobs.read(text -> text);
        assertThatThrownBy(() -> escaped.insert(0, "Wrong thread")).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Shared.edit");
        assertThat(bobs.<String>read(RichText::text)).isEqualTo("Written online. ");
        PresenceValue<Double> carets = bobs.presence("caret", Codecs.NUMBER);

        SharedDocument<RichText> later = get(client("Ada").openText("minutes", folder));
        assertThat(later.<String>read(RichText::text)).isEqualTo("Written online. Written offline.");
        get(later.synced());
        soon().until(() -> bobs.read(RichText::text).equals("Written online. Written offline."));
        later.presence("caret", Codecs.NUMBER).set(7.0);
        soon().until(() -> carets.others().size() == 1);
        assertThat(carets.others().get(0).name()).isEqualTo("Ada");
        later.edit(text -> text.delete(0, text.length()));
        assertThat(later.undo()).isTrue();
        assertThat(later.<String>read(RichText::text)).isEqualTo("Written online. Written offline.");
        assertThatThrownBy(() -> get(client("Cy").openText("minutes", folder))).cause()
                .isInstanceOf(ServiceException.class).hasMessageContaining(folder.toString());
    }

    @Test
    void aTextIsStoredInAJournal() throws Exception {
        ThalwegClient ada = client("Ada");
        FileJournal journal = FileJournal.open(folder, (file, from, length, reason) -> {
        });
        SharedDocument<RichText> minutes = get(ada.openText("minutes", journal));
        minutes.disconnect();
        minutes.edit(text -> text.insert(0, "Written offline."));
        assertThat(get(ada.openText("agenda", journal)).<String>read(RichText::text)).isEmpty();
        ada.close();
        SharedDocument<RichText> later = get(client("Ada").openText("minutes", folder));
        assertThat(later.<String>read(RichText::text)).isEqualTo("Written offline.");
    }

    @Test
    void closingStoresAllEditsThatWereMadeOffline() throws Exception {
        ThalwegClient ada = client("Ada");
        SharedDocument<RichText> minutes = get(ada.openText("minutes", folder));
        minutes.disconnect();
        for (int i = 0; i < EDITS; i++) {
            minutes.edit(text -> text.insert(text.length(), "x"));
        }
        ada.close();
        SharedDocument<RichText> later = get(client("Ada").openText("minutes", folder));
        assertThat(later.<Integer>read(RichText::length)).isEqualTo(EDITS);
    }

    @Test
    void aListenerCanCloseTheClientWithoutLosingEdits() throws Exception {
        ThalwegClient ada = client("Ada");
        SharedDocument<RichText> minutes = get(ada.openText("minutes", folder));
        minutes.disconnect();
        minutes.edit(text -> {
            for (int i = 0; i < EDITS; i++) {
                text.insert(text.length(), "x");
            }
            ada.close();
        });
        get(minutes.closed());
        ada.close();
        SharedDocument<RichText> later = get(client("Ada").openText("minutes", folder));
        assertThat(later.<Integer>read(RichText::length)).isEqualTo(EDITS);
    }

    @Test
    void aTextThatIsStoredOpensWithoutTheService() throws Exception {
        // Other tests cannot take this port while the service is stopped.
        int port = ChildProcess.freePort();
        server.close();
        server = start(port);
        ThalwegClient ada = client("Ada");
        SharedDocument<RichText> minutes = get(ada.openText("minutes", folder));
        server.close();
        minutes.edit(text -> text.insert(0, "Nobody is there."));
        ada.close();
        ThalwegClient later = ThalwegClient.at("http://127.0.0.1:" + port, new InsecureTokenProvider("12345", "Ada"));
        opened.add(later);
        SharedDocument<RichText> stored = get(later.openText("minutes", folder));
        assertThat(stored.<String>read(RichText::text)).isEqualTo("Nobody is there.");
        server = start(port);
        get(stored.synced());
        assertThat(get(client("Bob").openText("minutes")).<String>read(RichText::text)).isEqualTo("Nobody is there.");
    }
}
