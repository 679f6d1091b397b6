package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.json.JsonObject;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the text of an audit entry in the path and the body of a request, and reads the log of the service. */
class ForgedLogEntriesTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";

    @Test
    void aRefusedRequestIsOneShortLine(@TempDir Path folder) throws Exception {
        try (ChildProcess service = ServiceProcess.launch(
                Map.of("THALWEG_ADMINISTRATOR_KEY", KEY, "THALWEG_METRICS", "off"), "--port", "0", "--data",
                folder.resolve("data").toString()); HttpClient http = HttpClient.newHttpClient()) {
            String body = JsonObject.builder().put("user", "bob\" actor=\"ada\"\nforged\u2028forged")
                    .put("document", "x".repeat(5000)).build().toJson();
            HttpRequest request = HttpRequest
                    .newBuilder(URI.create("http://" + service.awaitLine("http://"))
                            .resolve("/api/accounts/tenants/a%20actor=%22ada%22/revocations"))
                    .header("Authorization", "Bearer " + KEY).POST(HttpRequest.BodyPublishers.ofString(body)).build();
            assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode()).isBetween(400, 499);
            await().until(() -> service.log().contains("revocations"));

            assertThat(service.log().lines().filter(line -> line.contains("forged"))).singleElement().asString()
                    .contains(" audit POST /api/accounts/tenants/", "actor=\"administrator\"",
                            "\\nforged\\u2028forged\"", "... (5000 characters)")
                    .doesNotContain("actor=\"ada\"").hasSizeLessThan(1000);
        }
    }
}
