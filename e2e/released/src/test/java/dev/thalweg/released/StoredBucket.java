package dev.thalweg.released;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Restores a database with removed attachments, whose bucket has the release's claim and has kept erased versions. */
final class StoredBucket {
    private static final String CLAIM_PERIOD = "thalweg.internal.claimPeriodMillis";
    private static final long LIMIT_SECONDS = 60;

    private StoredBucket() {}

    /** Returns the documents, the named versions of one, and the keys that the next erasure of another one erases. */
    static JsonValue read(Path release, JsonObject entry, Path directory, EmbeddedPostgres server) throws Exception {
        FolderBucket bucket = new FolderBucket(Release.copy(release.resolve(entry.string("bucket")), directory));
        String releasedClaim = claims(bucket).getFirst();
        // A restored database would wait a minute for the previous owner.
        System.setProperty(CLAIM_PERIOD, "100");
        try (EmbeddedService service = StoredTenants.restored(release, entry, directory, server).attachments(bucket)
                .start()) {
            Tenant tenant = service.tenants().get("vendor");
            ThalwegClient client = tenant.client();
            List<String> missing = new ArrayList<>();
            tenant.exportTo(OutputStream.nullOutputStream(), (document, attachment) -> missing.add(attachment));
            assertThat(missing).as("removed attachments that count as lost").isEmpty();

            assertThat(client.eraseHistory("permit").get(LIMIT_SECONDS, SECONDS).retainedAttachments()).isZero();
            assertThat(claims(bucket)).hasSize(1).doesNotContain(releasedClaim);
            return JsonObject.builder().put("erased", JsonArray.ofStrings(List.copyOf(bucket.erased())))
                    .put("contents", StoredTenants.contents(client)).put("versions", versions(client, "album")).build();
        } finally {
            System.clearProperty(CLAIM_PERIOD);
        }
    }

    private static List<String> claims(FolderBucket bucket) throws IOException {
        return bucket.list("").stream().filter(key -> key.startsWith("owner-")).toList();
    }

    private static JsonObject versions(ThalwegClient client, String id) throws Exception {
        JsonObject.Builder versions = JsonObject.builder();
        for (var version : client.namedVersions(id).get(LIMIT_SECONDS, SECONDS)) {
            try (var past = client.openAt(id, version.sequenceNumber(), StoredTenants.MAP).get(LIMIT_SECONDS,
                    SECONDS)) {
                versions.put(version.name(), past.read(map -> map.get("title")) + " with " + StoredTenants.photo(past));
            }
        }
        return versions.build();
    }
}
