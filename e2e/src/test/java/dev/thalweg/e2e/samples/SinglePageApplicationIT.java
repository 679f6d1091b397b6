package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;
import static dev.thalweg.e2e.samples.Articles.body;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.Articles.write;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages and the backend of the guide to single-page applications. */
@Tag("interop")
class SinglePageApplicationIT extends ShopPages {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PROVIDER = "**/provider/token";

    private static void logOut(Page page) {
        page.evaluate("logOut()");
        assertThat(page.locator("h1")).hasText("Please log in");
    }

    private static Locator name(Page page) {
        return control(page, "Name");
    }

    @Test
    void theGuideHasTheSecurityRulesOfTheTestedBackend() throws IOException {
        String rules = Files.readString(ROOT.resolve("docs/single-page-applications.md"))
                .replaceFirst("(?s).*?class Security \\{\n(.*?)}\n```.*", "$1");
        assertThat(ROOT.resolve("e2e/articles/src/main/java/org/example/shop/Shop.java")).content()
                .contains(rules);
    }

    @Test
    void theGuideNamesUsersAsTheTestedBackendDoes() throws IOException {
        String method = Files.readString(ROOT.resolve("docs/single-page-applications.md"))
                .replaceFirst("(?s).*?(public JsonObject user.*?}).*", "$1");
        assertThat(ROOT.resolve("e2e/articles/src/main/java/org/example/shop/Shop.java")).content()
                .containsIgnoringWhitespaces(method);
    }

    @Test
    void twoUsersEditAndUploadWithTokensThatChange() throws IOException {
        Page ada = open(user("ada"), id);
        Page ben = open(user("ben"), id);
        name(ada).fill("Valve");
        name(ada).press("Enter");
        control(ben, "Price").fill("7.5");
        control(ben, "Price").press("Enter");
        write(ben, " and small");
        awaitRow(ada, id, "Valve|7.50|<p>Quiet and small</p>");
        assertThat(name(ben)).hasValue("Valve");
        assertThat(body(ada)).containsText("and small");
        assertThat(ada.locator("thalweg-history")).containsText("Dr. ben");

        List<Request> requests = new ArrayList<>();
        ada.onRequest(requests::add);
        logIn(ada, "ada");
        DocumentElementIT.upload(ada);
        awaitRow(ada, id, "src=\"" + shop.address() + "/pictures/");
        await(ben, "document.querySelector('thalweg-editor img[src]')?.naturalWidth === 30");
        Object token = ada.evaluate("accessToken()");
        assertThat(requests)
                .filteredOn(request -> request.method().equals("POST") && request.url().endsWith("/pictures"))
                .singleElement().returns("Bearer " + token, request -> request.headerValue("Authorization"));
        assertThat(requests).noneMatch(request -> request.url().contains("/csrf"));
        assertThat(browser.console()).noneMatch(line -> line.startsWith("warning"));
    }

    @Test
    void theTokenIsNotSentToAnotherOrigin() throws IOException {
        browser.expect("status of 404 |upload must be a URL|must respond with the status 201");
        Page page = open(user("ada"), id);
        List<Request> requests = new ArrayList<>();
        page.onRequest(requests::add);
        page.evaluate("document.querySelector('thalweg-inbox').path = '/elsewhere'");
        page.evaluate("document.querySelector('thalweg-editor').upload = '/uploads'");
        DocumentElementIT.upload(page);
        page.waitForCondition(() -> requests.stream().filter(each -> each.url().startsWith(site.address("")))
                .map(each -> each.url().replaceAll("\\?.*", "")).toList()
                .containsAll(List.of(site.address("/elsewhere/inbox"), site.address("/uploads"))));
        assertThat(requests).filteredOn(request -> request.url().startsWith(site.address("")))
                .allMatch(request -> !request.headers().containsKey("authorization"));
    }

