package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Page;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Work in a form, when the user leaves the page, merges a draft or clears the store. */
@Tag("interop")
class LeavingFormsIT extends OrderForms {
    private static final String STEPS = """
            async (names) => {
                const steps = {
                    disconnect: () => container.disconnect(),
                    connect: () => (container.connect(), container.synced()),
                    draft: async () => bind(window.edited = await openDraft()),
                    storeDraft: async () => {
                        const { url, id, token } = Object.fromEntries(new URLSearchParams(location.search));
                        const own = new ThalwegClient({ url, tokenProvider: { fetchToken: () => token }, store: "orders" });
                        bind(window.edited = await own.draft(id, schema));
                    },
                    store: async () => bind(window.edited = await openAgain({ store: "orders" })),
                    reopen: async () => {
                        bind(window.edited = await openAgain());
                        while (!document.forms[0].budget.value) await new Promise(requestAnimationFrame);
                    },
                    fill: () => (Storage.prototype.setItem = () => { throw new DOMException("", "QuotaExceededError"); }),
                    unbind: () => unbind(),
                    back: () => bind(container),
                    merge: () => edited.merge(),
                    close: () => edited.close(),
                    discard: () => edited.close({ discard: true }),
                    dismiss: () => statusStore(edited).get().returnedValues[0].dismiss(),
                };
                window.edited ??= container;
                for (const name of names.split(" ")) {
                    await steps[name]();
                }
            }""";

