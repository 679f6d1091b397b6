package dev.thalweg.e2e.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/**
 * Controls a demo in a page by its test hooks, see {@code web/README.md}. Methods wait for a state that the page shows,
 * not for a fixed time; the time limit only ends failed tests.
 */
public final class DemoPage {
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(30);

    private final Page page;
    private final Locator root;
    private final Path screenshots;

    DemoPage(Page page, Locator root, Path screenshots) {
        this.page = page;
        this.root = root;
        this.screenshots = screenshots;
    }

    public Page page() {
        return page;
    }

    public Locator root() {
        return root;
    }

    /** Returns the id of the document from the page's address. */
    public String documentId() {
        String url = page.url();
        assertThat(url).contains("#doc=");
        return url.substring(url.indexOf("#doc=") + "#doc=".length());
    }

    public Snapshot snapshot() {
        return Snapshot.of(root.evaluate(Snapshot.SCRIPT));
    }

    // Waiting.

    /**
     * Waits until the demo satisfies some assertions.
     *
     * @return the state that satisfied them
     */
    public Snapshot shows(Consumer<Snapshot> what) {
        Snapshot[] last = new Snapshot[1];
        try {
            Awaitility.await().pollInSameThread().atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(LOOK_AGAIN)
                    .untilAsserted(() -> {
                        // Playwright delivers console messages and errors only during calls like this one.
                        last[0] = snapshot();
                        what.accept(last[0]);
                    });
        } catch (RuntimeException | AssertionError late) {
            throw new AssertionError("not seen within " + PATIENCE.toSeconds() + " s; last seen "
                    + (last[0] == null ? "nothing" : last[0].description()), late);
        }
        return last[0];
    }

    /**
     * Waits until the demo reports convergence, all digests are equal, and all clients have these acknowledged values.
     */
    public Snapshot converges(Map<String, String> values) {
        return shows(shown -> {
            assertThat(shown.clients()).isNotEmpty();
            shown.clients().forEach((name, client) -> values.forEach((key, value) -> {
                assertThat(client.row(key).value()).as("%s at %s", key, name).isEqualTo(value);
                assertThat(client.row(key).pending()).as("%s pending at %s", key, name).isFalse();
            }));
            assertConverged(shown);
        });
    }

    /** Waits until the demo reports convergence. */
    public Snapshot converges() {
        return converges(Map.of());
    }

    /** Waits until the last control has reported a result that contains a text, and all clients have converged. */
    public Snapshot convergesWithResult(String said) {
        return shows(shown -> {
            assertThat(shown.said()).contains(said);
            assertConverged(shown);
        });
    }

    private static void assertConverged(Snapshot shown) {
        assertThat(shown.state()).isEqualTo("converged");
        assertThat(shown.stamp())
                .matches("Converged — replicas identical, (nothing pending|but returned work waits in .+)");
        assertThat(shown.digests()).as("digests").hasSize(1).allMatch(digest -> !digest.isEmpty());
        assertThat(shown.clients().values()).allSatisfy(client -> {
            assertThat(client.pending()).isZero();
            assertThat(client.connection()).isEqualTo("connected");
        });
    }

    // Actions.

    /** Selects a structure, after opening the list that contains it if necessary. */
    public DemoPage pick(String panel) {
        Locator pick = root.locator("[data-pick='" + panel + "']");
        pick.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
        if (!pick.isVisible()) {
            control("more").click();
        }
        pick.click();
        return this;
    }

    public void race() {
        control("race").click();
    }

    public void redeliver() {
        control("redeliver").click();
    }

    public void reset() {
        control("reset").click();
    }

    public void summarize() {
        control("summarize").click();
    }

    public void reload() {
        control("reload").click();
    }

    public void startJvmClient() {
        control("jvm").click();
    }

    /** Loads Fluid's own client into the page. */
    public void addStockClient() {
        control("add-stock").click();
    }

    /** Sets the simulated latency. */
    public void latency(int millis) {
        control("latency").fill(Integer.toString(millis));
    }

    public void jitter(boolean on) {
        control("jitter").setChecked(on);
    }

    public Locator control(String name) {
        return root.locator("[data-control='" + name + "']");
    }

    public Client client(String name) {
        return new Client(root.locator("[data-client='" + name + "']"));
    }

    /** Saves a screenshot of the demo in the build's output. */
    public void screenshot(String name) {
        root.screenshot(new Locator.ScreenshotOptions().setPath(screenshots.resolve(name + ".png")));
    }

    /** Saves a screenshot of the whole page in the build's output. */
    public void pageScreenshot(String name) {
        page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(screenshots.resolve(name + ".png")));
    }

    /** One client of the demo. */
    public static final class Client {
        private final Locator root;

        private Client(Locator root) {
            this.root = root;
        }

        /** Disconnects or reconnects the client. */
        public void toggleLink() {
            root.locator("[data-control='link']").click();
        }

        /** Reloads the client from its store. Its link must be cut. */
        public void reload() {
            root.locator("[data-control='reload-client']").click();
        }

        public Row row(String key) {
            return new Row(root.locator("[data-key='" + key + "']"));
        }

        public Locator root() {
            return root;
        }
    }

    /** A row of a client. */
    public static final class Row {
        private final Locator root;

        private Row(Locator root) {
            this.root = root;
        }

        public void increment() {
            action("increment").click();
        }

        public void decrement() {
            action("decrement").click();
        }

        public void strike() {
            action("strike").click();
        }

        public void reopen() {
            action("reopen").click();
        }

        public void claim() {
            action("claim").click();
        }

        /** Clicks the button of an action, named like the method of the structure. */
        public void act(String name) {
            action(name).click();
        }

        Locator action(String name) {
            return root.locator("[data-action='" + name + "']");
        }
    }
}
