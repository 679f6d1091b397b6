package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;
import static dev.thalweg.e2e.samples.Articles.awaitSockets;
import static dev.thalweg.e2e.samples.Articles.awaitStart;
import static dev.thalweg.e2e.samples.Articles.body;
import static dev.thalweg.e2e.samples.Articles.rename;
import static dev.thalweg.e2e.samples.Articles.title;
import static dev.thalweg.e2e.samples.Articles.write;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.WaitUntilState;
import dev.thalweg.e2e.support.TestBrowser;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The element {@code thalweg-document} in ordinary pages, whose Content Security Policy has no nonces. */
@Tag("interop")
class DocumentElementIT {
    private static Articles articles;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = articles.create();

    @BeforeAll
    static void start() throws Exception {
        articles = Articles.shared();
    }

    private Page open(String user) {
        return articles.open(browser, user, "plain", id);
    }

    private Page visit(Page page) {
        return visit(page, "");
    }

    private Page visit(Page page, String variant) {
        page.navigate(articles.address() + "/plain/article?id=" + id + "&variant=" + variant);
        return page;
    }

    static void upload(Page page) throws IOException {
        ByteArrayOutputStream picture = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(30, 20, BufferedImage.TYPE_INT_RGB), "png", picture);
        body(page).click();
        page.waitForFileChooser(() -> button(page, "Picture").click())
                .setFiles(new FilePayload("map.png", "image/png", picture.toByteArray()));
    }

    private static List<?> requests(Page page) {
        return (List<?>) page.evaluate("performance.getEntriesByType('resource').map(({ name }) => name)");
    }

    private static void assertBlocked(Page page, String sentence) {
        assertThat(page.locator("body")).containsText(sentence);
        assertThat(title(page)).not().isEditable();
        assertThat(control(page, "Teaser")).not().isEditable();
        assertThat(button(page, "Add source")).isDisabled();
        assertThat(page.locator("[contenteditable=true]")).hasCount(0);
    }

    @Test
    void twoUsersEditEverythingWithoutAScript() throws IOException {
        Page ada = open("ada");
        Page bob = open("bob");
        rename(ada, "Droughts");
        control(bob, "Teaser").pressSequentially("Dry");
        write(ada, " again");
        control(bob, "New source").fill("Gauge");
        button(bob, "Add source").click();
        control(ada, "Source").fill("Gauge 7");
        control(ada, "Source").press("Enter");
        articles.awaitRow(ada, id, "Droughts|Dry|<p>The river rose again</p>|Gauge 7");
        assertThat(title(bob)).hasValue("Droughts");
        assertThat(control(ada, "Teaser")).hasValue("Dry");
        assertThat(ada.locator("thalweg-people").getByTitle("bob")).isVisible();
        assertThat(ada.locator("thalweg-history")).containsText("bob");
        assertThat(ada.evaluate("document.querySelector('thalweg-document').value.title")).isEqualTo("Droughts");

        upload(ada);
        articles.awaitRow(ada, id, "src=\"/press/pictures/");
        await(bob, "document.querySelector('thalweg-editor img[src]')?.naturalWidth === 30");
        assertThat(browser.console()).noneMatch(line -> line.startsWith("warning"));
    }

    @Test
    void theSchemaAndTheTokenAreRequestedOnceAndBeforeAnyModuleArrives() {
        // The link creates the document, which a busy machine may have to try again.
        open("bob");
        Page page = articles.user(browser, "ada");
        // A visible history requests tokens of its own, right after the start.
        page.addInitScript("""
                const sheet = new CSSStyleSheet();
                sheet.replaceSync("thalweg-history { display: none !important }");
                document.adoptedStyleSheets.push(sheet);""");
        List<Route> modules = new ArrayList<>();
        page.route("**/webjars/thalweg/*/**", modules::add);
        page.navigate(articles.address() + "/plain/article?id=" + id,
                new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        page.waitForCondition(() -> routes(page).containsAll(List.of("schema", "service", "token")));
        page.route("**/webjars/thalweg/*/**", Route::resume);
        List.copyOf(modules).forEach(Route::resume);
        awaitStart(page);
        assertThat(routes(page)).containsOnlyOnce("schema", "service", "token");
    }

    @Test
    void theEditorIsRequestedAfterTheClientButDoesNotWaitForIt() {
        Page page = articles.user(browser, "ada");
        List<Route> element = new ArrayList<>();
        List<Route> client = new ArrayList<>();
        page.route("**/document/element.js", element::add);
        page.route("**/thalweg-app.js", client::add);
        page.navigate(articles.address() + "/plain/article?id=" + id,
                new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        page.waitForCondition(() -> !element.isEmpty() && !client.isEmpty());
        Locator editor = page.locator("link[href$='editor/index.js']");
        assertThat(editor).hasCount(0);

        element.getFirst().resume();
        assertThat(editor).hasCount(1);
        client.getFirst().resume();
        awaitStart(page);
    }

    @Test
    void aFrameworkCanSetTheNameAfterItHasAddedTheTag() {
        Page page = open("ada");
        page.evaluate("""
                async (name) => {
                    const tag = document.body.appendChild(document.createElement("thalweg-document"));
                    tag.innerHTML = "<form method=dialog><input name=title id=late></form>";
                    await new Promise((resolve) => setTimeout(resolve));
                    tag.setAttribute("name", name);
                }""", "article-" + id);
        assertThat(page.locator("#late")).hasValue("Floods");
        assertThat(browser.console()).noneMatch(line -> line.contains("needs the attribute name"));

        browser.expect("needs the attribute name");
        page.evaluate("void document.body.append(document.createElement('thalweg-document'))");
        assertThat(page.locator("body")).containsText("Editing could not be started");
    }

    private static List<String> routes(Page page) {
        return requests(page).stream().map(String::valueOf).filter(url -> url.contains("/press/thalweg/"))
                .map(url -> url.endsWith("&contents=1") ? "contents" : url.replaceAll(".*/press/thalweg/|[/?].*", ""))
                .toList();
    }

    @Test
    void usersCommentAndSuggestButCannotDeleteTheCommentsOfOthers() {
        Page ada = open("ada");
        Page reviewer = open("reviewer");
        assertThat(title(reviewer)).isDisabled();
        write(reviewer, " fast");
        assertThat(threadsOf(ada).suggestions()).containsText("fast");
        assertThat(articles.row(id)).doesNotContain("fast");
        threadsOf(ada).button("Accept").click();
        articles.awaitRow(ada, id, "rose fast");

        Page bob = open("bob");
        title(ada).click();
        threadsOf(ada).add("Too short?");
        assertThat(title(bob)).hasAttribute("data-thalweg-threads", "1");
        bob.evaluate("document.querySelector('thalweg-threads').moderator = true");
        threadsOf(bob).threads().click();
        threadsOf(bob).deleteLastComment();
        assertThat(bob.locator("body")).containsText("This change was not saved");
        assertThat(threadsOf(bob).bodies()).containsText("Too short?");
    }

    @Test
    void aViewerIsToldSoAndCannotType() {
        Page page = open("viewer");
        assertBlocked(page, "View only");
        rename(open("ada"), "Droughts");
        assertThat(title(page)).hasValue("Droughts");
    }

    @Test
    void aRefusalAndAMissingRowAreExplained() {
        browser.expect("status of 403 ");
        assertBlocked(visit(articles.user(browser, "stranger")), "you no longer have access");
        Page page = articles.user(browser, "ada");
        page.navigate(articles.address() + "/plain/article?id=0");
        assertBlocked(page, "This record does not exist");
        assertThat(page.locator("thalweg-threads")).isHidden();
        assertThat(page.locator("thalweg-history")).isHidden();
    }

    @Test
    void anOldBrowserAndAMissingModuleGetASentence() {
        browser.expect("does not support this browser|SyntaxError|Failed to (load|fetch)");
        Page old = articles.user(browser, "ada");
        old.addInitScript("delete AbortSignal.timeout");
        assertBlocked(visit(old, "german"), "Dieser Browser ist zu alt");

        Page page = articles.user(browser, "ada");
        page.route("**/forms/index.js", route -> route
                .fulfill(new Route.FulfillOptions().setContentType("text/javascript").setBody("syntax of the future")));
        assertBlocked(visit(page), "This browser is too old");
        page.route("**/forms/index.js", Route::abort);
        assertBlocked(visit(page), "Please reload the page");
    }

    @Test
    void whatWasTypedBeforeAFailedOpeningIsSavedAfterTheNextAttempt() {
        browser.expect("Failed to load resource");
        Page page = articles.user(browser, "ada");
        List<Route> waiting = new ArrayList<>();
        page.route("**/thalweg/token?*", waiting::add);
        visit(page);
        rename(page, "Early");
        page.waitForCondition(() -> !waiting.isEmpty());
        page.route("**/thalweg/token?*", Route::abort);
        waiting.forEach(Route::abort);
        assertBlocked(page, "Offline");

        page.unrouteAll();
        await(page, Articles.STARTED);
        title(page).press("Enter");
        articles.awaitRow(page, id, "Early|");
    }

    @Test
    void onlyWhatThePageNeedsIsLoadedAndOnlyDialogFormsAreBound() {
        Page page = articles.user(browser, "ada");
        page.navigate(articles.address() + "/plain/list?id=" + id);
        assertThat(requests(page)).map(String::valueOf).filteredOn(url -> url.endsWith(".js")).hasSize(1);
        visit(page, "small");
        assertThat(page.locator("thalweg-document > thalweg-status")).hasText("Saved");
        assertThat(requests(page)).map(String::valueOf).noneMatch(url -> url.matches(".*/(editor|suggestions)/.*"));

        page.fill("#search", "Searched");
        control(page, "Teaser").pressSequentially("Dry");
        articles.awaitRow(page, id, "Floods|Dry|");
        assertThat(browser.console()).anyMatch(line -> line.contains("does not save the control \"title\""));
    }

    @Test
    void aScriptBindsItsOwnFormInTheEventAndCanChangeTheName() {
        Page page = articles.user(browser, "ada");
        page.addInitScript("""
                addEventListener("thalweg-open", async ({ target }) => {
                    const { bindForm } = await import(document.querySelector("link[href$='document/element.js']").href
                        .replace("document/element", "forms/index"));
                    globalThis.unbind?.();
                    globalThis.unbind = bindForm(document.forms[0], { container: target.container, value: target.value, editable: () => false });
                });""");
        awaitStart(visit(page, "unbound"));
        assertThat(title(page)).isDisabled();

        Page ada = open("ada");
        rename(ada, "Droughts");
        control(ada, "Teaser").pressSequentially("Dry");
        String next = articles.create();
        ada.evaluate("(id) => document.querySelector('thalweg-document').setAttribute('name', `article-${id}`)", next);
        assertThat(title(ada)).hasValue("Floods");
        assertThat(control(ada, "Teaser")).hasValue("");
        write(ada, " twice");
        articles.awaitRow(ada, next, "Floods||<p>The river rose twice</p>");
        articles.awaitRow(ada, id, "Droughts|Dry|<p>The river rose</p>");
        awaitSockets(ada, 1);
    }

    @Test
    void thePreviousRecordIsReadOnlyWhileTheNextOneOpens() {
        Page page = open("ada");
        String next = articles.create();
        List<Route> waiting = new ArrayList<>();
        page.route("**/thalweg/token?*", waiting::add);
        page.evaluate("(id) => document.querySelector('thalweg-document').setAttribute('name', `article-${id}`)", next);
        page.waitForCondition(() -> !waiting.isEmpty());
        assertBlocked(page, "Connecting");

        page.route("**/thalweg/token?*", Route::resume);
        List.copyOf(waiting).forEach(Route::resume);
        awaitStart(page);
        rename(page, "Droughts");
        control(page, "New source").fill("Gauge");
        button(page, "Add source").click();
        articles.awaitRow(page, next, "Droughts||<p>The river rose</p>|Gauge");
    }

    /* Replaces the content of the element, and waits until its form is bound. */
    private static void show(Page page, String controls) {
        page.evaluate("(html) => void (document.querySelector('thalweg-document').innerHTML = html)",
                "<form method=dialog><input name=title>" + controls + "</form>");
        assertThat(title(page).first()).hasValue("Floods");
    }

    @Test
    void theFormInTheDialogOfARowEditsThatRow() {
        Page page = open("ada");
        show(page, """
                <ul data-rows=sources><template><li><output name=label></output>
                  <dialog><form method=dialog><input name=label aria-label=Source>
                    <button data-thalweg-save>Save</button><button formnovalidate>Cancel</button></form></dialog>
                </li></template></ul>
                <p data-new-row=sources><input name=label aria-label="New source"></p>""");
        for (String label : List.of("Gauge", "Radar")) {
            control(page, "New source").fill(label);
            control(page, "New source").press("Enter");
        }
        articles.awaitRow(page, id, "|Gauge,Radar");
        Locator dialog = page.locator("li dialog").last();
        Locator input = dialog.locator("input");
        dialog.evaluate("(dialog) => dialog.showModal()");
        input.fill("Rumour");
        dialog.getByText("Cancel").click();
        assertThat(input).hasValue("Radar");

        dialog.evaluate("(dialog) => dialog.showModal()");
        input.fill("Satellite");
        dialog.getByText("Save").click();
        assertThat(dialog).isHidden();
        articles.awaitRow(page, id, "Floods||<p>The river rose</p>|Gauge,Satellite");
        assertThat(browser.console()).noneMatch(line -> line.startsWith("warning"));
    }

    @Test
    void addAloneNamesWhatARequiredFieldNeeds() {
        browser.expect("require the field");
        Page page = open("ada");
        show(page, "<ul data-rows=sources><template><li></li></template></ul><button data-add=sources>Add</button>");
        button(page, "Add").click();
        page.waitForCondition(() -> browser.console().toString().matches("(?s).*\"label\".*data-new-row.*"));
        assertThat(page.locator("[data-rows] li")).hasCount(0);
    }

    @Test
    void aControlOfANewRowCanHaveTheNameOfAFieldOfTheRecord() {
        Page page = open("ada");
        show(page, """
                <ul data-rows=sources><template><li></li></template></ul>
                <p data-new-row=sources><input name=teaser data-name=label aria-label="New source"></p>""");
        control(page, "New source").fill("Gauge");
        control(page, "New source").press("Enter");
        articles.awaitRow(page, id, "Floods||<p>The river rose</p>|Gauge");
        assertThat(browser.console()).noneMatch(line -> line.startsWith("warning"));
    }

    @Test
    void aTypeWithOtherDataStructuresGetsTheFullClient() {
        Page page = articles.open(browser, "ada", "plain", id + "&prefix=counted-");
        write(page, " again");
        articles.awaitRow(page, id, "rose again");
        assertThat(page.evaluate("document.querySelector('thalweg-document').container.initialObjects.likes.value"))
                .isEqualTo(0);
    }

    @Test
    void aNameWithoutALinkIsExplainedToTheDeveloper() {
        browser.expect("status of 404 |does not begin with the prefix of a RowLink");
        Page page = articles.user(browser, "ada");
        page.navigate(articles.address() + "/plain/article?prefix=artcle-&id=" + id);
        assertBlocked(page, "This document could not be opened");
        assertThat(browser.console()).anyMatch(line -> line.contains("'artcle-" + id + "' does not begin with"));
    }
}