    /** The budget {@code 12x} cannot be written. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            disconnect, 12,  draft,          true
            disconnect, 12,  unbind,         true
            disconnect, 12,  unbind connect, false
            disconnect, 12,  unbind discard, false
            draft,      12,  unbind,         true
            draft,      12,  back merge,     false
            draft,      12,  back close,     false
            connect,    12x, unbind,         true
            connect,    12x, unbind dismiss, false
            connect,    12x, unbind close,   true
            connect,    12x, unbind close reopen unbind dismiss, false
            draft,      12x, unbind,         true
            draft,      12x, back close,     false
            store,      12x, unbind,         false
            store,      12x, fill unbind,    true
            """)
    void itAsksWhileWorkWouldBeLost(String before, String budget, String after, boolean asks) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        List<String> dialogs = new CopyOnWriteArrayList<>();
        browser.onDialog(ada, dialog -> {
            dialogs.add(dialog.type());
            dialog.accept();
        });
        ada.evaluate(STEPS, before);
        enter(control(ada, "budget"), budget);
        assertThat(control(ada, "budget")).hasValue(budget);
        ada.evaluate(STEPS, after);

        ada.reload();

        assertEquals(asks ? List.of("beforeunload") : List.of(), dialogs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"12", "12x"})
    void aTypedValueKeepsItsStoreFromBeingCleared(String budget) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page other = otherTab(ada);
        ada.evaluate(STEPS, "store");
        type(control(ada, "budget"), budget);

        for (Page tab : List.of(ada, other)) {
            tab.waitForFunction("localStorage.length > 0");
            assertEquals(List.of(id),
                    tab.evaluate(
                            "async () => (await unsentDocuments(client, { store: 'orders' })).map(({ id }) => id)"));
            assertEquals(409, tab.evaluate("clearStore('orders').catch((error) => error.status)"));
        }

        control(ada, "budget").press("Escape");
        assertEquals("cleared", ada.evaluate("clearStore('orders').then(() => 'cleared')"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"this tab", "another tab", "after closing"})
    void aClearedStoreDoesNotGetATypedValueAgain(String where) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        browser.onDialog(ada, Dialog::accept);
        Page clearing = where.equals("another tab") ? otherTab(ada) : ada;
        ada.evaluate(STEPS, "store");
        enter(control(ada, "budget"), "12x");
        if (where.equals("after closing")) {
            ada.evaluate(STEPS, "close");
        }

        clearing.evaluate("clearStore('orders', { force: true })");
        ada.waitForFunction("edited.connectionState === 'closed'");
        ada.reload();

        assertEquals(List.of(), ada.evaluate("Object.values(localStorage)"));
    }

    @ParameterizedTest
    @CsvSource({"title, false", "notes, false", "notes, true"})
    void anEditedDraftKeepsTheStoreOfItsClientFromBeingCleared(String field, boolean elsewhere) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page clearing = elsewhere ? otherTab(ada) : ada;
        ada.evaluate(STEPS, "storeDraft");
        type(control(ada, field), "Secret");
        await().pollInSameThread().untilAsserted(() -> assertEquals(List.of(id), clearing.evaluate(
                "async () => (await unsentDocuments(client, { store: 'orders' })).map(({ id }) => id)")));

        assertEquals(409, clearing.evaluate("clearStore('orders').catch((error) => error.status)"));
        assertThat(control(ada, field)).isEditable();

        clearing.evaluate("clearStore('orders', { force: true })");
        assertThat(control(ada, field)).not().isEditable();
        assertEquals("refused", ada.evaluate("edited.merge().catch(() => 'refused')"));
        awaitStored(Order::title, "Tools");
    }

    @ParameterizedTest
    @ValueSource(strings = {"unedited", "merge", "close"})
    void otherDraftsLetAStoreBeCleared(String step) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate(STEPS, "storeDraft");
        if (!step.equals("unedited")) {
            enter(control(ada, "title"), "Spades");
        }

        ada.evaluate("async (step) => (await edited[step]?.(), clearStore('orders'))", step);

        ada.waitForFunction("edited.disposed");
    }

    @Test
    void theStorageOfATabStaysEmptyAfterALogout() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        browser.onDialog(ada, Dialog::accept);
        enter(control(ada, "budget"), "12x");

        ada.evaluate("async () => (await container.close(), sessionStorage.clear())");
        ada.reload();

        assertThat(ada.locator("#status")).hasText("connected");
        assertEquals("", control(ada, "budget").inputValue());
        assertEquals(0, ada.evaluate("sessionStorage.length"));
    }

    @Test
    void aValueThatIsBeingTypedMovesOnceToAnotherContainerOfItsStore() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate(STEPS, "store");
        type(control(ada, "title"), "Spa");

        ada.evaluate("""
                async () => {
                    await edited.close();
                    const next = await openAgain({ store: "orders" });
                    // A framework can begin the next binding before it ends the previous one.
                    bindForm(document.createElement("form"), { value: next.initialObjects.extras, container: next });
                    bind(window.edited = next);
                }""");
        ada.keyboard().type("des\n");

        awaitStored(Order::title, "Spades");
        assertEquals(0, ada.evaluate("statusStore(edited).get().returnedValues.length"));
    }

    @Test
    void anotherTabGetsATypedValueOnlyAfterItsOwnHasEnded() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page other = otherTab(ada);
        ada.evaluate(STEPS, "store");
        type(control(ada, "budget"), "12x");
        other.waitForFunction("localStorage.length > 0");

        other.evaluate(STEPS, "store");
        await().pollInSameThread().until(() -> other.evaluate("""
                async () => (await navigator.locks.query()).pending.every(({ name }) => !name.includes("/typed/"))"""),
                Boolean.TRUE::equals);
        assertEquals("", control(other, "budget").inputValue());

        ada.close();
        other.reload();
        assertThat(other.locator("#status")).hasText("connected");
        other.evaluate(STEPS, "store");
        assertThat(control(other, "budget")).hasValue("12x");
    }

    @Test
    void aPageThatIsBusyAfterBindingGetsItsTypedValue() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        browser.onDialog(ada, Dialog::accept);
        ada.evaluate(STEPS, "store");
        enter(control(ada, "budget"), "12x");
        ada.reload();
        assertThat(ada.locator("#status")).hasText("connected");

        ada.evaluate("""
                async () => {
                    bind(await openAgain({ store: "orders" }));
                    for (const end = Date.now() + 2500; Date.now() < end;);
                }""");

        assertThat(control(ada, "budget")).hasValue("12x");
    }

    @ParameterizedTest
    @CsvSource({"connect, ''", "store, bob"})
    void theNextUserOfAPageDoesNotGetATypedValue(String before, String store) throws IOException {
        String bobs = open("plain", "Bob", Scopes.ALL).url();
        Page page = open("plain", "Ada", Scopes.ALL);
        page.evaluate(STEPS, before);
        type(control(page, "title"), "Secret");
        page.evaluate(STEPS, "close");

        page.evaluate("""
                async ([address, store]) => {
                    const { url, id, token } = Object.fromEntries(new URL(address).searchParams);
                    const bob = new ThalwegClient({ url, tokenProvider: { fetchToken: () => token } });
                    bind(await bob.openExisting(id, schema, store ? { store } : {}));
                }""", List.of(bobs, store));

        assertEquals("Tools", control(page, "title").inputValue());
        assertThat(page.locator(".thalweg-returned")).hasCount(0);
        page.waitForFunction("JSON.stringify([localStorage, sessionStorage]).includes('Secret')");
    }

    private static Page otherTab(Page page) {
        Page other = page.context().newPage();
        other.navigate(page.url());
        assertThat(other.locator("#status")).hasText("connected");
        return other;
    }

    @Test
    void aDraftIsNotMergedWhileAnUnboundFormHasAnInvalidValue() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate(STEPS, "draft");
        enter(control(ada, "title"), "Spades");
        enter(control(ada, "budget"), "12x");
        ada.evaluate(STEPS, "unbind");

        assertEquals("state", ada.evaluate("edited.merge().catch((error) => error.code)"));

        ada.evaluate("bind(edited)");
        assertThat(control(ada, "budget")).hasValue("12x");
        ada.evaluate(STEPS, "unbind dismiss merge");
        awaitStored(Order::title, "Spades");
    }
}
