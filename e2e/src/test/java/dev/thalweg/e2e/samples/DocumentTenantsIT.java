package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.leave;
import static dev.thalweg.e2e.samples.Articles.rename;
import static dev.thalweg.e2e.samples.Articles.title;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The element {@code thalweg-document} with tenants, another {@code thalweg.path}, and {@code csrf.spa()}. */
@Tag("interop")
class DocumentTenantsIT {
    private static Articles articles;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void start() throws Exception {
        articles = Articles.start("--spring.profiles.active=tenants", "--thalweg.tenant=vendor",
                "--thalweg.path=/shared");
    }

    @AfterAll
    static void stop() {
        articles.close();
    }

    @Test
    void aPageStaysInItsTenant() throws IOException {
        browser.expect("status of 40[013] |needs the attribute tenant");
        articles.get("/rows/tenant/north");
        String id = articles.create();
        Page page = articles.open(browser, "ada", "turbo", id + "&tenant=north");
        rename(page, "Droughts");
        DocumentElementIT.upload(page);
        articles.awaitRow(page, id, "src=\"/press/pictures/");
        assertThat(articles.row(id)).startsWith("Droughts|");

        leave(page);
        articles.get("/rows/tenant/south");
        page.goBack();
        assertThat(page.locator("body")).containsText("This document could not be opened");
        assertThat(title(page)).not().isEditable();

        page.navigate(articles.address() + "/plain/article?id=" + articles.create());
        assertThat(page.locator("body")).containsText("This document could not be opened");
        assertThat(browser.console()).anyMatch(line -> line.contains("needs the attribute tenant"));
    }
}
