package dev.thalweg.service.management;

import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Where the documents of a test are, and how its backend reaches them. */
enum Setting {
    MEMORY_EMBEDDED, SQLITE_REMOTE, POSTGRESQL_EMBEDDED;

    static final String KEY = "0123456789abcdef0123456789abcdef";
    static final TokenIssuer ISSUER = new TokenIssuer("acme", KEY);
    static final List<String> MANAGER = List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE);
    static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));

    /** Returns builders of services that have the same documents, unless these are in memory. */
    Supplier<EmbeddedService.Builder> builders(Path folder) throws Exception {
        PostgresSettings database = this == POSTGRESQL_EMBEDDED ? TestDatabase.create() : null;
        return () -> {
            EmbeddedService.Builder builder = EmbeddedService.builder().tenant("acme", KEY).port(0);
            return database != null ? builder.postgres(database.url(), database.user(), database.password())
                    : this == MEMORY_EMBEDDED ? builder.inMemory() : builder.folder(folder);
        };
    }

    ThalwegClient backend(EmbeddedService service) {
        return this == SQLITE_REMOTE ? remote(service.address(), "backend", MANAGER) : service.client("backend");
    }

    static ThalwegClient remote(String address, String user, List<String> scopes) {
        return ThalwegClient.at(ServiceEndpoint.at(address, "acme"), ISSUER.provider(user(user), scopes));
    }

    static JsonObject user(String id) {
        return JsonObject.of("id", JsonValue.of(id));
    }

    static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(60, TimeUnit.SECONDS).join();
    }

    /** Returns the code with which a future fails. */
    static int code(CompletableFuture<?> future) {
        Throwable thrown = catchThrowable(() -> get(future));
        if (thrown != null && thrown.getCause() instanceof ServiceException failure) {
            return failure.failure().code();
        }
        throw new AssertionError("expected a ServiceException", thrown);
    }

    static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1)).until(condition);
    }

    static void set(SharedDocument<SharedMap> document, String key) {
        document.edit(map -> map.set(key, JsonValue.of(true)));
        get(document.synced());
    }
}
