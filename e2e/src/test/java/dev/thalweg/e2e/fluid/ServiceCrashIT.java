package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.ServiceProcess;
import dev.thalweg.e2e.support.Snapshot;
import dev.thalweg.e2e.support.TestBrowser;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** The service is killed or stopped while both clients write continuously, and restarts with the stored data. */
@Tag("processes")
@Tag("deep")
class ServiceCrashIT {
    /** A way to end the service. */
    private interface End {
        void end(ServiceProcess server) throws InterruptedException;
    }

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @TempDir
    Path data;

    @ParameterizedTest
    @OneTarget("js")
    void noEditIsLostOrDuplicated(String target) throws Exception {
        browser.expect("ERR_CONNECTION_(REFUSED|RESET)");
        browser.expect("WebSocket connection to .* failed");
        browser.expect("ERR_EMPTY_RESPONSE|ERR_INCOMPLETE_CHUNKED_ENCODING|ERR_SOCKET_NOT_CONNECTED");
        try (ServiceProcess server = ServiceProcess.start(data)) {
            DemoPage demo = browser.open(server, "target=" + target, "");
            demo.pick("counter");
            Snapshot before = demo.converges(Map.of("sandbags-placed", "120"));

            for (End end : List.<End>of(ServiceProcess::kill, ServiceProcess::close)) {
                int number = demo.snapshot().sequenceNumber();
                clickRepeatedly(demo);
                demo.shows(shown -> assertThat(shown.sequenceNumber()).isGreaterThan(number + 40));
                end.end(server);
                Snapshot down = demo.shows(shown -> assertThat(shown.clients().values())
                        .allSatisfy(client -> assertThat(client.connection()).isNotEqualTo("connected")));
                assertThat(down.state()).isEqualTo("revising");
                stopClicking(demo);
                demo.client("a").row("sandbags-placed").increment();
                demo.client("b").row("sandbags-placed").decrement();
                demo.shows(shown -> {
                    assertThat(shown.client("b").pending()).isPositive();
                    assertThat(shown.stamp()).startsWith("Server not reached — A and B try again, ");
                    assertThat(shown.said()).contains("Is it still running?");
                });
                assertThat(demo.client("a").root().innerText()).contains("server not reached");
                demo.screenshot("server-gone-" + target);

                server.restart();
                String expected = Integer.toString(120 + clicks(demo));
                Snapshot after = demo.converges(Map.of("sandbags-placed", expected));
                assertThat(after.sequenceNumber()).as("the line goes on").isGreaterThan(down.sequenceNumber());

                DemoPage newcomer = browser.open(server, "target=" + target, demo.documentId());
                newcomer.pick("counter");
                assertThat(newcomer.converges(Map.of("sandbags-placed", expected)).digests())
                        .isEqualTo(after.digests()).isNotEqualTo(before.digests());
                newcomer.page().context().close();
            }
        }
    }

    /** Clicks + in both clients every 20 ms and counts the clicks. */
    private static void clickRepeatedly(DemoPage demo) {
        demo.root().evaluate("""
                shown => {
                  const buttons = shown.querySelectorAll("[data-key='sandbags-placed'] [data-action='increment']");
                  window.clicks ??= 0;
                  window.clickRepeatedly = setInterval(() => buttons.forEach(button => { button.click(); window.clicks++; }), 20);
                }""");
    }

    private static void stopClicking(DemoPage demo) {
        demo.page().evaluate("clearInterval(window.clickRepeatedly)");
    }

    private static int clicks(DemoPage demo) {
        return (Integer) demo.page().evaluate("window.clicks");
    }
}
