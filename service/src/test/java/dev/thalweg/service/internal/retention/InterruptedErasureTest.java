package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.Dossier.edit;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.LogRewrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.RefChange;
import dev.thalweg.service.internal.copy.DocumentReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each write of an erasure fails in turn. The document must open, and repeating the request must complete the erasure. */
@Tag("slow")
class InterruptedErasureTest {
    private static final Set<String> WRITES = Set.of("write", "rewrite", "change", "deleteObjects", "deleteMessages",
            "overwriteJournals");
    private static final List<String> MANAGER = List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE);

    /* The number of writes of the erasure that still succeed. */
    private final AtomicInteger remaining = new AtomicInteger(Integer.MAX_VALUE);

    /** @param crash whether the failed write is stored, and the service stops without storing anything else */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepeatedRequestCompletesIt(boolean crash) throws Exception {
        int writes = 0;
        while (isInterruptedAfter(writes, crash)) {
            writes++;
        }
        assertThat(writes).as("the writes of an erasure").isGreaterThan(7);
    }

    private boolean isInterruptedAfter(int writes, boolean crash) throws Exception {
        MemoryStore store = new MemoryStore();
        remaining.set(Integer.MAX_VALUE);
        ThalwegServer server = start(failing(store, crash));
        try {
            int clean;
            String shown;
            try (ThalwegClient client = VersionedPlan.remote(server.address(), MANAGER);
                    SharedDocument<Dossier> ada = Dossier.open(client)) {
                ThalwegServer first = server;
                edit(ada, dossier -> dossier.addOldComment("thread/first", "ada", "secret-surroundings"));
                clean = Dossier.addAndDeleteSecrets(ada, () -> {
                    summarize(first, store);
                    get(client.saveVersion("plan", "Leaky"));
                });
                edit(ada, dossier -> dossier.addOldComment("thread/second", "ada", "secret-surroundings"));
                get(client.saveVersion("plan", "Later"));
                edit(ada, dossier -> dossier.text().insertText(11, "ask"));
                // No summary is due afterwards, whose writes would count.
                summarize(server, store);
                shown = ada.read(Dossier::shown);
            }
            assertThat(contents(store)).contains(Dossier.DELETED);

            remaining.set(writes);
            int status = erase(server, clean);
            if (remaining.get() >= 0) {
                assertThat(status).isEqualTo(200);
                return false;
            }
            String step = "after " + writes + " writes";
            assertThat(status).as(step).isEqualTo(503);
            if (crash) {
                server.close();
                server = start(store);
            }
            try (ThalwegClient client = VersionedPlan.remote(server.address(), MANAGER)) {
                SharedDocument<Dossier> ada = get(client.openExisting("plan", Dossier.TYPE));
                assertThat(ada.read(Dossier::shown)).as(step).isEqualTo(shown);
                edit(ada, dossier -> dossier.text().insertText(14, " Ben"));
                for (NamedVersion version : get(client.namedVersions("plan"))) {
                    get(client.openVersion("plan", version.id(), Dossier.TYPE)).close();
                }

                assertThat(erase(server, clean)).as(step).isEqualTo(200);
                assertThat(contents(store).contains("secret")).as(step).isFalse();
                assertThat(get(client.namedVersions("plan"))).as(step).extracting(NamedVersion::name)
                        .containsExactly("Later");
                assertThat(get(client.read("plan", Dossier.TYPE, Dossier::shown))).as(step)
                        .isEqualTo(shown.replace("code: ask", "code: ask Ben"));
                assertThat(new DocumentReader(store, PLAN).verify()).as(step).isEmpty();
            }
            return true;
        } finally {
            server.close();
        }
    }

    private static ThalwegServer start(DocumentStore store) throws Exception {
        return ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0).withEventLoops(1)
                .withTenants(Tenants.withKeys(Map.of("acme", List.of(VersionedPlan.KEY)))), store,
                outcomes -> new MemoryJournal());
    }

    private static void summarize(ThalwegServer server, MemoryStore store) {
        get(ServerAccess.run(server, PLAN, DocumentTask.OpenDocument::summarize));
        VersionedPlan.until(() -> !ServerAccess.replicas(server)
                .editedAfter(PLAN, Version.latest(store, PLAN).sequenceNumber()));
    }

    private DocumentStore failing(MemoryStore store, boolean crash) {
        return (DocumentStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {ManagedStore.class, RefChange.Store.class, LogRewrite.Store.class},
                (proxy, method, arguments) -> {
                    // Joins and leaves belong to no erasure.
                    boolean counts = WRITES.contains(method.getName()) && !(method.getName().equals("write")
                            && ((List<?>) arguments[0]).stream().anyMatch(StoreWrite.Append.class::isInstance));
                    int left = counts ? remaining.getAndDecrement() : 1;
                    if (crash ? left < 0 : left == 0) {
                        throw new StoreException("the disk has failed");
                    }
                    try {
                        Object result = method.invoke(store, arguments);
                        if (left == 0) {
                            throw new StoreException("the service has crashed");
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /* Clients would repeat the request by themselves. */
    private static int erase(ThalwegServer server, int point) throws Exception {
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(HttpRequest.newBuilder(URI.create(server.address() + "/deltas/acme/plan/history/erase"))
                    .header("authorization", "Bearer " + new TokenIssuer("acme", VersionedPlan.KEY).sign("plan",
                            JsonObject.of("id", JsonValue.of("ada")), MANAGER))
                    .header("content-type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"sequenceNumber\":" + point + "}")).build(),
                    HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    private static String contents(MemoryStore store) throws Exception {
        StringBuilder contents = new StringBuilder();
        for (String id : store.objects(PLAN, "", Integer.MAX_VALUE)) {
            contents.append(new String(store.object(PLAN, id).body(), StandardCharsets.UTF_8));
        }
        store.messages(PLAN, -1, Integer.MAX_VALUE, Integer.MAX_VALUE)
                .forEach(message -> contents.append(message.json()));
        return contents.toString();
    }
}
