package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.editors.OrderPage.BOB;
import static dev.thalweg.e2e.editors.OrderPage.WRITER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.e2e.support.Axe;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The elements {@code thalweg-status}, {@code thalweg-people} and {@code thalweg-history}. */
@Tag("interop")
class StatusAndHistoryIT extends OrderForms {
    private static final String STORE = "&store=ada";
    private static OrderPage site;

    private Page page;
    private Locator state;
    private Locator notice;
    private Locator steps;

    @BeforeAll
    static void serve() throws IOException {
        site = new OrderPage("status");
    }

    @AfterAll
    static void stopServing() {
        if (site != null) {
            site.close();
        }
    }

    private void visit(List<String> scopes, String query) {
        browser.expect("Thalweg: .*");
        page = browser.visit(site.address(this, scopes) + query,
                new Browser.NewContextOptions().setPermissions(List.of("clipboard-read", "clipboard-write")));
        state = page.locator(".thalweg-state");
        notice = page.locator(".thalweg-notice");
        steps = page.locator(".thalweg-steps > li");
        assertThat(steps.last()).hasText("backend created the document");
        assertThat(state).containsText(Pattern.compile("Saved|View only"));
    }

    private Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private void run(String statements) {
        page.evaluate("async () => { const $ = (name) => document.querySelector(name); " + statements + " }");
    }

    private void asBob(String... edits) {
        run(String.join("; await bob.container.synced(); ", edits) + "; await bob.container.synced()");
    }

    private Object returnedWork() {
        return page
                .evaluate("new Promise((resolve) => ada.container.watchReturnedWork((all) => resolve(all.length))())");
    }

    @Test
    void saysSavedOnlyWithoutTypedValuesUploadsAndPendingEdits() {
        visit(WRITER, "");
        Locator announced = page.locator("thalweg-status [role=status]");
        type(control(page, "title"), "Saws");
        assertThat(state).hasText("Not saved yet");
        page.keyboard().press("Enter");
        assertThat(state).hasText("Saved");

        List<Route> uploads = new ArrayList<>();
        page.route(Pattern.compile("blobs|attachments"), uploads::add);
        run("void ada.container.uploadBlob(new Uint8Array(9))");
        assertThat(state).hasText("Uploading…");
        page.waitForCondition(() -> !uploads.isEmpty());
        uploads.getFirst().resume();
        assertThat(state).hasText("Saved");
        assertThat(announced).isEmpty();

        run("ada.container.disconnect(); ada.order.title = 'Files'");
        assertThat(state).hasText("Offline, keep this page open");
        assertThat(announced).hasText("Offline");
        service.client("backend").delete(id).join();
        browser.expect(".*40[34].*");
        run("ada.container.connect()");
        assertThat(state).hasText("Closed");
        assertThat(notice).containsText("It was deleted, or you no longer have access to it.Files");
    }

    @Test
    void showsEachRejectionOnceAndKeepsWorkUntilItIsDismissed() throws IOException {
        visit(WRITER, STORE);
        button("Maximum").click();
        assertThat(page.getByText(TOO_MUCH)).hasCount(1);
        assertThat(state).hasText("Saved");
        enter(control(page, "budget"), "6000");
        assertThat(page.getByText(TOO_MUCH)).hasCount(1);
        assertThat(state).hasText("Not saved yet");
        page.waitForCondition(() -> returnedWork().equals(1));
        assertThat(notice).hasCount(0);
        enter(control(page, "budget"), "600");
        assertThat(state).hasText("Saved");
        assertEquals(0, returnedWork());

        run("""
                ada.text.insertText(0, 'Hall ');
                await ada.container.synced();
                for (const keys of ['#4 ', '#5']) {
                    ada.text.insertText(5, keys);
                    await ada.container.synced().catch(() => {});
                }
                ada.comments.add({ from: 0, to: 4 }, 'Is <i>#6</i> free?')""");
        String shown = "This change was not savedNo number signs#4 #5Is <i>#6</i> free?CopyDismiss";
        assertThat(notice).hasText(shown);
        assertThat(page.getByText("No number signs")).hasCount(1);
        run("await ada.container.stored()");
        page.reload();
        assertThat(notice).hasText(shown);
        assertThat(state).hasText("Some changes were not saved");
        Axe.findsNothingSerious(page, "returned work");

        run("$('main').append($('thalweg-status')); $('dialog').showModal()");
        button("Copy").click();
        assertThat(button("Copied")).isVisible();
        assertEquals("#4 #5\nIs <i>#6</i> free?", page.evaluate("navigator.clipboard.readText()"));
        run("$('dialog').remove()");
        button("Dismiss").click();
        assertThat(state).hasText("Saved");
        assertEquals(0, returnedWork());
    }

