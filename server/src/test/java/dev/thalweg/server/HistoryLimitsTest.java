package dev.thalweg.server;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests about the history, while the store is slow or fails at reading the log. */
class HistoryLimitsTest {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));
    private static final TokenIssuer ISSUER = new TokenIssuer("tinylicious", "12345");
    private static final JsonObject USER = JsonObject.of("id", JsonValue.of("ada"));

    /* So many reads from the start of the log wait for `released`, and then return one message or fail. */
    private final Semaphore held = new Semaphore(0);
    private final AtomicInteger waiting = new AtomicInteger();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final ThalwegServer server;
    private final ThalwegClient client;
    private final SharedDocument<SharedString> diary;

    HistoryLimitsTest() throws Exception {
        server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0).withEventLoops(1),
                holding(new MemoryStore()));
        client = ThalwegClient.at(ServiceEndpoint.at(server.address(), "tinylicious"),
                ISSUER.provider(USER, Scopes.ALL));
        diary = join(client.open("diary", TYPE, text -> text.insertText(0, "Rain")));
        type(" all day");
    }

    @AfterEach
    void close() throws Exception {
        released.complete(true);
        client.close();
        http.close();
        server.close();
    }

    private DocumentStore holding(DocumentStore store) {
        return (DocumentStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DocumentStore.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("page") && arguments[1].equals(0) && held.tryAcquire()) {
                        waiting.incrementAndGet();
                        if (!released.join()) {
                            throw new StoreException("the disk has failed");
                        }
                        arguments[3] = 1;
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private void type(String words) {
        diary.edit(text -> text.insertText(text.getLength(), words));
        join(diary.synced());
    }

    /* Clients would repeat a request after 503. */
    private CompletableFuture<HttpResponse<String>> send(String path, String body) {
        return http.sendAsync(HttpRequest
                .newBuilder(URI.create(server.address() + "/deltas/tinylicious/diary/history" + path))
                .header("authorization", "Bearer " + ISSUER.sign("diary", USER, Scopes.ALL))
                .header("content-type", "application/json")
                .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /* Returns a request for changes and a restore, which occupy all threads that a tenant has for the history. */
    private List<CompletableFuture<HttpResponse<String>>> longRequests() {
        held.release(2);
        List<CompletableFuture<HttpResponse<String>>> requests = List.of(
                send("/changes?from=0&to=" + diary.sequenceNumber(), ""), send("/restore", "{\"sequenceNumber\":0}"));
        await().atMost(Duration.ofMinutes(1)).until(() -> waiting.get() == 2);
        return requests;
    }

    private String stored() {
        return join(client.read("diary", TYPE, SharedString::getText));
    }

    @Test
    void editorsDoNotWaitForThem() {
        List<CompletableFuture<HttpResponse<String>>> requests = longRequests();
        type(", then sun");
        assertThat(stored()).isEqualTo("Rain all day, then sun");
        assertThat(join(client.history("diary")).periods()).isNotEmpty();
        assertThat(requests).noneMatch(CompletableFuture::isDone);

        released.complete(true);
        assertThat(requests).allMatch(request -> join(request).statusCode() == 200);
        assertThat(stored()).isEqualTo("Rain");
    }

    @Test
    void aFailureOfTheStoreEndsARestore() {
        List<CompletableFuture<HttpResponse<String>>> requests = longRequests();
        released.complete(false);
        assertThat(requests).allMatch(request -> join(request).statusCode() == 500);
        assertThat(stored()).isEqualTo("Rain all day");
    }

    @Test
    @Tag("slow")
    void afterTwentySecondsChangesFailAndARestoreGoesByContent() {
        List<CompletableFuture<HttpResponse<String>>> requests = longRequests();
        released.completeOnTimeout(true, 20_100, TimeUnit.MILLISECONDS);
        HttpResponse<String> changes = join(requests.getFirst());
        assertThat(changes.statusCode()).isEqualTo(503);
        assertThat(changes.body()).contains("within 20 s");
        assertThat(changes.headers().firstValue("retry-after")).isPresent();
        assertThat(join(requests.getLast()).body()).contains("text: ", "could not be read in time");
        assertThat(stored()).isEqualTo("Rain");
    }
}
