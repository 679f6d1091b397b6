package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.CustomersSampleIT.awaitSaved;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.samples.CustomersSampleIT.enter;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.RequestOptions;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.internal.LoginId;
import dev.thalweg.jvm.internal.LoginTokens;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The sample "customers" continues with the tables and documents of releases, and serves the pages of the last one. */
@Tag("gate")
class ReleasedCustomersIT {
    private static final String PASSWORD = "only-for-this-test";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void findsTheRowsThatItsFormHasAdded(@TempDir Path folder) throws Exception {
        try (ChildProcess sample = start("6f37161b", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            assertThat(control(ada, "Email")).hasValue("office@aire.example");

            enter(ada, "Credit limit", "-1");
            assertThat(control(ada, "Credit limit")).hasAccessibleDescription("must be greater than or equal to 0");
            enter(ada, "Credit limit", "2500");
            enter(ada, "Email", "Desk@Aire.example");
            awaitSaved(ada);
            Page list = ada.context().newPage();
            list.navigate(address);
            assertThat(list.locator("tr").nth(1)).containsText("Aire Surveying Hull +44 113 496 0100 2500.00");
            button(list, "Run the nightly job").click();
            assertThat(control(ada, "Email")).hasValue("desk@aire.example");
            // Without its stored key, a refresh would have replaced the row, and the thread would have lost its field.
            assertThat(control(ada, "Email")).hasAttribute("data-thalweg-threads", "1");

            ada.onceDialog(Dialog::accept);
            button(ada, "Remove").click();
            assertThat(control(ada, "Email")).hasCount(0);
            ada.navigate("about:blank");
        }
    }

    @Test
    void continuesItsLabelsAndNotes(@TempDir Path folder) throws Exception {
        try (ChildProcess sample = start("44f21930", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            assertThat(control(ada, "Trade")).isChecked();
            assertThat(control(ada, "Direct debit")).isChecked();
            Locator notes = ada.locator("textarea[name=notes]");
            assertThat(notes).hasValue("Call Mina\nabout the <invoice>");

            control(ada, "Trade").uncheck();
            control(ada, "Charity").check();
            // The hook adds up the labels that the table has.
            assertThat(ada.locator("output[name=discount]")).hasText("12");
            notes.press("Control+End");
            notes.pressSequentially(" today");
            awaitSaved(ada);
            Page list = ada.context().newPage();
            list.navigate(address);
            button(list, "Run the nightly job").click();
            assertThat(notes).hasValue("Late fee charged.\nCall Mina\nabout the <invoice> today");
            ada.navigate("about:blank");
        }
    }

    @Test
    void continuesItsDescriptionAndReturnsTheWordsForARemovedRow(@TempDir Path folder) throws Exception {
        // The sample does not serve this picture of the description.
        browser.expect("/boats/heron.png");
        try (ChildProcess sample = start("7fbaaf8b", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            Locator text = ada.locator("#description [role=textbox]");
            assertThat(text.getByText("their rates")).hasAttribute("href", "https://example.org/rates");
            assertThat(text.locator("td")).hasText(new String[] {"Heron", "0.4"});
            assertThat(text.getByAltText("Heron")).hasAttribute("src", "/boats/heron.png");

            text.getByText("Pays monthly").click();
            ada.keyboard().press("End");
            ada.keyboard().type(" in arrears");
            awaitSaved(ada);
            assertThat(ada.request().get(ada.url()).text()).contains("<b>rivers and canals</b>",
                    "<li>Pays monthly in arrears</li>");

            restoreTab(ada, address, ReleasedSample.DATA.resolve("7fbaaf8b/browser/session-storage.json"));
            ada.navigate(address + "customers/1");
            assertThat(ada.locator("main")).containsText("Mina Patel junior, on Fridays");
            ada.navigate("about:blank");
        }
    }

    @Test
    void continuesItsInboxFormatsAndTemplateAlsoInPagesOfTheLastRelease(@TempDir Path folder) throws Exception {
        try (ChildProcess sample = start("36d8e4bc", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            Locator text = ada.locator("#description [role=textbox]");
            assertThat(text.locator("sup, sub")).hasText(new String[] {"2", "2"});
            assertThat(text.locator("[data-indent='2'] mark[data-color='#fff3a3']")).hasText("Urgent");
            assertThat(text.locator("hr + ol[start='4'][type=a] li")).hasText(new String[] {"Sound", "Dredge"});
            assertThat(text.locator("td[colspan='2']")).hasText("Depths");
            assertThat(text.locator("img[width='50%']")).hasJSProperty("naturalWidth", 120);

            // A page that was loaded before a deployment asks the new backend for its schema, token and inbox.
            Page bob = browser.blank(new Browser.NewContextOptions());
            serveReleasedScripts(bob, folder);
            bob.navigate(address + "customers/2");
            control(bob, "Username").fill("bob");
            enter(bob, "Password", PASSWORD);
            awaitSaved(bob);
            bob.getByText("Your account is open. Welcome.").first().click();
            bob.keyboard().press("End");
            bob.keyboard().type(" Regards");
            enter(bob, "City", "Goole");
            awaitSaved(bob);
            assertThat(ada.request().get(address + "customers/2").text()).contains("value=\"Goole\"",
                    "<div>", "{% if trade %}", "Dear {{ name }},", "{% endif %}", "Welcome. Regards</p>");

            // The projection has caught up once this reply is there. It must not have repeated the one that Bob has read.
            threadsOf(ada).reply(-1, "Or the gate.\n");
            bob.waitForCondition(
                    () -> bob.request().get(address + "thalweg/inbox?entries=true").text().contains("Or the gate."));
            bob.locator(".thalweg-bell").click();
            assertThat(bob.locator("a.thalweg-entry")).containsText(new String[] {"Or the gate.", "Not yet."});
            assertThat(bob.locator(".thalweg-bell")).hasAccessibleName("Notifications, 1 unread");
            ada.navigate(address + "customers/1?thalweg-thread=6aecdc671176");
            assertThat(ada.locator(".thalweg-thread[aria-current]")).containsText("Have they moved?");
            List.of(ada, bob).forEach(page -> page.navigate("about:blank"));
        }
    }

    @Test
    void returnsTheChangesThatWaitedForSaveAndRemembersSuggesting(@TempDir Path folder) throws Exception {
        try (ChildProcess sample = start("4bc8fcc7", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            assertThat(ada.locator("output[name=contractEnd]")).hasText("2031-06-30");

            restoreTab(ada, address, ReleasedSample.DATA.resolve("4bc8fcc7/browser/session-storage.json"));
            // The page that has stored these values had such a button, too.
            changeBeforeBinding(ada, "document.querySelector('#customer')"
                    + ".insertAdjacentHTML('beforeend', '<button data-thalweg-save>Save all</button>')");
            ada.navigate(address + "customers/1");
            assertThat(ada.locator("[data-thalweg-removing] [name=name]")).hasValue("Jo Lee");
            assertThat(control(ada, "Phone")).hasValue("");
            assertThat(ada.locator(".thalweg-suggesting input")).isChecked();

            button(ada, "Save all").click();
            assertThat(control(ada, "Name")).hasValue("Mina Patel");
            awaitSaved(ada);
            assertThat(ada.request().get(address).text()).contains("Aire Surveying").doesNotContain("496 0100");
            ada.navigate("about:blank");
        }
    }

    @Test
    void bindsTheCopiesOfPagesAndShowsAReturnedChoice(@TempDir Path folder) throws Exception {
        Path stored = ReleasedSample.DATA.resolve("be4556f3/browser");
        try (ChildProcess sample = start("be4556f3", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            changeBeforeBinding(ada, """
                    if (location.pathname !== "/") document.querySelector("main").innerHTML = sessionStorage.copy;""");

            restoreCopy(ada, address, stored.resolve("page.html"), stored.resolve("session-storage.json"));
            assertThat(ada.locator("[data-thalweg-removing] [name=name]")).hasValue("Mina Patel");
            assertThat(ada.locator("[name=city]")).hasValue("YK");
            assertThat(control(ada, "Charity")).isChecked();
            button(ada, "Save all").click();
            assertThat(control(ada, "Email")).hasCount(0);
            awaitSaved(ada);

            restoreCopy(ada, address, stored.resolve("outdated-page.html"), stored.resolve("returned.json"));
            // That release has stored the key of a choice without its words.
            assertThat(ada.locator("thalweg-status")).containsText("Labels3");
            assertThat(ada.locator("[data-thalweg-outdated]")).hasCount(0);
            ada.getByText("Pays monthly").click();
            ada.keyboard().press("End");
            ada.keyboard().type(" by cheque");
            ada.getByText("Dismiss").click();
            awaitSaved(ada);
            assertThat(ada.request().get(address + "customers/1").text()).contains("value=\"YK\"", "monthly by cheque");
            ada.navigate("about:blank");
        }
    }

    @Test
    void continuesTheWorkOfATabAndOfAStoreAndRemembersALogout(@TempDir Path folder) throws Exception {
        Path stored = ReleasedSample.DATA.resolve("e9a8f026d/browser");
        try (ChildProcess sample = start("e9a8f026d", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            // Bob had also suggested further words, undone both steps, and redone the first.
            assertThat(ada.locator(".thalweg-insertion")).hasText(" by cheque");
            assertThat(control(ada, "City")).hasValue("Selby");

            continueTab(ada, address, stored);
            continueStore(ada, address, stored);
            refuseLoggedOut(ada, address, stored, folder);
        }
    }

    private static void continueTab(Page ada, String address, Path stored) throws IOException {
        restoreTab(ada, address, stored.resolve("tab.json"));
        restoreTab(ada, address, stored.resolve("comment.json"));
        ada.navigate(address + "customers/1");
        assertThat(control(ada, "City")).hasValue("Goole");
        assertThat(control(ada, "City")).hasAccessibleDescription(Pattern.compile("changed to “Selby”"));
        assertThat(control(ada, "Phone")).hasValue("");
        assertThat(control(ada, "Phone")).hasAccessibleDescription(Pattern.compile("changed to “0113 496 0999”"));
        button(ada, "Save my value").first().click();
        button(ada, "Discard my value").click();
        ada.waitForCondition(() -> ada.request().get(address + "customers/1").text().contains("value=\"Goole\""));
        // All that is left is the comment for another customer.
        assertThat(ada.locator("#status")).hasText("Not saved yetUnsaved: customer-3Your changes are not saved yet"
                + "In “customer-3”Open the document to send it.CompanyDo they still deliver?CopyDiscard");
        assertThat(ada.request().get(address + "customers/1").text()).contains("value=\"Goole\"",
                "value=\"0113 496 0999\"", "value=\"2500.00\"", "Kept in the tab");

        ada.navigate(address + "customers/3");
        assertThat(ada.locator("#status")).containsText("Do they still deliver?");
        ada.onDialog(Dialog::accept);
        ada.navigate("about:blank");
    }

    private void continueStore(Page loggedIn, String address, Path stored) throws IOException {
        String state = Files.readString(stored.resolve("store.json")).replace("\"http://localhost\"",
                "\"" + address.substring(0, address.length() - 1) + "\"");
        Page ada = browser.blank(new Browser.NewContextOptions().setStorageState(state));
        ada.context().addCookies(loggedIn.context().cookies());
        ada.addInitScript("""
                new MutationObserver(() => document.querySelector("thalweg-document:not([store])")?.setAttribute("store", "device"))
                    .observe(document, { childList: true, subtree: true });""");
        ada.navigate(address + "customers/2");
        assertThat(control(ada, "Credit limit")).hasValue("plenty");
        assertThat(threadsOf(ada).input()).hasValue("Is the name right?");

        // The service had the words " and oars", and only the store their undo.
        loggedIn.navigate(address + "customers/2");
        assertThat(control(loggedIn, "City")).hasValue("Bath");
        assertThat(loggedIn.locator(".thalweg-insertion")).hasText("Builds boats");
        List.of(ada, loggedIn).forEach(page -> page.navigate("about:blank"));
    }

    /* The file has the claims of a token whose user has logged out. That token itself has expired. */
    private static void refuseLoggedOut(Page page, String address, Path stored, Path folder) throws Exception {
        JsonObject claims = (JsonObject) JsonValue.parse(Files.readString(stored.resolve("logged-out.json")));
        TokenIssuer issuer = issuer(folder);
        List<Integer> statuses = new ArrayList<>();
        for (String login : List.of(claims.object("thalweg").string("session"), "another")) {
            String token = LoginTokens.sign(issuer, "customer-1", claims.object("user"), Scopes.ALL,
                    new LoginId(login));
            statuses.add(page.request().get(address + "thalweg/documents/customers/customer-1",
                    RequestOptions.create().setHeader("Authorization", "Bearer " + token)).status());
        }
        assertThat(statuses).containsExactly(403, 200);
    }

    @Test
    void continuesPackedAndFullTabsAndServesAPageOfTheLastReleaseBesideANewOne(@TempDir Path folder) throws Exception {
        Path stored = ReleasedSample.DATA.resolve("399b4e500/browser");
        try (ChildProcess sample = start("399b4e500", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            continuePackedTab(ada, address, stored);
            continueFullTab(ada, address, stored);

            Page bob = browser.blank(new Browser.NewContextOptions());
            openWithReleasedScripts(bob, address, folder);
            editTogether(ada, bob);
            readSchemaAsJsonAndTranslateReasons(bob);
            bob.navigate("about:blank");

            rememberSuggestingForACard(ada, address, stored, folder);
        }
    }

    private static void continuePackedTab(Page ada, String address, Path stored) throws IOException {
        restoreTab(ada, address, stored.resolve("tab.json"));
        ada.navigate(address + "customers/1");
        String notes = "Sound the lock at 6, then 12 buoys. ".repeat(10) + "Ring \"Bob\"";
        assertThat(ada.locator("textarea[name=notes]")).hasValue(notes);
        ada.waitForCondition(() -> ada.request().get(ada.url()).text()
                .contains(">" + notes.replace("\"", "&quot;") + "</textarea>"));
        assertThat(ada.request().get(ada.url()).text()).contains("value=\"0113 496 0777\"", "value=\"Selby\"");

        assertThat(ada.locator("#status")).containsText("bob has deleted what you were editing.Mina Shah");
        assertThat(control(ada, "New email")).hasValue("tom@avon.example");
        assertThat(ada.evaluate("""
                async () => {
                    const { container } = document.querySelector("thalweg-document");
                    const work = await new Promise((resolve) => container.watchReturnedWork(resolve));
                    return work.flatMap(({ items }) => items).map(({ key, target }) =>
                        `${key} ${target.part}/${target.path.join("/")} ${target.replaced}`);
                }""")).isEqualTo(List.of("reasonPlaceDeleted customer/contacts/0/name Mina Patel",
                "linkInUse customer/contacts/0 undefined"));
        control(ada, "New email").fill("tom@aire.example");
        button(ada, "Add").click();
        assertThat(control(ada, "Name")).hasValue("Tom Reed");
        button(ada, "Dismiss").click();
        awaitSaved(ada);
    }

    private static void continueFullTab(Page ada, String address, Path stored) throws IOException {
        restoreTab(ada, address, stored.resolve("full-tab.json"));
        ada.navigate(address + "customers/2");
        assertThat(ada.locator("#status")).containsText("the last changes before the reload are lost");
        button(ada, "Dismiss").click();
        awaitSaved(ada);
        assertThat(ada.request().get(ada.url()).text()).contains("value=\"Bath\"");
    }

    private static void openWithReleasedScripts(Page bob, String address, Path folder) throws IOException {
        List<String> requests = new ArrayList<>();
        serveReleasedScripts(bob, folder);
        bob.onRequest(request -> requests.add(request.url()));
        bob.navigate(address + "customers/2");
        control(bob, "Username").fill("bob");
        enter(bob, "Password", PASSWORD);
        awaitSaved(bob);
        assertThat(requests).anyMatch(url -> url.contains("/token?") && url.contains("contents=1"))
                .as("a page that can use these contents does not ask the service")
                .noneMatch(url -> url.contains("packed=1"));
    }

    private static void editTogether(Page ada, Page bob) {
        enter(ada, "Phone", "0117 496 0123");
        enter(bob, "City", "Frome");
        Locator text = ada.locator("#description [role=textbox]");
        Locator releasedText = bob.locator("#description [role=textbox]");
        text.pressSequentially("Builds");
        assertThat(releasedText).containsText("Builds");
        assertThat(releasedText.locator(".thalweg-caret")).hasCount(1);
        releasedText.press("Control+End");
        releasedText.pressSequentially(" boats");
        assertThat(text).containsText("Builds boats");
        assertThat(text.locator(".thalweg-caret")).hasCount(1);
        assertThat(control(ada, "City")).hasValue("Frome");
        assertThat(control(bob, "Phone")).hasValue("0117 496 0123");

        // Bob's value arrives after Ada's, which he has not seen, so he is asked.
        bob.evaluate("document.querySelector('thalweg-document').container.disconnect()");
        enter(bob, "Credit limit", "6000");
        enter(ada, "Credit limit", "7000");
        awaitSaved(ada);
        bob.evaluate("document.querySelector('thalweg-document').container.connect()");
        button(bob, "Save my value").click();
        awaitSaved(bob);
        assertThat(control(ada, "Credit limit")).hasValue(Pattern.compile("^6000"));
        assertThat(ada.request().get(ada.url()).text()).contains("value=\"Frome\"", "value=\"0117 496 0123\"",
                "value=\"6000.00\"", "Builds boats</p>");
    }

    private static void readSchemaAsJsonAndTranslateReasons(Page bob) {
        // That is what setBackend leaves for all copies of the modules.
        changeBeforeBinding(bob, """
                document.documentElement.lang = "de";
                globalThis[Symbol.for("thalweg.givenBackend")] =
                    { url: `${origin}/thalweg`, fetch: (url, init) => fetch(url, init) };""");
        bob.waitForRequest(Pattern.compile("/schema\\?.*format=json"), bob::reload);
        assertThat(bob.locator("#status")).hasText("Gespeichert");
        assertThat(control(bob, "City")).hasValue("Frome");
        control(bob, "New name").fill("Jo Lee");
        control(bob, "New email").fill("lee@avon.example");
        button(bob, "Add").click();
        assertThat(control(bob, "Email")).hasCount(2);
        Locator email = control(bob, "Email").last();
        email.fill("tom@avon.example");
        email.press("Enter");
        assertThat(email).hasAccessibleDescription("Dieser Wert wird bereits verwendet.");
        email.fill("jo@avon.example");
        email.press("Enter");
        assertThat(bob.locator("#status")).hasText("Gespeichert");
    }

    /* The sample has no text behind a handle, so another page shows one from a document without a link. */
    private static void rememberSuggestingForACard(Page ada, String address, Path stored, Path folder)
            throws IOException {
        restoreTab(ada, address, stored.resolve("suggesting.json"));
        ada.navigate(address + "card.html#"
                + issuer(folder).sign("cards", JsonObject.builder().put("id", "ada").put("name", "ada").build(),
                        Scopes.ALL));
        assertThat(ada.locator(".thalweg-suggesting input")).isChecked();
        ada.getByText("Varnish the oars").click();
        ada.keyboard().press("End");
        ada.keyboard().type(" twice");
        assertThat(ada.locator(".thalweg-insertion")).hasText(" twice");
        ada.onDialog(Dialog::accept);
        ada.navigate("about:blank");
    }

    private static TokenIssuer issuer(Path folder) throws IOException {
        return new TokenIssuer("customers", Files.readString(folder.resolve("data/documents/tenant.key")));
    }

    /* The list of customers opens no document, so it leaves the records alone. */
    private static void restoreTab(Page page, String address, Path storage) throws IOException {
        page.navigate(address);
        page.evaluate("stored => void Object.assign(sessionStorage, JSON.parse(stored))", Files.readString(storage));
    }

    /* As htmx does with the copy of a page that it has kept in the storage of the tab. */
    private static void restoreCopy(Page page, String address, Path copy, Path storage) throws IOException {
        restoreTab(page, address, storage);
        page.evaluate("copy => sessionStorage.setItem('copy', copy)", Files.readString(copy));
        page.navigate(address + "customers/1");
    }

    /* The script runs in each later page, when that has been parsed. */
    private static void changeBeforeBinding(Page page, String script) {
        page.addInitScript("location.protocol === 'http:' && document.addEventListener('readystatechange', () => {"
                + script + "}, { once: true })");
    }

    private static void serveReleasedScripts(Page page, Path folder) throws IOException {
        Path files = Files.createDirectory(folder.resolve("scripts"));
        Path archive = ReleasedSample.DATA.resolveSibling("tag.tar.gz");
        ProcessCommand.of("tar", "-xzf", archive.toString()).folder(files).run();
        page.route("**/webjars/thalweg/**", route -> route.fulfill(new Route.FulfillOptions()
                .setPath(files.resolve(route.request().url().replaceFirst(".*/webjars/thalweg/", "")))));
    }

    private ChildProcess start(String release, Path folder) throws IOException {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of 503 ");
        Path data = folder.resolve("data");
        ReleasedSample.copy(ReleasedSample.DATA.resolve(release).resolve("customers"), data);
        Path jar = Path.of(System.getProperty("thalweg.root"), "samples/customers/target/customers.jar");
        return new CachedApplication(jar, arguments(folder.resolve("training"))).command(arguments(data)).start();
    }

    private static List<String> arguments(Path data) {
        return List.of("org.example.customers.CustomersApplication", "--customers.data=" + data,
                "--customers.password=" + PASSWORD, "--server.port=0",
                "--spring.web.resources.static-locations=classpath:/static/,"
                        + ReleasedSample.DATA.resolveSibling("pages").toUri());
    }

    private Page logIn(String address) {
        Page page = browser.visit(address + "customers/1", new Browser.NewContextOptions());
        control(page, "Username").fill("ada");
        enter(page, "Password", PASSWORD);
        awaitSaved(page);
        return page;
    }
}
