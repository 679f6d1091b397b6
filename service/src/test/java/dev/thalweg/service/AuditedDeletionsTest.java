package dev.thalweg.service;

import static dev.thalweg.service.CommandResult.ends;
import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.service.internal.operations.Logs;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Follows the manual: after restoring a backup, an operator repeats what the audit log lists. */
@Isolated
class AuditedDeletionsTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    private static final String STRANGE = "old{\"draft\"}";

    @TempDir
    Path folder;

    @AfterEach
    void logAsBefore() {
        ch.qos.logback.classic.Logger audit = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("audit");
        audit.detachAndStopAllAppenders();
        audit.setAdditive(true);
    }

    private EmbeddedService start(String data) throws Exception {
        return EmbeddedService.builder().tenant("acme", KEY).port(0).folder(folder.resolve(data)).start();
    }

    private static ThalwegClient backend(EmbeddedService service, boolean remote) {
        return !remote ? service.client("backend")
                : ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"),
                        new TokenIssuer("acme", KEY).provider(JsonObject.of("id", JsonValue.of("backend")),
                                List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE)));
    }

    /* Returns the point at which the document has a password, which the next edit deletes. */
    private static int leak(ThalwegClient client, String id) throws Exception {
        try (SharedDocument<SharedMap> document = get(client.open(id, TYPE))) {
            document.edit(map -> map.set("password", JsonValue.of("swordfish")));
            get(document.synced());
            int point = document.sequenceNumber();
            document.edit(map -> map.delete("password"));
            get(document.synced());
            return point;
        }
    }

    private static void repeat(JsonObject entry, ThalwegClient backend) throws Exception {
        switch (entry.string("message")) {
            case "erase" -> get(backend.eraseHistory(entry.string("document")));
            case "replace user" ->
                    get(backend.replaceUser(entry.string("id"), new Author(entry.string("newId"), "Former user")));
            case "lock" -> get(backend.lock(entry.string("document")));
            case "unlock" -> get(backend.unlock(entry.string("document")));
            case "delete" -> get(backend.delete(entry.string("document")));
            case "revoke" -> assertThat(entry.string("user")).isEqualTo("cem");
            default -> throw new AssertionError(entry);
        }
    }

    @Test
    void anErasureWithAnUnknownMemberErasesNothing() throws Exception {
        try (EmbeddedService service = start("live"); HttpClient http = HttpClient.newHttpClient()) {
            int leaked = leak(service.client("cem"), "guide");
            String token = new TokenIssuer("acme", KEY).sign("guide", JsonObject.of("id", JsonValue.of("backend")),
                    List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE));
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create(service.address() + "/deltas/acme/guide/history/erase"))
                            .header("Authorization", "Bearer " + token)
                            .POST(HttpRequest.BodyPublishers.ofString("{\"oldest\":2}")).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains("sequenceNumber", "oldest");
            assertThat(get(service.client("cem").history("guide")).oldest()).isLessThan(leaked);
        }
    }

    @Test
    void theOptionCanStandBeforeACommand() throws Exception {
        try (EmbeddedService service = start("live")) {
            leak(service.client("cem"), "guide");
        }
        ends(0, "--audit-log", folder.resolve("audit.log"), "backup", folder.resolve("live"), folder.resolve("backup"));
        assertThat(folder.resolve("audit.log")).content().contains("\"message\":\"backup\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void erasedDataStaysErasedAfterRestoringABackup(boolean remote) throws Exception {
        int leaked;
        try (EmbeddedService service = start("live")) {
            leaked = leak(service.client("cem"), "guide");
            leak(service.client("cem"), STRANGE);
        }
        ends(0, "backup", folder.resolve("live"), folder.resolve("backup"));
        ends(0, "restore", folder.resolve("backup"), folder.resolve("restored"));
        Path file = folder.resolve("audit.log");
        Logs.configure(Logs.Format.TEXT, file);
        try (EmbeddedService service = start("live"); ThalwegClient backend = backend(service, remote)) {
            get(backend.eraseHistory("guide"));
            get(backend.replaceUser("cem", new Author("former-1", "Former user")));
            get(backend.lock("guide"));
            get(backend.unlock("guide"));
            get(backend.delete(STRANGE));
            assertThat(backend.delete("missing")).failsWithin(Duration.ofMinutes(1));
            get(backend.history("guide"));
            service.revoke("cem");
        }

        List<JsonObject> entries = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            entries.add((JsonObject) JsonValue.parse(line));
        }
        assertThat(entries).extracting(entry -> entry.string("message")).containsExactly("erase", "replace user",
                "lock", "unlock", "delete", "revoke");
        assertThat(entries.subList(0, 5)).allMatch(entry -> JsonValue.of("backend").equals(entry.get("actor"))
                && JsonValue.of("acme").equals(entry.get("tenant")));
        try (EmbeddedService service = start("restored"); ThalwegClient backend = backend(service, remote)) {
            assertThat(get(backend.history("guide")).oldest()).isLessThan(leaked);
            assertThat(get(backend.history(STRANGE)).periods().toString()).contains("cem");
            for (JsonObject entry : entries) {
                repeat(entry, backend);
            }
            assertThat(get(backend.history("guide")).oldest()).isGreaterThan(leaked);
            assertThat(get(backend.replaceUser("cem", new Author("former-1", "Former user")))).isEmpty();
            assertThat(backend.history(STRANGE)).failsWithin(Duration.ofMinutes(1));
        }
    }
}
