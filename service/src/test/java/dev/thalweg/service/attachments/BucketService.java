package dev.thalweg.service.attachments;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.internal.BucketSettings;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.AttachmentStore;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.service.internal.postgres.PostgresAttachments;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** An embedded service on PostgreSQL, with a remote user and a client of the application. */
final class BucketService implements AutoCloseable {
    static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    static final int SIZE = 200_000;
    private static final String KEY = "attachments-in-a-bucket-0123456789";

    static {
        claimPeriod(1);
    }

    final PostgresSettings database;
    final EmbeddedService service;
    final ThalwegClient ada;
    final ThalwegClient backend;

    BucketService(AttachmentStore bucket) throws Exception {
        this(TestDatabase.create(), builder -> builder.attachments(bucket));
    }

    BucketService(PostgresSettings database, UnaryOperator<EmbeddedService.Builder> settings) throws Exception {
        this.database = database;
        service = settings.apply(EmbeddedService.builder().port(0).tenant("tinylicious", KEY)
                .postgres(database.url(), database.user(), null)).start();
        ada = ThalwegClient.at(service.address(), new InsecureTokenProvider(KEY, "Ada"));
        backend = service.client("backend");
    }

    /** Sets the period of services and commands that start later. After a restore, deletions wait for three. */
    static void claimPeriod(int seconds) {
        System.setProperty("thalweg.internal.claimPeriodMillis", "" + seconds * 1000);
    }

    static byte[] photo(int number) {
        byte[] bytes = new byte[SIZE];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    static void attach(SharedDocument<SharedMap> document, int... photos) {
        for (int number : photos) {
            Handle handle = join(document.uploadBlob(photo(number)));
            document.edit(map -> map.set("photo" + number, handle.toJson()));
        }
        join(document.synced());
    }

    static byte[] read(ThalwegClient client, String id, int number) {
        try (SharedDocument<SharedMap> document = join(client.openExisting(id, MAP))) {
            return join(document.readBlob(document.read(map -> Handle.read(map.get("photo" + number)))));
        }
    }

    static void type(SharedDocument<SharedMap> document) {
        document.edit(map -> map.set("title", JsonValue.of("Weir")));
        join(document.synced());
    }

    SharedDocument<SharedMap> open(String id, int... photos) {
        SharedDocument<SharedMap> document = join(ada.open(id, MAP));
        attach(document, photos);
        return document;
    }

    void assertHas(String id, int... photos) {
        for (int number : photos) {
            assertThat(read(ada, id, number)).as("photo %d of %s", number, id).isEqualTo(photo(number));
        }
    }

    /** Returns a new client that may manage documents, and uses the network. */
    ThalwegClient remoteBackend() {
        TokenIssuer issuer = new TokenIssuer("tinylicious", KEY);
        return ThalwegClient.at(service.address(),
                (request, outcome) -> outcome.succeeded(issuer.sign(request.documentId(),
                        JsonObject.of("id", JsonValue.of("backend")), List.of("doc:read", "doc:write", "doc:manage"))));
    }

    ManagedStore store() {
        return ServerAccess.replicas(service.server()).store().managed();
    }

    String sql(String statement) throws SQLException {
        return TestDatabase.query(TestDatabase.plain(database), statement);
    }

    int photosInDatabase() throws SQLException {
        return Integer.parseInt(sql("SELECT count(*) FROM thalweg.object WHERE octet_length(bytes) = " + SIZE));
    }

    /** Makes all keys older, and deletes what the service would delete then. */
    void passDays(int days) throws Exception {
        sql("UPDATE thalweg.attachment_key SET since = since - interval '" + days + " days'");
        ((PostgresAttachments) ServerStore.of(store()).externalBlobs()).sweep(BucketSettings.DEFAULT_DELAY);
    }

    /** Sends a request with a token for a document. With a body, it is a POST. */
    CompletableFuture<HttpResponse<String>> request(HttpClient http, String document, String path, byte[] body) {
        String token = new TokenIssuer("tinylicious", KEY).sign(document, JsonObject.of("id", JsonValue.of("ada")),
                List.of("doc:read", "doc:write"));
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(service.address() + path))
                .version(HttpClient.Version.HTTP_1_1).header("authorization", "Bearer " + token);
        if (body != null) {
            request.header("content-type", "application/octet-stream")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        }
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() throws ServerException {
        ada.close();
        service.close();
    }
}
