package dev.thalweg.released;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** The service continues the audit log of a release, in the form that operators' programs read. */
final class StoredAudit {
    private static final long LIMIT_SECONDS = 60;
    private static final String DOCUMENT = "/api/console/documents/tinylicious/audited";

    private StoredAudit() {}

    /** Closes a connection. Returns the entries of the log for closed connections, with the members that do not vary. */
    static JsonValue closeConnection(ProductionService service, JsonObject entry) throws Exception {
        try (ThalwegClient client = StoredLease.client(service.address(), "ada", Scopes.ALL)) {
            var document = client.open("audited").get(LIMIT_SECONDS, SECONDS);
            document.edit(map -> map.set("open", JsonValue.of(true)));
            document.synced().get(LIMIT_SECONDS, SECONDS);
            JsonArray clients = request(service, entry, "GET", DOCUMENT).object("body").array("clients");
            String id = ((JsonObject) clients.get(0)).string("id");
            assertThat(request(service, entry, "DELETE", DOCUMENT + "/clients/" + id).number("status")).isEqualTo(200);
        }
        List<JsonValue> closed = new ArrayList<>();
        for (String line : Files.readAllLines(service.folder().resolve("audit.log"))) {
            JsonObject logged = (JsonObject) JsonValue.parse(line);
            if (logged.has("client")) {
                JsonObject.Builder members = JsonObject.builder();
                for (String name : entry.array("members").strings()) {
                    members.put(name, logged.require(name));
                }
                closed.add(members.build());
            }
        }
        return new JsonArray(closed);
    }

    private static JsonObject request(ProductionService service, JsonObject entry, String method, String path)
            throws Exception {
        return service.request(entry.with("method", JsonValue.of(method)).with("path", JsonValue.of(path)));
    }
}
