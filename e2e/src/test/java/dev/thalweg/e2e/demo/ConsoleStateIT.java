package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.sun.net.httpserver.HttpServer;
import dev.thalweg.jvm.ThalwegClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pages of the console show the service's state, also when requests or deliveries fail. */
@Tag("slow")
class ConsoleStateIT extends ConsoleFixture {
    @Test
    void aPageSaysThatTheServiceIsDownUntilItIsBack() throws Exception {
        browser.expect("net::ERR_");
        Page page = console("overview");
        assertThat(page.locator(".stamp")).containsText("In service");
        page.mouse().wheel(0, 2000);

        service.kill();
        try {
            assertThat(page.locator("#problem")).containsText("The service does not respond");
            assertThat(page.locator("#problem")).isInViewport();
            assertThat(page.locator(".stamp")).hasText("State unknown");
            screenshot(page, "down");
            click(page, "Sign out");
            assertThat(page.locator("footer .error")).hasText("The service does not respond");
            assertThat(heading(page)).hasText("Overview");
        } finally {
            launch();
        }

        assertThat(service.awaitLine("The console is at ")).isEqualTo(address + "console/");
        assertThat(page.locator(".stamp")).containsText("In service");
        assertThat(page.locator("#problem")).isEmpty();
    }

    @Test
    void aPageSaysThatTheServiceHangs() {
        Page page = console("overview");
        assertThat(page.locator(".stamp")).containsText("In service");
        page.route("**/api/**", route -> {});
        assertThat(page.locator("#problem")).containsText("has not responded");
        assertThat(page.locator(".stamp")).hasText("State unknown");
    }

    @Test
    void anErrorAndWhatWasTypedOutlastRefreshes() {
        browser.expect("net::ERR_");
        Page page = console("tenants");
        createTenant(page, "mills", "Mills");
        click(page, "Invite");
        Locator invitation = row(page, "Open invitations", "member");
        page.route("**/invitations/*", Route::abort);
        click(invitation, "Withdraw");
        page.getByLabel("Invite as").selectOption("viewer");
        page.getByLabel("URL").fill("https://half");
        Object position = page.evaluate("scrollY");

        awaitRefresh(page);

        assertThat(invitation.getByRole(AriaRole.ALERT)).hasText("The service does not respond");
        assertThat(page.getByLabel("URL")).hasValue("https://half");
        assertThat(page.getByLabel("URL")).isFocused();
        assertThat(page.getByLabel("Invite as")).hasValue("viewer");
        assertThat(page.evaluate("scrollY")).isEqualTo(position).isNotEqualTo(0);

        click(page, "Delete tenant…");
        page.goBack();
        assertThat(heading(page)).hasText("Tenants");
        assertThat(dialog(page)).hasCount(0);
    }

    @Test
    void theAccountFollowsAChangedPassword() {
        createUser(console("users"), "Gil", "", "member");
        assertThat(heading(login("Gil"))).hasText("Gil");
        Page gil = login("Gil");
        assertThat(row(gil, "Sessions", "")).hasCount(2);
        for (String outcome : List.of("The password was changed.", "The current password is wrong")) {
            fill(gil, Map.of("Current password", PASSWORD, "New password", "another " + PASSWORD));
            click(gil, "Change password");
            assertThat(gil.locator("form :is(.done, .error):not(:empty)")).containsText(outcome);
            assertThat(row(gil, "Sessions", "")).hasCount(1);
        }
    }

    @Test
    void aWebhookIsSwitchedOnChangedAndSentAgain() throws Exception {
        browser.expect("status of 409");
        BlockingQueue<String> repaired = new LinkedBlockingQueue<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        for (int status : new int[] {204, 410, 500}) {
            receiver.createContext("/" + status, exchange -> {
                if (status == 204) {
                    repaired.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                }
                exchange.getResponseHeaders().set("Retry-After", "3600");
                exchange.sendResponseHeaders(status, -1);
                exchange.close();
            });
        }
        receiver.start();
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/";
        try (ThalwegClient client = client("tinylicious", "12345")) {
            Page page = console("tenants/tinylicious");
            fill(page, Map.of("URL", url + 500));
            click(page, "Add webhook");
            Locator webhook = row(page, "Webhooks", url);
            Locator state = webhook.locator("[data-label=State]");
            click(webhook, "Deliveries");
            client.open("gauge", TYPE).get(30, TimeUnit.SECONDS).close();
            Locator created = row(page, "Deliveries", "document.created");
            assertThat(state).containsText("failing since");
            assertThat(created.locator("[data-label=Document]")).hasText("gauge");
            assertThat(created.locator("[data-label=Attempts]")).hasText("1");
            assertThat(created.locator("[data-label='Next attempt'] time")).isVisible();
            String occurred = created.locator("[data-label=Occurred] time").getAttribute("datetime");
            click(webhook, "Change…");
            dialog(page).getByLabel("document.summarized").uncheck();
            click(page, "Change webhook");
            assertThat(webhook).not().containsText("summarized");
            assertThat(state).containsText("failing since");

            changeUrl(webhook, url + 410);
            click(webhook, "Send a test");
            assertThat(state).hasText("off: The receiver responded 410 (Gone)");
            click(created, "Send again");
            assertThat(created.getByRole(AriaRole.ALERT)).containsText("switched off");

            changeUrl(webhook, url + 204);
            click(webhook, "Switch on");
            assertThat(state).hasText("on");
            click(created, "Send again");
            assertThat(repaired.poll(30, TimeUnit.SECONDS)).contains("document.created", "gauge");
            assertThat(created.locator("[data-label=State]")).hasText("delivered");
            assertThat(created.locator("[data-label=Occurred] time")).hasAttribute("datetime", occurred);
            assertThat(created.locator("[data-label=Attempts]")).hasText("2");
            created.getByText("Each attempt").click();
            assertThat(created.locator("li"))
                    .containsText(new String[] {url + "500: The receiver responded 500", url + "204: 204"});
            screenshots(page, "webhooks");
            page.getByLabel("Only those whose last attempt failed").check();
            assertThat(created).hasCount(0);
            assertThat(row(page, "Deliveries", "webhook.test")).containsText("410");
        } finally {
            receiver.stop(0);
        }
    }

    private static void changeUrl(Locator webhook, String url) {
        click(webhook, "Change…");
        dialog(webhook.page()).getByLabel("URL").fill(url);
        screenshot(webhook.page(), "webhook-change");
        click(webhook.page(), "Change webhook");
        assertThat(webhook).containsText(url);
    }
}
