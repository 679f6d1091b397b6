package dev.thalweg.e2e.samples;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.PlaywrightException;
import dev.thalweg.e2e.samples.Journey.Mode;
import dev.thalweg.e2e.samples.Visitor.StuckException;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.TestBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Plays journeys in the three modes of their pages. When the user has pressed Send, the tables must be equal, or the form must ask
 * about each value that differs. A journey that the plain form accepts must meet no other question, mark or dialog.
 */
final class PageComparison {
    private static final String DIALOG = "a dialog";
    /*
     * Notes the marks and dialogs that are painted, in a storage that outlasts the page. The dialog about a slow service does not
     * count. In Firefox, `globalThis` is that of the driver.
     */
    private static final String WATCH = """
            (() => {
                const met = new Set();
                const note = (...all) => sessionStorage.met = [...all.reduce((set, each) => set.add(each), met)].join("\\n");
                window.marks = () => [...document.querySelectorAll(".thalweg-error, .thalweg-returned, .thalweg-removed")]
                    .map((mark) => document.querySelector(`[aria-describedby~="${mark.id}"]`)?.name ?? mark.textContent);
                window.isStopped = () => /^One of your changes/.test(document.querySelector(".thalweg-unsaved")?.textContent);
                window.look = () => note(...window.marks(), ...window.isStopped() ? ["%s"] : []);
                new MutationObserver(() => requestAnimationFrame(window.look)).observe(document, { subtree: true, childList: true });
                window.look();
                addEventListener("mousedown", ({ target }) => window.missedSend = target.id !== "send", true);
                addEventListener("beforeunload", (event) =>
                    addEventListener("pagehide", () => event.defaultPrevented && note("the browser's question")));
                return "";
            })()"""
            .formatted(DIALOG);
    private static final String RECIPES = """
            [...document.querySelectorAll("script[data-recipe]")].map(({ text }) => text).join("\\n")""";
    private static final String TABLE = """
            (async () => {
                await document.querySelector("thalweg-document")?.container.synced();
                return (await fetch(document.body.dataset.row)).text();
            })()""";

    private final BrowserControl browser;
    private final Visitor user;
    private final String address;
    private final List<String> manual;

    /** Logs in. */
    PageComparison(Visitor user, String address) throws Exception {
        this.browser = user.browser();
        this.user = user;
        this.address = address;
        manual = Files.readAllLines(Path.of(System.getProperty("thalweg.root"), "docs/reference/forms.md")).stream()
                .map(String::strip).toList();
        browser.open(address + "/customers/sent");
        user.enter("#username", "ada").enter("#password", "secret").press("Enter");
        awaitAcrossPages("location.pathname !== '/login' && document.readyState === 'complete'");
    }

    void compare(List<Journey> journeys) throws Exception {
        List<String> wrong = new ArrayList<>();
        for (Journey journey : journeys) {
            Map<String, String> plain;
            try {
                plain = playPlain(journey);
            } catch (StuckException | AssertionError e) {
                wrong.add("%s (%s, PLAIN): %s".formatted(journey.name(), journey.page(), e.getMessage()));
                continue;
            }
            for (Mode mode : List.of(Mode.SAVE, Mode.TAG)) {
                List<String> found = playShared(journey, mode, plain);
                if (!found.isEmpty()) {
                    wrong.add("%s (%s, %s): %s".formatted(journey.name(), journey.page(), mode,
                            String.join("; ", found)));
                }
            }
        }
        assertThat(wrong).withFailMessage(() -> "%d of %d runs are wrong:%n%s".formatted(wrong.size(),
                Mode.values().length * journeys.size(), String.join("\n", wrong))).isEmpty();
    }

    /** Returns what the table has afterwards. */
    private Map<String, String> playPlain(Journey journey) throws Exception {
        open(journey, Mode.PLAIN);
        Map<String, String> expected = table();
        expected.putAll(values(journey.changes()));
        journey.steps().accept(user);
        Map<String, String> stored;
        if (isAccepted(journey)) {
            assertThat(send()).as(journey.name()).isTrue();
            stored = sent();
        } else {
            user.click("#send").sees(":invalid:focus");
            stored = table();
        }
        assertThat(differing(expected, stored, Set.of())).as("%s in the plain form: %s", journey.name(), stored)
                .isEmpty();
        return stored;
    }

    private static boolean isAccepted(Journey journey) {
        return !journey.changes().isEmpty();
    }

