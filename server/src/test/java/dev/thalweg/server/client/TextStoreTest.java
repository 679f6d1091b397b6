package dev.thalweg.server.client;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Texts in folders, at real servers. */
class TextStoreTest {
    @TempDir
    Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private ThalwegServer server;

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

    private static void append(SharedDocument<RichText> document, String line) {
        document.edit(text -> text.insert(text.length(), line));
    }

    private String atService(String name) throws Exception {
        return get(client().openText(name)).read(RichText::text);
    }

    private void write(String line, boolean online) throws Exception {
        try (ThalwegClient client = client()) {
            SharedDocument<RichText> list = get(client.openText("list", folder));
            if (!online) {
                list.disconnect();
            }
            append(list, line);
            get(online ? list.synced() : list.stored());
        }
    }

    @Test
    void aTextCanBeOpenedTwice() throws Exception {
        ThalwegClient client = client();
        SharedDocument<RichText> left = get(client.openText("list", folder));
        SharedDocument<RichText> right = get(client.openText("list", folder));
        left.disconnect();
        right.disconnect();
        append(left, "tea\n");
        append(right, "marmalade\n");
        right.close();
        left.connect();
        get(left.synced());
        assertThat(atService("list")).contains("tea\n", "marmalade\n");
    }

    @Test
    void anotherServiceGetsATextOnlyIfItIsAdopted() throws Exception {
        write("ours", true);
        start();
        ThalwegClient client = client();
        assertFails(client.openText("list", folder), 412);
        assertThat(atService("list")).isEmpty();
        get(get(client.adoptText("list", folder)).synced());
        assertThat(atService("list")).isEqualTo("ours");
    }

    @Test
    void damageIsReportedWithTheFileAndCostsOneRecord() throws Exception {
        write("one ", true);
        write("two ", true);
        write("offline", false);
        Path file = folder.resolve("journal.1");
        byte[] bytes = Files.readAllBytes(file);
        bytes[0] ^= 1;
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("two ")] ^= 1;
        Files.write(file, bytes);
        SharedDocument<RichText> list = get(client().openText("list", folder));
        List<String> reports = new CopyOnWriteArrayList<>();
        list.onStoreFailure(failure -> reports.add(failure.failure().message()));
        assertThat(reports).anyMatch(report -> report.contains(file.toString()));
        get(list.synced());
        assertThat(atService("list")).isEqualTo("one two offline");
    }

    @Test
    void aStoreIsClearedOnlyWithoutUnsentEdits() throws Exception {
        write("unsent", false);
        ThalwegClient client = client();
        assertFails(client.clearStore(folder), 409);
        SharedDocument<RichText> list = get(client.openText("list", folder));
        get(list.synced());
        assertThat(list.isDirty()).isFalse();
        get(client.clearStore(folder));
        assertFails(list.closed(), 0);
        assertThat(folder).isEmptyDirectory();

        SharedDocument<RichText> again = get(client.openText("list", folder));
        again.disconnect();
        append(again, " again");
        assertThat(again.isDirty()).isTrue();
        assertFails(client.clearStore(folder), 409);
        get(client.clearStore(folder, true));
        assertThat(folder).isEmptyDirectory();
        assertThatThrownBy(() -> get(get(client.openText("list")).stored())).cause()
                .isInstanceOf(IllegalStateException.class).hasMessageContaining("without a store");
    }

    @Test
    void aDeletedTextCanBeReadAndItsSuccessorOpened() throws Exception {
        write("To be erased.", true);
        get(server.deleteLocalFirst(new DocumentKey("tinylicious", "list")));
        ThalwegClient client = client();
        SharedDocument<RichText> deleted = get(client.openText("list", folder));
        assertFails(deleted.closed(), 410);
        assertThat(deleted.<String>read(RichText::text)).isEqualTo("To be erased.");
        SharedDocument<RichText> successor = get(client.openText("list", folder));
        append(successor, "New.");
        get(successor.synced());
        assertThat(atService("list")).isEqualTo("New.");
    }

    /* Writes a text as release d129ae21 did. */
    private static void writeEarlier(Path store, String contents) throws Exception {
        TextDocument text = new TextDocument("0000-copied");
        text.insert(0, contents);
        try (FileJournal journal = FileJournal.open(store, (file, from, length, reason) -> {})) {
            journal.write(List.of(new JournalWrite.Append("text/list/0000-copied", Journal.ANY,
                    List.of(text.encode()))));
        }
    }

    @Test
    void aRejectedTextCanBeReadAndOpenedAgain() throws Exception {
        writeEarlier(folder.resolve("desktop"), "tea\n");
        writeEarlier(folder.resolve("laptop"), "jam\n");
        ThalwegClient client = client();
        get(get(client.openText("list", folder.resolve("desktop"))).synced());
        SharedDocument<RichText> stuck = get(client.openText("list", folder.resolve("laptop")));
        assertFails(stuck.closed(), 409);
        assertThat(stuck.<String>read(RichText::text)).isEqualTo("jam\n");
        SharedDocument<RichText> next = get(client.openText("list", folder.resolve("laptop")));
        assertThat(next.<String>read(RichText::text)).isEqualTo("tea\n");
        assertThat(next.unsentTexts()).containsExactly("jam\n");
        get(next.discardUnsentTexts());
        get(client.clearStore(folder.resolve("laptop")));
    }
}
