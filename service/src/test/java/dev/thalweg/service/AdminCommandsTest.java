package dev.thalweg.service;

import static dev.thalweg.service.CommandResult.ends;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.copy.JournalSnapshot;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryStore;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the commands for single documents on a folder. */
class AdminCommandsTest {
    private static final DocumentKey PLAN = new DocumentKey("acme", "plan");

    @TempDir
    Path folder;

    private static int run(Object... arguments) {
        String[] texts = new String[arguments.length];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = arguments[i].toString();
        }
        return new CommandLine(new Main()).execute(texts);
    }

    private static LoggedMessage noop(int number) {
        return noop(number, "Zoë \\\"😀");
    }

    static LoggedMessage noop(int number, String text) {
        return new LoggedMessage(number, false, "{\"clientId\":null,\"clientSequenceNumber\":-1,"
                + "\"contents\":{\"text\":\"" + text + "\",\"number\":1.50},"
                + "\"minimumSequenceNumber\":0,\"referenceSequenceNumber\":-1,\"sequenceNumber\":" + number
                + ",\"timestamp\":1,\"type\":\"noop\"}");
    }

    @BeforeEach
    void store() throws Exception {
        try (SqliteStore store = SqliteStore.open(folder.resolve("data"));
                FileJournal journal = FileJournal.open(folder.resolve("data/local-first"), (a, b, c, d) -> {
                })) {
            StagedObjects objects = new StagedObjects(store, PLAN);
            String summary = Scribe.create(new SummaryStore(objects), "plan", SummaryNode.Tree.EMPTY,
                    ProtocolState.initial(), 5).latest();
            store.write(List.of(new StoreWrite.Create(PLAN, objects.objects(), summary, 5),
                    new StoreWrite.Append(PLAN, List.of(noop(1), noop(2)), null, null)));
            journal.write(List.of(new JournalWrite.Append("acme/notes", 0, List.of(new byte[] {1}))));
        }
    }

    @Test
    void printsALinkForAnAdministratorWhileTheServiceRuns() throws Exception {
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try (SqliteStore running = SqliteStore.open(folder.resolve("data"))) {
            System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
            assertThat(run("console-link", folder.resolve("data"), "--public-url", "https://docs.example.org/x"))
                    .isZero();
        } finally {
            System.setOut(console);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .matches("https://docs.example.org/x/console/#code=[\\w-]{43}\\R");
    }

    private String export() throws Exception {
        ends(0, "export", folder.resolve("data"), PLAN, folder.resolve("plan.json"));
        return Files.readString(folder.resolve("plan.json"));
    }

    private String imported(int status, byte[] file, String id) throws Exception {
        return ends(status, "import", folder.resolve("data"), Files.write(folder.resolve("saved.json"), file), "--as",
                "acme/" + id);
    }

    @Test
    void importsTheSameJsonInAnyLayout() throws Exception {
        String file = export();
        String sorted = CanonicalJson.of(JsonValue.parse(file));
        List<byte[]> forms = new ArrayList<>();
        for (String text : List.of(file.replace("\n", ""), file.replace(",\"", " ,\r\n\t\""), sorted,
                file.replace("ë", "\\u00EB"), "\uFEFF" + file)) {
            forms.add(text.getBytes(StandardCharsets.UTF_8));
        }
        for (Charset wide : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            forms.add(file.getBytes(wide));
            forms.add(("\uFEFF" + file).getBytes(wide));
        }
        for (int i = 0; i < forms.size(); i++) {
            assertThat(imported(0, forms.get(i), "form" + i)).contains("Created");
        }
        assertThat(imported(0, forms.get(0), "form0")).contains("already, with the contents of the file");
        try (SqliteStore store = SqliteStore.open(folder.resolve("data"))) {
            for (int i = 0; i < forms.size(); i++) {
                List<LoggedMessage> messages = store.messages(new DocumentKey("acme", "form" + i), 0, 9, 9);
                assertThat(messages).hasSize(2);
                assertThat(CanonicalJson.of(JsonValue.parse(messages.get(1).json())))
                        .isEqualTo(CanonicalJson.of(JsonValue.parse(noop(2).json())));
            }
        }
    }

    @Test
    void rejectsDamagedFiles() throws Exception {
        String file = export();
        String earlier = file.replaceFirst(",\"sha256\":\"\\w+\"", "");
        Map<String, String> reasons = Map.of(file.replace("Zoë", "Zoe"), "do not match the checksum",
                earlier.replaceFirst("(\"blob\",\"base64\":\").", "$1A"), "is missing or was changed",
                earlier.replace("\"objects\":[", "\"objects\":[{\"kind\":\"blob\",\"base64\":\"AA==\"},"),
                "nothing refers to", file.substring(0, file.length() - 2), "is incomplete", file + file,
                "continues after", file.replace("\"objects\":", "objects:"), "not valid JSON in line 4",
                "{\"count\":5}", "only has the values");
        for (Map.Entry<String, String> damaged : reasons.entrySet()) {
            assertThat(imported(1, damaged.getKey().getBytes(StandardCharsets.UTF_8), "new")).contains("saved.json",
                    damaged.getValue());
        }
        assertThat(imported(1, file.getBytes(StandardCharsets.ISO_8859_1), "new")).contains("UTF-8 or UTF-16");
        assertThat(imported(0, earlier.getBytes(StandardCharsets.UTF_8), "new")).contains("Created");
    }

    @Test
    void createsNothingForMistypedNames() throws Exception {
        Path missing = folder.resolve("dta");
        assertThat(ends(1, "delete", missing, PLAN)).contains(missing + " is not the folder of a service");
        assertThat(ends(1, "import", missing, folder.resolve("none.json"))).contains("none.json does not exist");
        assertThat(missing).doesNotExist();
        for (String url : List.of("mysql://ada:hunter2@127.0.0.1/db", "postgres:/ada:hunter2@127.0.0.1/db",
                "\"postgres://ada:hunter2@127.0.0.1/db\"", "host=127.0.0.1 password = hunter2",
                "ada:hunter2@127.0.0.1/db", "ada@127.0.0.1:/backup", "127.0.0.1:5432/thalweg")) {
            assertThat(ends(2, "copy", folder.resolve("data"), url)).doesNotContain("hunter2");
            assertThat(ends(2, "backup", folder.resolve("data"), url)).doesNotContain("hunter2");
            assertThat(ends(2, "--data", url)).doesNotContain("hunter2");
        }
        assertThat(ends(2, "backup", folder.resolve("data"), "")).contains("must not be empty");
    }

    @Test
    void exportsThroughALinkAndOnlyToFiles() throws Exception {
        Path data = folder.resolve("data");
        Path file = Files.writeString(folder.resolve("plan.json"), "earlier");
        Path link = Files.createSymbolicLink(folder.resolve("latest.json"), file);
        ends(0, "export", data, PLAN, link);
        assertThat(link).isSymbolicLink();
        assertThat(file).content().contains("thalweg-document");
        assertThat(ends(2, "export", data, PLAN, data)).contains(data + " is not a regular file");
    }

    @Test
    void changesNoBackupThroughALink() throws Exception {
        Path backup = folder.resolve("backup");
        ends(0, "backup", folder.resolve("data"), backup);
        Path link = Files.createSymbolicLink(folder.resolve("link"), backup.resolve("thalweg-generation-1"));
        assertThat(ends(1, "delete", link, PLAN)).contains("is a backup");
        ends(0, "verify", backup);
    }

    /* Checks the permissions of the copy, because root can open every file. */
    @Test
    void readsAWriteProtectedJournal() throws Exception {
        Path journal = folder.resolve("data/local-first");
        Path temporary = Files.createDirectory(folder.resolve("temporary"));
        assertThat(journal.resolve("journal.1").toFile().setReadOnly()).isTrue();
        try (JournalSnapshot snapshot = JournalSnapshot.open(journal, temporary, (description, incomplete) -> {
        }); Stream<Path> copies = Files.walk(temporary)) {
            assertThat(snapshot.streams("")).containsExactly("acme/notes");
            assertThat(copies.filter(file -> file.endsWith("journal.1"))).singleElement().satisfies(
                    file -> assertThat(Files.getPosixFilePermissions(file)).contains(PosixFilePermission.OWNER_WRITE));
        }
    }

    @Test
    void exportsImportsAndDeletes() throws Exception {
        Path data = folder.resolve("data");
        Path file = folder.resolve("plan.json");
        assertThat(run("export", data, "acme/plan", file, "--at", 1)).isZero();
        assertThat(run("import", data, file)).isEqualTo(2);
        assertThat(run("import", data, file, "--as", "acme/copy")).isZero();
        assertThat(run("delete", data, "acme/plan", "acme/notes")).isZero();
        assertThat(run("delete", data, "acme/plan")).isEqualTo(1);
        assertThat(run("export", data, "acme/plan", folder.resolve("none"))).isEqualTo(2);
        assertThat(Files.exists(folder.resolve("none"))).isFalse();
        try (SqliteStore store = SqliteStore.open(data);
                FileJournal journal = FileJournal.open(data.resolve("local-first"), (a, b, c, d) -> {
                })) {
            assertThat(store.documents(null, 9)).containsExactly(new DocumentKey("acme", "copy"));
            assertThat(store.messages(new DocumentKey("acme", "copy"), 0, 9, 9)).containsExactly(noop(1));
            assertThat(journal.streams("")).isEmpty();
        }
    }
}
