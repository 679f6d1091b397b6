package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A German page with the history of a linked record that a release has changed. */
@Tag("interop")
class LinkedHistoryIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    @TempDir
    Path data;
    private Articles application;

    @AfterEach
    void stop() {
        application.close();
    }

    private Page deploy(int release) throws Exception {
        application = Articles.start("org.example.practice.Practice", ChildProcess.freePort(), "--release=" + release,
                "--thalweg.embedded.in-memory=false", "--thalweg.embedded.data=" + data.resolve("documents"),
                "--spring.datasource.url=jdbc:h2:" + data.resolve("rows") + ";WRITE_DELAY=0",
                "--spring.jpa.hibernate.ddl-auto=update");
        Page page = browser.visit(application.address() + "/vet", new Browser.NewContextOptions().setLocale("de-DE"));
        awaitState(page, "saved");
        return page;
    }

    private static void awaitState(Page page, String state) {
        assertThat(status(page)).hasAttribute("data-thalweg-state", state);
    }

    private void enter(Page page, String name, String value) {
        page.locator("input[name=" + name + "]").fill(value);
        page.keyboard().press("Enter");
        application.awaitRow(page, "1", value);
        awaitState(page, "saved");
    }

    private static void restore(Page page, String forecast) {
        page.locator(".thalweg-period > button[aria-expanded]", new Page.LocatorOptions().setHasText("Geprüft"))
                .click();
        button(page, "Diese Version wiederherstellen").click();
        assertThat(page.locator(".thalweg-period .thalweg-card").getByRole(AriaRole.STATUS)).hasText(forecast);
        button(page, "Wiederherstellen").click();
    }

    @Test
    void itDescribesTheTableAndSaysWhatARestoreHasKept() throws Exception {
        browser.expect("not restored: form: the field");
        Page page = deploy(1);
        enter(page, "lastName", "Bergmann");
        page.getByLabel("Chirurgie").check();
        button(page, "Speichern").click();
        awaitState(page, "saved");
        page.getByLabel("Name der Version").fill("Geprüft");
        page.keyboard().press("Enter");
        assertThat(page.locator(".thalweg-result")).hasText("Die Version wurde gespeichert.");
        page.navigate("about:blank");
        application.close();

        page = deploy(2);
        enter(page, "lastName", "Versehen");
        page.locator("textarea").press("End");
        page.keyboard().type("ling");
        application.awaitRow(page, "1", "Neuling");
        page.locator(".thalweg-period > button[aria-expanded]").first().click();
        Locator steps = page.locator(".thalweg-steps li");
        assertThat(steps.first()).hasText("ada hat „ling“ in Notizen geschrieben");
        assertThat(steps.allTextContents()).containsExactlyInAnyOrder("ada hat „ling“ in Notizen geschrieben",
                "ada hat Nachname von „Bergmann“ auf „Versehen“ geändert",
                "Datenbank hat Saldo von 100 auf 250 geändert", "Datenbank hat Raum auf „A1“ gesetzt",
                "Datenbank hat Ort bei „Montag“ auf „Nord“ gesetzt", "ada hat „Chirurgie“ zu Fachgebiete hinzugefügt",
                "ada hat Nachname von „Berg“ auf „Bergmann“ geändert", "Datenbank hat das Dokument erstellt");
        for (String field : List.of("Saldo", "Notizen")) {
            assertThat(steps.filter(new Locator.FilterOptions().setHasText(field))
                    .getByLabel("Diese Änderung zurücknehmen")).hasCount(field.equals("Saldo") ? 0 : 1);
        }
        button(page, "Versionen vergleichen").click();
        assertThat(page.locator(".thalweg-difference > .thalweg-name"))
                .hasText(new String[] {"Saldo", "Nachname", "Raum", "Ort bei „Montag“", "Notizen"});

        String fields = "Raum, Saldo, Pager, Ort (Dienste).";
        String kept = " Unverändert geblieben: " + fields;
        restore(page, "Bleibt unverändert: Raum, Pager, Ort (Dienste). Wird vielleicht neu berechnet: Saldo.");
        assertThat(page.locator(".thalweg-result")).hasText("Die Version wurde teilweise wiederhergestellt." + kept);
        assertThat(application.row("1")).isEqualTo("Bergmann|17|A1|30|250|Neu|Montag|Nord");
        assertThat(steps.first()).hasText("ada hat eine frühere Version wiederhergestellt");
        assertThat(page.locator(".thalweg-difference > .thalweg-name"))
                .hasText(new String[] {"Saldo", "Raum", "Ort bei „Montag“"});
        restore(page, "Es wird sich nichts ändern. Bleibt unverändert: " + fields);
        assertThat(page.locator(".thalweg-result")).hasText("Es wurde nichts wiederhergestellt." + kept);
    }

    @Test
    void keptChoicesAreExplainedInGermanAndReturnedWithTheirTexts() throws Exception {
        Page page = deploy(1);
        page.onDialog(Dialog::accept);
        page.getByLabel("Chirurgie").check();
        page.getByLabel("Radiologie").check();
        awaitState(page, "unsaved");
        List<Route> held = new ArrayList<>();
        page.route("**/elements/index.js", held::add);
        page.reload();
        assertThat(page.locator("#skills")).containsText("This value is not saved yet.");
        page.waitForCondition(() -> !held.isEmpty());
        held.getFirst().resume();
        assertThat(page.locator("#skills")).containsText(Pattern.compile("nicht gespeichert"));

        page.evaluate("document.querySelector('#skills').remove()");
        assertThat(status(page)).containsText("FachgebieteChirurgie, Radiologie");
    }
}
