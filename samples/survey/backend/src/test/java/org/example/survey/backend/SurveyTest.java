package org.example.survey.backend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Ada and Bob use the built page and the real backend. Ada has each target of the page in turn. */
@ParameterizedClass
@ValueSource(strings = {"/index.html", "/wasm.html"})
class SurveyTest {
    @AutoClose
    private static final Playwright PLAYWRIGHT = Playwright.create();

    private final String adasPage;
    private SurveyServer server;
    private Browser browser;
    private User ada;
    private User bob;

    SurveyTest(String adasPage) {
        this.adasPage = adasPage;
    }

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        server = new SurveyServer(Path.of("../page/target/site"), data, 0);
        browser = Browsers.launch(PLAYWRIGHT);
        ada = User.logIn(browser, server.address(), "Ada");
        bob = User.logIn(browser, server.address(), "Bob");
        ada.open(server.address() + adasPage);
    }

    @AfterEach
    void stop() {
        browser.close();
        server.close();
    }

    @Test
    void bothSeeTheEditsAndThePresenceOfTheOther() {
        ada.add("Heron", 2);
        assertThat(bob.count("Heron")).hasValue("2");

        bob.notes().fill("Low tide");
        assertThat(ada.notes()).hasValue("Low tide");
        assertThat(ada.others()).hasText("Bob is in the notes");
    }

    @Test
    void aConflictingEditIsReturnedToItsAuthor() {
        ada.setOffline(true);
        ada.add("Heron", 3);
        ada.add("Curlew", 5);
        assertThat(ada.row("Heron")).containsText("pending");
        bob.add("Heron", 1);
        bob.awaitStatus("Saved");

        ada.setOffline(false);
        assertThat(ada.returned()).containsText("3 × Heron Heron is already in the list.");
        assertThat(bob.count("Curlew")).hasValue("5");
        assertThat(ada.count("Heron")).hasValue("1");
        assertThat(bob.species()).hasCount(2);
        assertThat(ada.row("Curlew")).not().containsText("pending");

        ada.page().reload();
        assertThat(ada.returned()).containsText("3 × Heron");
        ada.press("Dismiss");
        assertThat(ada.returned()).isEmpty();
    }

    @Test
    void offlineWorkSurvivesAReloadAndMerges() {
        bob.notes().fill("tide");
        assertThat(ada.notes()).hasValue("tide");
        ada.setOffline(true);
        ada.add("Curlew", 5);
        ada.notes().fill("Low tide");
        ada.awaitStatus("Offline, with pending edits");
        bob.notes().fill("tide at six");

        ada.page().reload();
        assertThat(bob.count("Curlew")).hasValue("5");
        assertThat(bob.notes()).hasValue("Low tide at six");
        assertThat(ada.notes()).hasValue("Low tide at six");
    }

    @Test
    void undoLeavesTheEditsOfOthers() {
        ada.add("Heron", 2);
        bob.count("Heron").fill("7");
        assertThat(ada.count("Heron")).hasValue("7");
        ada.press("Remove");
        assertThat(bob.species()).hasCount(0);
        bob.add("Curlew", 5);
        assertThat(ada.species()).hasText("Curlew");

        ada.press("Undo");
        assertThat(bob.count("Heron")).hasValue("7");
        assertThat(bob.species()).hasCount(2);
    }

    @Test
    void aCountForARemovedRowIsReturned() {
        bob.add("Heron", 2);
        assertThat(ada.species()).hasText("Heron");
        ada.setOffline(true);
        ada.count("Heron").fill("40");
        bob.press("Remove");
        bob.awaitStatus("Saved");

        ada.setOffline(false);
        assertThat(ada.returned().locator("li > p")).containsText("40 × Heron");
    }

    @Test
    void thePageAppliesTheRuleAndKeepsTheInput() {
        ada.add("<b>Heron</b>", 2);
        assertThat(bob.species()).hasText("<b>Heron</b>");
        bob.setOffline(true);
        bob.add("<b>heron</b>", 1);
        assertThat(bob.page().locator(".problem")).hasText("<b>Heron</b> is already in the list.");
        assertThat(bob.page().getByLabel("Species")).hasValue("<b>heron</b>");
    }

    @Test
    void anExpiredLoginLosesNothing() {
        ada.setOffline(true);
        ada.add("Curlew", 5);
        ada.page().context().clearCookies();
        ada.page().reload();
        assertThat(ada.page().locator(".failure")).containsText("You are not logged in");

        ada.press("Log in");
        ada.enterName("Ada");
        assertThat(bob.count("Curlew")).hasValue("5");
    }
}
