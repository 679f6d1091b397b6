package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.builder;
import static dev.thalweg.embedded.Services.get;
import static dev.thalweg.embedded.Services.next;
import static dev.thalweg.embedded.Services.remote;
import static dev.thalweg.embedded.Services.set;
import static dev.thalweg.embedded.Services.text;
import static dev.thalweg.embedded.Services.token;
import static dev.thalweg.embedded.Services.type;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerException;
import dev.thalweg.sync.internal.SyncJson;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What listeners learn about edits, and when. */
class EditListenerTest {
    private final BlockingQueue<DocumentEdited> events = new LinkedBlockingQueue<>();

    private static String describe(DocumentEdited edits) {
        return (edits.localFirst() ? "text " : "map ") + edits.documentId() + " " + edits.users();
    }

    @Test
    void doesNotNameAUserWhoOnlyMovesTheAnchorsOfComments() throws Exception {
        DocumentType<SharedString> type = DocumentType.of(parts -> parts.object("text", SharedString.TYPE));
        try (EmbeddedService service = builder().inMemory().onEdit(events::add).start()) {
            SharedDocument<SharedString> watcher = get(service.client("eve").open("plan", type, text -> {
                text.insertText(0, "High tide");
                text.getIntervalCollection("part:comments").add(0, 3, JsonObject.of("intervalId", JsonValue.of("t")));
            }));
            watcher.edit(text -> text.getIntervalCollection("part:comments").change("t", 5, 8));
            assertThat(next(events).users()).isEmpty();
            watcher.edit(text -> {
                text.insertText(0, "> ");
                text.getIntervalCollection("part:comments").change("t", 2, 5);
            });
            assertThat(next(events).users()).containsExactly("eve");
        }
    }

    @Test
    void namesTheUsersOfBothKindsOfDocuments() throws Exception {
        try (EmbeddedService service = builder().inMemory().onEdit(events::add).start();
                ThalwegClient ada = remote(service, "ada")) {
            SharedDocument<SharedMap> inside = get(service.client("backend").open("plan"));
            BlockingQueue<String> editors = new LinkedBlockingQueue<>();
            inside.onRemoteEdit(
                    user -> editors.add(user.get("id") + " " + inside.<Boolean>read(map -> map.has("ropes"))));
            set(inside, "pumps");
            DocumentEdited first = next(events);
            assertThat(describe(first)).isEqualTo("map plan [backend]");
            set(get(ada.open("plan")), "ropes");
            DocumentEdited second = next(events);
            assertThat(describe(second)).isEqualTo("map plan [ada]");
            assertThat(second.version()).isGreaterThan(first.version());
            assertThat(next(editors)).isEqualTo("\"ada\" true");

            type(get(ada.openText("plan")), "tide");
            assertThat(next(events))
                    .matches(edits -> describe(edits).equals("text plan [ada]") && edits.version() == 4);
            SharedDocument<RichText> text = get(service.client("backend").openText("plan"));
            type(text, "low ");
            assertThat(describe(next(events))).isEqualTo("text plan [backend]");
            assertThatThrownBy(() -> text.onRemoteEdit(user -> {})).hasMessageContaining("local-first");
        }
        assertThat(events).as("opening and closing are no edits").isEmpty();
    }

    @Test
    void takesTheUserOfAPushFromItsToken() throws Exception {
        try (EmbeddedService service = builder().inMemory().onEdit(events::add).start();
                HttpClient http = HttpClient.newHttpClient()) {
            TextDocument text = new TextDocument("ada-1");
            text.insert(0, "tide");
            String claiming = SyncJson.push(DocumentKind.TEXT, "", text.eventsFrom(0))
                    .with("user", JsonValue.of("bob")).toJson();
            HttpRequest request = HttpRequest.newBuilder(URI.create(service.address() + "api/push"))
                    .header("Authorization", "Bearer " + token("ada", "notes"))
                    .POST(HttpRequest.BodyPublishers.ofString(claiming)).build();
            for (int i = 0; i < 2; i++) {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            }
        }
        assertThat(events).as("a repeated push is no edit").extracting(EditListenerTest::describe)
                .containsExactly("text notes [ada]");
    }

