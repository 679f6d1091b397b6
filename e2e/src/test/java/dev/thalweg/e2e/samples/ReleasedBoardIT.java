package dev.thalweg.e2e.samples;

import static dev.thalweg.testkit.async.Futures.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backend of {@code samples/board} continues with the data that it had in release 58de32c2. */
@Tag("interop")
@Tag("gate")
class ReleasedBoardIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String BOARD = "5a334598-9aee-4eb2-9a11-b3ac94b11f9e";
    private static final DocumentType<Comments> COMMENTS = DocumentType.of(parts -> Comments.in(parts, "comments"));

    private String address;

    @Test
    void hasItsMembersCardsLimitsCommentsAndVersions(@TempDir Path data) throws Exception {
        unpack(data);
        // The history of the released board must not expire.
        try (ChildProcess backend = ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-jar",
                ROOT.resolve("samples/board/target/board.jar").toString(), "--board.data=" + data,
                "--thalweg.embedded.retention=36500d", "--server.port=" + ChildProcess.freePort()))
                .limit(Duration.ofMinutes(3)).start()) {
            address = backend.awaitLine("Open ");
            assertThat(request("pilot", "api/user", null).body()).contains("Regatta", "COMMENTER");
            assertThat(request("pilot", "api/search?query=yellow+buoys", null).body()).contains("Lay the course");
            assertThat(addCard("Doing").body()).contains("its limit is 1");
            assertThat(addCard("Done").statusCode()).isEqualTo(200);

            String token = ((JsonObject) JsonValue
                    .parse(request("pilot", "thalweg/token?document=" + BOARD, null).body())).string("token");
            try (ThalwegClient pilot = ThalwegClient.at(ServiceEndpoint.at(address + "thalweg", "boards"),
                    (request, outcome) -> outcome.succeeded(token))) {
                assertComment(get(pilot.openExisting(BOARD, COMMENTS)));
                List<NamedVersion> versions = get(pilot.namedVersions(BOARD));
                assertThat(versions).extracting(NamedVersion::name).containsExactly("Before the race");
                assertComment(get(pilot.openVersion(BOARD, versions.getFirst().id(), COMMENTS)));
            }
        }
    }

    private static void assertComment(SharedDocument<Comments> board) {
        List<CommentThread> threads = board.read(Comments::threads);
        assertThat(threads).extracting(CommentThread::quote).containsExactly("yellow");
        assertThat(threads.getFirst().orphaned()).isFalse();
        assertThat(threads.getFirst().comments()).extracting(Comment::body).containsExactly("We have only three.");
    }

    private static void unpack(Path data) throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(ROOT.resolve("e2e/released/data/58de32c2/board.zip"));
                Stream<Path> files = Files.walk(archive.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = data.resolve(file.toString().substring(1));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private HttpResponse<String> addCard(String column) throws Exception {
        return request("skipper", "api/boards/" + BOARD + "/cards",
                JsonObject.builder().put("column", column).put("title", "Signal the start").build().toJson());
    }

    private HttpResponse<String> request(String user, String path, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path))
                .header("Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":only for this test").getBytes(UTF_8)))
                .header("Content-Type", "application/json").timeout(Duration.ofMinutes(1));
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
