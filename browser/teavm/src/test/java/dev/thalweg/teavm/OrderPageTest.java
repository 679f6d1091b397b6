package dev.thalweg.teavm;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.aayushatharva.brotli4j.Brotli4jLoader;
import com.aayushatharva.brotli4j.encoder.Encoder;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.EditRule;
import java.nio.file.Files;
import java.nio.file.Path;
import org.example.pages.OrderPage;
import org.example.pages.TextRows;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two users edit in Java pages that have only the code which they need. */
@Tag("slow")
class OrderPageTest {
    @AutoClose
    private static Site site;

    @BeforeAll
    static void start() throws Exception {
        site = new Site(EditRule.of(OrderPage.TYPE, id -> id.startsWith("order-"), edit -> {
            for (var amount : edit.changed(OrderPage.Order.class, "amount", Integer.class)) {
                if (amount.after() != null && amount.after() > 500) {
                    edit.reject("amount", "Only managers order more than 500");
                }
            }
        }));
    }

    @Test
    void editsPresenceUndoAndARejection() {
        try (BrowserContext adas = site.device(); BrowserContext bobs = site.device()) {
            Page ada = site.open(adas, OrderPage.class, "js", site.service.address(), "order-1", "Ada").page();
            ada.fill(".article", "Gravel");
            Page bob = site.open(bobs, OrderPage.class, "js", site.service.address(), "order-1", "Bob").page();
            assertThat(bob.locator(".article")).hasValue("Gravel");
            assertThat(bob.locator(".others")).hasText("Ada is in article");

            bob.click("text='+500'");
            assertThat(bob.locator(".status")).hasText("Only managers order more than 500");
            bob.click("text='+1'");
            assertThat(bob.locator(".status")).hasText("Saved");
            assertThat(ada.locator(".amount")).hasText("2");

            ada.click("text=Undo");
            assertThat(bob.locator(".article")).hasValue("Sand");
            assertThat(bob.locator(".amount")).hasText("2");
        }
    }

    @Test
    void thePageKeepsItsLimit() throws Exception {
        Brotli4jLoader.ensureAvailability();
        var limits = (JsonObject) JsonValue
                .parse(Files.readString(Path.of(System.getProperty("thalweg.root"), "tools/size-limits.json")));
        int size = Encoder.compress(Files.readAllBytes(TestPages.compile(OrderPage.class, "js"))).length;
        IO.println("The Java page of an order has " + size + " bytes with Brotli.");
        assertThat(size).isLessThanOrEqualTo(limits.object("brotli").integer("Java page", 0, Integer.MAX_VALUE));
    }

    @Test
    void aPageKnowsAStructureBeforeTheCodeThatNamesItHasRun() {
        try (BrowserContext adas = site.device(); BrowserContext bobs = site.device()) {
            Site.Tab bob = site.open(bobs, TextRows.class, "js", site.service.address(), "quay", "Bob");
            bob.line("open");
            site.open(adas, TextRows.class, "js", site.service.address(), "quay", "Ada");
            assertThat(bob.line("Loose")).isEqualTo("Loose ladder");
        }
    }
}
