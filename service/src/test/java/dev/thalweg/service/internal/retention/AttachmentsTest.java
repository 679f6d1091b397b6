package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.MAP;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertHas;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.export.ExportReader;
import dev.thalweg.embedded.internal.export.ExportWriter;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.Limit;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.CopyingStore;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CopiedSummary;
import java.io.BufferedReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Attachments in copies of documents, at their limit, and after one has been lost. */
class AttachmentsTest {
    private static final DocumentKey COPY = new DocumentKey("acme", "copy");

    @TempDir
    Path folder;

    private EmbeddedService.Builder in(String storage) throws Exception {
        return at(switch (storage) {
            case "sqlite" -> new Place.Folder(folder);
            case "postgres" -> new Place.Database(TestDatabase.create());
            default -> null;
        });
    }

    private static EmbeddedService.Builder limited(EmbeddedService.Builder builder, Limit limit, long value) {
        return builder.settings(settings -> settings
                .withLimits(settings.limits().with(Limit.SUMMARY_IDLE_TIME, 10).with(limit, value)));
    }

    private static byte[] photo(int number) {
        byte[] bytes = new byte[90_000];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    private static List<Handle> addPhotos(VersionedPlan plan) {
        try (SharedDocument<SharedMap> report = get(plan.ada.open("plan", MAP))) {
            List<Handle> handles = IntStream.range(0, 6).mapToObj(i -> report.uploadBlob(photo(i))).toList().stream()
                    .map(VersionedPlan::get).toList();
            report.edit(map -> handles.forEach(handle -> map.set(handle.path(), handle.toJson())));
            get(report.synced());
            return handles;
        }
    }

    /* The limit has room for a photo as bytes, but not in Base64. */
    @ParameterizedTest
    @ValueSource(strings = {"memory", "sqlite", "postgres"})
    void theServiceCopiesWhatADuplicateRefersTo(String storage) throws Exception {
        try (VersionedPlan plan = new VersionedPlan(limited(in(storage), Limit.MAX_BODY, 100_000))) {
            List<Handle> photos = addPhotos(plan);
            plan.write("compressed ".repeat(100));
            get(plan.ada.duplicate("plan", "copy", MAP, map -> map.delete(photos.get(0).path())));
            get(plan.backend.duplicate("copy", "second", MAP, map -> {}));
            get(plan.ada.copy("plan", Version.latest(plan.store, PLAN).id(), "version"));
            assertFails(plan.ada.duplicate("plan", "copy", MAP, map -> {}), 409, "exists");
            plan.store.delete(PLAN);

            assertThat(plan.store.objectInfo(COPY, new GitBlob(photo(0)).id())).isNull();
            for (String id : List.of("copy", "second", "version")) {
                assertThat(new DocumentReader(plan.store, new DocumentKey("acme", id)).verify()).isEmpty();
                assertHas(plan.ada.openExisting(id, MAP), "compressed ".repeat(100));
                SharedDocument<SharedMap> copy = get(plan.ada.openExisting(id, MAP));
                assertThat(get(copy.readBlob(photos.get(5)))).isEqualTo(photo(5));
                VersionedPlan.write(copy, "edited");
                assertHas(plan.backend.openExisting(id, MAP), "edited");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgres"})
    void aCopyThatFailsLeavesNothing(String storage) throws Exception {
        try (VersionedPlan plan = new VersionedPlan(in(storage))) {
            plan.write("photo");
            String id = GitBlob.of("photo").id();
            CopyingStore copies = ((CopyingStore.Provider) plan.store).copies();
            assertThatThrownBy(() -> copies.createCopy(new StoreWrite.Create(COPY, List.of(), id, 1), PLAN,
                    List.of(id, "0".repeat(40)))).hasMessageContaining("was deleted");
            assertThatThrownBy(() -> copies.createCopy(new StoreWrite.Create(PLAN, List.of(), id, 1), PLAN,
                    List.of(id))).isInstanceOf(StoreException.class);
            assertThat(plan.store.documents(null, 10)).containsExactly(PLAN);
            get(plan.ada.duplicate("plan", "copy", MAP, map -> {}));
            assertHas(plan.ada.openExisting("copy", MAP), "photo");
        }
        if (storage.equals("sqlite")) {
            assertThat(query("SELECT count(DISTINCT document) FROM object")).isEqualTo(2);
            // What the end of the process leaves in the middle of a copy.
            assertThat(query("INSERT INTO object VALUES (-7, 'a', 'blob', x'00') RETURNING 1")).isEqualTo(1);
            try (VersionedPlan plan = new VersionedPlan(in(storage))) {
                assertHas(plan.ada.openExisting("copy", MAP), "photo");
            }
            assertThat(query("SELECT count(DISTINCT document) FROM object")).isEqualTo(2);
        }
    }

    private int query(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("documents.sqlite"));
                var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            return row.getInt(1);
        }
    }

    @Test
    void aTokenCopiesOnlyWhatItMayRead() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.write("public");
            // As after a collection: it is stored, but no summary of a limited history has it.
            GitBlob earlier = GitBlob.of("earlier");
            plan.store.write(List.of(new StoreWrite.Put(PLAN, List.of(earlier))));
            get(plan.ada.open("other", MAP));
            List<String> ids = List.of(GitBlob.of("public").id(), earlier.id());
            String since = Scopes.historySince(System.currentTimeMillis() / 1000);

            assertThat(copy(plan, token("plan", List.of(Scopes.READ)), ids, 201)).isEqualTo(ids);
            assertThat(copy(plan, token("plan", List.of(Scopes.READ, since)), ids, 201)).containsExactly(ids.get(0));
            assertThat(copy(plan, token("other", Scopes.ALL), ids, 201)).isEmpty();
            assertThat(copy(plan, token("", Scopes.ALL), ids, 404)).isEmpty();
            assertThat(copy(plan, "a.b.c", ids, 401)).isEmpty();
        }
    }

