package dev.thalweg.teavm;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.WebSocketRoute;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.rules.EditRule;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.example.pages.Work;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Java page keeps its user's unsaved work in a store or in the tab, as a page in JavaScript does. */
@Tag("slow")
class UnsavedWorkTest {
    private static final String STORE = "work";

    @AutoClose
    private static Site site;
    private static ThalwegClient backend;

    @AutoClose
    private final BrowserContext device = site.device();
    private final String id = UUID.randomUUID().toString();
    private final String other = UUID.randomUUID().toString();

    @BeforeAll
    static void start() throws Exception {
        site = new Site(EditRule.of(Work.TYPE, _ -> true, edit -> {
            if (edit.after().map().has("forbidden")) {
                edit.reject("Not allowed");
            }
        }));
        backend = site.service.client("backend");
    }

    /** A tab with the program. */
    private final class Tab {
        private final Site.Tab tab = site.open(device, Work.class, "js", site.service.address());
        private final Page page = tab.page();

        Tab(String user) {
            page.onPageError(tab.lines()::add);
            logIn(user);
        }

        Tab logIn(String user) {
            page.evaluate("user => localStorage.user = user", user);
            return this;
        }

        String run(String verb, String value, String store) {
            page.waitForFunction("() => globalThis.command");
            return (String) page.evaluate(
                    """
                    words => Promise.race([command(...words),
                        new Promise((_, reject) => setTimeout(() => reject(new Error('no answer: ' + words)), 20000))])""",
                    List.of(verb, value, store));
        }

        String run(String verb, String value) {
            return run(verb, value, "");
        }

        String run(String verb) {
            return run(verb, "");
        }

        /** Makes an edit that is not sent. */
        Tab editOffline(String document, String store, String key) {
            run("open", document, store);
            run("disconnect");
            run("set", key);
            if (!store.isEmpty()) {
                run("stored");
            }
            return this;
        }

        Tab reload() {
            page.reload();
            return this;
        }

        Tab reloadWithoutNetwork() {
            page.route(site.service.address() + "/**", Route::abort);
            page.routeWebSocket(_ -> true, WebSocketRoute::close);
            return logIn("unreachable").reload();
        }

        boolean asks() {
            return (Boolean) page.evaluate("() => !dispatchEvent(new Event('beforeunload', {cancelable: true}))");
        }

        int records() {
            return (Integer) page.evaluate("() => sessionStorage.length");
        }

        <T> void await(Supplier<T> actual, T expected) {
            try {
                page.waitForCondition(() -> expected.equals(actual.get()));
            } catch (RuntimeException e) {
                throw new AssertionError("expected " + expected + ", was " + actual.get() + "\n" + tab.lines(), e);
            }
        }
    }

