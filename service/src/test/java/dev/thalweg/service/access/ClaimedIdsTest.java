package dev.thalweg.service.access;

import static dev.thalweg.service.CommandResult.ends;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.service.access.Tenant.User;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that create documents give them to no user who has claimed their ids, and to none of their guests. */
class ClaimedIdsTest {
    @TempDir
    Path folder;

    private Tenant tenant;
    private User host;
    private User guest;

    private void claim(Node node, String... ids) throws Exception {
        tenant = new Tenant(node);
        host = tenant.member("member");
        guest = tenant.user();
        for (String id : ids) {
            tenant.token(host.session(), id);
            tenant.share(host.session(), id, guest, "viewer").is(200);
        }
    }

    /* Returns a folder with the service document "salaries" and the local-first document "diary". */
    private Path foreignDocuments() throws Exception {
        Path data = folder.resolve("foreign");
        try (EmbeddedService service = EmbeddedService.builder().tenant(tenant.id, "k".repeat(32)).port(0).folder(data)
                .start()) {
            ThalwegClient backend = service.client("backend");
            backend.open("salaries").join().edit(map -> map.set("ada", JsonValue.of(1)));
            backend.openText("diary").join().edit(text -> text.insert(0, "Private"));
        }
        return data;
    }

    private void assertAccess(Node node, Map<String, Boolean> expected) throws Exception {
        for (Map.Entry<String, Boolean> id : expected.entrySet()) {
            int status = id.getValue() ? 200 : 403;
            node.send("POST", tenant.path + "/token", guest.session(), "{'document':'" + id.getKey() + "'}").is(status);
            node.send("GET", tenant.members(id.getKey()), host.session(), "").is(status);
        }
    }

    @Test
    void anImportBesideARunningServiceDropsThem() throws Exception {
        PostgresSettings database = TestDatabase.create();
        try (Node node = Node.inDatabase(database)) {
            claim(node, "salaries", "own", "later");
            tenant.write(host.session(), "own");
            String earlier = tenant.token(guest.session(), "salaries");
            Path file = folder.resolve("salaries.json");
            ends(0, "export", foreignDocuments(), tenant.id + "/salaries", file);

            ends(0, "import", database.url(), file);
            ends(0, "import", database.url(), file, "--as", tenant.id + "/own");

            assertAccess(node, Map.of("salaries", false, "own", true, "later", true));
            await().atMost(Node.LIMIT)
                    .untilAsserted(() -> node.send("GET", "/deltas/" + tenant.id + "/salaries", earlier, "").is(403));
            ends(0, "import", folder.resolve("new"), file);
            assertThat(folder.resolve("new/accounts.sqlite")).doesNotExist();
        }
    }

    @Test
    void aCopyDropsThemWhicheverSideHasTheAccounts() throws Exception {
        Path own = folder.resolve("own");
        try (Node node = Node.inFolder(own)) {
            claim(node, "salaries", "diary", "own", "later");
            tenant.write(host.session(), "own");
        }
        Path foreign = foreignDocuments();

        ends(0, "copy", own, foreign, "--accounts");
        ends(0, "copy", foreign, own);

        for (Path data : List.of(own, foreign)) {
            try (Node node = Node.inFolder(data)) {
                assertAccess(node, Map.of("salaries", false, "diary", false, "own", true, "later", true));
            }
        }
    }
}