    /** Returns what is wrong. */
    private List<String> playShared(Journey journey, Mode mode, Map<String, String> plain) throws Exception {
        Map<String, String> expected = new HashMap<>(plain);
        expected.putAll(values(journey.differences().getOrDefault(mode, "")));
        Set<String> allowed = new TreeSet<>(mode == Mode.TAG ? journey.doubtful() : Set.of());
        List<String> found = new ArrayList<>();
        try {
            open(journey, mode);
            journey.steps().accept(user);
            if (mode == Mode.SAVE) {
                user.click("#save");
            }
            boolean isSent = send();
            Map<String, String> stored = isSent ? sent() : table();
            Set<String> differing = differing(expected, stored, journey.formatted());
            if (!isSent && !differing.isEmpty() && differing.equals(lines("window.marks().join('\\n')"))) {
                allowed.add(DIALOG);
                stored = confirmAndSend(differing);
            }
            for (String field : differing(expected, stored, journey.formatted())) {
                found.add("%s is '%s' instead of '%s'".formatted(field, stored.get(field), expected.get(field)));
            }
        } catch (StuckException e) {
            found.add(e.getMessage());
            Path folder = Files.createDirectories(TestBrowser.output().resolve("failures"));
            Files.write(folder.resolve(journey.name() + " " + mode + ".png"), browser.screenshot());
        }
        if (isAccepted(journey)) {
            lines("(window.look?.(), sessionStorage.met)").stream().filter(each -> !allowed.contains(each))
                    .forEach(each -> found.add("meets " + each));
        }
        // Unsaved values would make the browser ask before the next page.
        browser.evaluate("(document.forms[0]?.reset(), '')");
        return found;
    }

    /** Accepts the values about which the form asks. That must make the tables equal. */
    private Map<String, String> confirmAndSend(Set<String> fields) {
        user.press("Enter").sees("body:not(:has(.thalweg-unsaved))");
        fields.forEach(field -> user.click("[name=" + field + "] ~ .thalweg-answers button, :has(> [name=" + field
                + "]) ~ .thalweg-answers button"));
        if (!send()) {
            throw new StuckException("cannot send after confirming " + fields);
        }
        return sent();
    }

    private void open(Journey journey, Mode mode) throws Exception {
        browser.open(address + "/customers/" + mode.name().toLowerCase(Locale.ROOT) + "/" + journey.page());
        assertThat(browser.evaluate("document.title")).as(journey.page()).isEqualTo("Customer");
        browser.evaluate(WATCH);
        if (mode != Mode.PLAIN) {
            user.sees("body:has(form[data-thalweg-live]) [data-thalweg-state=saved]");
            assertThat(lines(RECIPES)).as("lines of %s that the manual lacks", journey.page())
                    .filteredOn(line -> !manual.contains(line)).isEmpty();
        }
    }

    /** Presses Send, and returns false if a dialog stops that. */
    private boolean send() {
        String result;
        do {
            // A mark can move the button just before the press. One that moves it during the press is a fault.
            user.click("#send");
            result = awaitAcrossPages(
                    "document.querySelector('#sent') ? 'sent' : window.missedSend ? 'missed' : window.isStopped?.()");
        } while (result.equals("missed"));
        return result.equals("sent");
    }

    private String awaitAcrossPages(String expression) {
        for (int tries = 1;; tries++) {
            try {
                return user.await(expression, "does not reach the next page");
            } catch (PlaywrightException | UnsupportedOperationException | AssertionError e) {
                // Each browser has its own way to report a script that a navigation has interrupted.
                if (tries == 5) {
                    throw e;
                }
            }
        }
    }

    /** Returns the row as the controller of Send has read it. */
    private Map<String, String> sent() {
        return values(user.await("document.readyState !== 'loading' && document.querySelector('#sent').textContent",
                "sees no row"));
    }

    private Map<String, String> table() {
        return values(browser.evaluate(TABLE));
    }

    private Set<String> lines(String expression) {
        return browser.evaluate(expression).lines().map(String::strip).filter(line -> !line.isEmpty())
                .collect(toCollection(TreeSet::new));
    }

    private static Map<String, String> values(String text) {
        Map<String, String> values = new TreeMap<>();
        text.replace("; ", "\n").lines().map(line -> line.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        return values;
    }

    private static Set<String> differing(Map<String, String> some, Map<String, String> others, Set<String> formatted) {
        return Stream.concat(some.keySet().stream(), others.keySet().stream()).filter(field -> {
            String ignored = formatted.contains(field) ? "[ ()-]" : "";
            return !some.getOrDefault(field, "").replaceAll(ignored, "")
                    .equals(others.getOrDefault(field, "").replaceAll(ignored, ""));
        }).collect(toCollection(TreeSet::new));
    }
}
