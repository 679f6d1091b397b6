package dev.thalweg.service.internal.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.internal.export.ExportReader;
import dev.thalweg.embedded.internal.export.ExportWriter;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.EditingPeriod;
import dev.thalweg.jvm.HistoryPage;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.copy.DocumentComparison;
import dev.thalweg.service.internal.copy.DocumentCopy;
import dev.thalweg.service.internal.copy.DocumentValues;
import dev.thalweg.service.internal.copy.Progress;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.internal.SummaryStore;
import java.io.BufferedReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes old data of documents that real clients have written, while one of them is connected. */
class RetentionTest {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));
    private static final DocumentKey POLL = new DocumentKey("tinylicious", "poll");
    private static final Duration MONTH = Duration.ofDays(30);

    @TempDir
    Path directory;

    private ThalwegServer service(ManagedStore store) throws Exception {
        return ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), store,
                outcomes -> new MemoryJournal());
    }

    private static ThalwegClient client(ThalwegServer service) {
        return ThalwegClient.at(service.address(), new InsecureTokenProvider("12345", "Ada"));
    }

    private static SharedDocument<SharedCounter> open(ThalwegClient client, String id) throws Exception {
        return client.open(id, TYPE).get(60, TimeUnit.SECONDS);
    }

    private static void increment(SharedDocument<SharedCounter> document, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            document.edit(counter -> counter.increment(1));
        }
        document.synced().get(60, TimeUnit.SECONDS);
    }

    /** Writes a summary and returns its sequence number. */
    private static int summarize(ThalwegServer service, String id) throws Exception {
        try (ThalwegClient client = ThalwegClient.at(
                ServiceEndpoint.at(service.address(), ServiceEndpoint.DEVELOPMENT_TENANT),
                new InsecureTokenProvider("12345", "Summarizer"),
                ChannelTypes.of(DataTypes.all().toArray(ChannelType<?>[]::new)), ContainerServices.SUMMARIZER)) {
            SharedDocument<Container> document = client
                    .openExisting(id, DocumentType.of(ContainerSchema.builder().build())).get(60, TimeUnit.SECONDS);
            await().until(() -> document.connectionState() == ConnectionState.CONNECTED);
            return document.<SummaryReport>ask((container, answer) -> container.summarize(answer))
                    .get(60, TimeUnit.SECONDS).sequenceNumber();
        }
    }

    private static Deleted clean(ManagedStore store, Duration later) throws Exception {
        return new DocumentCleaner(store, MONTH, new Pause()).clean(POLL,
                System.currentTimeMillis() + (double) later.toMillis());
    }

    private ManagedStore open(String kind) throws Exception {
        return switch (kind) {
            case "memory" -> new MemoryStore();
            case "sqlite" -> SqliteStore.open(directory.resolve("data"));
            default -> new PostgresStore(PostgresDatabase.open(TestDatabase.create()));
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "sqlite", "postgresql"})
    void documentsRemainUsable(String kind) throws Exception {
        ManagedStore store = open(kind);
        try (ThalwegServer service = service(store); ThalwegClient ada = client(service)) {
            SharedDocument<SharedCounter> poll = open(ada, "poll");
            increment(poll, 20);
            assertThat(clean(store, Duration.ofDays(60))).as("without a summary").isEqualTo(Deleted.NOTHING);
            int first = summarize(service, "poll");
            increment(poll, 20);
            int second = summarize(service, "poll");
            increment(poll, 5);
            String unused = GitBlob.of("never used").id();
            store.write(List.of(new StoreWrite.Put(POLL, List.of(GitBlob.of("never used")))));
            assertThat(ada.history("poll").get(60, TimeUnit.SECONDS).oldest()).isZero();
            assertThat(clean(store, Duration.ZERO)).as("before the retention time").isEqualTo(Deleted.NOTHING);
            assertThat(store.object(POLL, unused)).isNotNull();

            // The service reads the log from its checkpoint, so it is only deleted up to there.
            assertThat(clean(store, Duration.ofDays(60)).operations()).isZero();
            poll.close();
            await().until(() -> service.documents() == 0 || store.header(POLL).checkpoint() != null);
            await().until(() -> clean(store, Duration.ofDays(60)).operations() >= 0
                    && store.messages(POLL, -1, 999, 1).get(0).sequenceNumber() == second);
            assertThat(store.object(POLL, unused)).isNull();
            Version latest = Version.latest(store, POLL);
            assertThat(latest.sequenceNumber()).isEqualTo(second);
            assertThat(latest.previous(store, POLL)).isNull();
            assertThat(store.commits(POLL)).containsExactly(latest.id());
            assertThat(clean(store, Duration.ofDays(60))).isEqualTo(Deleted.NOTHING);

            assertHistoryBeginsAt(ada, second);
            SharedDocument<SharedCounter> again = open(ada, "poll");
            assertThat(again.<Long>read(SharedCounter::value)).isEqualTo(45);
            increment(again, 5);
            assertThat(ada.versions("poll").get(60, TimeUnit.SECONDS)).hasSize(1);
            int third = summarize(service, "poll");
            assertThat(third).isGreaterThan(second);
            assertThat(ada.versions("poll").get(60, TimeUnit.SECONDS)).hasSize(2);

            StringWriter file = new StringWriter();
            ExportWriter.write(store, POLL, second + 1, file);
            assertThatThrownBy(() -> ExportWriter.write(store, POLL, first, new StringWriter()))
                    .hasMessageStartingWith("The sequence number must be from " + second + " to ");
            ExportReader.read(store, new BufferedReader(new StringReader(file.toString())),
                    new DocumentKey("tinylicious", "earlier"));
            SharedDocument<SharedCounter> earlier = open(ada, "earlier");
            assertThat(earlier.<Long>read(SharedCounter::value)).isBetween(40L, 41L);
            increment(earlier, 1);
            assertThat(DocumentValues.read(store, POLL, -1)).isEqualTo(
                    JsonObject.of("count", JsonValue.of(50)));
        }
    }

    /* The author of the edits that are left has joined before that point. */
    private static void assertHistoryBeginsAt(ThalwegClient client, int oldest) throws Exception {
        HistoryPage page = client.history("poll").get(60, TimeUnit.SECONDS);
        assertThat(page.oldest()).isEqualTo(oldest);
        assertThat(page.periods()).flatExtracting(EditingPeriod::users).extracting(Author::name).containsOnly("Ada");
        assertThat(client.changes("poll", oldest, page.periods().getFirst().sequenceNumber()).get(60, TimeUnit.SECONDS))
                .extracting(edit -> edit.user().name()).containsOnly("Ada");
        try (SharedDocument<SharedCounter> first = client.openAt("poll", oldest, TYPE).get(60, TimeUnit.SECONDS)) {
            assertThat(first.<Long>read(SharedCounter::value)).isEqualTo(40);
        }
        for (Future<?> gone : List.of(client.openAt("poll", oldest - 1, TYPE), client.changes("poll", 0, oldest))) {
            assertThatThrownBy(() -> gone.get(60, TimeUnit.SECONDS)).hasMessageContaining("410")
                    .hasMessageEndingWith("The oldest available point is " + oldest);
        }
    }

    /** Throws an error before a certain deletion, as if the process had been killed there. */
    private static ManagedStore killedBefore(ManagedStore store, int deletion) {
        int[] count = new int[1];
        return (ManagedStore) Proxy.newProxyInstance(RetentionTest.class.getClassLoader(),
                new Class<?>[] {ManagedStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().startsWith("delete") && ++count[0] == deletion) {
                        throw new IllegalStateException("killed");
                    }
                    return method.invoke(store, arguments);
                });
    }

    /** Runs a step once, before a certain call of the store. */
    private static ManagedStore interrupted(ManagedStore store, int call, Callable<?> step) {
        int[] count = new int[1];
        return (ManagedStore) Proxy.newProxyInstance(RetentionTest.class.getClassLoader(),
                new Class<?>[] {ManagedStore.class}, (proxy, method, arguments) -> {
                    if (++count[0] == call) {
                        step.call();
                    }
                    return method.invoke(store, arguments);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "sqlite", "postgresql"})
    void keepsWhatIsUploadedAtAnyMomentOfARun(String kind) throws Exception {
        ManagedStore store = open(kind);
        try (ThalwegServer service = service(store); ThalwegClient ada = client(service)) {
            increment(open(ada, "poll"), 1);
            GitBlob again = GitBlob.of("uploaded long ago, and now again");
            boolean[] uploaded = {true};
            for (int call = 1; uploaded[0]; call++) {
                GitBlob old = GitBlob.of("old " + call);
                GitBlob recent = GitBlob.of("recent " + call);
                store.write(List.of(new StoreWrite.Put(POLL, List.of(old, again))));
                // All that was uploaded before this time is too old.
                double limit = System.currentTimeMillis() + 1;
                await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1))
                        .until(() -> System.currentTimeMillis() >= limit);
                uploaded[0] = false;
                ManagedStore used = interrupted(store, call, () -> {
                    store.write(List.of(new StoreWrite.Put(POLL, List.of(recent, again))));
                    return uploaded[0] = true;
                });
                new DocumentCleaner(used, MONTH, new Pause()).clean(POLL, limit + MONTH.toMillis());
                new DocumentCleaner(store, MONTH, new Pause()).clean(POLL, limit + MONTH.toMillis());

                assertThat(store.object(POLL, old.id())).as("call %d", call).isNull();
                assertThat(store.object(POLL, recent.id()) != null).as("call %d", call).isEqualTo(uploaded[0]);
                assertThat(store.object(POLL, again.id()) != null).as("call %d", call).isEqualTo(uploaded[0]);
            }
        }
    }

    @Test
    void keepsAnOldUploadThatAnEditNamesDuringARun() throws Exception {
        MemoryStore store = new MemoryStore();
        try (ThalwegServer service = service(store); ThalwegClient ada = client(service)) {
            SharedDocument<SharedMap> poll = ada.open("poll").get(60, TimeUnit.SECONDS);
            GitBlob image = GitBlob.of("an image");
            store.write(List.of(new StoreWrite.Put(POLL, List.of(image))));
            ManagedStore used = (ManagedStore) Proxy.newProxyInstance(RetentionTest.class.getClassLoader(),
                    new Class<?>[] {ManagedStore.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("objects")) {
                            poll.edit(map -> map.set("image", JsonValue.of(image.id())));
                            poll.synced().get(60, TimeUnit.SECONDS);
                        }
                        return method.invoke(store, arguments);
                    });
            clean(used, Duration.ofDays(60));
            assertThat(store.object(POLL, image.id())).isEqualTo(image);
        }
    }

    @Test
    void theIdOfADocumentMayLookLikeThatOfACommit() throws Exception {
        String id = GitBlob.of("/wiki/Lunch").id();
        try (ThalwegServer service = service(new MemoryStore());
                ThalwegClient ada = client(service);
                ThalwegClient bob = client(service)) {
            increment(open(ada, id), 2);
            summarize(service, id);
            assertThat(open(bob, id).<Long>read(SharedCounter::value)).isEqualTo(2);
            assertThat(bob.versions(id).get(60, TimeUnit.SECONDS)).hasSize(2);
        }
    }

    @Test
    void canBeKilledBetweenAnyTwoTransactions() throws Exception {
        MemoryStore store = new MemoryStore();
        try (ThalwegServer service = service(store); ThalwegClient ada = client(service)) {
            SharedDocument<SharedCounter> poll = open(ada, "poll");
            for (int i = 0; i < 3; i++) {
                increment(poll, 3);
                summarize(service, "poll");
            }
            poll.close();
        }
        int deletion = 1;
        while (true) {
            ManagedStore killed = killedBefore(store, deletion);
            try {
                clean(killed, Duration.ofDays(60));
                break;
            } catch (IllegalStateException e) {
                assertThat(e).hasMessage("killed");
                requireValid(store);
                // The next run gets one transaction further.
                deletion = 2;
            }
        }
        requireValid(store);
        assertThat(store.commits(POLL)).hasSize(1);
        assertThat(DocumentValues.read(store, POLL, -1).toJson()).isEqualTo("{\"count\":9}");
    }

    private static void requireValid(ManagedStore store) throws Exception {
        Version latest = Version.latest(store, POLL);
        new SummaryStore(new StagedObjects(store, POLL)).requireComplete(latest.commit().tree(), null);
        List<LoggedMessage> log = store.messages(POLL, latest.sequenceNumber() - 1, 9999, 9999);
        assertThat(log.get(0).sequenceNumber()).isEqualTo(latest.sequenceNumber());
        assertThat(log).hasSize(store.header(POLL).headSequenceNumber() - latest.sequenceNumber() + 1);
    }

    @Test
    void backupsContinueAfterADeletion() throws Exception {
        MemoryStore store = new MemoryStore();
        MemoryStore backup = new MemoryStore();
        Progress progress = new Progress() {
            @Override
            public void total(int documents) {}

            @Override
            public void copied(String name, int copied) {}

            @Override
            public void skipped(String name, String reason) {
                throw new AssertionError(name + ": " + reason);
            }
        };
        try (ThalwegServer service = service(store); ThalwegClient ada = client(service)) {
            SharedDocument<SharedCounter> poll = open(ada, "poll");
            increment(poll, 3);
            new DocumentCopy(store, backup, progress).run();
            increment(poll, 3);
            summarize(service, "poll");
            poll.close();
        }
        assertThat(clean(store, Duration.ofDays(60)).operations()).isPositive();
        new DocumentCopy(store, backup, progress).run();
        MemoryStore fresh = new MemoryStore();
        new DocumentCopy(store, fresh, progress).run();
        for (MemoryStore copy : List.of(backup, fresh)) {
            assertThat(new DocumentComparison(store, copy).differences()).isEmpty();
            assertThat(DocumentValues.read(copy, POLL, -1).toJson()).isEqualTo("{\"count\":6}");
        }
    }

    @Test
    void clientsThatWereOfflineForLongerKeepTheirEdits() throws Exception {
        MemoryStore store = new MemoryStore();
        try (ThalwegServer service = service(store);
                ThalwegClient ada = client(service);
                ThalwegClient bob = client(service)) {
            SharedDocument<SharedCounter> hers = open(ada, "poll");
            SharedDocument<SharedCounter> his = open(bob, "poll");
            PresenceValue<String> cursor = his.presence("cursor", Codecs.STRING);
            cursor.set("here");
            his.disconnect();
            his.edit(counter -> counter.increment(100));
            increment(hers, 3);
            hers.close();
            summarize(service, "poll");
            await().until(() -> clean(store, Duration.ofDays(60)).operations() > 0);

            his.connect();
            his.synced().get(60, TimeUnit.SECONDS);
            await().until(() -> his.<Long>read(SharedCounter::value) == 103);
            SharedDocument<SharedCounter> again = open(ada, "poll");
            assertThat(again.<Long>read(SharedCounter::value)).isEqualTo(103);
            PresenceValue<String> others = again.presence("cursor", Codecs.STRING);
            await().until(() -> others.others().stream().anyMatch(other -> other.value().equals("here")));
            increment(his, 1);
            await().until(() -> again.<Long>read(SharedCounter::value) == 104);
            assertThat(his.undo()).isTrue();
            await().until(() -> again.<Long>read(SharedCounter::value) == 103);
        }
    }
}
