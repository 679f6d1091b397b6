package app;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.RecordCodecs;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import java.time.LocalDate;

/** Edits both kinds of documents at a URL, and prints what they had before. Arguments: URL, tenant, key. */
public final class Client {
    private record Visit(String name, LocalDate day) {}

    public static void main(String[] args) {
        var type = DocumentType.of(parts -> parts.map("visits", RecordCodecs.of(Visit.class)));
        var tokens = new TokenIssuer(args[1], args[2]).provider(JsonObject.builder().put("id", "ada").build(),
                Scopes.ALL);
        try (var client = ThalwegClient.at(ServiceEndpoint.at(args[0], args[1]), tokens)) {
            var visits = client.open("visits", type).join();
            var text = client.openText("minutes").join();
            String before = visits.read(all -> all.get("ada").orElse(null)) + " [" + text.read(now -> now.text()) + "]";
            System.out.println(Client.class.getModule().getName() + " " + before);
            visits.edit(all -> all.set("ada", new Visit("Ada", LocalDate.of(2027, 3, 1))));
            text.edit(now -> now.insert(0, "Weir"));
            visits.synced().join();
            text.synced().join();
        }
    }
}
