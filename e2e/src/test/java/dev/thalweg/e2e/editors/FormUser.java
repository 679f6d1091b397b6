package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import dev.thalweg.e2e.support.ResettingProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** One user of {@link FormsRandomIT}: a page, its connection, and the typed values that must not get lost. */
final class FormUser implements AutoCloseable {
    private static final Gson GSON = new Gson();

    /** A control or a button. The key of a control is {@code ROW/FIELD}. */
    record Element(String key, String value, boolean invalid, double x, double y, boolean enabled) {}

    record Value(String key, String value) {
        /** Returns it as the document would have it. */
        Value stored() {
            return new Value(key, value.replaceFirst("^0+(?=\\d+$)", ""));
        }
    }

    /** What {@code look} in {@code random.js} returns. The last three lists have what has happened since its last call. */
    record View(String status, boolean settled, int merges, String active, List<Element> controls,
            List<Element> buttons,
            List<String> returnedValues, List<String> returnedWork, List<Value> typed, List<String> removed) {
        boolean inDraft() {
            return status.equals("Draft");
        }

        boolean showsAsNotSaved(Value typed) {
            return returnedValues.contains(typed.value()) || controls.stream().anyMatch(control -> control.invalid()
                    && typed.equals(new Value(control.key(), control.value())));
        }
    }

    final String name;
    final Page page;
    final ResettingProxy proxy;
    /** The latest typed value of each field, until something has accounted for it. */
    private final Map<String, Value> owed = new HashMap<>();
    private final Map<String, Value> drafted = new HashMap<>();
    private Set<Value> accepted;
    private Set<Value> finished;
    private Value unfinished;
    private boolean warned;
    private boolean hasStore;
    boolean online = true;
    View view;

    FormUser(String name, Page page, int port) throws IOException {
        this.name = name;
        this.page = page;
        proxy = new ResettingProxy(port);
        page.onDialog(dialog -> {
            warned = true;
            dialog.accept();
        });
    }

    /**
     * @param accepted the values that the service has accepted
     * @param finished gets the values that this user has finished typing
     */
    void open(String address, boolean withStore, Set<Value> accepted, Set<Value> finished) {
        this.accepted = accepted;
        this.finished = finished;
        hasStore = withStore;
        unfinished = null;
        view = null;
        online = true;
        owed.clear();
        drafted.clear();
        proxy.refuse(false);
        page.navigate(address + "&url=" + proxy.url() + (withStore ? "&store=" + name : ""));
        awaitPage();
    }

    /** Waits for an expression. Playwright's function for that takes about as long to load as the page. */
    void until(String condition) {
        await(condition).atMost(Duration.ofMinutes(1)).pollInSameThread().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1)).ignoreException(PlaywrightException.class)
                .until(() -> (Boolean) page.evaluate("""
                        async () => {
                            const holds = () => Boolean(%s);
                            for (let i = 0; i < 50 && !holds(); i++) await new Promise((done) => setTimeout(done, 20));
                            return holds();
                        }""".formatted(condition)));
    }

    private void awaitPage() {
        until("window.look && document.querySelector('[data-field]:not([data-field=title])')");
        look();
    }

    /** Reads the page, and checks it if it says that everything is saved. */
    View look() {
        View before = view;
        view = GSON.fromJson((String) page.evaluate("look()"), View.class);
        for (Value typed : view.typed()) {
            (view.inDraft() ? drafted : owed).put(typed.key(), typed);
            unfinished = typed;
        }
        view.removed()
                .forEach(row -> (view.inDraft() ? drafted : owed).keySet().removeIf(key -> key.startsWith(row + "/")));
        if (!view.inDraft()) {
            if (before != null && view.merges() > before.merges()) {
                owed.putAll(drafted);
            }
            drafted.clear();
        }
        view.returnedWork().forEach(work -> owed.values().removeIf(typed -> work.matches(
                "(?s).*[:\"]" + typed.stored().value() + "[\",}].*")));
        // The user has seen the error, and the value of another user may replace this one.
        owed.values()
                .removeIf(typed -> !FormsRandomIT.isValid(typed) && !view.inDraft() && view.showsAsNotSaved(typed));
        if (view.status().equals("Saved")) {
            assertThat(shown()).as("what the page of %s shows as saved", name).allMatch(accepted::contains);
        }
        return view;
    }

    List<Value> shown() {
        return view.controls().stream().map(control -> new Value(control.key(), control.value())).toList();
    }

    boolean isTyping() {
        return unfinished != null && unfinished.key().equals(view.active());
    }

    /** Call it before the user does something after which the typed value may be sent. */
    void finish() {
        if (unfinished != null) {
            finished.add(unfinished.stored());
        }
    }

    void escape() {
        page.keyboard().press("Escape");
        (view.inDraft() ? drafted : owed).remove(unfinished.key());
        unfinished = null;
    }

    void click(Element element) {
        finish();
        unfinished = null;
        page.mouse().click(element.x(), element.y());
    }

    void awaitDraft() {
        until("!isBusy()");
        look();
    }

    boolean canOpen() {
        return online || hasStore;
    }

    /** Runs something that loads the page again. A user who ignores a warning loses a draft, and what no store has. */
    void leave(Runnable navigation) {
        finish();
        warned = false;
        page.evaluate("() => delete window.look");
        navigation.run();
        until("window.look");
        assertThat(warned || drafted.values().stream().allMatch(typed -> accepted.contains(typed.stored())))
                .as("a warning about the draft of %s", name).isTrue();
        if (warned && !hasStore) {
            owed.clear();
        }
        drafted.clear();
        unfinished = null;
        view = null;
        awaitPage();
    }

    void setOnline(boolean online) throws IOException {
        this.online = online;
        proxy.refuse(!online);
        if (online) {
            // This ends the pause between two attempts.
            page.evaluate("() => { container.disconnect(); container.connect(); }");
        } else {
            proxy.cut();
        }
    }

    /** Leaves the page offline. It would otherwise send its typed value as it ends, during the next seed. */
    void abandon() throws IOException {
        setOnline(false);
        page.navigate("about:blank");
    }

    /** Returns the typed values that the document has never had, and that the page does not show as not saved. */
    List<Value> lost() {
        return owed.values().stream().filter(typed -> !accepted.contains(typed.stored()))
                .filter(Predicate.not(view::showsAsNotSaved)).toList();
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }
}
