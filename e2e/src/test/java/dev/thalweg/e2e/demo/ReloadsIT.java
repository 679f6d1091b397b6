package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.TestBrowser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of pending edits in the first tab when a client or the page is reloaded, or when they are late. */
@ParameterizedClass
@CsvSource({"wasm-gc, 1280", "js, 390"})
@Tag("slow")
class ReloadsIT {
    private static final String NOT_SENT = "not sent: a reload does not repeat a request";
    private static final String STORED_DOCUMENTS = """
            () => new Promise(resolve => indexedDB.open("thalweg-demo").onsuccess = ({ target: { result: database } }) => {
              const names = [...database.objectStoreNames], transaction = database.transaction(names);
              const requests = names.map(name => transaction.objectStore(name).getAllKeys());
              transaction.oncomplete = () => resolve(JSON.stringify(requests.map(({ result }) => result)));
            })""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Parameter(0)
    String target;

    @Parameter(1)
    int width;

    private Page page;
    private DemoPage demo;
    private DemoPage.Client b;

    private record Request(String panel, String row, String action) {}

    @BeforeEach
    void open() {
        page = browser.visit(browser.server().address("/?latency=0&target=" + target),
                new NewContextOptions().setViewportSize(width, 900));
        demo = browser.demo(page, "[data-rig]");
        b = demo.client("b");
        demo.converges();
    }

    @Test
    void aReloadFromTheSummaryWaitsForTheEdits() {
        b.toggleLink();
        b.row("low-ford").increment();
        demo.reload();
        demo.shows(shown -> {
            assertThat(shown.said()).contains("waits until B is connected");
            assertThat(shown.value("b", "low-ford")).isEqualTo("43");
        });
        b.toggleLink();
        demo.convergesWithResult("Client B reloads from the latest summary");
        demo.converges(Map.of("low-ford", "43"));
    }

    @Test
    void theRowOfARequestSaysThatAReloadHasNotSentIt() {
        List<Request> requests = List.of(new Request("claims", "north-levee", "claim"),
                new Request("registers", "datum-weir", "write"), new Request("queue", "next order", "acquire"),
                new Request("pact-map", "quorum", "set"));
        b.toggleLink();
        demo.shows(shown -> assertThat(shown.said()).contains("but not requests"));
        for (Request request : requests) {
            demo.pick(request.panel());
            b.row(request.row()).act(request.action());
        }
        demo.shows(shown -> assertThat(shown.stamp()).isEqualTo("Link cut — B, 4 to resubmit"));
        b.reload();
        demo.shows(shown -> assertThat(shown.stamp()).isEqualTo("Link cut — B, 0 to resubmit"));
        assertNotSent(requests);
        demo.screenshot("not-sent-" + width);
        b.toggleLink();
        demo.converges(Map.of("quorum", "3"));
        assertNotSent(requests);

        b.row("quorum").act("set");
        assertThat(demo.converges(Map.of("quorum", "4")).client("b").row("quorum").note()).isEmpty();
    }

    private void assertNotSent(List<Request> requests) {
        for (Request request : requests) {
            demo.pick(request.panel());
            demo.shows(shown -> assertThat(shown.client("b").row(request.row()).note()).isEqualTo(NOT_SENT));
        }
    }

    @Test
    void theNextPageSendsPendingEditsOnceAndLaterOnesForgetTheDocument() {
        demo.client("a").toggleLink();
        b.toggleLink();
        demo.pick("claims");
        b.row("north-levee").claim();
        demo.pick("counter");
        demo.race();
        page.reload();
        demo.converges(Map.of("sandbags-placed", "128"));
        demo.convergesWithResult("A request of B was not sent, because the reload has ended it");
        assertNotSent(List.of(new Request("claims", "north-levee", "claim")));

        // The service has this edit, and its acknowledgement is on the way.
        demo.pick("counter");
        demo.latency(1500);
        int before = demo.snapshot().sequenceNumber();
        b.row("sandbags-placed").increment();
        demo.shows(shown -> assertThat(shown.log().getFirst()).contains("+1 · B"));
        page.reload();
        assertThat(demo.converges(Map.of("sandbags-placed", "129")).sequenceNumber()).isGreaterThan(before);

        String id = demo.documentId();
        assertThat(page.evaluate(STORED_DOCUMENTS)).asString().contains(id);
        demo.shows(shown -> {
            page.navigate(browser.server().address("/?latency=0&target=" + target));
            demo.converges();
            assertThat(page.evaluate(STORED_DOCUMENTS)).asString().doesNotContain(id);
        });
    }

    @Test
    void aReloadKeepsTheLatencyAndSaysThatItHasRestoredALink() {
        demo.latency(150);
        demo.jitter(true);
        b.toggleLink();
        demo.shows(shown -> assertThat(shown.state()).isEqualTo("cut"));
        page.reload();
        demo.converges();
        assertThat(demo.control("latency")).hasValue("150");
        assertThat(demo.control("jitter")).isChecked();
        assertThat(page.locator("[data-notice]")).hasText("The reload has restored the links that you had cut.");
    }

    @Test
    void aLateRemovalPlaysInThreeStepsAndReturnsEachTimeThatItIsLate() {
        Locator steps = demo.root().locator(".story li");
        Locator returned = b.root().locator("[data-returned]");
        demo.control("late").click();
        demo.shows(shown -> {
            assertThat(shown.value("a", "upper-reach")).isEqualTo("17");
            assertThat(shown.value("b", "upper-reach")).isEqualTo("no book");
        });
        demo.converges(Map.of("upper-reach", "17"));
        assertThat(returned).containsText("Another user has edited what this change would remove");
        assertThat(steps).containsText(new String[] {"B goes offline", "A knows nothing", "goes back to B"});
        assertThat(steps.last()).hasAttribute("aria-current", "step");
        assertThat(steps.first()).isInViewport();
        assertThat(returned.getByText("Dismiss")).isInViewport();
        demo.screenshot("late-" + width);
        demo.shows(shown -> assertThat(shown.stamp()).endsWith("identical, but returned work waits in B"));
        returned.getByText("Dismiss").click();
        assertThat(returned).isHidden();
        demo.shows(shown -> assertThat(shown.stamp()).endsWith("identical, nothing pending"));

        b.toggleLink();
        assertThat(demo.root().locator("[data-note='audience']")).hasText("connected: A");
        b.row("upper-reach").act("delete");
        demo.client("a").row("upper-reach").increment();
        demo.shows(shown -> assertThat(shown.log()).anyMatch(line -> line.endsWith("soundings = 18 · A")));
        b.toggleLink();
        demo.converges(Map.of("upper-reach", "18"));
        returned.getByText("Do it anyway").click();
        assertThat(demo.converges(Map.of("upper-reach", "no book")).client("a").row("upper-reach").note())
                .isEqualTo("removed by another client");
        assertThat(returned).isHidden();
    }
}
