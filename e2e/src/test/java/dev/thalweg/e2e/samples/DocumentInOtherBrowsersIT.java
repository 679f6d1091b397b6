package dev.thalweg.e2e.samples;

import static dev.thalweg.e2e.samples.Articles.rename;

import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.e2e.support.WebDriver;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The element {@code thalweg-document} in Firefox and WebKit. {@link DocumentNavigationIT} has the same in Chromium. */
@Tag("deep")
class DocumentInOtherBrowsersIT {
    private static Articles articles;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void start() throws Exception {
        articles = Articles.shared();
    }

    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void aUserEditsLeavesAndComesBack(String program) throws Exception {
        try (WebDriver driver = WebDriver.start(program)) {
            driver.open(articles.address() + "/login");
            run(driver,
                    "username.value = 'ada'; password.value = 'secret'; setTimeout(() => document.forms[0].submit())");
            // Back in an ordinary page may use the back/forward cache.
            for (String library : List.of("turbo", "htmx2", "plain")) {
                String id = articles.create();
                Page bob = articles.open(browser, "bob", "plain", id);
                until(bob, driver, "!location.pathname.endsWith('login')");
                run(driver, "location.href = '" + articles.address() + "/" + library + "/article?id=" + id + "'");
                until(bob, driver, "location.search === '?id=" + id + "' && " + Articles.STARTED);
                type(driver, "title", "s", "Tab");
                type(driver, "teaser", "o", "k");
                typeInEditor(driver, "1");
                articles.awaitRow(bob, id, "Floodss|ok|<p>The river rose1</p>");
                until(bob, driver, "document.querySelector('thalweg-status').dataset.thalwegState === 'saved'");
                run(driver, "document.querySelector('#list').click()");
                until(bob, driver, "document.querySelector('h1') !== null");

                rename(bob, "Floods");
                articles.awaitRow(bob, id, "Floods|");
                run(driver, "history.back()");
                until(bob, driver, Articles.STARTED + " && document.querySelector('[name=title]').value === 'Floods'");
                typeInEditor(driver, "2");
                articles.awaitRow(bob, id, "Floods|ok|<p>The river rose12</p>");
                until(bob, driver, "document.querySelector('thalweg-status').dataset.thalwegState === 'saved'");
                bob.close();
            }
        }
    }

    private static void run(WebDriver driver, String statements) {
        driver.evaluate("(() => { " + statements + "; return ''; })()");
    }

    private static void until(Page page, WebDriver driver, String condition) {
        page.waitForCondition(() -> {
            try {
                return driver.evaluate("String(" + condition + ")").equals("true");
            } catch (UnsupportedOperationException e) {
                // Firefox returns null for a script that a navigation has interrupted.
                return false;
            }
        });
    }

    private static void type(WebDriver driver, String name, String... keys) {
        run(driver, "const control = document.querySelector('[name=" + name + "]'); control.focus();"
                + " control.setSelectionRange(99, 99)");
        List.of(keys).forEach(driver::press);
    }

    private static void typeInEditor(WebDriver driver, String key) {
        run(driver, "const { view, commands } = document.querySelector('.ProseMirror').editor;"
                + " commands.setTextSelection(view.state.doc.content.size - 1); view.focus()");
        driver.press(key);
    }
}
