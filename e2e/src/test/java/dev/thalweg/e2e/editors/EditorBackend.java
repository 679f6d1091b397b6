package dev.thalweg.e2e.editors;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentType;
import java.util.List;

/** The service, the Java client and the page for tests of {@code thalweg-editor}. */
record EditorBackend(EmbeddedService service, ThalwegClient client, StaticServer pages) {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final DocumentType<SharedString> TYPE = DocumentType.of(parts -> {
        parts.object("fields", SharedMap.TYPE);
        parts.object("comments", SharedMap.TYPE);
        return parts.object("body", SharedString.TYPE);
    });

    static EditorBackend start() throws Exception {
        StaticServer pages = EditorPages.serve("editor");
        EmbeddedService service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0).start();
        return new EditorBackend(service, service.client("backend"), pages);
    }

    SharedDocument<SharedString> create(String id, String html) {
        return client.open(id, TYPE, body -> RichTexts.setHtml(body.collaborative(), html)).join();
    }

    String token(String id, String user, List<String> scopes) {
        return new TokenIssuer(TENANT, KEY).sign(id,
                JsonObject.of("id", JsonValue.of(user), "name", JsonValue.of(user)), scopes);
    }

    void stop() throws Exception {
        try (service) {
            pages.close();
        }
    }
}