    @Test
    void returnsTheWorkAndTheTypedValueOfADeletedRow() {
        visit(WRITER, STORE);
        run("ada.container.disconnect(); ada.order.lines[0].article = 'bow saw'");
        assertThat(state).hasText("Offline, saved on this device");
        type(control(page, "count"), "77");
        asBob("bob.order.lines.removeAt(0)");
        run("ada.container.connect()");
        // The status shows the typed value only when the notice of the removed row no longer does.
        assertThat(page.locator("dialog.thalweg-removed textarea")).hasValue("77");
        assertThat(notice).containsText("bow saw");
        page.keyboard().press("Escape");
        assertThat(notice)
                .containsText(new String[] {OrderPage.BOB + " has deleted what you were editing.", "Quantity77"});
        assertThat(page.locator(".thalweg-returned")).hasCount(0);
        run("$('thalweg-status').remove()");
        assertThat(page.locator(".thalweg-returned")).containsText("77");
    }

    @Test
    void aLateRemovalNamesItsRowAndTheColleagueAndIsRepeatedByOneClick() {
        visit(WRITER, "");
        loseRemoval();
        assertThat(notice).containsText(OrderPage.BOB + " has changed “drill”");
        assertThat(button("Keep")).isVisible();

        page.reload();
        assertThat(notice).containsText(OrderPage.BOB + " has changed “drill”");
        button("Remove anyway").click();

        assertThat(state).hasText("Saved");
        assertThat(notice).hasCount(0);
        page.waitForCondition(
                () -> page.evaluate("bob.order.lines.some(({ article }) => article === 'drill')").equals(false));
    }

    @Test
    void anItemThatThePageTakesOverHasNoNotice() {
        visit(WRITER, "");
        run("ada.container.watchReturnedWork(([work]) => (window.item = work?.items[0])?.takeOver())");
        loseRemoval();
        page.waitForCondition(() -> page.evaluate("window.item?.takenOver === true").equals(true));

        assertEquals("late-removal remove drill",
                page.evaluate("[item.code, item.target.action, item.target.value.article].join(' ')"));
        assertThat(state).hasText("Saved");
        assertThat(notice).hasCount(0);
        run("item.dismiss()");
        assertEquals(0, returnedWork());
    }

    private void loseRemoval() {
        run("ada.order.lines[0].article = 'drill'; await ada.container.synced()");
        run("ada.container.disconnect(); ada.order.lines.removeAt(0)");
        asBob("bob.order.lines[0].count = 9");
        run("ada.container.connect()");
    }

    @Test
    void returnsANewTextWithTheRejectedEditThatHasStoredItsHandle() {
        visit(WRITER, "");
        run("""
                const notes = ada.container.create(SharedString);
                notes.insertText(0, 'Use gate #2');
                ada.order.notes = notes.handle""");
        assertThat(notice.getByText("Use gate #2")).hasCount(1);
    }

    @Test
    void explainsASuspensionAndAnExpiredLogin() throws Exception {
        visit(WRITER, STORE);
        browser.expect(".*40[13].*");
        run("window.refusal = Object.assign(new Error('Your organization is suspended'),"
                + " { status: 503, key: 'reasonSuspended' })");
        service.revoke("Ada", id);
        assertThat(notice).hasText("OfflineYour organization’s access is suspended.");
        run("ada.order.title = 'Files'");
        run("window.refusal = Object.assign(new Error('no session'), { status: 401, retryable: false })");
        assertThat(notice).containsText("Please sign in again. Your changes are kept on this device.Reload");
    }

