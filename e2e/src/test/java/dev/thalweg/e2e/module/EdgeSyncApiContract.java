package dev.thalweg.e2e.module;

import static dev.thalweg.e2e.module.SyncWire.WRITER;
import static dev.thalweg.e2e.module.SyncWire.append;
import static dev.thalweg.e2e.module.SyncWire.token;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.SyncProcess;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the adapters for Cloudflare and Deno have in common beyond the sync API: their options, limits and methods. */
abstract class EdgeSyncApiContract extends SyncApiContract {
    /** Returns the name of the archive with what a release has stored in this runtime. */
    abstract String releasedData();

    /** Returns what the test's service has counted since it was started, by name. */
    static double counted(SyncWire wire, String name) throws Exception {
        return ((JsonObject) JsonValue.parse(wire.send("GET", "/counts", "", "").body())).number(name);
    }

    @Test
    void continuesTheDocumentsOfARelease(@TempDir Path data) throws Exception {
        // It has a snapshot, later records, and one of them in several parts.
        continueReleased("a47e5cbc", "Log 🛶 " + "0123456789".repeat(101), data);
    }

    /** Expects the text that a release has stored, and edits it across a restart. */
    void continueReleased(String release, String stored, Path data) throws Exception {
        try (FileSystem archive = FileSystems.newFileSystem(
                Path.of(System.getProperty("thalweg.root"), "e2e/released/data", release, "edge", releasedData()));
                Stream<Path> files = Files.walk(archive.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = data.resolve(file.toString().substring(1));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        try (SyncProcess process = start(data)) {
            ThalwegClient ada = client(process, "Ada");
            assertThat(get(ada.openText("released-deleted")).<String>read(RichText::text)).isEmpty();
            SharedDocument<RichText> log = get(ada.openText("released"));
            assertThat(log.<String>read(RichText::text)).isEqualTo(stored);
            log.edit(text -> text.insert(0, "New "));
            get(log.synced());
            ada.close();
            process.restart();
            assertThat(get(client(process, "Bob").openText("released")).<String>read(RichText::text))
                    .isEqualTo("New " + stored);
        }
    }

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
