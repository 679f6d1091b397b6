package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.editors.OrderPage.BOB;
import static dev.thalweg.e2e.editors.OrderPage.WRITER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The element {@code thalweg-history} for one row, and the requests behind it. */
@Tag("interop")
class NodeHistoryIT extends OrderForms {
    private static OrderPage site;

    private Page page;
    private Locator history;
    private Locator steps;

    @BeforeAll
    static void serve() throws IOException {
        site = new OrderPage("activity");
    }

    @AfterAll
    static void stopServing() {
        if (site != null) {
            site.close();
        }
    }

    @BeforeEach
    void visit() {
        page = browser.visit(site.address(this, WRITER), new Browser.NewContextOptions());
        history = page.locator("thalweg-history");
        steps = history.locator(".thalweg-steps > li");
        assertThat(steps.last()).hasText("backend created the document");
    }

    private Object run(String statements) {
        return page.evaluate("async () => { const element = document.querySelector('thalweg-history'); " + statements
                + " }");
    }

    private void asBob(String... edits) {
        run(String.join("; await bob.container.synced(); ", edits) + "; await bob.container.synced()");
    }

    @Test
    void listsAndDownloadsOnlyTheChangesOfItsNode() {
        asBob("bob.order.lines.insertAtEnd({ article: 'file', count: 2 })", "bob.order.lines[0].count = 3",
                "bob.order.title = 'Secret'", "bob.order.lines[1].count = 4");
        run("""
                window.loaded = [];
                element.client = new Proxy({}, { get: (_, name) => async (...values) => {
                    const result = await ada.client[name](...values);
                    loaded.push(result);
                    return result;
                } });
                element.node = bob.order.lines[1].id""");
        assertThat(steps)
                .hasText(
                        new String[] {BOB + " changed Quantity of “file” from 2 to 4", BOB + " added “file” to Lines"});
        asBob("bob.order.title = 'Secret too'", "bob.order.lines[1].count = 5");
        assertThat(steps.first()).containsText("from 4 to 5");
        assertFalse(run("return JSON.stringify(loaded)").toString().contains("Secret"));

        history.locator(".thalweg-period > button").first().click();
        assertThat(steps.first().getByLabel("Take back this change")).isVisible();
        assertThat(history.getByText("version")).hasCount(0);
        assertThat(history.getByLabel("version")).hasCount(0);

        run("element.setAttribute('node', bob.order.lines[0].id)");
        assertThat(steps).hasText(new String[] {BOB + " changed Quantity of “saw” from 1 to 3"});
        run("element.node = 'unknown'");
        assertThat(history).hasText("No changes yet");
        run("element.removeAttribute('node')");
        assertThat(steps.last()).hasText("backend created the document");
    }

    @Test
    void searchesALongHistoryBackwardsAndForgetsWhatWasErased() {
        run("""
                window.searches = [];
                window.oldest = 0;
                const edit = (sequenceNumber) => ({ sequenceNumber, time: new Date(sequenceNumber * 1000), user: { id: 'cy', name: 'Cy' },
                    changes: [{ part: 'extras', path: ['point'], kind: 'set', after: sequenceNumber }] });
                element.node = 'card';
                element.client = {
                    history: async () => ({ periods: [{ sequenceNumber: 150_000 }], oldest }),
                    changes: async (id, from, to) => {
                        searches.push(from);
                        return [5, 30_001, 30_002, 35_000].filter((point) => from < point && point <= to).map(edit);
                    },
                }""");
        Locator earlier = history.getByText("Show earlier changes");
        assertThat(history).hasText("Show earlier changes");
        assertEquals(10, run("return searches.length"));
        earlier.click();
        assertThat(steps).containsText(new String[] {"35000", "30002", "30001"});
        assertThat(history.locator(".thalweg-period")).hasCount(2);
        earlier.click();
        assertThat(steps).hasCount(4);
        assertThat(earlier).hasCount(0);

        run("oldest = 149_000");
        asBob("bob.order.title = 'Files'");
        assertThat(history).hasText("No changes yet");
    }

    @Test
    void asksForNoTokenWhileTheDocumentIsOpen() {
        run("window.refusal = Object.assign(new Error('no session'), { status: 401, retryable: false })");
        asBob("bob.order.title = 'Files'");
        assertThat(steps.first()).containsText("to “Files”");

        assertEquals(401, run("const { id } = bob.container; await bob.container.close();"
                + " return bob.client.history(id).catch(({ status }) => status)"));
    }

    @Test
    void refusesAnObjectAsTheNode() {
        assertEquals("node must be an identifier, was {\"id\":1}",
                run("return ada.client.changes(ada.container.id, 0, 0,"
                        + " { node: { id: 1 } }).catch(({ message }) => message)"));
    }
}
