package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.Snapshot;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * A proxy falsifies the operations that clients receive. They cannot detect that, but the demo reports that
 * the replicas differ.
 */
@Tag("slow")
class DivergedIT {
    /** The amount in a frame, which contains JSON as text within JSON. */
    private static final Pattern AMOUNT = Pattern.compile("(incrementAmount[\\\\\"]+:)\\d+");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @ParameterizedTest
    @OneTarget("wasm-gc")
    void divergenceIsReportedWithATrace(String target) throws Exception {
        List<String> sockets = new ArrayList<>();
        Page page = browser.blank(new NewContextOptions().setAcceptDownloads(true));
        page.routeWebSocket(Pattern.compile("/socket\\.io/"), socket -> {
            sockets.add(socket.url());
            var server = socket.connectToServer();
            // Either client can connect first. The author of an operation does not read it again.
            server.onMessage(frame -> socket.send(AMOUNT.matcher(frame.text()).replaceAll("$199")));
        });
        page.navigate(browser.server().address("/?latency=0&target=" + target));
        DemoPage demo = browser.demo(page, "[data-rig]");
        demo.pick("counter");
        demo.converges();
        assertThat(sockets).as("a socket for each client").hasSize(2);
        assertThat(demo.control("trace").isVisible()).isFalse();

        demo.client("b").row("sandbags-placed").increment();
        Snapshot apart = demo.shows(shown -> {
            assertThat(shown.state()).isEqualTo("diverged");
            assertThat(shown.stamp()).isEqualTo("Diverged — this is a bug");
        });
        assertThat(apart.digests()).hasSize(2);
        assertThat(List.of(apart.value("a", "sandbags-placed"), apart.value("b", "sandbags-placed")))
                .containsExactly("219", "121");
        demo.screenshot("diverged-" + target);

        Download download = page.waitForDownload(() -> demo.control("trace").click());
        try (InputStream file = download.createReadStream()) {
            JsonObject trace = (JsonObject) JsonValue.parse(new String(file.readAllBytes(), StandardCharsets.UTF_8));
            assertThat(trace.string("format")).isEqualTo("thalweg-trace-1");
            assertThat(((JsonArray) trace.get("messages")).values().toString()).contains("incrementAmount");
            assertThat(((JsonArray) trace.get("replicas")).values().stream()
                    .map(replica -> ((JsonObject) replica).get("digest"))).doesNotHaveDuplicates().hasSize(2);
        }
    }
}
