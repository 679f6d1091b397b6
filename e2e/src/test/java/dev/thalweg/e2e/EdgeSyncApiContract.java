package dev.thalweg.e2e;

import static dev.thalweg.e2e.SyncWire.WRITER;
import static dev.thalweg.e2e.SyncWire.append;
import static dev.thalweg.e2e.SyncWire.token;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

/** What the adapters for Cloudflare and Deno have in common beyond the sync API: their options, limits and methods. */
abstract class EdgeSyncApiContract extends SyncApiContract {
    @Test
    void acceptsBothKeysOfATenant() throws Exception {
        assertThat(wire.send("GET", "/api/state", token("tinylicious", "old key", "d", WRITER, 3600), "").statusCode())
                .isEqualTo(200);
    }

    @Test
    void answersPreflightsAndUnknownPaths() throws Exception {
        HttpResponse<String> preflight = wire.send("OPTIONS", "/api/push", "", "");
        assertThat(preflight.headers().firstValue("access-control-allow-headers").orElse("")).contains("authorization");
        assertError(wire.send("POST", "/delete", token("d"), "[\"tinylicious\",\"d\"]"), 404, "Not Found");
    }

    @Test
    void namesTheLimitOfBodiesAndMessages() throws Exception {
        String large = " ".repeat(8 * 1024 * 1024 + 1);
        assertError(wire.send("POST", "/api/push", token("limits"), large), 413, "8388609 bytes, the limit is 8388608");
        SyncWire.Socket socket = wire.join("ada", token("limits"));
        socket.next("snapshot");
        assertThat(socket.send(large).next("closed").toJson()).contains("1009", "the limit is 8388608");
    }

    @Test
    void deletesADocumentAndRejectsItsReplicas() throws Exception {
        TextDocument text = new TextDocument("ada");
        wire.push("deleted", append(text, "secret"));
        SyncWire.Socket socket = wire.join("ada", token("deleted"));
        socket.next("snapshot");

        assertThat(wire.send("DELETE", "/deleted", "", "").body()).isEqualTo("true");
        assertThat(socket.closeCode()).isEqualTo(1013);
        assertThat(wire.send("DELETE", "/deleted", "", "").body()).isEqualTo("false");
        assertError(wire.send("POST", "/api/push", token("deleted"), append(text, "!")), 410, "deleted");
        assertThat(open("deleted", "Bob").<String>read(RichText::text)).isEmpty();
    }
}
