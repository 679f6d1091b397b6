package dev.thalweg.e2e.samples;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backend of {@code samples/board} continues with the data that it had in release 58de32c2. */
@Tag("interop")
@Tag("gate")
class ReleasedBoardIT {
    private static final String BOARD = "5a334598-9aee-4eb2-9a11-b3ac94b11f9e";
    private static final DocumentType<Comments> COMMENTS = DocumentType.of(parts -> Comments.in(parts, "comments"));

    private String address;

    @Test
    void hasItsMembersCardsLimitsCommentsAndVersions(@TempDir Path data) throws Exception {
        Boards.unpack("58de32c2", data);
        try (ChildProcess backend = Boards.start(data)) {
            address = backend.awaitLine("Open ");
            assertThat(Boards.request(address, "pilot", "user", null).body()).contains("Regatta", "COMMENTER");
            assertThat(Boards.request(address, "pilot", "search?query=yellow+buoys", null).body())
                    .contains("Lay the course");
            assertThat(addCard("Doing").body()).contains("its limit is 1");
            assertThat(addCard("Done").statusCode()).isEqualTo(200);

            try (ThalwegClient pilot = Boards.client(address, "pilot", BOARD)) {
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

    private HttpResponse<String> addCard(String column) {
        return Boards.request(address, "skipper", "boards/" + BOARD + "/cards",
                JsonObject.builder().put("column", column).put("title", "Signal the start").build().toJson());
    }
}
