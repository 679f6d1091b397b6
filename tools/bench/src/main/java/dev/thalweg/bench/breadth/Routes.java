package dev.thalweg.bench.breadth;

import static dev.thalweg.bench.breadth.Feature.expect;
import static dev.thalweg.bench.breadth.Structures.MAP;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.sync.internal.SyncJson;
import java.util.List;
import java.util.Random;

/** The HTTP routes of the production service and of its console, in a new tenant. */
final class Routes {
    private final Services services;
    private final String tenant;
    private final ThalwegClient client;
    private String document = "new";
    private String body = "";

    private Routes(Run run) throws Exception {
        services = run.services;
        tenant = services.productionTenant();
        client = Users.client(run, tenant, "ada");
        run.count(services.productionProcess());
    }

    static List<Feature<?>> all() {
        return List.of(sync(), operations(), console());
    }

    private String send(String method, String path) throws Exception {
        return services.send(method, path, new InsecureTokenProvider(Services.KEY, "ada").sign(tenant, document), body);
    }

    private JsonObject console(String path) throws Exception {
        return JsonCasts.object(JsonValue.parse(services.send("GET", "/api/console" + path, Services.KEY, "")), path);
    }

    private JsonObject consoleOfDocument(String view) throws Exception {
        return console("/documents/" + tenant + "/" + document + view);
    }

    /* Reads all pages of one of the console's lists, and returns the number of documents. */
    private int list(String path, String text) throws Exception {
        int count = 0;
        for (String after = ""; after != null;) {
            JsonObject page = console(path + "?tenant=" + tenant + "&text=" + text + after);
            count += page.array("documents").size();
            after = page.get("next") instanceof JsonObject next ? "&in=" + tenant + "&after=" + next.string("after")
                    : null;
        }
        return count;
    }

    private void preparePush(int insertions) {
        TextDocument text = new TextDocument("ada");
        Random random = new Random(1);
        Users.times(insertions, i -> text.insert(random.nextInt(text.length() + 1), "word "));
        body = SyncJson.push(DocumentKind.TEXT, "ada", text.eventsFrom(0)).toJson();
    }

    private void pull(int insertions) throws Exception {
        TextDocument text = new TextDocument("bob");
        for (boolean more = true; more;) {
            body = SyncJson.pull(DocumentKind.TEXT, text.versionVector(), Integer.MAX_VALUE).toJson();
            var reply = SyncJson.readPullReply(DocumentKind.TEXT, JsonValue.parse(send("POST", "/api/pull")));
            text.merge(text.read(reply.events()));
            more = reply.more();
        }
        expect(text.length(), insertions * "word ".length());
    }

    private static Feature<?> sync() {
        return new Feature<>("HTTP", "sync API", 1000, Routes::new)
                .untimed(Routes::preparePush)
                .timed("push n insertions", (routes, n) -> routes.send("POST", "/api/push"))
                .timed("pull and merge them", Routes::pull);
    }

    private static Feature<?> operations() {
        return new Feature<>("HTTP", "document with n edits", 50, run -> {
            Routes routes = new Routes(run);
            var users = new Users<>(run, routes.client, MAP, map -> {});
            StoredDocuments.edit(users.editor, run.size);
            routes.document = users.id;
            return routes;
        })
                .timed("read its operations",
                        (routes, n) -> routes.send("GET", "/deltas/" + routes.tenant + "/" + routes.document))
                .timed("its contents in the console", (routes, n) -> routes.consoleOfDocument("/contents"))
                .timed("its operations in the console", (routes, n) -> routes.consoleOfDocument("/operations"))
                .timed("its history in the console", (routes, n) -> routes.consoleOfDocument("/history"));
    }

    private static Feature<?> console() {
        return new Feature<>("HTTP", "console", 10, Routes::new)
                .untimed((routes, n) -> StoredDocuments.create(routes.client, n))
                .timed("list n service documents", (routes, n) -> expect(routes.list("/documents", ""), n))
                .timed("list n local-first documents", (routes, n) -> expect(routes.list("/local-first", ""), n))
                .timed("search for one", (routes, n) -> expect(routes.list("/documents", "map-0"), 1));
    }
}
