package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An Angular application with Zone.js is stable while its documents are open, which hydration and tests wait for. */
@Tag("interop")
class ZoneIT extends OrderForms {
    @Test
    void isStableAndIdleAfterEditsAndReconnects() throws IOException {
        Page ada = visit();
        awaitIdle(ada);

        backend.edit(parts -> parts.order().root().set("title", "Nails"));
        assertThat(ada.locator("h1")).hasText("Nails");
        ada.locator("#edit").click();
        enter(control(ada, "budget"), "40");
        enter(ada.locator("#city"), "Bern");
        awaitStored(order -> order.title() + " " + order.address().city(), "Nails! Bern");
        awaitIdle(ada);

        ada.locator("#reconnect").click();
        ada.locator("#edit").click();
        awaitStored(Order::title, "Nails!!");
        awaitIdle(ada);
    }

    @Test
    void isStableWhileItWaitsForTheServiceAndListenersKeepTheirZone() throws IOException {
        Page ada = visit();
        ada.locator("#another").click();
        assertThat(ada.locator("#plain")).hasText("connected");
        ada.waitForFunction("stable");

        browser.expect("WebSocket|ERR_INTERNET_DISCONNECTED");
        ada.context().setOffline(true);
        ada.evaluate("sockets.forEach((each) => each.close())");
        assertThat(ada.locator("#plain")).not().hasText("connected");
        ada.locator("#reconnect").click();
        ada.locator("#edit").click();
        assertThat(ada.locator("#status")).hasText("saving");
        ada.waitForFunction("stable");

        ada.context().setOffline(false);
        awaitStored(Order::title, "Tools!");
        assertThat(ada.locator("#plain")).hasText("connected");
        ada.waitForFunction("stable");
    }

    private Page visit() throws IOException {
        Page page = browser.blank(new Browser.NewContextOptions());
        page.addInitScript(
                """
                window.sockets = [];
                window.WebSocket = new Proxy(WebSocket, { construct: (type, all) => sockets[sockets.length] = new type(...all) });""");
        page.navigate(
                address("zone") + "?url=" + service.address() + "&id=" + id + "&token=" + token("Ada", Scopes.ALL));
        assertThat(page.locator("#status")).hasText("connected");
        return page;
    }

    private static void awaitIdle(Page page) {
        page.evaluate("() => void (window.isIdle = false, idle().then(() => (isIdle = true)))");
        page.waitForFunction("isIdle && stable");
    }
}
