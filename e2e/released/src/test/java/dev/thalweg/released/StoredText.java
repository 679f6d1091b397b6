package dev.thalweg.released;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.journals.SqlJournal;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** Opens a text that {@code openText} of a release stored on a device. */
final class StoredText {
    private static final long LIMIT_SECONDS = 60;
    private static final Path MODULES = Node.ROOT.resolve("web/target/module");

    private StoredText() {}

    /**
     * Returns the contents of a text, with its marks.
     *
     * @param store  a copy of the entry's folder or file
     * @param online whether to wait until the text is synchronized with the service
     */
    static JsonValue read(Path store, JsonObject entry, String address, boolean online) throws Exception {
        String name = entry.string("id");
        if (entry.string("platform").equals("Node.js")) {
            Assumptions.assumeTrue(Files.exists(MODULES.resolve("thalweg-local.js")), "the modules were not compiled");
            Node.install();
            return JsonValue.parse(Node.run("e2e/released/text.mjs", MODULES.toString(), store.toString(), name,
                    address, online ? "online" : "offline", Node.PROJECT).getLast());
        }
        try (ThalwegClient client = ThalwegClient.at(address, new InsecureTokenProvider("12345", "reader"))) {
            SharedDocument<RichText> text = (Files.isDirectory(store) ? client.openText(name, store)
                    : client.openText(name, SqlJournal.sqlite(store))).get(LIMIT_SECONDS, TimeUnit.SECONDS);
            if (online) {
                text.synced().get(LIMIT_SECONDS, TimeUnit.SECONDS);
            }
            // Otherwise closing waits for the service.
            text.disconnect();
            return text.read(rich -> rich.contents().toJson());
        }
    }
}
