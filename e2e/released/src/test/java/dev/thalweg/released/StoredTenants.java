package dev.thalweg.released;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentType;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;

/** Reads the tenants of an embedded service, and the export of a tenant. */
final class StoredTenants {
    static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    static final String KEY = "0123456789abcdef-released-tenants";
    private static final long LIMIT_SECONDS = 60;

    private StoredTenants() {}

    static EmbeddedService.Builder builder() {
        return EmbeddedService.builder().port(0).tenant("vendor", KEY).multiTenant();
    }

    static Projection<SharedMap> titles(BlockingQueue<String> calls) {
        return Projection.of("titles", MAP, id -> !id.equals("memo"), state -> calls.add(state.tenantId() + "/"
                + state.documentId() + " " + (state.deleted() ? "deleted" : state.read(map -> map.get("title")))))
                .withPause(Duration.ZERO);
    }

    /** Returns the tenants, the responses to tokens of the release, and the calls of a projection that was behind. */
    static JsonValue read(Path release, JsonObject entry, Path directory, EmbeddedPostgres server) throws Exception {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        JsonObject.Builder read = JsonObject.builder();
        try (EmbeddedService service = restored(release, entry, directory, server).projection(titles(calls)).start();
                HttpClient http = HttpClient.newHttpClient()) {
            read.put("projected", next(calls, entry.object("is").array("projected").size()));
            // The release was stopped while it deleted this one.
            for (long end = System.nanoTime() + SECONDS.toNanos(LIMIT_SECONDS); System.nanoTime() < end
                    && service.tenants().find("leaving").isPresent();) {
                Thread.sleep(20);
            }
            read.put("tenants", JsonArray.ofStrings(service.tenants().ids()));
            for (String id : List.of("vendor", "north", "south")) {
                Tenant tenant = service.tenants().get(id);
                read.put(id, JsonObject.builder().put("suspended", tenant.isSuspended())
                        .put("quota", List.of(tenant.quota().bytes().orElse(0), tenant.quota().documents().orElse(0),
                                tenant.quota().sockets().orElse(0), tenant.quota().messagesPerSecond().orElse(0))
                                .toString())
                        .put("contents", contents(tenant.client())).build());
            }
            JsonObject tokens = entry.object("tokens");
            for (int i = 0; i < tokens.size(); i++) {
                HttpRequest request = HttpRequest
                        .newBuilder(URI.create(service.address()).resolve("/documents/north/plan"))
                        .header("Authorization", "Bearer " + tokens.string(tokens.name(i))).build();
                read.put(tokens.name(i), http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode());
            }
            // A trigger of the database notes this for the projection.
            service.tenants().get("north").client().delete("plan").get(LIMIT_SECONDS, SECONDS);
            read.put("after a deletion", next(calls, 1));
        }
        return read.build();
    }

    /** Imports the export of a tenant, and returns its documents. */
    static JsonValue imported(Path zip) throws Exception {
        try (EmbeddedService service = builder().inMemory().start()) {
            return contents(importInto(service, zip));
        }
    }

    static ThalwegClient importInto(EmbeddedService service, Path zip) throws Exception {
        Tenant tenant = service.tenants().create("successor");
        try (InputStream in = Files.newInputStream(zip)) {
            tenant.importFrom(in);
        }
        return tenant.client();
    }

    static EmbeddedService.Builder restored(Path release, JsonObject entry, Path directory,
            EmbeddedPostgres server) throws Exception {
        Path data = release.resolve(entry.string("file"));
        long ageMillis = System.currentTimeMillis() - Long.parseLong(entry.string("written"));
        if (Files.isDirectory(data)) {
            Path folder = Release.copy(data, directory);
            try (Connection database = DriverManager
                    .getConnection("jdbc:sqlite:" + folder.resolve("documents.sqlite"))) {
                StoredProductionTest.moveTimes(database, ageMillis);
            }
            return builder().folder(folder);
        }
        String name = "tenants_" + release.getFileName();
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        }
        String url = "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/" + name;
        try (Connection database = DriverManager.getConnection(url, "postgres", "");
                Statement statement = database.createStatement()) {
            statement.execute(Files.readString(data));
            statement.execute("SET search_path = thalweg");
            StoredProductionTest.moveTimes(database, ageMillis);
        }
        return builder().postgres(url, "postgres", null)
                .attachments(new FolderBucket(Release.copy(release.resolve(entry.string("bucket")), directory)));
    }

    private static JsonArray next(BlockingQueue<String> calls, int count) throws InterruptedException {
        List<String> received = new ArrayList<>();
        while (received.size() < count) {
            received.add(Objects.requireNonNullElse(calls.poll(LIMIT_SECONDS, SECONDS), "no call"));
        }
        return JsonArray.ofStrings(received.stream().sorted().toList());
    }

    static JsonObject contents(ThalwegClient client) throws Exception {
        JsonObject.Builder contents = JsonObject.builder();
        for (var listed : client.documents().get(LIMIT_SECONDS, SECONDS).documents()) {
            contents.put(listed.id(), listed.id().startsWith("notes") ? text(client, listed.id())
                    : titleAndPhoto(client, listed.id()));
        }
        return contents.build();
    }

    private static String text(ThalwegClient client, String name) throws Exception {
        try (var notes = client.openText(name).get(LIMIT_SECONDS, SECONDS)) {
            return notes.read(text -> RichTexts.toPlainText(text.collaborative()));
        }
    }

    private static String titleAndPhoto(ThalwegClient client, String id) throws Exception {
        try (SharedDocument<SharedMap> document = client.openExisting(id, MAP).get(LIMIT_SECONDS, SECONDS)) {
            document.synced().get(LIMIT_SECONDS, SECONDS);
            return document.read(map -> map.get("title")) + " with " + photo(document);
        }
    }

    static String photo(SharedDocument<SharedMap> document) throws Exception {
        Handle handle = document.read(map -> Handle.read(map.get("photo")));
        try {
            return new String(document.readBlob(handle).get(LIMIT_SECONDS, SECONDS), StandardCharsets.UTF_8);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ServiceException refused) {
                return "the error " + refused.failure().code();
            }
            throw e;
        }
    }
}
