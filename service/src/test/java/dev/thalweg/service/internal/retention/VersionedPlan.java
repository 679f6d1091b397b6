package dev.thalweg.service.internal.retention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.Version;
import dev.thalweg.storage.GitBlob;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A service with the document "plan", each state of which has a text and an attachment with the same content. */
final class VersionedPlan implements AutoCloseable {
    static final DocumentKey PLAN = new DocumentKey("acme", "plan");
    static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    static final String KEY = "0123456789abcdef0123456789abcdef";

    final EmbeddedService service;
    final ManagedStore store;
    /** Connects through HTTP, and cannot manage documents. */
    final ThalwegClient ada;
    /** Runs in the process of the service. */
    final ThalwegClient backend;

    VersionedPlan(EmbeddedService.Builder builder) throws Exception {
        service = builder.start();
        store = ServerAccess.replicas(service.server()).store().managed();
        ada = remote(service.address(), Scopes.ALL);
        backend = service.client("backend");
    }

    /** @param place null for memory */
    static EmbeddedService.Builder at(@Nullable Place place) {
        EmbeddedService.Builder builder = EmbeddedService.builder().tenant("acme", KEY).port(0)
                .settings(settings -> settings.withLimits(settings.limits().with(Limit.SUMMARY_IDLE_TIME, 10)));
        return switch (place) {
            case null -> builder.inMemory();
            case Place.Folder(var folder) -> builder.folder(folder);
            case Place.Database(var database, var bucket) ->
                    builder.postgres(database.url(), database.user(), database.password());
        };
    }

    static ThalwegClient remote(String address, List<String> scopes) {
        return ThalwegClient.at(ServiceEndpoint.at(address, "acme"), new TokenIssuer("acme", KEY)
                .provider(JsonObject.of("id", JsonValue.of("ada"), "name", JsonValue.of("Ada")), scopes));
    }

    static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(60, TimeUnit.SECONDS).join();
    }

    static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1))
                .until(condition);
    }

    static void assertFails(CompletableFuture<?> future, int code, String... texts) {
        assertThatThrownBy(() -> get(future)).cause().hasMessageContainingAll(texts).isInstanceOfSatisfying(
                ServiceException.class, failure -> assertThat(failure.failure().code()).isEqualTo(code));
    }

    /** Makes an edit, and returns its sequence number. */
    static int write(SharedDocument<SharedMap> plan, String text) {
        Handle file = get(plan.uploadBlob(text.getBytes(UTF_8)));
        plan.edit(map -> {
            map.set("text", JsonValue.of(text));
            map.set("file", file.toJson());
        });
        get(plan.synced());
        return plan.sequenceNumber();
    }

    /** Makes an edit, and waits until a summary contains it. */
    int write(String text) {
        int edited;
        try (SharedDocument<SharedMap> plan = get(ada.open("plan", MAP))) {
            edited = write(plan, text);
        }
        until(() -> Version.latest(store, PLAN).sequenceNumber() >= edited);
        return edited;
    }

    /** Makes an edit, and names its state, which lies between two summaries. */
    NamedVersion save(String text) {
        return get(ada.saveVersion("plan", text, write(text)));
    }

    /** Deletes what the retention would delete in two months. No summary must be in progress. */
    static void age(ManagedStore store) throws Exception {
        var unused = new DocumentCleaner(store, Duration.ofDays(30), new Pause()).clean(PLAN,
                System.currentTimeMillis() + (double) Duration.ofDays(60).toMillis());
    }

    boolean hasAttachment(String text) throws Exception {
        return store.object(PLAN, GitBlob.of(text).id()) != null;
    }

    static void assertHas(CompletableFuture<SharedDocument<SharedMap>> opened, String text) {
        try (SharedDocument<SharedMap> plan = get(opened)) {
            assertThat(plan.<JsonValue>read(map -> map.get("text"))).isEqualTo(JsonValue.of(text));
            assertThat(get(plan.readBlob(plan.read(map -> Handle.read(map.get("file")))))).asString(UTF_8)
                    .isEqualTo(text);
        }
    }

    /** Checks that a document has exactly some versions, and that each has its name as its content. */
    void assertVersions(String id, NamedVersion... latestFirst) {
        assertThat(get(ada.namedVersions(id))).containsExactly(latestFirst);
        for (NamedVersion version : latestFirst) {
            assertHas(ada.openAt(id, version.sequenceNumber(), MAP), version.name());
        }
    }

    @Override
    public void close() throws ServerException {
        ada.close();
        service.close();
    }
}