    private static String saved(String document) {
        return backend
                .read(document, Work.TYPE, parts -> String.join(" ", parts.map().keys().stream().sorted().toList()))
                .join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STORE})
    void bobNeitherSeesNorSendsAdasWork(String store) {
        Tab tab = new Tab("ada").editOffline(id, store, "ada").logIn("bob").reload();
        assertThat(tab.run("open", id, store)).isEmpty();
        tab.run("set", "bob");
        tab.run("synced");
        assertThat(tab.asks()).isFalse();
        assertThat(saved(id)).isEqualTo("bob");

        assertThat(tab.logIn("ada").reload().run("open", id, store)).contains("ada");
        tab.run("synced");
        assertThat(saved(id)).isEqualTo("ada bob");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STORE})
    void anotherLoginClosesTheDocumentAndTheWorkWaitsForItsAuthor(String store) {
        Tab tab = new Tab("ada").editOffline(id, store, "ada").logIn("bob");
        // The token of the first connection expires.
        tab.page.evaluate("() => { Date.now = () => new Date().getTime() + 3_600_000; }");
        tab.run("connect");
        assertThat(tab.run("closed")).isEqualTo("failed 401");
        tab.run("close");
        assertThat(tab.asks()).isEqualTo(store.isEmpty());
        assertThat(saved(id)).isEmpty();

        tab.page.evaluate("() => { Date.now = () => new Date().getTime(); }");
        tab.run("newClient");
        assertThat(tab.logIn("ada").run("open", id, store)).isEqualTo("ada");
        tab.run("synced");
        assertThat(saved(id)).isEqualTo("ada");
        tab.await(tab::asks, false);
    }

    @Test
    void withoutANetworkAStoreOpensOnlyIfItHasOneUser() {
        Tab tab = new Tab("ada").editOffline(id, STORE, "ada");
        assertThat(tab.asks()).isFalse();
        assertThat(tab.reloadWithoutNetwork().run("open", id, STORE)).isEqualTo("ada");
        tab.page.close();

        Tab bob = new Tab("bob").editOffline(other, STORE, "bob");
        assertThat(bob.reloadWithoutNetwork().run("open", id, STORE)).startsWith("failed");
    }

    @Test
    void aRefusedUserOpensTheStoreOnlyIfTheBackendNamesHer() {
        Tab tab = new Tab("ada").editOffline(id, STORE, "ada");
        assertThat(tab.logIn("nobody").reload().run("open", id, STORE)).isEqualTo("failed 401");
        assertThat(tab.logIn("banned ada").reload().run("open", id, STORE)).isEqualTo("ada");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STORE})
    void theProviderForDevelopmentFindsWorkByName(String store) {
        Tab tab = new Tab("nobody");
        tab.run("insecure", "Ada");
        tab.editOffline(id, store, "ada").reload().run("insecure", "Bob");
        assertThat(tab.run("open", id, store)).isEmpty();
        tab.reload().run("insecure", "Ada");
        assertThat(tab.run("open", id, store)).isEqualTo("ada");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STORE})
    void theWorkOfDocumentsThatAreNotOpenIsSent(String store) {
        Tab tab = new Tab("ada").editOffline(id, store, "ada");
        tab.run("note", "Sand");
        tab.reload().run("open", other, store);
        tab.await(() -> backend.read(id, Work.TYPE, parts -> parts.notes().getText()).join(), "Sand");
        assertThat(saved(id)).isEqualTo("ada");
        tab.await(tab::records, 0);
        tab.await(tab::asks, false);
        tab.await(() -> tab.run("clear", STORE), "null");
    }

    @Test
    void editsOfAStructureThatAPageLacksWaitForAnotherPage() {
        Tab tab = new Tab("ada").editOffline(id, STORE, "ada");
        tab.run("note", "Sand");
        // Documents are sent in the order of their ids.
        tab.editOffline("z" + id, STORE, "later").reload().run("onlyMaps");
        tab.run("openMap", other, STORE);
        tab.await(() -> saved("z" + id), "later");
        assertThat(saved(id)).isEmpty();

        tab.reload().run("openMap", other, STORE);
        tab.await(() -> backend.read(id, Work.TYPE, parts -> parts.notes().getText()).join(), "Sand");
    }

    @Test
    void tabsShareAStoreAndAreClosedWhenItIsCleared() {
        Tab first = new Tab("ada").editOffline(id, STORE, "first");
        Tab second = new Tab("ada").editOffline(id, STORE, "second");
        first.page.close();
        second.page.close();

        Tab third = new Tab("ada");
        assertThat(third.run("clear", STORE)).isEqualTo("failed 409");
        third.run("open", id, STORE);
        third.await(() -> saved(id), "first second");
        Tab fourth = new Tab("ada");
        fourth.await(() -> fourth.run("clear", STORE), "null");
        assertThat(third.run("closed")).startsWith("failed");
        // The client that has cleared the store accepts the next user.
        fourth.run("open", id, STORE);
        fourth.await(() -> fourth.run("clear", STORE), "null");
        assertThat(fourth.logIn("bob").run("open", id, STORE)).contains("first");
    }

    @Test
    void aLocalFirstTextIsStoredForItsUserAndSharedByTabs() {
        Tab first = new Tab("ada");
        Tab second = new Tab("ada");
        for (Tab tab : List.of(first, second)) {
            tab.run("openText", id, STORE);
            tab.run("disconnect");
        }
        first.run("type", "Sand");
        second.await(() -> second.run("text"), "Sand");
        assertThat(first.asks()).isFalse();
        second.page.close();
        assertThat(first.reloadWithoutNetwork().run("openText", id, STORE)).isEqualTo("Sand");
        first.page.close();

        Tab next = new Tab("bob");
        assertThat(next.run("openText", id, STORE)).isEmpty();
        next.run("synced");
        assertThat(backend.openText(id).join().<String>read(text -> text.text())).isEmpty();
        assertThat(next.run("clear", STORE)).isEqualTo("failed 409");
        assertThat(next.logIn("ada").reload().run("openText", id, STORE)).isEqualTo("Sand");
        next.run("synced");
        assertThat(backend.openText(id).join().<String>read(text -> text.text())).isEqualTo("Sand");
    }

    @Test
    void theBrowserAsksBeforeUnsavedWorkEndsWithTheTab() {
        Tab tab = new Tab("ada");
        String created = tab.run("create");
        assertThat(tab.asks()).isFalse();
        tab.run("disconnect");
        tab.run("set", "ada");
        List<String> dialogs = new ArrayList<>();
        tab.page.onDialog(dialog -> {
            dialogs.add(dialog.type());
            dialog.accept();
        });
        // Browsers ask only users who have touched the page.
        tab.page.mouse().click(5, 5);
        assertThat(tab.reload().run("open", created)).isEqualTo("ada");
        assertThat(dialogs).containsExactly("beforeunload");
        tab.run("synced");
        tab.await(tab::asks, false);

        tab.run("draft", created);
        tab.run("set", "draft");
        assertThat(tab.asks()).isTrue();
        tab.run("close");
        tab.await(tab::asks, false);

        tab.run("openText", id);
        tab.run("disconnect");
        tab.run("type", "Sand");
        assertThat(tab.asks()).isTrue();
        tab.run("connect");
        tab.run("synced");
        assertThat(tab.asks()).isFalse();
    }

    @Test
    void returnedWorkSurvivesReloadsUntilItIsDismissed() {
        Tab tab = new Tab("ada");
        tab.run("open", id);
        tab.run("watch");
        tab.run("set", "forbidden");
        tab.await(() -> tab.run("returned"), "Not allowed");
        assertThat(tab.asks()).isTrue();
        assertThat(tab.reload().run("open", id)).isEmpty();
        tab.run("watch");
        tab.await(() -> tab.run("returned"), "Not allowed");
        tab.run("dismiss");
        tab.await(tab::records, 0);
        assertThat(tab.asks()).isFalse();

        tab.reload().run("open", id);
        tab.run("listen");
        tab.run("set", "forbidden");
        tab.await(() -> tab.run("received"), "1");
        tab.await(tab::records, 0);
    }

    @Test
    void onlyClosingTheDocumentItselfGivesItsWorkUp() {
        Tab tab = new Tab("ada").editOffline(id, "", "ada");
        tab.run("closeClient");
        tab.run("closed");
        assertThat(tab.asks()).isTrue();
        tab.run("newClient");
        assertThat(tab.run("open", id)).isEqualTo("ada");
        tab.run("synced");

        for (String verb : List.of("close", "discard")) {
            tab.editOffline(id, "", verb).run(verb);
            assertThat(tab.run("closed")).isEqualTo(verb.equals("close") ? "failed 0" : "null");
            assertThat(tab.records()).isZero();
            assertThat(tab.asks()).isFalse();
        }
        assertThat(saved(id)).isEqualTo("ada");
    }

    @Test
    void aClientInMemoryKeepsNothingInTheTabAndAsksNothing() {
        Tab tab = new Tab("ada");
        tab.run("inMemory", "Ada");
        tab.editOffline(id, "", "ada").run("openText", other);
        tab.run("disconnect");
        tab.run("type", "Sand");
        assertThat(tab.asks()).isFalse();
        assertThat(tab.reload().records()).isZero();
    }
}