    @Test
    void explainsAFullQuotaByItsKey() {
        visit(WRITER, "");
        browser.expect(".*429.*");
        page.route(Pattern.compile("blobs|attachments"), route -> route.fulfill(new Route.FulfillOptions()
                .setStatus(429).setContentType("application/json")
                .setBody("{'code': 429, 'message': 'Reworded', 'key': 'reasonStorageFull', 'arguments': []}"
                        .replace('\'', '"'))));
        assertEquals("reasonStorageFull",
                page.evaluate("ada.container.uploadBlob(new Uint8Array(9)).catch(({ key }) => key)"));
        assertThat(notice).containsText("is full");
    }

    @Test
    void offersToDiscardDeferredEditsAndThoseOfALockedDocument() {
        visit(WRITER, "");
        run("ada.order.title = '" + UNDECIDED + "'");
        assertThat(notice).containsText("The server cannot accept changes at the moment.");
        assertThat(state).hasText("Not saved yet");
        button("Discard").click();
        assertThat(notice).containsText("Discard these changes?");
        button("Discard").click();
        assertThat(notice).containsText("You discarded it.Title" + UNDECIDED);
        button("Dismiss").click();

        run("ada.container.disconnect(); ada.order.title = 'Late'");
        service.client("backend").lock(id).join();
        run("ada.container.connect()");
        assertThat(state).hasText("Locked");
        assertThat(notice).containsText(Pattern.compile("The document is locked.*Late"));
        button("Details").click();
        assertThat(button("Discard")).hasCount(0);
        button("Details").click();
        assertThat(button("Save version")).hasCount(0);
        button("Discard").click();
        button("Discard").click();
        assertThat(control(page, "title")).hasValue("Tools");
        assertThat(notice).hasCount(0);
    }