    @Test
    void theRouterFollowsANotificationToItsThreadAlsoInTheOpenRecord() {
        Page grace = open(user("grace"), id);
        grace.evaluate("globalThis.stayed = true");
        Page ada = open(user("ada"), id);
        await(ada, "document.querySelector('thalweg-document').container.audience.members().length > 1");
        for (String field : List.of("Name", "Price")) {
            control(grace, field).click();
            threadsOf(grace).add("About the " + field);
        }
        go(grace, "/");
        assertThat(threadsOf(ada).threads()).hasCount(2);
        for (int i = 0; i < 2; i++) {
            threadsOf(ada).threads().nth(i).click();
            threadsOf(ada).threads().nth(i).getByText("Reply", new Locator.GetByTextOptions().setExact(true)).click();
            ada.keyboard().type("Answer " + i + "\n");
        }
        Locator bell = grace.locator("thalweg-inbox > button");
        grace.waitForCondition(() -> {
            grace.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
            grace.waitForTimeout(500);
            return bell.innerText().equals("2");
        });
        for (int i = 0; i < 2; i++) {
            bell.click();
            grace.locator("thalweg-inbox a").filter(new Locator.FilterOptions().setHasText("Answer " + i)).click();
            assertThat(grace.locator(".thalweg-thread[aria-current]")).containsText("Answer " + i);
        }
        assertThat(bell).hasAccessibleName("Notifications");
        assertThat(grace.evaluate("stayed")).isEqualTo(true);
    }

    @Test
    void aRouteChangeWhileTypingSavesTheTextAndReturnsTheUnfinishedValue() {
        String next = shop.get("/test/rows/new");
        Page page = open(user("ada"), id);
        write(page, " and small");
        name(page).fill("Unfinished");
        open(page, next);
        assertThat(name(page)).hasValue("Pump");
        assertThat(status(page)).containsText("Unfinished");
        write(page, " too");
        awaitRow(page, next, "Pump|null|<p>Quiet too</p>");
        awaitRow(page, id, "Pump|null|<p>Quiet and small</p>");

        browser.expect("Failed to load resource");
        page.route("**/thalweg/token?*", Route::abort);
        open(page, id);
        assertThat(name(page)).hasValue("Unfinished");
        name(page).press("Enter");
        awaitRow(page, id, "Unfinished|");
    }

    @Test
    void theNextUserGetsNothingOfThePreviousOneWhoGetsItBack() {
        browser.expect("status of 403 ");
        // The tab asks whose work it has, which can coincide with a logout.
        browser.expect("status of 401 .*/thalweg/token");
        Page page = open(user("ada"), id);
        name(page).fill("Secret");
        go(page, "/");
        assertThat(status(page)).containsText("Secret");
        logOut(page);
        page.evaluate("""
                new MutationObserver(() => globalThis.leaked ||= document.body.innerText.includes("Secret")
                    || [...document.querySelectorAll("input")].some(({ value }) => value === "Secret"))
                    .observe(document.body, { subtree: true, childList: true, characterData: true })""");

        logIn(page, "nora");
        go(page, "/products/" + id);
        assertThat(status(page)).containsText("no longer have access");
        logOut(page);
        logIn(page, "ben");
        open(page, id);
        assertThat(name(page)).hasValue("Pump");
        assertThat(status(page)).hasText("Saved");
        assertThat(page.evaluate("document.querySelector('thalweg-document').container.user.id")).isEqualTo("ben");
        go(page, "/");
        logOut(page);
        assertThat(page.evaluate("leaked")).isEqualTo(false);

        logIn(page, "ada");
        assertThat(status(page)).containsText("Secret");
    }

