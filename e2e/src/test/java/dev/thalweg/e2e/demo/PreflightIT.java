package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.PathProxy;
import dev.thalweg.e2e.support.TestBrowser;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The requests with which a page opens a document at a service of another origin. */
@Tag("interop")
class PreflightIT {
    private static final String VISIT = """
            async (url) => {
                const { InsecureTokenProvider, ThalwegClient } = await import("/module/thalweg.js");
                const tokenProvider = new InsecureTokenProvider("12345", "Ada");
                const client = new ThalwegClient({ url, tokenProvider, summaries: false });
                const container = await client.open("visits");
                const requests = performance.getEntriesByType("resource").filter(({ name }) => name.startsWith(url));
                const { root } = container.initialObjects;
                root.set("visits", (root.get("visits") ?? 0) + 1);
                await container.synced();
                await container.close();
                return [root.get("visits"), requests.length];
            }""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void laterVisitsTakeOneRequestAndNoPreflight() throws Exception {
        try (PathProxy proxy = new PathProxy(URI.create(browser.server().address("")).getPort())) {
            Page page = browser.builtPage("/module/package.json", new Browser.NewContextOptions());
            page.evaluate(VISIT, proxy.address());
            for (int visit = 2; visit <= 3; visit++) {
                page.reload();
                assertThat(page.evaluate(VISIT, proxy.address())).isEqualTo(List.of(visit, 1));
            }

            assertThat(proxy.requests()).filteredOn(line -> line.contains("/repos/"))
                    .extracting(line -> line.substring(0, line.indexOf(' ')))
                    .containsExactly("OPTIONS", "GET", "GET", "GET");
        }
    }
}