    @Test
    void replacesTextsForDevelopersInTheLanguageOfThePage() {
        visit(List.of("doc:read", "part:write:order"), STORE);
        assertThat(state.locator(".thalweg-tag")).hasText("Read-only: Text");
        run("ada.order.payment = 'GOLD'; await ada.container.synced().catch(() => {}); ada.extras.set('gate', 'north')");
        String[] reasons = {"The value is not valid.GOLD", "You do not have permission for this.north"};
        assertThat(notice).containsText(reasons);
        run("await ada.container.stored()");
        page.reload();
        assertThat(notice).containsText(reasons);
        run("""
                document.documentElement.lang = 'de-CH';
                $('thalweg-status').describe = ({ code }) => code === 'unknown' ? 'Nein' : undefined""");
        assertThat(notice).containsText(new String[] {"Der Wert ist ungültig.", "Dafür fehlt Ihnen die Berechtigung."});
        run("$('thalweg-status').describe = ({ reason }) => reason.toUpperCase()");
        assertThat(notice.first()).containsText("DER WERT");
        enter(control(page, "budget"), "viel");
        assertThat(page.locator("form .thalweg-error")).hasText("Geben Sie eine Zahl wie 1234.5 ein.");

        for (var role : List.of(List.of("part:write:comments", "Nur Kommentare"),
                List.of("part:write:order", "Schreibgeschützt: Text"),
                List.of("part:suggest:text", "Nur Vorschläge"), List.of("doc:read", "Nur lesen"))) {
            run("$('thalweg-status').container = (await join('" + token("Cy", List.of("doc:read", role.getFirst()))
                    + "')).container");
            assertThat(state).containsText(role.getLast());
            assertThat(notice).hasCount(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STORE})
    void showsTheTextOfARuleAsItIsAlsoAfterAReload(String store) {
        String[] texts = {"Amount cannot be changed here", "The document is locked"};
        // Only then does a page translate the reasons of links.
        String inGerman = "window[Symbol.for('thalweg.language')] = true; document.documentElement.lang = 'de'";
        visit(WRITER, store);
        run(inGerman);
        for (String text : texts) {
            run("ada.extras.set('" + text + "', '" + ECHO + text + "'); await ada.container.synced().catch(() => {})");
        }
        String[] shown = Stream.of(texts).map(text -> "nicht gespeichert" + text).toArray(String[]::new);
        assertThat(notice).containsText(shown);
        run(store.isEmpty() ? "" : "await ada.container.stored()");
        page.addInitScript("document.addEventListener('readystatechange', () => { " + inGerman + " })");
        page.reload();
        assertThat(notice).containsText(shown);
    }

    @Test
    void showsEachUserOnceInTheColourOfTheirCursor() {
        visit(WRITER, "");
        Locator people = page.locator("thalweg-people");
        run("await join('" + token(BOB, WRITER) + "'); window.cy = await join('" + token("Cy", WRITER) + "')");
        assertThat(people.locator("summary")).hasText("+2");
        people.locator("summary").press("Enter");
        assertThat(people.getByTitle("Cy")).isVisible();
        assertThat(people.getByTitle(BOB)).hasCount(1);
        page.keyboard().press("Escape");
        assertThat(people.getByTitle("Cy")).isHidden();
        run("await cy.container.close()");
        assertThat(people.locator("summary")).hasText("+1");
        run("$('thalweg-people').container = bob.container");
        page.locator(".tiptap").pressSequentially("a");
        assertThat(people.getByTitle("Ada").locator(".thalweg-avatar")).hasCSS("background-color", "rgb(0, 64, 128)");
    }

    @Test
    void describesChangesWithTheLabelsOfTheFormAndRestoresAStep() throws IOException {
        visit(WRITER, "");
        page.locator(".tiptap").pressSequentially("Deliver in Mai");
        page.keyboard().press("Backspace");
        page.keyboard().type("y ");
        run("ada.editor.commands.insertContent({ type: 'mention', attrs: { id: 'u7', label: 'Cy' } })");
        assertThat(steps.first()).hasText("Ada wrote “Deliver in May @Cy” in Text");
        enter(page.getByLabel("Name of the version"), "First <b>draft</b>");
        assertThat(page.locator(".thalweg-tag.thalweg-name")).hasText("First <b>draft</b>");
        asBob("bob.order.budget = '12.50'", "bob.order.priority = 'HIGH'", "bob.order.due = '2031-03-04'",
                "bob.order.lines[0].count = 3", "bob.order.lines.insertAtEnd({ article: 'file', count: 2 })",
                "bob.order.lines.moveToStart(1)", "bob.order.lines.removeAt(0)", "bob.order.address = { city: 'Bonn' }",
                "bob.extras.set('giftWrap', true)", "bob.extras.set(bob.order.lines[0].id, 5)",
                "bob.order.budget = undefined",
                "bob.editor.view.dispatch(bob.editor.state.tr.insertText('June', 12, 15))",
                "const thread = bob.comments.add({ from: 1, to: 8 }, 'By ship?')", "bob.comments.resolve(thread)",
                "bob.suggestions.suggesting = true; bob.editor.view.dispatch(bob.editor.state.tr.insertText('b', 9, 11))",
                "bob.editor.view.dispatch(bob.editor.state.tr.insertText('yy', 12))",
                "bob.editor.view.dispatch(bob.editor.state.tr.delete(13, 14))",
                "bob.suggestions.declineAll()");
        assertThat(steps.first()).containsText("declined");
        Locator latest = page.locator(".thalweg-period").first();
        latest.getByText("more changes").click();
        assertThat(latest.locator("li bdi + span")).hasText("""
                declined a suggestion: “by” instead of “in”
                suggested “by” in Text
                resolved a thread
                commented “By ship?”
                replaced “May” with “June” in Text
                cleared Spending limit, which was 12.50
                set Extras of “saw” to 5
                set Gift wrap to Yes
                changed Address city from “Ulm” to “Bonn”
                removed “file” from Lines
                moved “file” within Lines
                added “file” to Lines
                changed Quantity of “saw” from 1 to 3
                set Due to Mar 4, 2031
                changed Priority from “Can wait” to “Pressing”
                set Spending limit to 12.50""".split("\n", -1));
        assertThat(latest.locator("del")).hasText("May");
        assertThat(latest.locator("ins")).hasText("June");

        latest.getByLabel("Restore the version after this change").last().click();
        assertThat(latest.locator(".thalweg-card .thalweg-difference").last())
                .containsText("Removed: June Added: May");
        Axe.findsNothingSerious(page, "confirmation");
        browser.expect(".*not connected.*");
        run("ada.container.disconnect()");
        button("Restore").click();
        assertThat(latest.getByRole(AriaRole.ALERT)).hasText("This needs a connection to the server.");
        run("ada.container.connect(); await ada.container.connected()");
        browser.expect(".*403.*");
        page.route("**/history/restore", route -> route.fulfill(new Route.FulfillOptions().setStatus(403)
                .setContentType("application/json").setBody("{\"message\":\"Only the owner changes the status\"}")));
        button("Restore").click();
        assertThat(latest.getByRole(AriaRole.ALERT)).hasText("Only the owner changes the status");
        page.unroute("**/history/restore");
        button("Restore").click();
        assertThat(page.locator(".thalweg-result")).hasText("The version was restored. Comments were kept.");
        assertThat(control(page, "budget")).hasValue("12.50");
        assertThat(control(page, "priority")).hasValue("LOW");
        assertThat(steps.first()).hasText("Ada restored an earlier version");

        run("$('thalweg-history').describe = ({ path }) => path[0] === 'priority' ? 'escalated' : ''");
        assertThat(steps).containsText(new String[] {"restored", BOB + " escalated", "created"});
        assertThat(steps).hasCount(3);
    }

    @Test
    void takesBackOneChangeAfterAPreviewThatIsStillTrue() {
        visit(WRITER, "");
        asBob("bob.order.priority = 'HIGH'", "bob.order.lines.removeAt(0)", "bob.order.budget = '12.50'");
        Locator latest = page.locator(".thalweg-period").first();
        assertThat(steps.first()).containsText("12.50");
        latest.locator("button").first().click();
        Locator differences = latest.locator(".thalweg-card .thalweg-difference");

        steps.filter(new Locator.FilterOptions().setHasText("Priority")).getByLabel("Take back this change").click();
        assertThat(differences).hasText("PriorityRemoved: “Pressing” Added: “Can wait”");
        browser.expect(".*409.*");
        asBob("bob.order.priority = 'LOW'");
        button("Restore").click();
        assertThat(latest.getByRole(AriaRole.ALERT)).containsText("Something has changed meanwhile.");
        assertThat(latest.locator(".thalweg-card")).containsText("Nothing will change.");
        button("Cancel").click();

        steps.filter(new Locator.FilterOptions().setHasText("removed")).getByLabel("Take back this change").click();
        assertThat(differences.first()).containsText("Added: “saw”");
        assertThat(differences.nth(1)).containsText("of “saw”");
        button("Restore").click();
        assertThat(page.locator(".thalweg-result")).hasText("The change was taken back.");
        assertThat(steps.first()).hasText("Ada added “saw” to Lines");
        assertThat(control(page, "budget")).hasValue("12.50");
    }

    @Test
    void aPreviewNamesPicturesFormatsAndLinks() {
        visit(WRITER, "");
        asBob("bob.editor.view.dispatch(bob.editor.state.tr.insertText('Deliver in May', 1))",
                "bob.order.priority = 'HIGH'",
                "bob.editor.chain().setTextSelection({ from: 1, to: 8 }).setBold().run()",
                "bob.editor.chain().setTextSelection({ from: 12, to: 15 }).setLink({ href: '/may' }).run()",
                "bob.text.collaborative().apply([{ retain: 3 }, { insert: '\\ufffc',"
                        + " attributes: { $embed: 'image', '$.src': 'data:image/png,', '$.alt': 'Quay' } }])");
        assertThat(steps.first()).containsText("added “[Image]” to Text");
        page.locator(".thalweg-period").first().locator("button").first().click();
        steps.filter(new Locator.FilterOptions().setHasText("Priority"))
                .getByLabel("Restore the version after this change").click();
        Locator text = page.locator(".thalweg-card .thalweg-difference");
        for (String named : List.of("Removed: [image Quay", "Remove bold from", "Remove link /may from May")) {
            assertThat(text).containsText(named);
        }
    }

    @Test
    void takesBackOnlyItsLineAndNamesLaterWork() {
        visit(WRITER, "");
        for (String keys : List.of("Deliver ", "in Mayy")) {
            run("ada.editor.view.dispatch(ada.editor.state.tr.insertText('" + keys
                    + "')); await ada.container.synced()");
        }
        run("ada.editor.commands.deleteRange({ from: 15, to: 16 }); ada.order.priority = 'HIGH';"
                + " await ada.container.synced(); ada.order.lines.insertAtEnd({ article: 'file', count: 2 })");
        page.waitForCondition(() -> (Boolean) page.evaluate("bob.order.lines.length === 2"));
        asBob("bob.editor.view.dispatch(bob.editor.state.tr.insertText('Urgent: ', 1))", "bob.order.lines[1].count = 7",
                "bob.order.priority = 'LOW'", "bob.order.priority = 'HIGH'", "bob.order.budget = '1'");
        run("ada.order.budget = '2'");
        assertThat(steps.first()).containsText("from 1 to 2");
        page.locator(".thalweg-period > button").first().click();
        Locator card = page.locator(".thalweg-period .thalweg-card");
        Consumer<String> ask = line -> steps.filter(new Locator.FilterOptions().setHasText(line))
                .getByLabel("Take back this change").click();

        ask.accept("set Spending limit to 1");
        assertThat(card).containsText("The later change by Ada in Spending limit stays.");
        ask.accept("added “file”");
        assertThat(card).containsText("The later change by " + BOB + " in Quantity of “file” (7) will be lost.");
        button("Restore").click();
        page.waitForCondition(() -> (Boolean) page.evaluate("bob.order.lines.length === 1"));
        assertThat(steps.first()).containsText("removed “file”");

        page.locator(".thalweg-period > button").first().click();
        ask.accept("wrote “Deliver in May”");
        assertThat(card.locator("del").last()).containsText("Deliver in May");
        button("Restore").click();
        page.waitForCondition(() -> (Boolean) page.evaluate("bob.editor.getText() === 'Urgent: '"));
    }

    @Test
    void needsThreeRequestsForAPageAndNoneWhileItIsHidden() {
        visit(WRITER, "");
        run("""
                $('dialog').append($('thalweg-history'));
                window.calls = [];
                $('thalweg-history').client = new Proxy({}, { get: (_, name) => (...values) => {
                    calls.push(name);
                    return window.broken ? Promise.reject(new Error('tokenProvider: failed')) : ada.client[name](...values);
                } });
                for (let day = 1; day <= 45; day++) {
                    bob.extras.set('day', day);
                    await bob.container.synced();
                    await bob.client.saveVersion(bob.container.id, `Day ${day}`);
                }""");
        assertEquals(List.of(), page.evaluate("calls"));
        run("window.broken = true; $('dialog').showModal()");
        assertThat(page.locator("thalweg-history")).hasText("The history could not be loaded.Try again");
        run("window.broken = false; calls.length = 0");
        button("Try again").click();
        assertThat(steps).hasCount(20);
        assertEquals(List.of("history", "namedVersions", "changes"), page.evaluate("calls.splice(0)"));
        button("Show earlier changes").click();
        assertThat(steps).hasCount(40);
        assertThat(page.locator(".thalweg-period > button").nth(20)).isFocused();
        assertEquals(List.of("history", "changes"), page.evaluate("calls.splice(0)"));
        asBob("bob.extras.set('day', 46)");
        assertThat(steps).hasCount(41);
        assertEquals(List.of("history", "namedVersions", "changes"), page.evaluate("calls.splice(0)"));
        page.getByLabel("Only named versions").check();
        assertThat(page.locator(".thalweg-period")).hasCount(45);
    }
}
