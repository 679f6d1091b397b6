package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.JvmReplica;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.Snapshot;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonValue;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/** Several pages and clients on the JVM share one document. */
@ParameterizedClass
@OneTarget("js")
class SharedDocumentIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Parameter
    String target;

    private DemoPage demo;

    @BeforeEach
    void open() {
        demo = browser.open("target=" + target, "");
        demo.converges();
    }

    @Test
    @Tag("slow")
    void twoTabsShareADocumentByItsAddress() {
        Page second = browser.visit(demo.page().url(), new Browser.NewContextOptions());
        DemoPage other = browser.demo(second, "[data-rig]");
        other.pick("counter");
        demo.pick("counter");
        other.converges(Map.of("sandbags-placed", "120"));
        String visitor = second.locator("[data-mount]").getAttribute("data-visitor");
        audience(demo, "A" + visitor, "B" + visitor);
        audience(other, "A on another page", "B on another page");

        demo.client("a").row("sandbags-placed").increment();
        other.client("b").row("sandbags-placed").increment();
        demo.converges(Map.of("sandbags-placed", "122"));
        other.converges(Map.of("sandbags-placed", "122"));

        demo.race();
        other.race();
        Snapshot here = demo.converges(Map.of("sandbags-placed", "138"));
        Snapshot there = other.converges(Map.of("sandbags-placed", "138"));
        assertThat(there.digests()).isEqualTo(here.digests());
        assertThat(here.log()).anyMatch(line -> line.endsWith("+5 · A"))
                .anyMatch(line -> line.endsWith("+5 · A" + visitor));

        second.context().close();
        demo.shows(shown -> assertThat(demo.root().locator("[data-note='audience']").innerText())
                .isEqualTo("connected: A B"));
    }

    @Test
    @Tag("smoke")
    void aClientOnTheJvmConvergesWithThePage() throws Exception {
        demo.pick("counter");
        try (JvmReplica replica = JvmReplica.open(browser.server(), demo.documentId(), "Ada")) {
            audience(demo, "Ada");
            demo.race();
            replica.edit(container -> {
                container.object("counter", SharedCounter.TYPE).increment(2);
                container.object("map", SharedMap.TYPE).set("mill-race", JsonValue.of(99));
                container.object("or-map", SharedOrMap.TYPE).remove("wash-fill");
            });
            demo.converges(Map.of("sandbags-placed", "130"));
            demo.pick("or-map");
            demo.converges(Map.of("wash-fill", "struck"));
            demo.client("b").row("wash-fill").reopen();
            demo.converges(Map.of("wash-fill", "12"));
            demo.pick("map");
            Snapshot ended = demo.converges(Map.of("mill-race", "99"));
            assertThat(ended.log()).anyMatch(line -> line.endsWith("set mill-race = 99 · Ada"));
            demo.shows(shown -> {
                try {
                    assertThat(replica.digest()).isEqualTo(ended.digests().get(0));
                } catch (Exception e) {
                    throw new AssertionError("no digest", e);
                }
            });
        }
    }

    @Test
    @Tag("slow")
    void theServerStartsAClientOnItsOwnJvm() {
        demo.startJvmClient();
        demo.shows(shown -> assertThat(shown.said()).startsWith("A Java client has joined"));
        audience(demo, "JVM");
        demo.shows(shown -> assertThat(shown.log()).anyMatch(line -> line.endsWith("· JVM")));
        demo.race();
        demo.convergesWithResult("A and B edited");
        demo.screenshot("jvm-client-" + target);
    }

    private static void audience(DemoPage demo, String... names) {
        demo.shows(shown -> assertThat(demo.root().locator("[data-note='audience']").innerText()).contains(names));
    }
}
