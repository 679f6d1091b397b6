package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.ResettingProxy;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page whose connection has ended without an event. The service's own pings would reveal that only after 45 seconds. */
@Tag("interop")
class WakeUpIT extends OrderForms {
    /* During a sleep, the clock advances and timers do not. */
    private static final String SLEEP = "() => { const now = Date.now; Date.now = () => now() + 15_000; }";
    private static final String ONLINE = "dispatchEvent(new Event('online'))";
    private static final String VISIBLE = "document.dispatchEvent(new Event('visibilitychange'))";

    private final List<String> frames = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {SLEEP, ONLINE, VISIBLE})
    void aPageThatWakesReconnects(String wakeUp) throws IOException {
        try (var proxy = new ResettingProxy(URI.create(service.address()).getPort())) {
            Page ada = open(proxy);
            proxy.silence();
            enter(control(open("plain", "Bob", Scopes.ALL), "title"), "Nails");
            awaitStored(Order::title, "Nails");
            assertThat(control(ada, "title")).hasValue("Tools");

            ada.evaluate(wakeUp);

            assertThat(control(ada, "title")).hasValue("Nails");
            enter(control(ada, "title"), "Screws");
            awaitStored(Order::title, "Screws");
            ada.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ONLINE, VISIBLE})
    void aPageThatWakesDoesNotWaitForItsNextAttempt(String wakeUp) throws IOException {
        try (var proxy = new ResettingProxy(URI.create(service.address()).getPort())) {
            browser.expect("WebSocket");
            Page ada = open(proxy);
            // The page wakes at the start of a long wait, and reports whether an attempt begins in its first half.
            ada.evaluate("""
                    () => {
                        const stop = container.on("reconnectScheduled", ({ delayMillis }) => {
                            if (delayMillis > 2000) {
                                stop();
                                setTimeout(() => (window.early ??= false), delayMillis / 2);
                                container.on("connectionStateChanged", () => (window.early ??= true));
                                setTimeout(() => %s);
                            }
                        });
                    }""".formatted(wakeUp));
            proxy.refuse(true);
            proxy.cut();

            ada.waitForCondition(() -> ada.evaluate("window.early") != null);

            assertEquals(true, ada.evaluate("early"));
            ada.close();
        }
    }

    @Test
    void anAnsweredPingAndADisconnectedPageChangeNothing() throws IOException {
        try (var proxy = new ResettingProxy(URI.create(service.address()).getPort())) {
            Page ada = open(proxy);
            ada.evaluate("() => { window.changes = 0; container.on('connectionStateChanged', () => changes++); }");
            ada.evaluate(ONLINE);
            ada.waitForCondition(() -> frames.contains("430[]"));
            assertEquals(0, ada.evaluate("changes"));

            ada.evaluate("container.disconnect()");
            ada.evaluate(ONLINE);
            ada.evaluate(VISIBLE);
            enter(control(open("plain", "Bob", Scopes.ALL), "title"), "Nails");
            awaitStored(Order::title, "Nails");
            assertThat(ada.locator("#status")).hasText("disconnected");
            assertThat(control(ada, "title")).hasValue("Tools");
        }
    }

    private Page open(ResettingProxy proxy) throws IOException {
        Page page = browser.blank(new Browser.NewContextOptions());
        page.onWebSocket(socket -> socket.onFrameReceived(frame -> frames.add(frame.text())));
        page.navigate(address("plain") + "?url=" + proxy.url() + "&id=" + id + "&token=" + token("Ada", Scopes.ALL));
        assertThat(page.locator("#status")).hasText("connected");
        return page;
    }
}
