package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.MAP;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.DeferredEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.Version;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a tenant can and cannot do near its quotas of bytes and documents. */
class StorageQuotaTest {
    private static final String FULL = "bytes; its quota is";

    private final Random random = new Random(1);

    @TempDir
    Path folder;

    private VersionedPlan start(String kind) throws Exception {
        return new VersionedPlan(at(kind.equals("memory") ? null
                : kind.equals("sqlite") ? new Place.Folder(folder) : new Place.Database(TestDatabase.create())));
    }

    private static void limit(VersionedPlan plan, Limit quota, long value) {
        ServerAccess.setQuota(plan.service.server(), "acme", Map.of(quota, value));
    }

    private byte[] file(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    private static void attach(SharedDocument<SharedMap> document, byte[] bytes) {
        JsonValue handle = get(document.uploadBlob(bytes)).toJson();
        document.edit(map -> map.set("file", handle));
        get(document.synced());
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "sqlite", "postgresql"})
    void refusesWhatDoesNotFitAndCountsFreedSpaceAtOnce(String kind) throws Exception {
        try (VersionedPlan plan = start(kind)) {
            limit(plan, Limit.TENANT_BYTES, 100_000);
            byte[] photo = file(60_000);
            for (ThalwegClient client : List.of(plan.ada, plan.backend)) {
                SharedDocument<SharedMap> document = get(client.open("plan", MAP));
                assertFails(document.uploadBlob(file(5_000_000)), 429, FULL, "100,000, so 5,000,000 more do not fit");
                // The second time, the document has these bytes already.
                attach(document, photo);
                assertFails(client.duplicate("plan", "copy", MAP, copy -> {}), 429, FULL);
                assertFails(client.open("long", MAP, map -> map.set("text", JsonValue.of("x".repeat(60_000)))), 429,
                        FULL);
            }
            assertThat(ServerAccess.usage(plan.service.server(), "acme").documents()).isEqualTo(1);
            assertThat(ServerAccess.usage(plan.service.server(), "acme").bytes()).isBetween(60_000L, 100_000L);

            SharedDocument<SharedMap> other = get(plan.ada.open("other", MAP));
            assertFails(other.uploadBlob(photo), 429, FULL);
            get(plan.backend.delete("plan"));
            attach(other, photo);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void admitsExactlyTheConcurrentRequestsThatFit(String kind) throws Exception {
        try (VersionedPlan plan = start(kind); HttpClient http = HttpClient.newHttpClient()) {
            SharedDocument<SharedMap> existing = get(plan.ada.open("plan", MAP));
            limit(plan, Limit.TENANT_BYTES, 1_100_000);
            var uploads = IntStream.range(0, 16)
                    .mapToObj(i -> http.sendAsync(upload(plan, i % 2 == 0), HttpResponse.BodyHandlers.ofString()))
                    .toList();
            assertThat(uploads.stream().map(VersionedPlan::get).filter(response -> response.statusCode() != 201))
                    .hasSize(11).allSatisfy(response -> {
                        assertThat(response.statusCode()).isEqualTo(429);
                        assertThat(response.body()).contains(FULL, "\"retryAfter\":60");
                    });

            limit(plan, Limit.TENANT_DOCUMENTS, 6);
            var creations = IntStream.range(0, 16)
                    .mapToObj(i -> plan.ada.open("new-" + i, MAP).handle((document, error) -> error)).toList();
            assertThat(creations.stream().map(VersionedPlan::get).filter(error -> error != null)).hasSize(11)
                    .allSatisfy(error -> assertThat(error).hasMessageContaining("6 documents; its quota is 6"));
            attach(existing, file(10));
        }
    }

    private HttpRequest upload(VersionedPlan plan, boolean binary) {
        byte[] bytes = file(200_000);
        String token = new TokenIssuer("acme", VersionedPlan.KEY).sign("plan", JsonObject.of("id", JsonValue.of("ada")),
                Scopes.ALL);
        return HttpRequest.newBuilder(URI.create(plan.service.address() + "repos/acme/git/blobs"))
                .version(HttpClient.Version.HTTP_1_1).header("Authorization", "Bearer " + token)
                .header("Content-Type", binary ? "application/octet-stream" : "application/json")
                .POST(binary ? HttpRequest.BodyPublishers.ofByteArray(bytes)
                        : HttpRequest.BodyPublishers.ofString("{\"encoding\":\"base64\",\"content\":\""
                                + Base64.getEncoder().encodeToString(bytes) + "\"}"))
                .build();
    }

    @Test
    void farAboveTheQuotaUsersDeleteAndOtherEditsWait() throws Exception {
        try (VersionedPlan plan = start("sqlite")) {
            SharedDocument<Dossier> document = Dossier.open(plan.ada);
            JsonValue photo = get(document.uploadBlob(file(1_000_000))).toJson();
            document.edit(dossier -> {
                dossier.values().set("photo", photo);
                dossier.text().insertText(0, "Some words");
                dossier.table().insertRows(0, 1);
            });
            get(document.synced());
            limit(plan, Limit.TENANT_BYTES, 100_000);
            CompletableFuture<DeferredEdit> deferred = new CompletableFuture<>();
            var unused = document.onDeferredEdit(deferred::complete);
            for (Consumer<Dossier> deletion : List.<Consumer<Dossier>>of(dossier -> dossier.text().removeText(2, 3),
                    dossier -> dossier.list().root().remove(0, 1), dossier -> dossier.table().removeRows(0, 1),
                    dossier -> dossier.values().delete("photo"))) {
                document.edit(deletion);
                get(CompletableFuture.anyOf(document.synced(), deferred));
                assertThat(deferred).isNotDone();
            }

            document.edit(dossier -> dossier.text().insertText(0, "Kept. "));
            assertThat(get(deferred).reason()).contains(FULL);
            int deleted = document.sequenceNumber();
            document.disconnect();
            until(() -> Version.latest(plan.store, PLAN).sequenceNumber() >= deleted);
            get(plan.backend.eraseHistory("plan"));
            assertThat(ServerAccess.usage(plan.service.server(), "acme").bytes()).isLessThan(100_000);
            document.connect();
            until(() -> get(plan.backend.<Dossier, String>read("plan", Dossier.TYPE, now -> now.text().getText()))
                    .startsWith("Kept. Soe words"));
        }
    }

    @Test
    void anInstanceSeesWhatAnotherHasStoredAndDeleted() throws Exception {
        Place place = new Place.Database(TestDatabase.create());
        try (VersionedPlan one = new VersionedPlan(at(place).cluster("127.0.0.1", 0));
                VersionedPlan two = new VersionedPlan(at(place).cluster("127.0.0.1", 0))) {
            limit(one, Limit.TENANT_BYTES, 100_000);
            limit(two, Limit.TENANT_BYTES, 100_000);
            SharedDocument<SharedMap> second = get(two.ada.open("second", MAP));
            attach(get(one.ada.open("first", MAP)), file(60_000));
            assertFails(second.uploadBlob(file(60_000)), 429, FULL);
            get(one.backend.delete("first"));
            attach(second, file(60_000));
        }
    }
}
