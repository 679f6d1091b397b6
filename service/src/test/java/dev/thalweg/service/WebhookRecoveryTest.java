package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills the service between an edit and its event. The receiver is the program of the documentation. */
@Tag("processes")
@Tag("deep")
class WebhookRecoveryTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final String TENANT_KEY = "0123456789abcdef";
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));

    @TempDir
    Path folder;

    private ServiceProcess start() throws IOException {
        return ServiceProcess.start(Map.of("THALWEG_ADMINISTRATOR_KEY", KEY, "THALWEG_METRICS", "off"), "--port", "0",
                "--data", folder.resolve("data").toString(), "--webhook-internal", "--webhook-edit-interval", "3600",
                "--webhook-idle-time", "3600");
    }

    private static JsonObject post(ServiceProcess service, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(service.address() + "api/accounts/tenants" + path))
                .header("Authorization", "Bearer " + KEY).POST(BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return JsonCasts.object(JsonValue.parse(http.send(request, BodyHandlers.ofString()).body()), "response");
        }
    }

    private ChildProcess receiver(int port, String secret) throws IOException {
        Matcher program = Pattern.compile("(?ms)^```java program\n(.*?)^```$")
                .matcher(Files.readString(Path.of("../docs/webhooks.md")));
        assertThat(program.find()).isTrue();
        Path source = Files.writeString(folder.resolve("Receiver.java"),
                program.group(1).replace("8080", String.valueOf(port)));
        ChildProcess receiver = ProcessCommand
                .java(List.of("-cp", System.getProperty("java.class.path"), source.toString(), secret)).start();
        receiver.awaitPort(port);
        return receiver;
    }

    /* Waits for a number of events about edits, and returns the sequence number of the last one. */
    private static int edits(ChildProcess receiver, int count) throws Exception {
        Pattern edited = Pattern.compile("document.edited .*\"plan\",\"sequenceNumber\":(\\d+)");
        await().atMost(60, TimeUnit.SECONDS).until(() -> edited.matcher(receiver.log()).results().count() == count);
        return edited.matcher(receiver.log()).results().mapToInt(event -> Integer.parseInt(event.group(1)))
                .skip(count - 1L).sum();
    }

    private static void awaitText(ChildProcess receiver, int events) {
        await().atMost(60, TimeUnit.SECONDS)
                .until(() -> receiver.log().contains("\"notes\",\"localFirst\":true,\"sequenceNumber\":" + events));
    }

    @Test
    void reportsEditsAfterACrash() throws Exception {
        int port = ChildProcess.freePort();
        ServiceProcess service = start();
        post(service, "", "{'id':'acme','keys':['" + TENANT_KEY + "','" + TENANT_KEY + "']}");
        String secret = post(service, "/acme/webhooks", "{'url':'http://127.0.0.1:" + port + "/','localFirst':true}")
                .string("secret");
        try (ChildProcess receiver = receiver(port, secret)) {
            int first;
            try (service;
                    ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"),
                            new InsecureTokenProvider(TENANT_KEY, "Ada"))) {
                SharedDocument<SharedCounter> document = client.open("plan", TYPE).get(60, TimeUnit.SECONDS);
                document.edit(counter -> counter.increment(1));
                assertThat(receiver.awaitLine("document.created")).contains("\"document\":\"plan\"");
                first = edits(receiver, 1);
                for (int i = 0; i < 20; i++) {
                    document.edit(counter -> counter.increment(1));
                    document.synced().get(60, TimeUnit.SECONDS);
                }
                SharedDocument<RichText> notes = client.openText("notes").get(60, TimeUnit.SECONDS);
                notes.edit(text -> text.insert(0, "low"));
                awaitText(receiver, 3);
                notes.edit(text -> text.insert(3, " tide"));
                notes.synced().get(60, TimeUnit.SECONDS);
                service.process().kill();
            }
            try (ServiceProcess restarted = start()) {
                assertThat(edits(receiver, 2)).isGreaterThanOrEqualTo(first + 20);
                awaitText(receiver, 8);
                assertThat(restarted.process().isAlive()).isTrue();
            }
        }
    }
}
