package dev.thalweg.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedMap;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a rule learns about the author of an edit, and the author about its decision, over sockets and with stores. */
class RuleContextTest {
    private static final String KEY = "r".repeat(40);
    private static final DocumentType<TypedMap<String>> FIRST = colours("red", "green");
    private static final DocumentType<TypedMap<String>> SECOND = colours("red", "green", "blue").release(1);

    @TempDir
    Path folder;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Map<String, Boolean> concurrent = new ConcurrentHashMap<>();
    private final List<RejectedEdit> rejections = new CopyOnWriteArrayList<>();
    private EmbeddedService service;

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void theFieldAndTheCodeReachTheAuthor() throws Exception {
        start(FIRST, 0);
        var ada = open("Ada", FIRST);

        ada.edit(map -> map.set("locked", "red"));
        await().until(() -> rejections.size() == 1);

        assertThat(rejections).extracting(RejectedEdit::field, RejectedEdit::code, RejectedEdit::reason)
                .containsExactly(tuple("locked", "no-entry", "Not this key"));
    }

    @Test
    void anOfflineEditIsConcurrentOnlyIfAnotherClientHasEdited() throws Exception {
        start(FIRST, 0);
        var ada = open("Ada", FIRST);
        var ben = open("Ben", FIRST);
        set(ada, "live");

        ada.disconnect();
        ada.edit(map -> map.set("alone", "red"));
        ada.edit(map -> map.set("still alone", "red"));
        ada.connect();
        get(ada.synced());

        ada.disconnect();
        await().until(() -> ben.read(map -> map.keys().contains("still alone")));
        ada.edit(map -> map.set("overtaken", "red"));
        set(ben, "first");
        ada.connect();
        get(ada.synced());
        set(ada, "later");

        assertThat(concurrent).isEqualTo(Map.of("live", false, "alone", false, "still alone", false, "first", false,
                "overtaken", true, "later", false));
    }

    @Test
    void aStoreKeepsWhatItsEditsHadSeen() throws Exception {
        start(FIRST, 0);
        var ben = open("Ben", FIRST);
        set(ben, "earlier");

        editOfflineAndClose("alone");
        try (var client = client("Ada"); var ada = get(client.open("d", FIRST, folder.resolve("device")))) {
            get(ada.synced());
        }
        editOfflineAndClose("overtaken");
        set(ben, "meanwhile");
        try (var client = client("Ada"); var ada = get(client.open("d", FIRST, folder.resolve("device")))) {
            get(ada.synced());
        }

        assertThat(concurrent).containsEntry("alone", false).containsEntry("overtaken", true);
    }

    @Test
    @Tag("slow")
    void anEarlierReleaseDefersWhatItWouldRejectUntilItIsReplaced() throws Exception {
        start(FIRST, 0);
        int port = URI.create(service.address()).getPort();
        var ada = open("Ada", SECOND);
        var ben = open("Ben", colours("red", "pink").release(1));
        set(ada, "known");

        ada.edit(map -> map.set("new", "blue"));
        ben.edit(map -> map.set("wrong", "pink"));
        await().until(() -> ada.connectionState() != ConnectionState.CONNECTED
                && ben.connectionState() != ConnectionState.CONNECTED);
        assertThat(rejections).isEmpty();
        service.close();
        start(SECOND, port);

        get(ada.synced());
        await().atMost(Duration.ofSeconds(60)).until(() -> rejections.size() == 1);
        assertThat(rejections.get(0).field()).isEqualTo("colours.wrong");
        List<String> keys = get(service.client("backend").read("d", SECOND, TypedMap::keys));
        assertThat(keys).containsOnly("known", "new");
    }

    private static DocumentType<TypedMap<String>> colours(String... names) {
        return DocumentType.of(parts -> parts.map("colours", Codecs.choice(List.of(names), name -> name)));
    }

    private void start(DocumentType<TypedMap<String>> type, int port) throws Exception {
        service = EmbeddedService.builder().folder(folder.resolve("service")).tenant("t", KEY).port(port)
                .rule(EditRule.of(type, id -> true, edit -> edit.changed("colours", String.class).forEach(entry -> {
                    concurrent.put(entry.id(), edit.concurrent());
                    if (entry.id().equals("locked")) {
                        edit.reject("locked", "no-entry", "Not this key");
                    }
                }))).start();
        opened.addLast(service);
    }

    private ThalwegClient client(String user) {
        TokenIssuer issuer = new TokenIssuer("t", KEY);
        ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(service.address(), "t"),
                (request, outcome) -> outcome.succeeded(
                        issuer.sign(request.documentId(), JsonObject.of("id", JsonValue.of(user)), Scopes.ALL)));
        opened.push(client);
        return client;
    }

    private SharedDocument<TypedMap<String>> open(String user, DocumentType<TypedMap<String>> type) throws Exception {
        var document = get(client(user).open("d", type));
        document.onRejectedEdit(rejections::add);
        return document;
    }

    private void editOfflineAndClose(String key) throws Exception {
        try (var client = client("Ada"); var ada = get(client.open("d", FIRST, folder.resolve("device")))) {
            await().until(() -> ada.connectionState() == ConnectionState.CONNECTED);
            ada.disconnect();
            ada.edit(map -> map.set(key, "red"));
            get(ada.stored());
        }
    }

    private static <T> T get(CompletableFuture<T> result) throws Exception {
        return result.get(1, TimeUnit.MINUTES);
    }

    private static void set(SharedDocument<TypedMap<String>> document, String key) throws Exception {
        document.edit(map -> map.set(key, "green"));
        get(document.synced());
    }
}
