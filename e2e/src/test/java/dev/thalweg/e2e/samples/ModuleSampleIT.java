package dev.thalweg.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The TypeScript sample, compiled in strict mode against the declarations, with a client on the JVM. */
@Tag("interop")
class ModuleSampleIT {
    private static final long LIMIT_SECONDS = 30;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void aTerminalAndAProgramInJavaShareAPoll() throws Exception {
        Samples.install("samples/module");
        String url = browser.server().address("");
        DocumentType<SharedOrMap> type = DocumentType.of(parts -> parts.object("votes", SharedOrMap.TALLY));
        try (ChildProcess sample = Samples.run("module", List.of("--url", url, "--name", "Ada"));
                ThalwegClient bob = ThalwegClient.at(url, new InsecureTokenProvider("12345", "Bob"))) {
            String document = sample.awaitLine("poll ");
            sample.writeLine("tea");
            sample.writeLine("coffee");
            sample.awaitLine("votes coffee 1, tea 1");

            SharedDocument<SharedOrMap> poll = bob.openExisting(document, type).get(LIMIT_SECONDS, TimeUnit.SECONDS);
            sample.awaitLine("Bob is here");
            poll.edit(votes -> votes.increment("tea", 2));
            sample.awaitLine("votes coffee 1, tea 3");
            sample.writeLine("undo");
            sample.awaitLine("taken back");

            assertThat(sample.finish()).isZero();
            assertThat(sample.awaitLine("final ")).isEqualTo("tea 3");
        }
    }

    @Test
    void aDocumentWithoutVotesIsReported() throws Exception {
        Samples.install("samples/module");
        String url = browser.server().address("");
        try (ThalwegClient bob = ThalwegClient.at(url, new InsecureTokenProvider("12345", "Bob"))) {
            bob.open("river-gauges").get(LIMIT_SECONDS, TimeUnit.SECONDS);
        }
        try (ChildProcess sample = Samples.run("module", List.of("--url", url, "river-gauges"))) {
            assertThat(sample.awaitLine(url + " says: ")).contains("votes");
            assertThat(sample.finish()).isEqualTo(1);
        }
    }

    @Test
    void terminalsEditOffline() throws Exception {
        Samples.install("samples/module");
        String url = browser.server().address("");
        String minutes = "minutes-" + UUID.randomUUID();
        try (ChildProcess ada = online(List.of("minutes", "--url", url, "--name", "Ada", minutes));
                ChildProcess bob = online(List.of("minutes", "--url", url, "--name", "Bob", minutes))) {
            ada.writeLine("gauge 24");
            bob.awaitLine("minutes gauge 24");
            bob.writeLine("offline");
            bob.awaitLine("now offline");
            bob.writeLine("ford is dry");
            bob.awaitLine("minutes gauge 24 / ford is dry");
            ada.writeLine("gate shut");
            bob.writeLine("online");
            // The order of concurrent lines depends on the random names of the replicas.
            await().atMost(Duration.ofSeconds(LIMIT_SECONDS)).untilAsserted(() -> assertThat(minutes(ada))
                    .startsWith("minutes gauge 24 / ").contains("gate shut", "ford is dry").isEqualTo(minutes(bob)));
            assertThat(ada.finish()).isZero();
            assertThat(bob.finish()).isZero();
            ada.awaitLine("final 3 lines");
            bob.awaitLine("final 3 lines");
        }
    }

    private static ChildProcess online(List<String> arguments) throws IOException {
        ChildProcess terminal = Samples.run("module", arguments);
        terminal.awaitLine("now online");
        return terminal;
    }

    private static String minutes(ChildProcess terminal) {
        return terminal.log().lines().filter(line -> line.startsWith("minutes ")).reduce("", (earlier, last) -> last);
    }

    @Test
    void tablesSynchronizeThroughTheService() throws Exception {
        Path root = Path.of(System.getProperty("thalweg.root"));
        String printed = ProcessCommand.of("node", root.resolve("e2e/module/sessions.mjs").toString(),
                root.resolve("web/target/module/thalweg-local.js").toString(), browser.server().address("")).run();
        assertThat(JsonValue.parse(printed)).isEqualTo(JsonValue.parse("""
                {"rows":[{"type":"insert_row","tbl":"todo","row_id":"a","values":[["title","boat"]]}],
                "told":{"ada":{"at":3}},"gone":{},"states":["online","offline","connecting","online","closed"],
                "kinds":"the document is of kind tables, not text","errors":["state","argument","state"]}"""));
    }
}