    private static String token(String document, List<String> scopes) {
        return new TokenIssuer("acme", VersionedPlan.KEY).sign(document, JsonObject.of("id", JsonValue.of("ada")),
                scopes);
    }

    /* Returns those of the attachments that the new document has. */
    private static List<String> copy(VersionedPlan plan, String sourceToken, List<String> ids, int status)
            throws Exception {
        SummaryNode.Tree tree = new SummaryNode.Tree(Map.of(".blobs", new SummaryNode.Tree(
                Map.of("0", new SummaryNode.Attachment(ids.get(0)), "1", new SummaryNode.Attachment(ids.get(1))))));
        String body = JsonObject.builder().put("id", "copy").put("sourceToken", sourceToken)
                .put("summary", new CopiedSummary("plan", tree).toJson()).build().toJson();
        try (HttpClient http = HttpClient.newHttpClient()) {
            var response = http.send(HttpRequest.newBuilder(URI.create(plan.service.address() + "documents/acme"))
                    .header("Authorization", "Basic " + token("", Scopes.ALL)).POST(BodyPublishers.ofString(body))
                    .build(), BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        }
        List<String> stored = new DocumentReader(plan.store, COPY).ids();
        plan.store.delete(COPY);
        return ids.stream().filter(stored::contains).toList();
    }

    @Test
    void bothKindsOfClientsHaveTheLimit() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(limited(at(null), Limit.MAX_ATTACHMENT, 1000))) {
            for (ThalwegClient client : List.of(plan.ada, plan.backend)) {
                SharedDocument<SharedMap> report = get(client.open("plan", MAP));
                assertFails(report.uploadBlob(new byte[1001]), 413, "1001 bytes", "limit of 1000");
                assertThat(get(report.readBlob(get(report.uploadBlob(new byte[1000]))))).hasSize(1000);
                assertThat(get(report.readBlob(get(report.uploadBlob(new byte[0]))))).isEmpty();
            }
        }
    }

    @Test
    void aMissingAttachmentCostsOnlyItself() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            List<Handle> photos = addPhotos(plan);
            int before = plan.save("before").sequenceNumber();
            String lost = new GitBlob(photo(0)).id();
            until(() -> plan.store.deleteObjects(PLAN, List.of(lost), Set.copyOf(plan.store.commits(PLAN))));

            plan.save("after");
            get(plan.ada.restore("plan", before));
            get(plan.ada.duplicate("plan", "copy", MAP, map -> {}));
            // It would fail if this client read the attachments itself.
            get(plan.backend.duplicate("copy", "second", MAP, map -> {}));
            StringWriter file = new StringWriter();
            ExportWriter.write(plan.store, PLAN, -1, file);
            ExportReader.read(plan.store, new BufferedReader(new StringReader(file.toString())),
                    new DocumentKey("acme", "imported"));
            get(plan.backend.eraseHistory("plan"));

            for (String id : List.of("plan", "second", "imported")) {
                assertHas(plan.backend.openExisting(id, MAP), "before");
                SharedDocument<SharedMap> report = get(plan.ada.openExisting(id, MAP));
                assertFails(report.readBlob(photos.get(0)), 404, lost);
                assertThat(get(report.readBlob(photos.get(1)))).isEqualTo(photo(1));
                assertThat(new DocumentReader(plan.store, new DocumentKey("acme", id)).verify())
                        .contains("its latest summary lacks the object " + lost);
                // The same bytes make it readable again.
                get(report.uploadBlob(photo(0)));
                assertThat(get(report.readBlob(photos.get(0)))).isEqualTo(photo(0));
            }
        }
    }
}