    @Test
    void editsAreSavedAfterTheAccessTokenHasExpiredOffline() {
        Page page = openUntilTheTokenExpires();
        name(page).fill("Valve");
        name(page).press("Enter");
        write(page, " and small");
        assertThat(shop.get("/test/rows/" + id)).isEqualTo("Pump|null|<p>Quiet</p>");

        String token = shop.get("/test/token?user=ada&seconds=600");
        List<Route> renewals = new ArrayList<>();
        page.route(PROVIDER, route -> {
            renewals.add(route);
            answer(route, 200, "{\"access_token\":\"" + token + "\",\"token_type\":\"Bearer\",\"expires_in\":600}");
        });
        page.evaluate("dispatchEvent(new Event('online'))");
        awaitRow(page, id, "Valve|null|<p>Quiet and small</p>");
        assertThat(renewals).hasSize(1);
    }

    @Test
    void aRefusedRenewalClosesTheDocumentAndShowsTheWork() {
        Page page = openUntilTheTokenExpires();
        write(page, " and small");
        page.route(PROVIDER, route -> answer(route, 400, "{\"error\":\"invalid_grant\"}"));
        page.evaluate("dispatchEvent(new Event('online'))");
        assertThat(status(page)).containsText("and small");
        assertThat(status(page)).containsText("Reload");
    }

    /* The provider cannot be reached, so the page loses its connection when its token ends with the access token. */
    private Page openUntilTheTokenExpires() {
        browser.expect("Failed to load resource");
        Page page = user("ada");
        page.route(PROVIDER, Route::abort);
        page.evaluate("logIn('ada', 20)");
        open(page, id);
        page.waitForCondition(() -> status(page).innerText().startsWith("Offline"));
        return page;
    }

    private static void answer(Route route, int status, String json) {
        route.fulfill(new Route.FulfillOptions().setStatus(status).setContentType("application/json").setBody(json));
    }

    @ParameterizedTest
    @ValueSource(strings = {"react", "vue"})
    void aFieldHasButtonsForItsQuestion(String framework) {
        Page ada = open(framework.equals("vue") ? vueUser("ada") : user("ada"), id);
        Page ben = open(user("ben"), id);
        write(ada, " and small");
        name(ada).fill("Valve");
        name(ben).fill("Hose");
        name(ben).press("Enter");
        await(ada, "document.querySelector('thalweg-document').value.name === 'Hose'");
        name(ada).press("Enter");
        button(ada, "Save my value").click();
        awaitRow(ada, id, "Valve|null|<p>Quiet and small</p>");
    }

    @Test
    void angularOpensAndSavesARowAndImportsTheEditorLater() {
        Page page = visit("angular", "&user=ada&id=" + id);
        rename(page);
        assertThat(browser.console()).anyMatch(line -> line.contains("until the page imports thalweg/editor"));
        page.evaluate("loadEditor()");
        write(page, " and small");
        awaitRow(page, id, "<p>Quiet and small</p>");
    }

    @Test
    void aComponentInADialogOutsideTheTagWaitsForSaveInASecondTag() {
        Page page = visit("angular", "&user=ada&id=" + id);
        assertThat(page.locator("h1")).hasText("Pump");
        page.getByText("Rename").click();
        assertThat(page.locator("#dialog form")).hasAttribute("data-thalweg-live", "");
        Locator title = page.getByLabel("New title");
        title.press("End");
        title.pressSequentially("s");
        page.getByText("Cancel").click();
        assertThat(title).hasValue("Pump");
        assertThat(name(page)).hasValue("Pump");

        title.press("End");
        title.pressSequentially("kin");
        title.press("Tab");
        page.getByText("Misplaced").click();
        page.waitForCondition(() -> browser.console().toString().contains("is in no bound form"));
        assertThat(name(page)).hasValue("Pump");
        page.locator("#dialog [data-thalweg-save]").click();
        awaitRow(page, id, "Pumpkin|");
        assertThat(title).hasCount(0);
        assertThat(browser.console()).filteredOn(line -> line.contains("is in no bound form")).hasSize(1);
    }

    private void rename(Page page) {
        assertThat(page.locator("h1")).hasText("Pump");
        name(page).fill("Valve");
        name(page).press("Enter");
        awaitRow(page, id, "Valve|");
    }
}
