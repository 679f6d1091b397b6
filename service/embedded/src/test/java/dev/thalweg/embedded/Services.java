package dev.thalweg.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What the tests of embedded services share. */
final class Services {
    static final String KEY = "0123456789abcdef0123456789abcdef";

    private Services() {}

    static EmbeddedService.Builder builder() {
        return EmbeddedService.builder().tenant("acme", KEY).port(0).listenerTime(Duration.ofMinutes(2))
                .closeTime(Duration.ofMinutes(2));
    }

    static String token(String user, String document) {
        return new TokenIssuer("acme", KEY).sign(document, JsonObject.of("id", JsonValue.of(user)), Scopes.ALL);
    }

    static ThalwegClient remote(EmbeddedService service, String user) {
        return ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"),
                new TokenIssuer("acme", KEY).provider(JsonObject.of("id", JsonValue.of(user)), Scopes.ALL));
    }

    static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(60, TimeUnit.SECONDS).join();
    }

    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(60, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    static void set(SharedDocument<SharedMap> document, String key) {
        document.edit(map -> map.set(key, JsonValue.of(true)));
        get(document.synced());
    }

    static void type(SharedDocument<RichText> document, String text) {
        document.edit(words -> words.insert(0, text));
        get(document.synced());
    }

    static String text(SharedDocument<RichText> document) {
        return document.<String>read(RichText::text);
    }
}