    @Test
    void aSlowOrFailingListenerDelaysNobodyAndMissesNoDocument() throws Exception {
        CompletableFuture<Void> released = new CompletableFuture<>();
        BlockingQueue<DocumentEdited> slow = new LinkedBlockingQueue<>();
        try (EmbeddedService service = builder().inMemory().onEdit(edits -> {
            slow.add(edits);
            get(released);
            Thread.currentThread().interrupt();
            throw new AssertionError("expected by the test");
        }).start()) {
            Subscription fast = service.onEdit(events::add);
            ThalwegClient ada = service.client("ada");
            set(get(ada.open("first")), "a");
            next(slow);
            next(events);
            DocumentEdited last = null;
            for (SharedDocument<SharedMap> plan : List.of(get(service.client("bob").open("plan")),
                    get(ada.open("plan")))) {
                set(plan, "b");
                last = next(events);
            }
            fast.cancel();
            type(get(ada.openText("plan")), "tide");
            released.complete(null);
            assertThat(next(slow)).isEqualTo(
                    new DocumentEdited("acme", "plan", false, Set.of("ada", "bob"), last.version(), last.time()));
            assertThat(describe(next(slow))).isEqualTo("text plan [ada]");
        }
        assertThat(events).isEmpty();
        assertThat(slow).isEmpty();
    }

    @Test
    void listenersCanReadTheLastEditsWhileTheServiceCloses() throws Exception {
        List<String> read = new CopyOnWriteArrayList<>();
        EmbeddedService service = builder().inMemory().start();
        try (ThalwegClient ada = remote(service, "ada"); service) {
            ThalwegClient backend = service.client("backend");
            SharedDocument<SharedMap> plan = get(ada.open("plan"));
            SharedDocument<RichText> notes = get(ada.openText("notes"));
            service.onEdit(edits -> {
                await().atMost(60, TimeUnit.SECONDS).until(() -> plan.connectionState() != ConnectionState.CONNECTED
                        && notes.connectionState() != ConnectionState.CONNECTED);
                read.add(edits.localFirst() ? text(get(backend.openText("notes")))
                        : get(backend.open("plan")).<String>read(map -> "ropes " + map.has("ropes")));
            });
            set(plan, "ropes");
            type(notes, "tide");
        }
        assertThat(read).containsExactly("ropes true", "tide");
    }

    @Test
    void listenersCanReadTheEditsThatClosingSends() throws Exception {
        for (int round = 0; round < 10; round++) {
            Set<String> read = ConcurrentHashMap.newKeySet();
            try (EmbeddedService service = EmbeddedService.builder().inMemory().tenant("acme", Services.KEY).port(0)
                    .start()) {
                ThalwegClient backend = service.client("backend");
                SharedDocument<SharedMap> plan = get(backend.open("plan"));
                SharedDocument<SharedMap> report = get(backend.open("report"));
                SharedDocument<RichText> notes = get(backend.openText("notes"));
                service.onEdit(edits -> {
                    String id = edits.documentId();
                    read.add(edits.localFirst() ? text(get(backend.openText(id)))
                            : id + " " + get(backend.open(id)).<Boolean>read(map -> map.has("ropes")));
                    if (id.equals("plan")) {
                        report.edit(map -> map.set("ropes", JsonValue.of(1)));
                    }
                });
                notes.edit(words -> words.insert(0, "tide"));
                plan.edit(map -> map.set("ropes", JsonValue.of(12)));
            }
            assertThat(read).containsExactlyInAnyOrder("plan true", "report true", "tide");
        }
    }

    @Test
    void aListenerThatHangsDoesNotPreventClosing() throws Exception {
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (EmbeddedService service = builder().inMemory().listenerTime(Duration.ofMillis(1)).onEdit(edits -> {
            events.add(edits);
            released.join();
        }).start()) {
            set(get(service.client("backend").open("plan")), "ropes");
            next(events);
            get(CompletableFuture.runAsync(() -> assertThatCode(service::close).doesNotThrowAnyException()));
        } finally {
            released.complete(null);
        }
    }

    @Test
    void aListenerCanCloseTheService() throws Exception {
        EmbeddedService service = builder().inMemory().start();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        service.onEdit(edits -> {
            try {
                service.close();
                closed.complete(null);
            } catch (ServerException e) {
                closed.completeExceptionally(e);
            }
        });
        get(service.client("backend").open("plan")).edit(map -> map.set("ropes", JsonValue.of(1)));
        get(closed);
    }
}
