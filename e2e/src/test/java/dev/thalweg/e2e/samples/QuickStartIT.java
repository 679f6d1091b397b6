package dev.thalweg.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The sample programs with the quick-start API. */
class QuickStartIT {
    private static ThalwegServer server;

    @BeforeAll
    static void start() throws Exception {
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)),
                new MemoryStore(), outcomes -> new MemoryJournal());
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @Test
    void aTextIsEditedOffline() throws Exception {
        try (ChildProcess minutes = Samples.run("quickstart", List.of("minutes", server.address()))) {
            minutes.awaitLine("Written offline.");
            assertThat(minutes.finish()).isZero();
        }
        try (ThalwegClient bob = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Bob"))) {
            assertThat(bob.openText("minutes").join().<String>read(RichText::text)).endsWith("Written offline.\n");
        }
    }

    @Test
    void twoClientsSeeEachOtherAndUndoTheirOwnEdits() throws Exception {
        try (ChildProcess poll = Samples.run("quickstart", List.of("poll", server.address()))) {
            poll.awaitLine("Bob looks at names");
            assertThat(poll.awaitLine("without Bob's vote: ")).isEqualTo("0");
            assertThat(poll.awaitLine("with Bob's vote: ")).isEqualTo("1");
            assertThat(poll.finish()).isZero();
        }
    }

    @Test
    void allThreadsOfABackendUseOneDocument() throws Exception {
        try (ChildProcess board = Samples.run("quickstart", List.of("board", server.address(), "0"));
                HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(board.awaitLine("listening on ")))
                    .POST(HttpRequest.BodyPublishers.ofString("Buy paint")).build();
            var first = http.sendAsync(request, HttpResponse.BodyHandlers.discarding());
            var second = http.sendAsync(request, HttpResponse.BodyHandlers.discarding());
            assertThat(first.get().statusCode()).isEqualTo(201);
            assertThat(second.get().statusCode()).isEqualTo(201);
            board.awaitLine("2 tasks");
        }
    }
}
