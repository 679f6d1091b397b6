package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where an embedded service keeps local-first documents and its id, and what remains after a deletion. */
class LocalFirstStorageTest {
    private static final ServerOptions OPTIONS = ServerOptions.DEFAULT.withAddress("127.0.0.1", 0);
    private static final InsecureTokenProvider TOKENS = new InsecureTokenProvider("12345", "Ada");

    @TempDir
    Path folder;

    private ThalwegServer start(String name) throws Exception {
        return ThalwegServer.start(OPTIONS, SqliteStore.open(folder.resolve(name)));
    }

    private static SharedDocument<RichText> write(ThalwegClient client, String name, String words) throws Exception {
        SharedDocument<RichText> text = client.openText(name).get(60, TimeUnit.SECONDS);
        text.edit(edited -> edited.insert(0, words));
        text.synced().get(60, TimeUnit.SECONDS);
        return text;
    }

    private static String read(ThalwegServer server, String name) throws Exception {
        try (ThalwegClient client = ThalwegClient.at(server.address(), TOKENS)) {
            return client.openText(name).get(60, TimeUnit.SECONDS).read(RichText::text);
        }
    }

    private static String id(ThalwegServer server) throws Exception {
        HttpRequest pull = HttpRequest.newBuilder(URI.create(server.address() + "api/pull"))
                .header("Authorization", "Bearer " + TOKENS.sign("tinylicious", "any"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"known_peers\":{}}")).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return ((JsonObject) JsonValue.parse(http.send(pull, HttpResponse.BodyHandlers.ofString()).body()))
                    .string("service");
        }
    }

    private List<Path> filesWith(String words) throws Exception {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder.resolve("data/local-first"))) {
            for (Path file : files.filter(each -> !each.endsWith("lock")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(words)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    @Test
    void textsAndTheIdAreKeptInTheFolderOfTheStore() throws Exception {
        String id;
        try (ThalwegServer server = start("data"); ThalwegClient client = ThalwegClient.at(server.address(), TOKENS)) {
            write(client, "recipe", "Two eggs");
            id = id(server);
        }
        Files.move(folder.resolve("data"), folder.resolve("moved"));
        try (ThalwegServer moved = start("moved"); ThalwegServer other = start("data")) {
            assertThat(read(moved, "recipe")).isEqualTo("Two eggs");
            assertThat(id(moved)).isNotEmpty().isEqualTo(id).isNotEqualTo(id(other));
        }
    }

    @Test
    void aDeletedTextIsGoneFromTheDiskAndItsClientsAreTold() throws Exception {
        try (ThalwegServer server = start("data"); ThalwegClient client = ThalwegClient.at(server.address(), TOKENS)) {
            write(client, "recipe", "Two eggs");
            SharedDocument<RichText> diary = write(client, "diary", "Dear diary");
            assertThat(filesWith("Dear diary")).hasSize(1);
            DocumentKey key = new DocumentKey("tinylicious", "diary");
            assertThat(server.deleteLocalFirst(key).get(60, TimeUnit.SECONDS)).isTrue();
            assertThat(filesWith("diary")).isEmpty();
            assertThatThrownBy(() -> diary.synced().get(60, TimeUnit.SECONDS)).hasMessageContaining("deleted");
            assertThat(server.deleteLocalFirst(key).get(60, TimeUnit.SECONDS)).isFalse();
        }
        try (ThalwegServer server = start("data"); ThalwegClient client = ThalwegClient.at(server.address(), TOKENS)) {
            write(client, "diary", "A new one");
            assertThat(read(server, "diary")).isEqualTo("A new one");
            assertThat(read(server, "recipe")).isEqualTo("Two eggs");
        }
    }

    @Test
    void refusesADurableStoreWithoutAFolder() {
        MemoryStore memory = new MemoryStore();
        DocumentStore durable = (DocumentStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {DocumentStore.class},
                (proxy, method, arguments) -> method.getName().equals("durable") ? true
                        : method.invoke(memory, arguments));
        assertThatIllegalArgumentException().isThrownBy(() -> ThalwegServer.start(OPTIONS, durable))
                .withMessageContaining("Pass a journal");
    }
}
