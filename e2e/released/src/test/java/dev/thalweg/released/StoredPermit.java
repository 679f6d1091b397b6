package dev.thalweg.released;

import dev.thalweg.container.UnsentWork;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.schema.DocumentType;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/**
 * Opens a store without its service, as {@code permit.mjs} does in Node.js. Its user may edit one part, has read an
 * attachment, and has added one that the service has refused.
 */
final class StoredPermit {
    private static final long LIMIT_SECONDS = 60;
    private static final Path MODULE = Node.ROOT.resolve("web/target/module/thalweg.js");

    record Permit(SharedMap notes, SharedMap remarks) {
        static final DocumentType<Permit> TYPE = DocumentType.of(
                parts -> new Permit(parts.object("notes", SharedMap.TYPE), parts.object("remarks", SharedMap.TYPE)));
    }

    private StoredPermit() {}

    /** @param store a copy of the entry's folder */
    static JsonValue read(Path store, JsonObject entry) throws Exception {
        String address = entry.string("address");
        String id = entry.string("id");
        if (entry.string("platform").equals("Node.js")) {
            Assumptions.assumeTrue(Files.exists(MODULE), "the modules were not compiled");
            Node.install();
            return JsonValue.parse(Node.run("e2e/released/permit.mjs", MODULE.toString(), store.toString(), id, address,
                    Node.PROJECT).getLast());
        }
        // Without a token, nothing is sent to the address that the store has recorded.
        try (ThalwegClient client = ThalwegClient.at(address,
                (request, outcome) -> outcome.failed(Failure.temporary(0, "offline")))) {
            SharedDocument<Permit> document = client.open(id, Permit.TYPE, store).get(LIMIT_SECONDS, TimeUnit.SECONDS);
            document.disconnect();
            CompletableFuture<JsonValue> refused = new CompletableFuture<>();
            document.onUnsentWork(work -> refused.completeAsync(() -> refused(work), Runnable::run));
            byte[] photo = document.readBlob(document.read(permit -> Handle.read(permit.notes().get("photo"))))
                    .get(LIMIT_SECONDS, TimeUnit.SECONDS);
            return JsonObject.builder()
                    .put("editable",
                            JsonArray
                                    .ofStrings(List.of("notes", "remarks").stream().filter(document::canEdit).toList()))
                    .put("photo", new String(photo, StandardCharsets.UTF_8))
                    .put("late", document.<JsonValue>read(permit -> permit.remarks().get("late")))
                    .put("refused", refused.get(LIMIT_SECONDS, TimeUnit.SECONDS)).build();
        }
    }

    /* The lengths of the returned attachments to which the returned document refers. */
    private static JsonValue refused(UnsentWork<Permit> work) {
        Handle scan = Handle.read(work.document().remarks().get("scan"));
        return new JsonArray(work.edits().stream().filter(edit -> edit.path().equals(scan.path()))
                .map(edit -> (JsonString) ((JsonObject) edit.operation()).get("bytes"))
                .<JsonValue>map(bytes -> JsonValue.of(Base64.getDecoder().decode(bytes.value()).length)).toList());
    }
}
