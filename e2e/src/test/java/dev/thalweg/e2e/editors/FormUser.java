package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import com.microsoft.playwright.Mouse;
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

/** One user of {@link FormsRandomIT}: a page, its connection, and the intended values that must not get lost. */
final class FormUser implements AutoCloseable {
    private static final Gson GSON = new Gson();

    /** A control or a button. The key of a control is {@code ROW/FIELD}, and the value of a button its row. */
    record Element(String key, String value, boolean invalid, double x, double y, boolean enabled) {}

    record Value(String key, String value) {}

    /** What {@code look} in {@code random.js} returns. The last two lists have what has happened since its last call. */
    record View(String status, boolean settled, int merges, boolean missed, boolean inNotice, String notes,
            String sharedNotes, String active, List<Element> controls, List<Element> buttons,
            List<String> returnedValues, List<String> returnedWork, List<String> removed) {
        boolean inDraft() {
            return status.equals("Draft");
        }

        Element button(String key) {
            return buttons.stream().filter(each -> each.key().equals(key)).findFirst().orElseThrow();
        }

        boolean showsAsNotSaved(Value typed) {
            return returnedValues.contains(typed.value()) || controls.stream().anyMatch(control -> control.invalid()
                    && typed.equals(new Value(control.key(), control.value())));
        }
    }

    final String name;
    final Page page;
    final ResettingProxy proxy;
    /** The latest intended value of each field, until something has accounted for it. */
    private final Map<String, Value> owed = new HashMap<>();
    private final Map<String, Value> drafted = new HashMap<>();
    /** The values that nothing but the Save button may send. */
    private final Map<String, Value> held = new HashMap<>();
    private Set<Value> accepted;
    private Set<Value> finished;
    private Value unfinished;
    private boolean warned;
    private boolean hasStore;
    boolean online = true;
    /** Whether the fields above the list have a Save button. */
    boolean hasSave;
    /** Whether the service may lack keys of the shared notes. A lock, or a reload without a store, would return or drop them. */
    boolean hasUnsentNotes;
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
        hasUnsentNotes = false;
        owed.clear();
        drafted.clear();
        held.clear();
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
        assertThat(view.notes()).as("the notes that %s sees", name).isEqualTo(view.sharedNotes());
        hasUnsentNotes &= !view.settled();
        view.removed()
                .forEach(row -> (view.inDraft() ? drafted : owed).keySet().removeIf(key -> key.startsWith(row + "/")));
        if (!view.inDraft()) {
            if (before != null && view.merges() > before.merges()) {
                owed.putAll(drafted);
            }
            drafted.clear();
        }
        view.returnedWork().forEach(work -> owed.values().removeIf(typed -> work.matches(
                "(?s).*[:\"]" + typed.value() + "[\",}].*")));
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

    /** Call it when the user has pressed the last key of a value. What the control contains does not count. */
    void intend(Value value) {
        (view.inDraft() ? drafted : owed).put(value.key(), value);
        unfinished = value;
        if (waitsForSave(value.key())) {
            held.put(value.key(), value);
        }
    }

    boolean waitsForSave(String key) {
        return hasSave && key.startsWith("/");
    }

    /** Call it before the user presses Save, or Enter in one of its inputs. */
    void intendToSave() {
        finished.addAll(held.values());
    }

    /** Presses Save. */
    void save() {
        intendToSave();
        click(lookPastNotice().button("apply"));
    }

    /** Presses Cancel, after which the values of its fields need not be anywhere. */
    void cancel() {
        Element button = lookPastNotice().button("reset");
        if (hits(button)) {
            owed.keySet().removeIf(this::waitsForSave);
            held.clear();
        }
    }

    /** Whether the page shows a value as not saved, or has an error that keeps its Save button from writing it. */
    boolean showsAsNotSaved(Value value) {
        return view.showsAsNotSaved(value) || waitsForSave(value.key()) && shown().contains(value) && isSaveStopped();
    }

    boolean isSaveStopped() {
        return view.controls().stream().anyMatch(control -> control.invalid() && waitsForSave(control.key()));
    }

    /** Call it before the user does something after which the typed value may be sent. */
    void finish() {
        if (unfinished != null && !waitsForSave(unfinished.key())) {
            finished.add(unfinished);
        }
    }

    /** Call it when the user has seen that their keys have replaced the text of another control, and discards them. */
    void overwrite(String key) {
        (view.inDraft() ? drafted : owed).remove(key);
    }

    void escape() {
        page.keyboard().press("Escape");
        (view.inDraft() ? drafted : owed).remove(unfinished.key());
        held.remove(unfinished.key());
        unfinished = null;
    }

    /** Ends the notice of a removed row, which covers other elements, and returns the page. */
    View lookPastNotice() {
        if (look().inNotice()) {
            page.keyboard().press("Escape");
            assertThat(look().inNotice()).as("the notice of %s after Escape", name).isFalse();
        }
        return view;
    }

    void click(Element element) {
        finish();
        page.mouse().click(element.x(), element.y());
    }

    /** Clicks, and returns false if the element has moved just before. */
    boolean hits(Element element) {
        click(element);
        return !look().missed();
    }

    /** Makes the latest click a double click. */
    void clickAgain() {
        page.mouse().down(new Mouse.DownOptions().setClickCount(2));
        page.mouse().up(new Mouse.UpOptions().setClickCount(2));
    }

    /** Waits until the page has what the service has accepted of another user. */
    void receiveFrom(FormUser other) {
        if (online && other.online) {
            other.until("!container.dirty");
            until("container.sequenceNumber >= " + other.page.evaluate("container.sequenceNumber"));
        }
    }

    /** Waits until the page knows whether the document is locked, unless it is offline. A user would see that before typing. */
    void awaitRights(boolean locked) {
        if (online) {
            until("container.connectionState === 'connected' && container.readOnly === " + locked);
        }
    }

    void awaitDraft() {
        until("!isBusy()");
        look();
    }

    boolean canOpen() {
        return hasStore || online && !hasUnsentNotes;
    }

    /** Runs something that loads the page again. A user who ignores a warning loses a draft, and what no store has. */
    void leave(Runnable navigation) {
        finish();
        warned = false;
        page.evaluate("() => delete window.look");
        navigation.run();
        // A link waits for the edits, and asks if one is rejected or late.
        until("window.look || (document.querySelector('.thalweg-unsaved :last-child')?.click(), false)");
        warned |= (Boolean) page.evaluate("[sessionStorage.asked, delete sessionStorage.asked][0] === 'yes'");
        assertThat(warned || drafted.values().stream().allMatch(accepted::contains))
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

    /** Returns the intended values that the document has never had, and that the page does not show as not saved. */
    List<Value> lost() {
        return owed.values().stream().filter(typed -> !accepted.contains(typed))
                .filter(Predicate.not(this::showsAsNotSaved)).toList();
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }
}
