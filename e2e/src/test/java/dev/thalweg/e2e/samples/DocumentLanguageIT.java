package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.TestBrowser;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The reasons of a link in a page with {@code thalweg-document}. */
@Tag("interop")
class DocumentLanguageIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void aPageNamesItsLanguageAndTranslatesTheReasons() throws Exception {
        Articles articles = Articles.shared();
        Page page = articles.user(browser, "ada");
        List<String> requests = new CopyOnWriteArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        page.addInitScript(
                "document.addEventListener('readystatechange', () => document.documentElement.lang = 'de')");
        page.navigate(articles.address() + "/turbo/article?id=" + articles.create());
        Articles.awaitStart(page);

        Articles.rename(page, "Hochwasser".repeat(30));
        assertThat(page.locator(".thalweg-error").first()).containsText("Dieser Wert ist zu lang.");
        String request = requests.stream().filter(url -> url.matches(".*/token\\?.*&language=de.*")).findFirst()
                .orElseThrow();
        String claims = page.request().get(request).text().split("\\.", -1)[1];
        Assertions.assertThat(new String(Base64.getUrlDecoder().decode(claims), StandardCharsets.UTF_8))
                .contains("\"locale:de\"");
    }
}
