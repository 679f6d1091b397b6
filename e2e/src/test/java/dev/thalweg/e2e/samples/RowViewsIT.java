package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;
import static dev.thalweg.e2e.samples.Articles.awaitStart;
import static dev.thalweg.e2e.samples.Articles.rename;
import static dev.thalweg.e2e.samples.Articles.title;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.RequestOptions;
import dev.thalweg.e2e.support.TestBrowser;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a page with {@code thalweg-document} requests when its user only looks at a row. */
@Tag("interop")
class RowViewsIT {
    private static final String CONTENTS = "/thalweg/token?";
    private static Articles articles;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = articles.create();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        articles = Articles.shared();
    }

    /* Returns a page that has created the document, and records its further requests. */
    private Page afterFirstView() {
        Page page = articles.open(browser, "ada", "plain", id);
        rename(page, "Droughts");
        articles.awaitRow(page, id, "Droughts|");
        page.onRequest(request -> requests.add(request.url()));
        return page;
    }

    private void viewAgain(Page page) {
        requests.clear();
        page.reload();
        awaitStart(page);
    }

    private static boolean isContents(String url) {
        return url.contains(CONTENTS) && url.endsWith("&contents=1");
    }

    private long count(String part) {
        return requests.stream().filter(url -> url.contains(part)).count();
    }

    @Test
    void theContentsArriveBesideTheTokenAndWithoutOne() {
        Page page = afterFirstView();
        // A busy machine can take so long that the page asks the service after all.
        page.waitForCondition(() -> {
            viewAgain(page);
            return count("/commits?count=1&sha=") == 0;
        });
        assertThat(title(page)).hasValue("Droughts");
        rename(page, "Floods");
        articles.awaitRow(page, id, "Floods|");

        String url = requests.stream().filter(RowViewsIT::isContents).findFirst().orElseThrow();
        APIResponse response = page.request().get(url,
                RequestOptions.create().setHeader("Origin", "https://other.example.org"));
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.headers()).containsEntry("cache-control", "no-store")
                .doesNotContainKey("access-control-allow-origin");
        // Each token begins like this.
        assertThat(response.text() + response.headers()).contains("\"packed\"").doesNotContain("eyJhbGci");
        assertThat(page.request().get(url.replaceFirst("document=", "document=unknown-")).status()).isEqualTo(204);

        page.context().clearCookies();
        APIResponse stranger = page.request().get(url, RequestOptions.create().setMaxRedirects(0));
        assertThat(stranger.status()).isNotEqualTo(200);
        assertThat(stranger.text()).doesNotContain("packed");
    }

    @Test
    void thePageAsksTheServiceIfTheResponseIsNotForIt() {
        browser.expect("Failed to load resource");
        Page page = afterFirstView();
        Consumer<Route> ofAnotherUser = route -> {
            APIResponse response = route.fetch();
            Map<String, String> headers = new HashMap<>(response.headers());
            String reader = new String(Base64.getDecoder().decode(headers.get("thalweg-reader")),
                    StandardCharsets.UTF_8);
            headers.put("thalweg-reader",
                    Base64.getEncoder()
                            .encodeToString(reader.replace("\nada", "\nbob").getBytes(StandardCharsets.UTF_8)));
            route.fulfill(new Route.FulfillOptions().setResponse(response).setHeaders(headers));
        };
        Consumer<Route> ofOwnRoute = route -> route
                .fulfill(new Route.FulfillOptions().setBody("{\"token\":\"a.b.c\"}"));
        for (Consumer<Route> response : List.<Consumer<Route>>of(ofAnotherUser, ofOwnRoute, Route::abort)) {
            page.route(RowViewsIT::isContents, response);
            viewAgain(page);
            assertThat(title(page)).hasValue("Droughts");
            assertThat(count("&contents=1&packed=1")).isOne();
            page.unrouteAll();
        }
    }

    @Test
    void aLongHistoryGetsItsChangesWhenItApproachesTheWindowOrGetsTheFocus() {
        Page page = afterFirstView();
        page.addInitScript(
                """
                addEventListener("DOMContentLoaded", () => document.querySelector("thalweg-history").style.marginTop = "9000px")""");
        viewAgain(page);
        assertThat(page.locator("thalweg-history")).containsText("Droughts");

        page.evaluate("""
                async () => {
                    const { container, value } = document.querySelector("thalweg-document");
                    for (let i = 1; i <= 110; i++) {
                        value.title = `Draft ${i}`;
                        await container.synced();
                    }
                }""");
        for (String approach : List.of("scrollIntoView()", "querySelector('input').focus({ preventScroll: true })")) {
            page.evaluate("scrollTo(0, 0)");
            viewAgain(page);
            assertThat(page.locator("thalweg-history")).containsText("ada");
            assertThat(count("/history/changes")).isZero();
            await(page, "document.querySelector('thalweg-history input') !== null");
            page.evaluate("document.querySelector('thalweg-history')." + approach);
            assertThat(page.locator("thalweg-history")).containsText("Draft 110");
        }
    }
}
