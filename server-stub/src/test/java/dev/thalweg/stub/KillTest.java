package dev.thalweg.stub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ContainerClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service is killed and stopped while clients write. No operation that a client has received may be lost. */
@Tag("processes")
@Tag("gate")
class KillTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("count", SharedCounter.TYPE)
            .build();
    private static final InsecureTokenProvider TOKENS = new InsecureTokenProvider("12345", "Ada");

    @TempDir
    Path data;

    private final List<String> received = new CopyOnWriteArrayList<>();

    private static ContainerClient client(String address) {
        JvmPlatform machine = new JvmPlatform();
        return new ContainerClient(machine::ask, machine::close,
                ContainerClient.services(machine.platform(), address, TOKENS, ChannelTypes.of(SharedCounter.TYPE)));
    }

    private static <T> @Nullable T get(java.util.concurrent.Future<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    private static String toJson(SequencedMessage message) {
        JsonWriter writer = new JsonWriter();
        message.write(writer);
        return writer.toString();
    }

    /** Returns all persisted messages. */
    private static List<JsonValue> record(String address, String document) throws Exception {
        List<JsonValue> record = new ArrayList<>();
        List<JsonValue> page;
        do {
            HttpRequest request = HttpRequest
                    .newBuilder(
                            URI.create(address + "deltas/tinylicious/" + document + "?from=" + record.size()))
                    .header("Authorization", "Basic " + TOKENS.sign("tinylicious", document)).build();
            page = ((JsonArray) JsonValue
                    .parse(HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body())).values();
            record.addAll(page);
        } while (!page.isEmpty());
        return record;
    }

    private static long value(ContainerClient client, Container container) throws Exception {
        return (long) (double) get(client.call(() -> (double) container.object("count", SharedCounter.TYPE).value()));
    }

    private void endInTheMiddleAndGoOn(boolean kill) throws Exception {
        int port = ChildProcess.freePort();
        ServerProcess process = ServerProcess.start(port, data);
        try (ContainerClient a = client(process.address()); ContainerClient b = client(process.address())) {
            Container first = get(a.createContainer(SCHEMA));
            String id = get(a.attach(first));
            get(a.connected(first));
            Container second = get(b.getContainer(id, SCHEMA));
            get(b.run(() -> second.subscribe(event -> {
                if (event instanceof ContainerEvent.Sequenced sequenced) {
                    received.add(toJson(sequenced.message()));
                }
            })));
            get(b.connected(second));
            int made = 0;
            while (received.size() < 150) {
                for (int i = 0; i < 10; i++, made++) {
                    get(a.run(() -> first.object("count", SharedCounter.TYPE).increment(1)));
                }
            }
            if (kill) {
                process.process().kill();
            } else {
                assertThat(process.process().terminate()).isEqualTo(143);
            }
            List<String> broadcast = List.copyOf(received);
            for (int i = 0; i < 10; i++, made++) {
                get(a.run(() -> first.object("count", SharedCounter.TYPE).increment(1)));
            }
            process = ServerProcess.start(port, data);

            get(a.saved(first));
            get(b.connected(second));
            assertThat(value(a, first)).isEqualTo(made);
            int last = get(a.call(first::sequenceNumber));
            org.awaitility.Awaitility.await().atMost(60, TimeUnit.SECONDS)
                    .until(() -> get(b.call(second::sequenceNumber)) >= last);
            assertThat(value(b, second)).isEqualTo(made);
            try (ContainerClient c = client(process.address())) {
                Container late = get(c.getContainer(id, SCHEMA));
                get(c.connected(late));
                assertThat(value(c, late)).isEqualTo(made);
            }

            List<JsonValue> record = record(process.address(), id);
            for (int i = 0; i < record.size(); i++) {
                assertThat(((JsonObject) record.get(i)).number("sequenceNumber")).isEqualTo(i + 1);
            }
            for (String message : broadcast) {
                JsonObject known = (JsonObject) JsonValue.parse(message);
                assertThat(record.get((int) known.number("sequenceNumber") - 1).toJson()).isEqualTo(known.toJson());
            }
        } finally {
            process.close();
        }
    }

    @Test
    void broadcastOperationsSurviveAKillAndClientsReconnect() throws Exception {
        endInTheMiddleAndGoOn(true);
    }

    @Test
    void stoppingCompletesAcceptedOperations() throws Exception {
        endInTheMiddleAndGoOn(false);
    }
}
