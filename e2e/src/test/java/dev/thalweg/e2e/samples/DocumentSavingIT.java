package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.leave;
import static dev.thalweg.e2e.samples.Articles.title;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Route;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.e2e.support.WebDriver;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Save button, a script's value and a link in a page with {@code thalweg-document}, in each browser and with Turbo. */
@Tag("interop")
class DocumentSavingIT {
    private static final String OPEN = "document.querySelector('dialog').showModal()";
    private static final String TITLE = "document.querySelector('[name=title]')";
    private static final String SAVED = "document.querySelector('thalweg-status').dataset.thalwegState === 'saved'";
    private static Articles articles;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = articles.create();
    private BrowserControl ada;
    /** Another user's page, through which the test waits. */
    private Page bob;

    @BeforeAll
    static void start() throws Exception {
        articles = Articles.shared();
    }

    @Test
    void inChromium() throws Exception {
        // The login leads to the root, where the application has no page.
        browser.expect("status of 404 .*/press/:");
        play(BrowserControl.of(articles.user(browser, "ada")));
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void inOtherBrowsers(String program) throws Exception {
        try (WebDriver driver = WebDriver.start(program)) {
            play(driver);
        }
    }

    private void play(BrowserControl user) throws Exception {
        ada = user;
        bob = articles.open(browser, "bob", "plain", id);
        ada.open(articles.address() + "/login");
        run("username.value = 'ada'; password.value = 'secret'; setTimeout(() => document.forms[0].submit())");
        until("!location.pathname.endsWith('login')");
        saveInADialog("plain", "Floods");
        saveInADialog("turbo", "Floodsyz");
        keepTheValueOfAScript();
        followALink();
    }

    private void saveInADialog(String library, String title) throws Exception {
        open(library, "&variant=dialog");
        run(OPEN);
        append("x");
        click("#cancel");
        until(TITLE + ".value === '" + title + "' && " + SAVED);
        append("y");
        click("#save");
        until("!document.querySelector('dialog').open");
        assertThat(articles.row(id)).startsWith(title + "y|");

        run(OPEN);
        append("z");
        ada.press("Enter");
        until("!document.querySelector('dialog').open");
        assertThat(articles.row(id)).startsWith(title + "yz|");

        run(OPEN);
        append("x");
        run("document.querySelector('dialog').close()");
        until(TITLE + ".value === '" + title + "yz' && " + SAVED);
    }

    private void keepTheValueOfAScript() throws Exception {
        open("plain", "");
        run("const next = Object.assign(document.createElement('button'), { id: 'next', textContent: 'Next' });"
                + " next.onclick = () => setTimeout(() => (" + TITLE
                + ".value = 'Slow')); document.body.prepend(next)");
        click("#next");
        until("document.querySelector('.thalweg-answers') !== null && !(" + SAVED + ")");
        assertThat(articles.row(id)).startsWith("Floods");
        click(".thalweg-answers button");
        until(SAVED);
        assertThat(articles.row(id)).startsWith("Slow|");
    }

    /* WebDriver would accept the browser's question unseen, so the page records that. */
    private void followALink() {
        run("addEventListener('beforeunload', (event) => (sessionStorage.asked = event.defaultPrevented))");
        articles.hold(id);
        append("s");
        click("#list");
        until("document.querySelector('thalweg-status').dataset.thalwegState === 'saving'");
        articles.release(id);
        until("document.querySelector('h1') !== null");
        assertThat(articles.row(id)).startsWith("Slows|");
        assertThat(ada.evaluate("sessionStorage.asked")).isEqualTo("false");
    }

    @Test
    void aHeldValueReturnsAfterAVisitOfTurbo() {
        Page page = articles.open(browser, "ada", "turbo", id + "&variant=dialog");
        page.evaluate("document.querySelector('dialog').show()");
        title(page).fill("Droughts");
        leave(page);
        assertThat(articles.row(id)).startsWith("Floods|");

        page.goBack();
        page.waitForURL(url -> url.contains("/article?"));
        assertThat(page.locator(".thalweg-error")).containsText("not saved yet");
        assertThat(title(page)).hasValue("Droughts");
        page.locator("#save").press("Enter");
        articles.awaitRow(page, id, "Droughts|");
        assertThat(page.locator("dialog")).isHidden();
    }

    @Test
    void saveKeepsItsDialogOpenUntilTheFormIsBound() {
        Page page = articles.user(browser, "ada");
        List<Route> delayed = new CopyOnWriteArrayList<>();
        page.route("**/thalweg/schema*", delayed::add);
        page.navigate(articles.address() + "/plain/article?variant=dialog&id=" + id);
        page.evaluate(OPEN);
        title(page).fill("Droughts");
        page.click("#save");
        title(page).press("Enter");
        assertThat(page.locator("dialog")).isVisible();

        page.waitForCondition(() -> !delayed.isEmpty());
        delayed.forEach(Route::resume);
        Articles.await(page, Articles.STARTED);
        page.click("#save");
        articles.awaitRow(page, id, "Droughts|");
    }

    @Test
    void theTagWaitsForTheValueThatIsBeingTyped() {
        Page page = articles.open(browser, "ada", "plain", id);
        articles.hold(id);
        title(page).fill("Slow news");
        page.evaluate("void (globalThis.waited = document.querySelector('thalweg-document').whenSaved())");
        Articles.awaitSaving(page);
        assertThat(page.evaluate("Promise.race([waited, 'pending'])")).isEqualTo("pending");
        articles.release(id);
        assertThat(page.evaluate("waited")).isEqualTo(true);
        assertThat(articles.row(id)).startsWith("Slow news|");
    }

    private void open(String library, String query) throws Exception {
        ada.open(articles.address() + "/" + library + "/article?id=" + id + query);
        until(Articles.STARTED + " && " + SAVED);
    }

    private void run(String statements) {
        ada.evaluate("(() => { " + statements + "; return ''; })()");
    }

    private void until(String condition) {
        bob.waitForCondition(() -> {
            try {
                return ada.evaluate("String(" + condition + ")").equals("true");
            } catch (UnsupportedOperationException | PlaywrightException e) {
                // A navigation has interrupted the script.
                return false;
            }
        });
    }

    private void append(String key) {
        click("[name=title]");
        ada.press("End");
        ada.press(key);
    }

    private void click(String selector) {
        String[] centre = ada
                .evaluate("(({ x, y, width, height }) => [x + width / 2, y + height / 2].map(Math.round).join())"
                        + "(document.querySelector('" + selector + "').getBoundingClientRect())")
                .split(",", -1);
        ada.click(Integer.parseInt(centre[0]), Integer.parseInt(centre[1]));
    }
}
