package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.Snapshot;
import dev.thalweg.e2e.support.TestBrowser;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;

/** The demo page writes a summary, and a client that loads it equals one that was always connected. */
class SummaryIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Tag("slow")
    @ParameterizedTest
    @OneTarget("wasm-gc")
    void aClientReloadsFromTheSummary(String target) {
        DemoPage demo = browser.open("target=" + target, "");
        demo.pick("counter");
        demo.race();
        demo.converges(Map.of("sandbags-placed", "128"));

        demo.summarize();
        demo.convergesWithResult("Summary written: it contains everything up to #");
        String panel = demo.root().locator("[data-panel='summary']").innerText();
        assertThat(panel).as("the tree, with what did not change left to the summary before")
                .containsPattern("(?m)^\\.channels/$").containsPattern("header  \\d+").contains(".metadata")
                .containsPattern("unchanged").containsPattern("\\d+ parts of the previous summary");
        assertThat(panel).as("its size and its commit").containsPattern("\\d+ characters in \\d+ blobs")
                .containsPattern("[0-9a-f]{40}");
        demo.screenshot("summary-" + target);

        demo.client("a").row("sandbags-placed").increment();
        demo.converges(Map.of("sandbags-placed", "129"));
        demo.reload();
        Snapshot reloaded = demo.convergesWithResult("Client B reloads from the latest summary.");
        assertThat(reloaded.value("b", "sandbags-placed")).isEqualTo("129");

        demo.pick("claims");
        demo.client("b").row("north-levee").claim();
        demo.converges(Map.of("north-levee", "B", "pump-house", "Survey"));

        demo.summarize();
        demo.shows(shown -> assertThat(shown.log()).filteredOn(line -> line.contains("summaryAck")).hasSize(2));
        demo.convergesWithResult("Summary written");
        assertThat(demo.root().locator("[data-panel='summary']").innerText()).isNotEqualTo(panel);
    }
}
