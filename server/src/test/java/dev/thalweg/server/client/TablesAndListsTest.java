package dev.thalweg.server.client;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.eventgraph.ListChange;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.Tables;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypedList;
import dev.thalweg.jvm.TypedTable;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.Field;
import dev.thalweg.schema.Reading;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Local-first tables and lists of the Java client, at a real server. */
class TablesAndListsTest {
    private static final Codec<Tool> TOOL = Codecs.object(Field.of("place", Codecs.STRING, Tool::place),
            Field.optional("note", Codecs.STRING, Tool::note), Tool::new);

    @TempDir
    Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private ThalwegServer server;

    private record Tool(String place, @Nullable String note) {}

    /** Both kinds as a set of words, for the rules that they share. */
    enum Kind {
        TABLES, LIST;

        CompletableFuture<? extends SharedDocument<?>> open(ThalwegClient client) {
            return this == TABLES ? client.openTables("shed") : client.openList("shed", Codecs.STRING);
        }

        CompletableFuture<? extends SharedDocument<?>> open(ThalwegClient client, Path store) {
            return this == TABLES ? client.openTables("shed", store) : client.openList("shed", Codecs.STRING, store);
        }

        String json(String word) {
            return this == TABLES ? "{\"tools\":{\"" + word + "\":{\"place\":\"\"}}}" : "[\"" + word + "\"]";
        }
    }

    @SuppressWarnings("unchecked") // All lists here have strings.
    private static void add(SharedDocument<?> document, String word) {
        document.edit(value -> {
            if (value instanceof Tables tables) {
                tools(tables).upsert(word, new Tool("", null));
            } else {
                ((TypedList<String>) value).insert(0, word);
            }
        });
    }

    @SuppressWarnings("unchecked")
    private static List<String> words(SharedDocument<?> document) {
        return document.read(value -> value instanceof Tables tables ? tools(tables).ids()
                : ((TypedList<String>) value).toList().stream().map(word -> word.orElse("?")).toList());
    }

    private static TypedTable<Tool> tools(Tables tables) {
        return tables.table("tools", TOOL);
    }

