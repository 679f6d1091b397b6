package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.builder;
import static dev.thalweg.embedded.Services.get;
import static dev.thalweg.embedded.Services.remote;
import static dev.thalweg.embedded.Services.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Drafts at the real service, in its process and through a socket. */
class BackendDraftTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));

    private static EmbeddedService service;
    private static ThalwegClient backend;
    private static ThalwegClient ada;

    @BeforeAll
    static void start() throws Exception {
        service = builder().inMemory()
                .settings(settings -> settings.withLimits(settings.limits().with(Limit.MAX_BATCH, 3000))).start();
        backend = service.client("backend");
        ada = remote(service, "ada");
    }

    @AfterAll
    static void stop() throws Exception {
        ada.close();
        service.close();
    }

    private static Draft<SharedMap> draft(ThalwegClient client, String id, String key) {
        Draft<SharedMap> draft = get(client.draft(id, TYPE));
        draft.edit(map -> map.set(key, JsonValue.of(true)));
        return draft;
    }

    private static List<String> keys(String id) {
        return get(backend.<List<String>>read(id, map -> List.copyOf(map.keys())));
    }

    private static void assertFails(CompletableFuture<?> future, int code) {
        assertThatThrownBy(() -> get(future)).cause().isInstanceOfSatisfying(ServiceException.class,
                e -> assertThat(e.failure().code()).as(e.getMessage()).isEqualTo(code));
    }

    @Test
    void oneOfSeveralConditionalMergesSucceeds() {
        set(get(ada.open("race")), "start");
        List<Draft<SharedMap>> drafts = IntStream.range(0, 6)
                .mapToObj(i -> draft(i % 2 == 0 ? backend : ada, "race", "draft " + i)).toList();
        List<CompletableFuture<Integer>> codes = drafts.stream().map(draft -> draft.mergeIfUnchanged()
                .handle((stored, e) -> e == null ? 200 : ((ServiceException) e).failure().code())).toList();
        assertThat(codes.stream().map(Services::get)).containsExactlyInAnyOrder(200, 409, 409, 409, 409, 409);
        assertThat(keys("race")).hasSize(2);
    }

    @Test
    void theServiceFindsAnEditThatOvertakesTheBatch() {
        SharedDocument<SharedMap> plan = get(ada.open("overtaken"));
        try (ThalwegClient slow = beforeFirstBatch(() -> set(plan, "earlier"))) {
            Draft<SharedMap> draft = draft(slow, "overtaken", "later");
            assertFails(draft.mergeIfUnchanged(), 409);
            assertThat(keys("overtaken")).containsExactly("earlier");
            get(draft.merge());
            assertThat(keys("overtaken")).containsExactly("earlier", "later");
        }
    }

    @Test
    void aLockThatOvertakesTheBatchRefusesItUntilItEnds() {
        get(ada.open("locked"));
        try (ThalwegClient slow = beforeFirstBatch(() -> get(backend.lock("locked")))) {
            Draft<SharedMap> draft = draft(slow, "locked", "late");
            assertFails(draft.merge(), 403);
            assertThat(draft.<Boolean>read(map -> map.has("late"))).isTrue();
            get(backend.unlock("locked"));
            assertThat(keys("locked")).isEmpty();
            draft.edit(map -> map.set("late", JsonValue.of("corrected")));
            get(draft.mergeIfUnchanged());
            assertThat(keys("locked")).containsExactly("late");
        }
    }

    @Test
    void aDraftOfAnErasedPointStaysReadable() {
        SharedDocument<SharedMap> plan = get(ada.open("erased"));
        set(plan, "first");
        Draft<SharedMap> draft = draft(backend, "erased", "old");
        set(plan, "second");
        set(plan, "third");
        get(backend.eraseHistory("erased"));
        assertFails(draft.merge(), 410);
        assertThat(draft.<Boolean>read(map -> map.has("old"))).isTrue();
        assertThat(keys("erased")).containsExactly("first", "second", "third");
    }

    @Test
    void aDraftBeyondTheLimitOfTheServiceIsNotStored() {
        get(ada.open("large"));
        Draft<SharedMap> draft = draft(backend, "large", "small");
        String letters = new Random(1).ints(800_000, 'a', 'z')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
        draft.edit(map -> map.set("large", JsonValue.of(letters)));
        assertFails(draft.merge(), 413);
        assertThat(keys("large")).isEmpty();
    }

    /* Returns a client whose thread runs a task before it sends its first batch. */
    private static ThalwegClient beforeFirstBatch(Runnable task) {
        var tokens = new TokenIssuer("acme", Services.KEY).provider(JsonObject.of("id", JsonValue.of("slow")),
                Scopes.ALL);
        AtomicBoolean first = new AtomicBoolean(true);
        return ThalwegClient.at(platform -> intercept(ServiceFactory.class,
                new SocketIoServiceFactory(platform, ServiceEndpoint.at(service.address(), "acme"), tokens), () -> {
                    if (first.getAndSet(false)) {
                        task.run();
                    }
                }));
    }

    private static <T> T intercept(Class<T> type, T target, Runnable beforeSubmit) {
        Class<?>[] types = {target instanceof HistoryService ? HistoryService.class : type};
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), types, (self, method, args) -> {
            if (method.getName().equals("submit")) {
                beforeSubmit.run();
            }
            return switch (method.invoke(target, args)) {
                case DocumentService document -> intercept(DocumentService.class, document, beforeSubmit);
                case DeltaConnection connection -> intercept(DeltaConnection.class, connection, beforeSubmit);
                case null -> null;
                case Object other -> other;
            };
        }));
    }
}
