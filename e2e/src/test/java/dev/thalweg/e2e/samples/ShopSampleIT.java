package dev.thalweg.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.e2e.support.ResettingProxy;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop as three processes, with kills, a cut and a restored folder. */
@Tag("interop")
class ShopSampleIT {
    private static final List<String> NAMES = List.of("river", "mill", "weir");
    private static final Path DATA = Path.of(System.getProperty("thalweg.root"), "samples/target/data/shop");

    private final Map<String, Integer> ports = new HashMap<>();
    /* All connections from and to weir pass through these. */
    private final Map<String, ResettingProxy> proxies = new HashMap<>();
    private final Map<String, ChildProcess> nodes = new HashMap<>();

    @BeforeEach
    void startAll() throws IOException {
        Samples.deleteData("shop");
        for (String name : NAMES) {
            ports.put(name, ChildProcess.freePort());
            proxies.put(name, new ResettingProxy(ports.get(name)));
        }
        start("river", "mill", "weir");
    }

    @AfterEach
    void stopAll() throws IOException {
        nodes.values().forEach(ChildProcess::close);
        for (ResettingProxy proxy : proxies.values()) {
            proxy.close();
        }
    }

    private void start(String... names) throws IOException {
        for (String name : names) {
            List<String> arguments = new ArrayList<>(List.of(name, "a secret of all nodes"));
            for (String other : NAMES) {
                boolean crosses = name.equals("weir") != other.equals("weir");
                arguments.add(
                        String.valueOf(crosses ? URI.create(proxies.get(other).url()).getPort() : ports.get(other)));
            }
            nodes.put(name, Samples.run("shop", arguments));
        }
        for (String name : names) {
            nodes.get(name).awaitLine("ready");
        }
    }

    private void cutOffWeir(boolean cut) throws IOException {
        for (ResettingProxy proxy : proxies.values()) {
            proxy.refuse(cut);
            proxy.cut();
        }
    }

    private String ask(String node, String command) throws IOException {
        ChildProcess process = nodes.get(node);
        int before = answers(process).size();
        process.writeLine(command);
        return await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10))
                .until(() -> answers(process), all -> all.size() > before).getLast();
    }

    private static List<String> answers(ChildProcess process) {
        String log = process.log();
        return log.substring(0, log.lastIndexOf('\n') + 1).lines().filter(line -> line.startsWith("> "))
                .map(line -> line.substring(2)).toList();
    }

    private void awaitAnswer(String node, String command, String answer) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(ask(node, command)).isEqualTo(answer));
    }

    @Test
    void nothingThatWasConfirmedIsLostAndNothingIsSoldTwice(@TempDir Path backup) throws IOException {
        ask("weir", "receive tea 3");
        awaitAnswer("river", "stock tea", "3, here 0");
        assertThat(ask("weir", "sell tea")).isEqualTo("confirmed");
        assertThat(ask("weir", "add ada tea")).isEqualTo("[tea]");
        awaitAnswer("mill", "cart ada", "[tea]");
        nodes.get("weir").kill();
        Files.copy(DATA.resolve("weir/journal.1"), backup.resolve("journal"));
        for (int i = 0; i < 50; i++) {
            assertThat(ask(NAMES.get(i % 2), "add guest" + i + " salt")).isEqualTo("[salt]");
        }
        awaitAnswer("mill", "demand", "{salt=50, tea=1}");
        nodes.get("river").kill();
        start("weir");
        awaitAnswer("weir", "demand", "{salt=50, tea=1}");
        assertThat(ask("weir", "sell tea")).as("river may know a sale")
                .isEqualTo("refused: this node has no tea to sell");
        start("river");
        awaitAnswer("weir", "stock tea", "2, here 2");
        assertThat(ask("weir", "sell tea")).isEqualTo("confirmed");
        assertThat(ask("weir", "add bob rice")).isEqualTo("[rice]");
        awaitAnswer("weir", "demand", "{rice=1, salt=50, tea=1}");
        awaitAnswer("river", "cart bob", "[rice]");

        nodes.get("weir").kill();
        Files.copy(backup.resolve("journal"), DATA.resolve("weir/journal.1"), StandardCopyOption.REPLACE_EXISTING);
        cutOffWeir(true);
        start("weir");
        assertThat(ask("weir", "add bob milk")).as("a known cart that it takes for a new one").isEqualTo("[milk]");
        assertThat(ask("river", "add bob eggs")).isEqualTo("[rice, eggs]");
        assertThat(ask("weir", "stock tea")).isEqualTo("2, here 0");
        cutOffWeir(false);

        for (String node : NAMES) {
            awaitAnswer(node, "cart bob", "[rice, milk, eggs]");
            awaitAnswer(node, "demand", "{eggs=1, milk=1, rice=1, salt=50, tea=1}");
        }
        awaitAnswer("weir", "stock tea", "1, here 1");
        assertThat(ask("weir", "sell tea")).isEqualTo("confirmed");
        assertThat(ask("weir", "sell tea")).startsWith("refused");
        assertThat(nodes.get("weir").finish()).isZero();
        awaitAnswer("mill", "stock tea", "0, here 0");
    }
}