    @BeforeEach
    void start() throws Exception {
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)),
                new MemoryStore(), outcomes -> new MemoryJournal());
        opened.add(server);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    private ThalwegClient client() {
        ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"));
        opened.add(client);
        return client;
    }

    private static void assertFails(CompletableFuture<?> future, int code) {
        assertThatThrownBy(() -> get(future)).cause().isInstanceOfSatisfying(ServiceException.class,
                e -> assertThat(e.failure().code()).isEqualTo(code));
    }

    private static void exchange(SharedDocument<?> one, SharedDocument<?> other) throws Exception {
        one.connect();
        other.connect();
        get(one.synced());
        get(other.synced());
        get(one.synced());
    }

    private void write(Kind kind, Path store, String word, boolean online) throws Exception {
        try (ThalwegClient client = client()) {
            SharedDocument<?> document = get(kind.open(client, store));
            if (!online) {
                document.disconnect();
            }
            add(document, word);
            get(online ? document.synced() : document.stored());
            assertThat(document.isDirty()).isEqualTo(!online);
        }
    }

    private List<String> atService(Kind kind) throws Exception {
        return words(get(kind.open(client())));
    }

    @Test
    void changesOfDifferentColumnsAreKeptAndUndoRevertsOnlyOwnEdits() throws Exception {
        SharedDocument<Tables> ada = get(client().openTables("shed"));
        SharedDocument<Tables> bob = get(client().openTables("shed"));
        ada.edit(tables -> tools(tables).upsert("saw", new Tool("wall", null)));
        exchange(ada, bob);
        List<Object> heard = new CopyOnWriteArrayList<>();
        ada.read(tables -> tables.subscribe((changes, local) -> heard.addAll(List.of(changes, local))));
        ada.disconnect();
        ada.edit(tables -> tools(tables).update("saw", saw -> new Tool("bench", saw.note())));
        bob.edit(tables -> tools(tables).upsert("saw", new Tool("wall", "blunt")));
        exchange(ada, bob);
        assertThat(bob.<Reading<Tool>>read(tables -> tools(tables).get("saw")))
                .isEqualTo(new Reading.Decoded<>(new Tool("bench", "blunt")));

        assertThat(ada.undo()).isTrue();
        assertThat(heard).containsExactly(cell("place", "bench"), true, cell("note", "blunt"), false,
                cell("place", "wall"), true);
        ada.edit(tables -> tools(tables).upsert("saw", new Tool("wall", null)));
        exchange(ada, bob);
        assertThat(bob.<Reading<Tool>>read(tables -> tools(tables).get("saw")))
                .isEqualTo(new Reading.Decoded<>(new Tool("wall", null)));
    }

    private static List<RowChange> cell(String column, String value) {
        return List.of(new RowChange.SetCell("tools", "saw", column, JsonValue.of(value)));
    }

    @Test
    void theChangesOfAListKeepACopyUpToDateWhileListenersEdit() throws Exception {
        SharedDocument<TypedList<String>> ada = get(client().openList("shed", Codecs.STRING));
        SharedDocument<TypedList<String>> bob = get(client().openList("shed", Codecs.STRING));
        List<JsonValue> copy = new CopyOnWriteArrayList<>();
        ada.read(list -> list.subscribe((changes, local) -> {
            if (!local && list.size() == 2) {
                list.insert(0, "answer");
            }
        }));
        ada.read(list -> list.subscribe((changes, local) -> changes.forEach(change -> {
            switch (change) {
                case ListChange.Insert insert -> copy.add(insert.index(), insert.value());
                case ListChange.Delete delete -> copy.remove(delete.index());
                case ListChange.Move move -> copy.add(move.to(), copy.remove(move.from()));
                case ListChange.Set set -> copy.set(set.index(), set.value());
            }
        })));
        bob.edit(list -> {
            list.insert(0, "saw");
            list.insert(1, "axe");
        });
        exchange(bob, ada);
        ada.edit(list -> list.move(2, 0));
        ada.edit(list -> {
            list.set(1, "reply");
            list.delete(1, 2);
        });
        assertThat(ada.undo()).isTrue();
        exchange(ada, bob);
        assertThat(words(bob)).containsExactly("axe", "answer", "saw");
        assertThat(copy).isEqualTo(words(bob).stream().map(JsonValue::of).toList());
        assertThat(ada.redo()).isTrue();
        assertThat(words(ada)).containsExactly("axe");
    }

    @Test
    void invalidEditsChangeNothing() throws Exception {
        SharedDocument<Tables> shed = get(client().openTables("shed"));
        shed.edit(tables -> tables.table("tools", Codecs.JSON).upsert("odd", JsonObject.of("place", JsonValue.of(1))));
        get(shed.synced());
        assertThat(shed.<Reading<Tool>>read(tables -> tools(tables).get("odd"))).isInstanceOf(Reading.NotDecoded.class);
        assertThatThrownBy(() -> shed.edit(tables -> tools(tables).update("odd", tool -> tool)))
                .hasMessageContaining("another type");
        assertThatThrownBy(() -> shed.edit(tables -> tools(tables).update("saw", tool -> tool)))
                .hasMessage("table tools has no row saw");
        assertThatThrownBy(() -> shed.edit(tables -> tables.table("tools", Codecs.STRING).upsert("saw", "")))
                .hasMessageContaining("must be a JSON object");
        assertThatThrownBy(() -> shed.edit(tables -> tools(tables).upsert("odd", new Tool("", "x".repeat(1_000_000)))))
                .hasMessageContaining("the limit is 1000000");
        TypedTable<Tool> escaped = shed.read(TablesAndListsTest::tools);
        assertThatThrownBy(() -> escaped.delete("odd")).isInstanceOf(IllegalStateException.class);
        assertThat(shed.isDirty()).isFalse();

        try (ThalwegClient viewer = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345",
                JsonObject.of("id", JsonValue.of("eve")), List.of(Scopes.READ), InstantSource.system()))) {
            SharedDocument<Tables> view = get(viewer.openTables("shed"));
            assertThatThrownBy(() -> add(view, "axe")).hasMessageContaining("read-only");
            assertThat(words(view)).containsExactly("odd");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aStoreIsReopenedCopiedAndOpenedTwice(Kind kind) throws Exception {
        Path desktop = folder.resolve("desktop");
        Path laptop = Files.createDirectory(folder.resolve("laptop"));
        write(kind, desktop, "saw", false);
        Files.copy(desktop.resolve("journal.1"), laptop.resolve("journal.1"));
        write(kind, laptop, "axe", true);
        ThalwegClient client = client();
        assertFails(client.clearStore(desktop), 409);
        SharedDocument<?> left = get(kind.open(client, desktop));
        SharedDocument<?> right = get(kind.open(client, desktop));
        assertThat(left.undo()).isFalse();
        right.disconnect();
        add(right, "file");
        right.close();
        get(left.synced());
        assertThat(atService(kind)).containsExactlyInAnyOrder("saw", "axe", "file");
        get(client.clearStore(desktop));
        assertThat(desktop).isEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource
    void anotherServiceGetsADocumentOnlyIfItIsAdopted(Kind kind) throws Exception {
        write(kind, folder, "saw", true);
        start();
        ThalwegClient client = client();
        assertFails(kind.open(client, folder), 412);
        assertThat(atService(kind)).isEmpty();
        SharedDocument<?> adopted = kind == Kind.TABLES ? get(client.adoptTables("shed", folder))
                : get(client.adoptList("shed", Codecs.STRING, folder));
        get(adopted.synced());
        assertThat(atService(kind)).containsExactly("saw");
    }

    @ParameterizedTest
    @EnumSource
    void editsAfterALostRecordAreHandedToTheApplication(Kind kind) throws Exception {
        try (ThalwegClient client = client()) {
            SharedDocument<?> document = get(kind.open(client, folder));
            document.disconnect();
            for (String word : List.of("chisel", "mallet")) {
                add(document, word);
                get(document.stored());
            }
        }
        Path file = folder.resolve("journal.1");
        byte[] bytes = Files.readAllBytes(file);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("chisel")] ^= 1;
        Files.write(file, bytes);
        SharedDocument<?> damaged = get(kind.open(client(), folder));
        List<String> reports = new CopyOnWriteArrayList<>();
        damaged.onStoreFailure(failure -> reports.add(failure.failure().message()));
        get(damaged.synced());
        assertThat(reports).anyMatch(report -> report.contains(file.toString()));
        assertThat(damaged.unsentTexts()).containsExactly(kind.json("mallet"));
    }

    @ParameterizedTest
    @EnumSource
    void aNameOfAnotherKindIsRejectedAndStoredEditsAreKept(Kind kind) throws Exception {
        write(kind, folder, "saw", false);
        SharedDocument<RichText> text = get(client().openText("shed"));
        text.edit(now -> now.insert(0, "A text."));
        get(text.synced());
        ThalwegClient client = client();
        assertFails(kind.open(client), 409);
        SharedDocument<?> rejected = get(kind.open(client, folder));
        assertFails(rejected.closed(), 409);
        assertThat(words(rejected)).containsExactly("saw");
        assertFails(client.clearStore(folder), 409);

        SharedDocument<RichText> right = get(client.openText("shed", folder));
        assertThat(right.<String>read(RichText::text)).isEqualTo("A text.");
        assertThat(right.unsentTexts()).containsExactly(kind.json("saw"));
        get(right.discardUnsentTexts());
        get(client.clearStore(folder));
    }

    @ParameterizedTest
    @EnumSource
    void aFullStoreIsReportedAndEditsAreSent(Kind kind) throws Exception {
        Disk disk = new Disk(FileJournal.open(folder, (file, from, length, reason) -> {}));
        SharedDocument<?> document = kind == Kind.TABLES ? get(client().openTables("shed", disk))
                : get(client().openList("shed", Codecs.STRING, disk));
        disk.full = true;
        add(document, "saw");
        assertThatThrownBy(() -> get(document.stored())).hasMessageContaining("no space");
        get(document.synced());
        assertThat(atService(kind)).containsExactly("saw");
        disk.full = false;
        get(document.stored());
    }

    private static final class Disk implements BlockingJournal {
        private final BlockingJournal journal;
        volatile boolean full;

        Disk(BlockingJournal journal) {
            this.journal = journal;
        }

        @Override
        public List<Written> write(List<JournalWrite> group) throws IOException {
            if (full) {
                throw new IOException("no space");
            }
            return journal.write(group);
        }

        @Override
        public List<JournalEntry> read(String stream, int after, int limit) throws IOException {
            return journal.read(stream, after, limit);
        }

        @Override
        public StreamExtent extent(String stream) throws IOException {
            return journal.extent(stream);
        }

        @Override
        public @Nullable JournalEntry snapshot(String stream) throws IOException {
            return journal.snapshot(stream);
        }

        @Override
        public List<String> streams(String prefix) throws IOException {
            return journal.streams(prefix);
        }

        @Override
        public void close() throws IOException {
            journal.close();
        }
    }
}
