package dev.thalweg.service;

import static dev.thalweg.service.CommandResult.ends;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.RawJson;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.FencedStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.backup.Repair;
import dev.thalweg.service.internal.backup.Report;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes into the store what earlier releases have accepted from faulty clients, and runs verify and repair. */
class RepairTest {
    private static final String NAME = "tinylicious/lunch";
    private static final DocumentKey LUNCH = new DocumentKey("tinylicious", "lunch");
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("menu", SharedMap.TYPE));

    @TempDir
    Path folder;

    /* Starts a service, sets a key, and returns all keys. */
    private static List<String> add(Place place, String key) throws Exception {
        try (Storage storage = Storage.open(place);
                ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                        storage.documents(),
                        outcomes -> new MemoryJournal());
                ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"))) {
            SharedDocument<SharedMap> lunch = client.open("lunch", TYPE).get(60, TimeUnit.SECONDS);
            lunch.edit(menu -> menu.set(key, JsonValue.of(true)));
            lunch.synced().get(60, TimeUnit.SECONDS);
            return lunch.read(menu -> List.copyOf(menu.keys()));
        }
    }

    /* Adds a summary in which the blob of the map is cut off. */
    private static void damageSummary(Place place, boolean withParent) throws Exception {
        try (Storage storage = Storage.open(place)) {
            ManagedStore store = storage.documents();
            Version latest = Objects.requireNonNull(Version.latest(store, LUNCH));
            StagedObjects objects = new StagedObjects(store, LUNCH);
            SummaryStore summaries = new SummaryStore(objects);
            SummaryNode.Tree tree = cut(summaries.read(latest.commit().tree()), ".channels", "A", ".channels", "_C",
                    "header");
            GitCommit commit = new GitCommit(summaries.write(tree, null), withParent ? List.of(latest.id()) : List.of(),
                    "Bob", "bob@example.org", latest.commit().seconds(), "Summary\n");
            objects.put(commit);
            store.write(List.of(new StoreWrite.Put(LUNCH, objects.objects()),
                    new StoreWrite.Append(LUNCH, List.of(), null, commit.id())));
        }
    }

    private static SummaryNode.Tree cut(SummaryNode.Tree tree, String... path) {
        Map<String, SummaryNode> entries = new LinkedHashMap<>(tree.entries());
        entries.put(path[0], path.length == 1 ? SummaryNode.Blob.of("{\"blobs\":[],\"content\":{\"sou")
                : cut(Objects.requireNonNull(tree.tree(path[0])),
                        List.of(path).subList(1, path.length).toArray(String[]::new)));
        return new SummaryNode.Tree(entries);
    }

    /* Appends a message with a batch id for each list of operations of the map. */
    @SafeVarargs
    private static void append(Place place, String batchId, List<String>... batches) throws Exception {
        try (Storage storage = Storage.open(place)) {
            int head = Objects.requireNonNull(storage.documents().header(LUNCH)).headSequenceNumber();
            List<LoggedMessage> messages = new ArrayList<>();
            for (List<String> batch : batches) {
                List<String> members = batch.stream().map(edit -> "{\"contents\":{\"type\":\"component\",\"contents\":"
                        + "{\"address\":\"A\",\"contents\":{\"type\":\"op\",\"content\":{\"address\":\"_C\","
                        + "\"contents\":" + edit + "}}}}}").toList();
                SequencedMessage message = new SequencedMessage("bob", head + messages.size() + 1, head,
                        messages.size() + 1, head, MessageType.OP,
                        RawJson.of(JsonValue.of("{\"type\":\"groupedBatch\",\"contents\":" + members + "}")),
                        new RawJson("{\"batchId\":\"" + batchId + "\"}"), null, null, 0);
                JsonWriter json = new JsonWriter();
                message.write(json);
                messages.add(LoggedMessage.of(message, json.toString()));
            }
            storage.documents().write(List.of(new StoreWrite.Append(LUNCH, messages, null, null)));
        }
    }

    private static String set(String key) {
        return "{\"type\":\"set\",\"key\":\"" + key + "\",\"value\":{\"type\":\"Plain\",\"value\":1}}";
    }

    @ParameterizedTest
    @ValueSource(strings = {"folder", "database"})
    void rebuildsADocumentFromItsLastGoodSummary(String kind) throws Exception {
        Place place = StoredService.place(kind, folder);
        add(place, "soup");
        assertThat(ends(0, "repair", place, NAME)).contains("needs no repair");
        damageSummary(place, true);
        damageSummary(place, true);
        append(place, "one", List.of(set("tea")));

        assertThat(ends(1, "verify", place)).contains("Damaged: " + NAME + ": its latest summary cannot be loaded",
                "Use the command repair");
        assertThat(ends(0, "repair", place, NAME)).contains("Repaired " + NAME).doesNotContain("Left out");

        assertThat(ends(0, "verify", place)).contains("is intact");
        assertThat(add(place, "cake")).containsExactlyInAnyOrder("soup", "tea", "cake");
    }

    @Test
    void leavesOutOnlyTheInvalidOperations() throws Exception {
        Place place = new Place.Folder(folder);
        add(place, "soup");
        append(place, "one", List.of(set("bread"), "{\"type\":\"set\"}", set("tea")));
        append(place, "two", List.of(set("fruit")), List.of(set("duplicate")));

        assertThat(ends(1, "verify", place)).containsPattern("the operation \\d+ is invalid");
        assertThat(ends(0, "repair", place, NAME).lines().filter(line -> line.startsWith("Left out"))).hasSize(2);

        assertThat(ends(0, "verify", place)).contains("is intact");
        assertThat(add(place, "cake")).containsExactlyInAnyOrder("soup", "bread", "tea", "fruit", "cake");
    }

    /* Repairs a damaged summary, so that there are two good ones, and returns the map's blob in the latest one. */
    private static String summarized(Place place) throws Exception {
        add(place, "soup");
        damageSummary(place, true);
        ends(0, "repair", place, NAME);
        try (Storage storage = Storage.open(place)) {
            return new SummaryStore(new StagedObjects(storage.documents(), LUNCH))
                    .list(Version.latest(storage.documents(), LUNCH).commit().tree(), true).stream()
                    .filter(part -> part.path().equals(".channels/A/.channels/_C/header")).findAny().orElseThrow().id();
        }
    }

    private static void truncate(Place place, String id) throws Exception {
        BackupTest.execute(place, "UPDATE " + (place instanceof Place.Database ? "thalweg." : "")
                + "object SET bytes = substr(bytes, 1, 20) WHERE id = '" + id + "'");
    }

    /* Without a later edit, the new summary has a blob with the id of the damaged one. */
    @ParameterizedTest
    @CsvSource({"folder, false", "folder, true", "database, false"})
    void replacesABlobThatWasTruncatedInTheStore(String kind, boolean edited) throws Exception {
        Place place = StoredService.place(kind, folder);
        truncate(place, summarized(place));
        if (edited) {
            append(place, "one", List.of(set("tea")));
        }

        assertThat(ends(1, "verify", place)).contains("does not match its checksum");
        assertThat(ends(0, "repair", place, NAME)).contains("Repaired " + NAME);

        assertThat(ends(0, "verify", place)).contains("is intact");
        assertThat(add(place, "cake")).contains("soup", "cake").hasSize(edited ? 3 : 2);
    }

    @Test
    void doesNotReportSuccessWhileAnEarlierVersionStaysDamaged() throws Exception {
        Place place = new Place.Folder(folder);
        String earlier = summarized(place);
        append(place, "one", List.of(set("tea")));
        damageSummary(place, true);
        ends(0, "repair", place, NAME);
        truncate(place, earlier);

        assertThat(ends(1, "repair", place, NAME)).contains("have damaged objects: " + earlier)
                .doesNotContain("Repaired", "needs no repair");
    }

    @Test
    void repairsWhileAUserTypes() throws Exception {
        Place place = StoredService.place("database", folder);
        add(place, "soup");
        append(place, "one", List.of("{\"type\":\"set\"}"));
        try (Storage service = Storage.open(place); Storage command = Storage.existing(place)) {
            // The service takes the document back for each key, here directly after the first three claims.
            AtomicInteger keys = new AtomicInteger(3);
            ManagedStore contested = (ManagedStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {ManagedStore.class, FencedStore.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("write") && keys.getAndDecrement() > 0) {
                            ((FencedStore) service.documents()).claim(LUNCH);
                        }
                        try {
                            return method.invoke(command.documents(), arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
            List<String> lines = new ArrayList<>();
            assertThat(new Repair(contested, LUNCH).run(new Report(lines::add))).isTrue();
            assertThat(lines.getLast()).startsWith("Repaired");

            append(place, "two", List.of("{\"type\":\"set\"}"));
            keys.set(Integer.MAX_VALUE);
            assertThat(new Repair(contested, LUNCH).run(new Report(lines::add))).isFalse();
            assertThat(lines.getLast()).startsWith(NAME + " was not repaired");
        }
    }

    @Test
    void saysWhatItCannotRepair() throws Exception {
        Place place = new Place.Folder(folder);
        add(place, "soup");
        damageSummary(place, false);

        assertThat(ends(1, "repair", place, NAME, "tinylicious/dinner")).contains("none of its summaries can be loaded",
                "There is no service document tinylicious/dinner");
        assertThat(ends(1, "verify", place)).contains("is damaged");
    }
}
