package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ada navigates between ten documents while she types, fills in fields, comments and adds photos. Meanwhile the
 * network fails, her login expires, Bob logs in, and documents are withdrawn and deleted. Whenever the page says
 * "Saved", the service has all her work. In the end, each piece is stored under her name or shown to her, and Bob sees
 * none of it. The browser's storage also fills up at times, and the page must then ask before it closes with new work.
 *
 * <p>{@code -Dthalweg.pages.first} and {@code -Dthalweg.pages.cases} choose the seeds, which alternate between React
 * and Vue, and between clients with and without a store. A seed does not fix the timing.
 */
@Tag("interop")
@Tag("random")
class PagesRandomIT {
    private static final int DOCUMENTS = 10;
    private static final int STEPS = 60;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private final List<String> made = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final Set<String> deleted = new HashSet<>();
    private Random random;
    private Wiki wiki;
    private Page page;
    private String shown = "page-0";
    private String previous = shown;
    private boolean disturbed;
    /* How much work had been made when the storage became full, or -1 while it has space. */
    private int fullSince = -1;

    static IntStream seeds() {
        int first = Integer.getInteger("thalweg.pages.first", 1);
        return IntStream.range(first, first + Integer.getInteger("thalweg.pages.cases", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachPieceOfWorkIsStoredOrShownToItsAuthor(int seed) throws Exception {
        // Neighbouring seeds would begin alike.
        random = new Random(new Random(seed).nextLong());
        Random storage = new Random(new Random(-seed).nextLong());
        try (Wiki started = new Wiki()) {
            wiki = started;
            IntStream.range(0, DOCUMENTS).forEach(index -> wiki.create("page-" + index));
            // Without a store, a client that has no work would continue as Bob.
            page = wiki.open(browser, seed % 2 == 0 ? "react" : "vue", seed / 2 % 2 == 0 ? "store=ada" : "userId=Ada",
                    shown);
            page.waitForFunction("window.container?.connectionState === 'connected'");
            for (int step = 0; step < STEPS; step++) {
                if (storage.nextInt(8) == 0) {
                    setFull(fullSince < 0);
                }
                play(step);
                if ("saved".equals(page.getAttribute("thalweg-status", "data-thalweg-state"))) {
                    assertThat(wiki.authors().keySet()).as("saved after %s", steps).containsAll(made);
                }
            }
            setFull(false);
            finish(seed);
            page.close();
        }
    }

    private void setFull(boolean full) {
        if (fullSince >= 0) {
            List<String> unstored = made.subList(fullSince, made.size());
            await("a question about " + unstored + " after " + steps).atMost(Duration.ofMinutes(1)).pollInSameThread()
                    .until(() -> Boolean.TRUE.equals(page.evaluate("asks()"))
                            || wiki.authors().keySet().containsAll(unstored));
        }
        // A document that an error closes meanwhile says so. Its work must still be shown in the end.
        browser.expect("was closed with edits that neither the store ada nor the service has");
        steps.add(full ? "fill the storage" : "free the storage");
        fullSince = full ? made.size() : -1;
        page.evaluate("full => { storageFull = full; }", full);
    }

    private void play(int step) throws IOException {
        int choice = random.nextInt(100);
        String mark = (random.nextInt(10) == 0 && choice < 45 ? Wiki.FORBIDDEN : "m") + step + "z";
        boolean finishes = random.nextInt(3) > 0;
        String other = "page-" + random.nextInt(DOCUMENTS);
        if (choice < 57 && !Boolean.TRUE.equals(page.evaluate("window.container?.disposed === false"))) {
            if (disturbed && finishes) {
                repair();
            }
            navigate(other);
        }
        if (choice < 17) {
            enter("type", mark, "window.container && editor.isEditable"
                    + " && (editor.commands.focus('end'), editor.view.focus(), true)", false);
        } else if (choice < 32) {
            enter("fill", mark, "(field => field && (field.focus(), true))("
                    + "[...document.querySelectorAll('form input:enabled')].find(each => !each.value))", finishes);
        } else if (choice < 45) {
            page.evaluate("[...document.querySelectorAll('thalweg-threads button:enabled')]"
                    + ".find(each => each.textContent === 'Add comment')?.click()");
            enter("comment", mark, "(box => box && (box.focus(), true))("
                    + "[...document.querySelectorAll('textarea:enabled')].findLast(each => !each.value))", finishes);
        } else if (choice < 57) {
            record("photo", mark, Boolean.TRUE.equals(page.evaluate("mark => addPhoto(mark)", mark)));
        } else if (choice < 80) {
            navigate(finishes ? other : previous);
        } else if (disturbed && finishes) {
            repair();
        } else {
            disturb(random.nextBoolean() ? shown : previous);
        }
    }

    private void enter(String action, String mark, String focus, boolean finishes) {
        if (Boolean.TRUE.equals(page.evaluate(focus))) {
            page.keyboard().insertText(mark);
            record(action + (finishes ? " and finish" : ""), mark,
                    Boolean.TRUE.equals(page.evaluate("mark => entered.at(-1)?.includes(mark)", mark)));
            if (finishes) {
                page.keyboard().press("Enter");
            }
        }
    }

    private void record(String action, String mark, boolean accepted) {
        if (accepted) {
            steps.add(action + " " + mark);
            made.add(mark);
        }
    }

    /* The user goes on when the document is open, or when she has lost her patience. */
    private void navigate(String id) {
        steps.add("open " + id);
        previous = shown;
        shown = id;
        page.evaluate("""
                async ([id, patience]) => {
                    location.hash = id;
                    const isOver = () => window.container?.id === id || document.querySelector("#error");
                    for (const end = Date.now() + patience; !isOver() && Date.now() < end;) {
                        await new Promise((resolve) => setTimeout(resolve, 10));
                    }
                }""", List.of(id, random.nextInt(5) == 0 ? 0 : disturbed ? 300 : 3_000));
    }

    private void disturb(String id) throws IOException {
        disturbed = true;
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> {
                steps.add("offline");
                wiki.setOnline(false);
            }
            case 3 -> {
                steps.add("expire");
                wiki.logIn("");
            }
            case 4, 5 -> {
                steps.add("Bob");
                wiki.logIn("Bob");
                wiki.setOnline(true);
            }
            case 6 -> {
                steps.add("withdraw " + id);
                wiki.withdraw(id);
            }
            default -> {
                if (deleted.add(id)) {
                    steps.add("delete " + id);
                    wiki.withdraw(id);
                    wiki.delete(id);
                }
            }
        }
    }

    private void repair() throws IOException {
        steps.add("repair");
        disturbed = false;
        wiki.setOnline(true);
        if (random.nextBoolean()) {
            // Clients that were offline learn first what has happened meanwhile.
            page.evaluate("() => { window.container?.disposed === false && container.connect(); }");
            page.waitForTimeout(400);
        }
        wiki.withdrawn.retainAll(deleted);
        wiki.logIn("Ada");
        page.evaluate("() => retry()");
    }

    private void finish(int seed) throws IOException {
        repair();
        wiki.create("page-last");
        navigate("page-last");
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
            Map<String, String> authors = wiki.authors();
            List<String> visible = Wiki.marksIn(status());
            assertThat(made.stream().filter(mark -> !authors.containsKey(mark) && !visible.contains(mark)))
                    .as("neither stored nor in \"%s\" after %s", status(), steps).isEmpty();
        });
        Map<String, String> authors = wiki.authors();
        assertThat(authors.values()).as("%s after %s", authors, steps).allMatch("Ada"::equals);
        assertThat(made).hasSizeGreaterThan(4);
        System.out.printf("seed %d: %d pieces of work, %d stored%n", seed, made.size(),
                made.stream().filter(authors::containsKey).count());

        wiki.logIn("Bob");
        page.evaluate("start({ store: 'bob', userId: 'Bob' })");
        page.waitForFunction("window.container?.user.id === 'Bob' && container.connectionState === 'connected'");
        page.waitForSelector("thalweg-status[data-thalweg-state=saved]");
        assertThat(Wiki.marksIn(status())).isEmpty();
        assertThat(page.evaluate("asks()")).isEqualTo(false);
    }

    private String status() {
        return page.textContent("thalweg-status");
    }
}
