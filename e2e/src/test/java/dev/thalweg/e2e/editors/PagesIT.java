package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application with many documents: failed openings, left documents, other users and the logout. */
@Tag("interop")
class PagesIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Wiki wiki;
    private Page page;
    private Locator status;

    @BeforeEach
    void start() throws Exception {
        wiki = new Wiki();
    }

    @AfterEach
    void stop() throws Exception {
        if (wiki != null) {
            wiki.close();
        }
    }

    private void open(String framework, String options) {
        page = wiki.open(browser, framework, options, "page-1");
        status = page.locator("thalweg-status");
        awaitConnected("page-1");
    }

    private void awaitConnected(String id) {
        page.waitForFunction("id => window.container?.id === id && container.connectionState === 'connected'", id);
    }

    private void go(String id) {
        page.evaluate("id => { location.hash = id; }", id);
    }

    private void typeOffline(String mark) throws IOException {
        wiki.setOnline(false);
        page.waitForFunction("container.connectionState !== 'connected'");
        page.locator(".tiptap").pressSequentially(mark);
    }

    private void awaitAuthors(Map<String, String> expected) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertEquals(expected, wiki.authors()));
    }

    private Locator button(String name) {
        return status.locator("button", new Locator.LocatorOptions().setHasText(name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"react", "vue"})
    void aFailedOpeningIsRepeatedOrExplained(String framework) throws IOException {
        open(framework, "");
        page.locator("[name=a]").fill("m1z");
        page.keyboard().press("Enter");
        wiki.withdrawn.add("page-2");
        go("page-2");
        assertThat(status).containsText("It was deleted, or you no longer have access to it.");
        assertThat(page.locator("#error")).hasText("403");
        assertEquals(false,
                page.evaluate("[...document.querySelectorAll('input')].some(each => !each.disabled || each.value)"));
        awaitAuthors(Map.of("m1z", "Ada"));
        wiki.withdrawn.clear();
        button("Try again").click();
        awaitConnected("page-2");
        assertThat(page.locator("[name=a]")).isEditable();

        wiki.setOnline(false);
        go("page-3");
        assertThat(page.locator("#error")).hasText("502");
        assertThat(status).hasText("OfflineOffline");
        wiki.setOnline(true);
        awaitConnected("page-3");
        assertThat(status).hasText("Saved");
        go("");
        assertThat(status).hasAttribute("data-thalweg-state", "idle");
    }

    @Test
    void anInvalidValueOfALeftDocumentIsGivenBack() {
        open("vue", "");
        Locator field = page.locator("[name=a]");
        field.evaluate("input => { input.type = 'email'; }");
        field.fill("m1z");

        go("page-2");

        assertThat(status).containsText("In “Page 1”You left the document before this could be saved.");
        assertThat(status).containsText("m1z");
    }

    @Test
    void theWorkOfALeftDocumentIsNamedAndGivenBack() throws IOException {
        open("vue", "");
        go("page-2");
        awaitConnected("page-2");
        page.evaluate("container.disconnect()");
        page.locator(".tiptap").pressSequentially("m1z");
        page.evaluate("() => { window.left = container; addPhoto('m2z'); }");
        page.waitForFunction("left.uploading");
        go("page-1");
        assertThat(status).hasText("Not saved yetUnsaved: Page 2");
        assertEquals(true, page.evaluate("asks()"));
        assertEquals(List.of("page-2 false false"), page.evaluate(
                "unsavedDocumentsStore(client).get().map(each => `${each.container.id} ${each.shown} ${each.stored}`)"));

        wiki.withdrawn.add("page-2");
        page.evaluate("left.connect()");

        assertThat(status.locator(".thalweg-notice").first()).containsText("In “Page 2”It was deleted");
        assertThat(status).containsText("m1z");
        Download photo = page.waitForDownload(() -> button("Download").click());
        assertEquals("m2z.png", photo.suggestedFilename());
        assertTrue(Files.readString(photo.path(), StandardCharsets.ISO_8859_1).endsWith("m2z"));
        button("Dismiss").first().click();
        button("Dismiss").click();
        assertThat(status).hasText("Saved");
        assertEquals(false, page.evaluate("asks()"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"store=ada", ""})
    void anotherLoginDoesNotGetTheWork(String options) throws IOException {
        open("react", options);
        typeOffline("m1z");
        wiki.logIn("Bob");
        wiki.setOnline(true);
        assertThat(status).containsText("Another person has signed in to this browser.");
        assertEquals(Map.of(), wiki.authors());

        go("page-2");
        if (options.isEmpty()) {
            // Nothing can be sent any more, so the client continues as Bob.
            awaitConnected("page-2");
            assertThat(status).hasText("Saved");
            wiki.logIn("Ada");
            assertThat(status).containsText("m1z");
        } else {
            assertThat(page.locator("#error")).hasText("401");
            assertThat(status).containsText("Your changes are kept on this device.");
            wiki.logIn("Ada");
            page.evaluate("retry()");
            awaitAuthors(Map.of("m1z", "Ada"));
            assertThat(status).hasText("Saved");
        }
    }

    @Test
    void theOptionUserIdOutlastsAReload() throws IOException {
        open("vue", "store=ada&userId=Ada");
        typeOffline("m1z");
        page.evaluate("container.stored()");
        wiki.logIn("Bob");
        page.reload();
        wiki.setOnline(true);

        assertThat(status).containsText("Another person has signed in to this browser.");
        assertEquals(Map.of(), wiki.authors());
    }

    @Test
    void aViewGetsTheStoredEditsThatAreBeingSent() throws IOException {
        open("vue", "store=ada");
        typeOffline("m1z");
        page.evaluate("container.stored().then(() => { location.hash = ''; })");
        page.reload();
        page.evaluate("() => { sendUnsent(client); }");
        await().pollInSameThread().until(() -> page.evaluate(
                "navigator.locks.query().then(({ held }) => held.some(({ name }) => name.includes('page-1')))"),
                Boolean.TRUE::equals);

        go("page-1");

        assertThat(page.locator(".tiptap")).hasText("m1z");
    }

    @Test
    void aListPageThatStartsOfflineSendsItsWorkWithoutUserId() throws IOException {
        open("vue", "store=ada");
        typeOffline("m1z");
        page.evaluate("container.stored().then(() => { location.hash = ''; })");
        page.reload();
        page.context().setOffline(true);
        page.waitForFunction("!navigator.onLine");
        assertEquals(1,
                page.evaluate("sendUnsent(client, { signal: AbortSignal.timeout(500) }).then(all => all.length)"));

        wiki.setOnline(true);
        page.context().setOffline(false);

        awaitAuthors(Map.of("m1z", "Ada"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"clients", "unsaved-work", "opening-retries"})
    void inNode(String name) throws IOException {
        wiki.runInNode(name);
    }

    @Test
    void workThatAFullStoreLacksIsNotCalledKept() throws IOException {
        open("vue", "store=ada");
        page.evaluate("container.stored().then(() => { storageFull = true; })");
        typeOffline("m1z");
        assertThat(status).containsText("Offline, keep this page open");
        page.waitForFunction("asks()");
        page.evaluate("storageFull = false");
        assertThat(status).containsText("Offline, saved on this device");
        assertEquals(false, page.evaluate("asks()"));

        page.evaluate("storageFull = true");
        page.locator(".tiptap").pressSequentially("m2z");
        page.evaluate("addPhoto('m3z')");
        wiki.logIn("");
        wiki.setOnline(true);
        assertThat(status).containsText("m2z");
        assertThat(status).not().containsText("kept on this device");
        // The last attempt to write has ended.
        assertEquals("lost", page.evaluate("container.close().catch(() => 'lost')"));

        page.evaluate("storageFull = false");
        wiki.logIn("Ada");
        page.evaluate("retry()");
        awaitAuthors(Map.of("m1z", "Ada"));
        assertThat(status).containsText("m2z");
        assertThat(status).containsText("m3z.png");
        assertEquals(true, page.evaluate("asks()"));
    }

    /* Types in a second tab that has no connection. */
    private Page typeInTab(String id, String mark) {
        Page tab = page.context().newPage();
        tab.navigate(page.url().replace("#page-1", "#" + id));
        tab.waitForFunction("window.container?.connectionState === 'connected'");
        tab.evaluate("mark => (container.disconnect(), editor.commands.insertContent(mark), container.stored())", mark);
        return tab;
    }

    @Test
    void theWorkOfAClosedTabIsSentOrReported() throws IOException {
        open("vue", "store=ada&userId=Ada");
        List<Page> tabs = List.of(typeInTab("page-2", "m2z"), typeInTab("page-3", "m3z"), typeInTab("page-4", "x4z"));
        page.evaluate("sendUnsent(client).then(() => {})");
        // Open tabs report their own work.
        assertThat(status).hasText("Saved");
        tabs.getFirst().navigate("about:blank");
        awaitAuthors(Map.of("m2z", "Ada"));
        assertThat(status).hasText("Saved");

        wiki.setOnline(false);
        tabs.forEach(Page::close);
        wiki.withdrawn.add("page-3");
        wiki.setOnline(true);

        assertThat(status).containsText("In “Page 3”It was deleted, or you no longer have access to it.m3z");
        assertThat(status).containsText("In “Page 4”They are kept on this device.");
        assertThat(status).hasAttribute("data-thalweg-state", "unsaved");
        button("Discard").click();
        button("Discard").click();
        assertThat(status).not().containsText("Page 3");
        go("page-4");
        assertThat(status).containsText("This word is not allowedx4z");
        button("Dismiss").click();
        assertThat(status).hasText("Saved");
        assertEquals(List.of(), page.evaluate("sendUnsent(client)"));
    }

    @Test
    void anUnsentCommentOfAWithdrawnDocumentIsShownAfterAReload() throws IOException {
        open("vue", "store=ada&userId=Ada");
        page.locator(".tiptap").pressSequentially("m1z");
        page.locator("thalweg-threads button:has-text('Add comment')").click();
        page.locator("thalweg-threads textarea").fill("m2z");
        awaitAuthors(Map.of("m1z", "Ada"));
        page.waitForFunction("!asks()");
        wiki.withdraw("page-1");
        assertThat(status).containsText("m2z");
        assertEquals(true, page.evaluate("asks()"));

        page.onDialog(Dialog::accept);
        go("page-2");
        page.reload();
        awaitConnected("page-2");
        page.evaluate("sendUnsent(client).then(() => {})");

        assertThat(status).containsText("In “Page 1”It was deleted, or you no longer have access to it.");
        assertThat(status).containsText("m2z");
        button("Discard").click();
        button("Discard").click();
        assertThat(status).hasText("Saved");
        assertEquals(List.of(), page.evaluate("sendUnsent(client)"));
    }

    @Test
    void aGuestSignsInAndKeepsTheirWork() throws IOException {
        wiki.logIn("Guest");
        open("react", "store=guest");
        typeOffline("m1z");
        wiki.logIn("Ada");
        wiki.setOnline(true);
        assertThat(status).hasAttribute("data-thalweg-state", "closed");

        page.evaluate("() => { client.continueAs('Ada'); retry(); }");

        awaitAuthors(Map.of("m1z", "Ada"));
        assertThat(status).hasText("Saved");
    }

    @Test
    void aLogoutSendsAllWorkAndFreesTheClient() throws IOException {
        open("vue", "store=shared");
        assertEquals(List.of(), page.evaluate("""
                async () => {
                    editor.commands.insertContent("m1z");
                    await addPhoto("m2z");
                    await addPhoto("m3z");
                    location.hash = "";
                    return (await sendUnsent(client)).map(({ id }) => id);
                }"""));
        page.evaluate("clearStore('shared')");
        assertEquals(Map.of("m1z", "Ada", "m2z", "Ada", "m3z", "Ada"), wiki.authors());

        wiki.logIn("Bob");
        go("page-2");
        awaitConnected("page-2");
        assertEquals("Bob", page.evaluate("container.user.id"));
    }

    @Test
    void storedEditsThatCannotBeSentAreShownUntilTheyAreDismissed() throws IOException {
        open("react", "store=ada");
        typeOffline("m1z");
        page.evaluate("container.stored()");
        wiki.delete("page-1");
        wiki.create("page-1");
        wiki.setOnline(true);
        assertThat(status).containsText("m1z");
        page.evaluate("container.stored()");

        page.reload();

        assertThat(status).containsText("The document had to be loaded again, and recent changes may be missing.m1z");
        button("Dismiss").click();
        assertThat(status).hasText("Saved");
        assertEquals("cleared",
                page.evaluate("container.stored().then(() => clearStore('ada')).then(() => 'cleared')"));
    }
}
