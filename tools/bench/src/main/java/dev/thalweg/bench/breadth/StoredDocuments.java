package dev.thalweg.bench.breadth;

import static dev.thalweg.bench.breadth.Feature.expect;
import static dev.thalweg.bench.breadth.Structures.LINE;
import static dev.thalweg.bench.breadth.Structures.MAP;
import static dev.thalweg.bench.breadth.Users.times;
import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.DocumentPage;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import java.io.OutputStream;
import java.util.List;

/** Many documents and long histories, in each database. */
final class StoredDocuments {
    private static final int PAGE = 10;

    private StoredDocuments() {}

    static List<Feature<?>> all() {
        Feature.Setup<Tenant> sqlite = run -> run.services.sqliteTenant();
        Feature.Setup<Tenant> postgres = run -> run.services.postgresTenant(run);
        return List.of(documents("SQLite", sqlite), documents("PostgreSQL", postgres), history("SQLite", sqlite),
                history("PostgreSQL", postgres));
    }

    /** Creates n documents of each kind, whose ids begin with {@code map-} and {@code text-}. */
    static void create(ThalwegClient client, int n) {
        times(n, i -> {
            join(client.open("map-" + i, MAP, map -> map.set("number", JsonValue.of(i)))).close();
            try (var text = join(client.openText("text-" + i))) {
                text.edit(contents -> contents.insert(0, LINE.repeat(40)));
            }
        });
    }

    /** Makes n edits, each in a batch of its own. */
    static void edit(SharedDocument<SharedMap> document, int n) {
        times(n, i -> {
            document.edit(map -> map.set("key " + i, JsonValue.of(i)));
            join(document.synced());
        });
    }

    private static int list(ThalwegClient client) {
        int count = 0;
        String after = null;
        do {
            DocumentPage page = join(client.documents(after, PAGE));
            count += page.documents().size();
            after = page.next();
        } while (after != null);
        return count;
    }

    private static Feature<?> documents(String database, Feature.Setup<Tenant> setup) {
        return new Feature<>("Java", "documents in " + database, 10, setup)
                .timed("create n of each kind", (tenant, n) -> create(tenant.client(), n))
                .timed("list them", (tenant, n) -> expect(list(tenant.client()), 2 * n))
                .timed("export the tenant", (tenant, n) -> tenant.exportTo(OutputStream.nullOutputStream()))
                .timed("delete one local-first text", (tenant, n) -> join(tenant.client().delete("text-0")));
    }

    private static Feature<?> history(String database, Feature.Setup<Tenant> setup) {
        return new Feature<>("Java", "history in " + database, 50,
                run -> new Users<>(run, setup.prepare(run).client(), MAP, map -> {}))
                .timed("save n edits one by one", (users, n) -> edit(users.editor, n))
                .timed("list the periods", (users, n) -> join(users.client.history(users.id)))
                .timed("open the middle version",
                        (users, n) -> join(users.client.openAt(users.id, n / 2, MAP)).close())
                .timed("duplicate", (users, n) -> join(users.client.duplicate(users.id, null, MAP, map -> {})))
                .timed("summarize and erase", (users, n) -> join(users.client.eraseHistory(users.id)));
    }
}
