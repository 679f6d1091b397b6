package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.PlaywrightException;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.editors.FormUser.Element;
import dev.thalweg.e2e.editors.FormUser.Value;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.Seeds;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Two users perform intentions, such as to replace the count of a row by 1015, with real keys and clicks in plain HTML,
 * React with MUI, and Vue. Between two keys, the other user edits, adds, moves and removes rows. Whenever a page says "Saved", the
 * service has accepted all that it shows. No field gets a value that its user has not intended and finished. In the end,
 * each intended value has been in the document, or its author has replaced it or sees that it is not saved. Where a page has
 * Save and Cancel, a value is finished only by Save or Enter. The rule accepts some titles and amounts only together.
 *
 * <p>{@code -Dthalweg.forms.first} and {@code -Dthalweg.forms.cases} choose the seeds. A seed does not fix the timing.
 */
@Tag("interop")
@Tag("random")
class FormsRandomIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final List<String> PAGES = List.of("random-plain", "random-mui", "random-vue");
    private static final int STEPS = 30;
    private static final String NOTES = "Notes";
    /** Stands for the key of the unbound input below the list. */
    private static final String BELOW = "below";

    enum Priority { LOW, HIGH }

    record Line(@Identifier String id, String article, int count) {}

    record Order(String title, int amount, boolean urgent, Priority priority, List<Line> lines) {
        List<Value> values() {
            List<Value> values = new ArrayList<>(List.of(new Value("/title", title), new Value("/amount", "" + amount),
                    new Value("/urgent", "" + urgent), new Value("/priority", priority.name())));
            for (Line line : lines) {
                values.add(new Value(line.id() + "/article", line.article()));
                values.add(new Value(line.id() + "/count", "" + line.count()));
            }
            return values;
        }
    }

    record Parts(TypedTree<Order> order, SharedString notes) {}

    private static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.tree("order", TreeTypes.of("shop", Order.class)), parts.object("notes", SharedString.TYPE)));

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private final Set<Value> accepted = ConcurrentHashMap.newKeySet();
    private final Set<Value> finished = ConcurrentHashMap.newKeySet();
    private final List<Value> unintended = new CopyOnWriteArrayList<>();
    /** The lines that the users mean the shared notes to have. */
    private final List<String> notes = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private String id = "";
    private List<FormUser> users;
    private ThalwegClient backend;
    private Random random;
    private boolean locked;
    private int typed;

    private static boolean isNumber(String key) {
        return key.endsWith("/amount") || key.endsWith("/count");
    }

    private static boolean isText(String key) {
        return isNumber(key) || key.endsWith("/title") || key.endsWith("/article");
    }

    private static boolean isForbidden(Value value) {
        return value.value().matches(".*\\d{3}3");
    }

    /** Whether a value is half of a pair, such as the title t1019 with the amount 1019. */
    private static boolean isPaired(Value value) {
        return value.key().startsWith("/") && value.value().matches("t?\\d{3}9");
    }

    /** Whether both the form and the rule accept a value by itself. */
    static boolean isValid(Value value) {
        return !isForbidden(value) && !isPaired(value)
                && (!isNumber(value.key()) || value.value().matches("\\d{1,9}"));
    }

    private boolean isOfNewRow(Value value) {
        return value.value().matches("0?") && accepted.stream().noneMatch(each -> each.key().equals(value.key()));
    }

    private void check(Edit<Parts> edit) {
        Order order = edit.after().order().root().value();
        List<Value> changed = new ArrayList<>(order.values());
        changed.removeIf(accepted::contains);
        changed.stream().filter(value -> isText(value.key()) && !finished.contains(value) && !isOfNewRow(value))
                .forEach(unintended::add);
        Optional<Value> half = changed.stream().filter(FormsRandomIT::isPaired).findFirst();
        if (half.isPresent() && !order.title().equals("t" + order.amount())) {
            edit.reject(half.get().key().substring(1), "row-invalid-value", "Only together");
            return;
        }
        changed.stream().filter(FormsRandomIT::isForbidden).findFirst().ifPresentOrElse(value -> {
            if (value.key().startsWith("/")) {
                edit.reject(value.key().substring(1), "Not this one");
            } else {
                edit.reject("Not in a row");
            }
        }, () -> accepted.addAll(changed));
    }

    @Test
    void nothingThatIsTypedGetsLost() throws Exception {
        Path project = Samples.install("e2e/forms");
        TypeScriptSchema.of(TYPE).withFormats().importing("thalweg/app")
                .write(project.resolve("target/random-schema.ts"));
        for (String page : PAGES) {
            ProcessCommand.of(project.resolve("prepare").toAbsolutePath().toString(), page)
                    .limit(Duration.ofMinutes(10)).run();
        }
        browser.expect("WebSocket|net::ERR_|beforeunload");
        List<String> failures = new ArrayList<>();
        try (StaticServer pages = StaticServer.of(project.resolve("target"), Map.of("Cache-Control", "max-age=3600"));
                EmbeddedService service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0)
                        .rule(EditRule.of(TYPE, each -> true, this::check)).start();
                FormUser ada = user("Ada", service);
                FormUser bob = user("Bob", service)) {
            backend = service.client("backend");
            users = List.of(ada, bob);
            int first = Integer.getInteger("thalweg.forms.first", 0);
            for (int seed = first; seed < first + Integer.getInteger("thalweg.forms.cases", Seeds.scaled(1)); seed++) {
                try {
                    play(seed, pages);
                    System.out.println("seed " + seed + " passed");
                } catch (AssertionError | PlaywrightException | ConditionTimeoutException e) {
                    failures.add("seed " + seed + ": " + e.getMessage() + "\n" + String.join("\n", steps) + "\n"
                            + ada.view + "\n" + bob.view);
                    System.out.println(failures.getLast());
                    ada.abandon();
                    bob.abandon();
                }
            }
        }
        assertThat(failures).isEmpty();
    }

    private FormUser user(String name, EmbeddedService service) throws IOException {
        return new FormUser(name, browser.blank(new Browser.NewContextOptions().setViewportSize(1000, 900)),
                URI.create(service.address().toString()).getPort());
    }

    private void play(int seed, StaticServer pages) throws IOException {
        random = new Random(new Random(seed).nextLong());
        id = "order-" + seed;
        locked = false;
        typed = 100;
        Stream.of(accepted, finished, unintended, notes, steps).forEach(each -> each.clear());
        notes.add(NOTES);
        List<Line> lines = Stream.of("saw", "axe", "file", "awl", "rake").map(article -> new Line(null, article, 0))
                .toList();
        try (SharedDocument<Parts> order = backend.open(id, TYPE, parts -> {
            parts.order().initialize(new Order("Tools", 0, false, Priority.LOW, lines));
            parts.notes().insertText(0, NOTES);
        }).join()) {
            accepted.addAll(order.read(parts -> parts.order().root().value().values()));
            unintended.clear();
            for (FormUser user : users) {
                String page = PAGES.get((seed + users.indexOf(user) * (1 + seed / 3)) % PAGES.size());
                boolean withStore = random.nextInt(3) > 0;
                String token = new TokenIssuer(TENANT, KEY).sign(id,
                        JsonObject.of("id", JsonValue.of(user.name), "name", JsonValue.of(user.name)), Scopes.ALL);
                user.hasSave = user == users.getFirst() ? seed % 5 == 2 : seed % 2 == 0;
                String options = user.hasSave ? "&save" : "";
                steps.add(user.name + " opens " + page + options + (withStore ? " with a store" : ""));
                user.open(pages.address("/" + page + "/index.html?id=" + id + "&token=" + token + options), withStore,
                        accepted, finished);
                user.awaitRights(false);
            }
            users.forEach(this::savePair);
            for (int i = 0; i < STEPS; i++) {
                FormUser user = users.get(random.nextInt(2));
                user.lookPastNotice();
                step(user);
                user.look();
                assertThat(unintended).as("values that no user has intended and finished").isEmpty();
            }
            end(order);
        }
    }

    private void step(FormUser user) throws IOException {
        int choice = random.nextInt(100);
        if (locked ? choice < 40 : choice < 4 && mayLock()) {
            setLocked(!locked);
        } else if (!user.online && choice < 30 || choice < 9) {
            setOnline(user, !user.online);
        } else if (user.hasSave && (choice < 14 || choice >= 62 && choice < 68)) {
            saveOrCancel(user);
        } else if ((choice < 14 || choice < 30 && user.view.inDraft()) && user.online) {
            draft(user);
        } else if (choice < 30) {
            goOnToNextRow(user);
        } else if (choice < 68) {
            replace(user, key -> isText(key) && (!user.hasSave || choice % 2 == 0 || user.waitsForSave(key)), true);
        } else if (choice < 70 && !locked) {
            stayAway(user);
        } else if (choice < 76) {
            write(user, 1, true);
        } else if (choice < 90) {
            click(user, List.of("move", "move", "remove", "add", "add", "add").get(random.nextInt(6)), "");
        } else if (choice < 94) {
            choose(user);
        } else if (user.canOpen()) {
            boolean reload = random.nextBoolean();
            log(user, reload ? "reloads" : "follows a link");
            user.leave(reload ? user.page::reload : () -> user.click(user.view.button("link")));
            user.awaitRights(locked);
        }
    }

    private void log(FormUser user, String action) {
        steps.add(user.name + " " + action);
    }

    private void setLocked(boolean value) {
        locked = value;
        steps.add(value ? "lock" : "unlock");
        (value ? backend.lock(id) : backend.unlock(id)).join();
        users.forEach(user -> user.awaitRights(value));
    }

    private boolean mayLock() {
        return !locked && users.stream().noneMatch(user -> user.hasUnsentNotes);
    }

    private void setOnline(FormUser user, boolean online) throws IOException {
        if (user.online != online) {
            log(user, online ? "goes online" : "goes offline");
            user.setOnline(online);
            user.awaitRights(locked);
        }
    }

    private FormUser otherThan(FormUser user) {
        return users.get(1 - users.indexOf(user));
    }

    private <T> Stream<T> pick(Stream<T> candidates) {
        List<T> list = candidates.toList();
        int index = random.nextInt(1 << 20);
        return list.isEmpty() ? Stream.empty() : Stream.of(list.get(index % list.size()));
    }

    /** Clicks a button, in a given row unless that is empty. */
    private void click(FormUser user, String action, String row) {
        pick(user.lookPastNotice().buttons().stream()
                .filter(button -> button.key().equals(action) && (row.isEmpty() || button.value().equals(row))))
                .forEach(button -> {
                    log(user, "clicks " + action + " " + button.value());
                    user.click(button);
                });
    }

    /** Performs the acts of an intention. Mostly, the other user acts between two of them, and often before the first key. */
    private void perform(List<Runnable> acts, int firstKey, IntConsumer disturbance) {
        int gap = random.nextInt(3) == 0 ? firstKey : random.nextInt(acts.size() * 3 / 2);
        for (int i = 0; i < acts.size(); i++) {
            if (i == gap) {
                disturbance.accept(i);
            }
            acts.get(i).run();
        }
    }

    private static void addKeys(List<Runnable> acts, FormUser user, String text) {
        text.chars().forEach(key -> acts.add(() -> user.page.keyboard().type(Character.toString(key))));
    }

    private Value newValue(String key) {
        // The rule rejects the ending 3, and the form a letter in a number.
        return new Value(key,
                (isNumber(key) ? "" : "t") + ++typed + List.of("5", "5", "5", "7", "3", "x").get(random.nextInt(6)));
    }

    private List<Value> newPair() {
        typed++;
        return List.of(new Value("/title", "t" + typed + "9"), new Value("/amount", typed + "9"));
    }

    /** While nothing disturbs the user, a pair must be saved: by the Save button, or else by a repetition. */
    private void savePair(FormUser user) {
        List<Value> pair = newPair();
        assertThat(user.hits(user.look().controls().getFirst())).as("%s is in the title", user.name).isTrue();
        enter(user, pair, "Enter", false);
        await(user.name + " saves " + pair).atMost(Duration.ofSeconds(30)).pollInSameThread()
                .until(() -> user.look().status().equals("Saved") && accepted.containsAll(pair));
        otherThan(user).receiveFrom(user);
    }

    /** Replaces a value, and perhaps that of the next control. After the first click, the user does not look at the page. */
    private void replace(FormUser user, Predicate<String> keys, boolean isDisturbed) {
        Element control = pick(user.lookPastNotice().controls().stream()
                .filter(each -> keys.test(each.key()) && each.enabled())).findAny().orElse(null);
        if (control == null || !user.hits(control)) {
            return;
        }
        String key = control.key();
        if (!user.view.active().equals(key)) {
            assertThat(user.shown()).as("the click of %s on %s has reached it", user.name, key)
                    .noneMatch(value -> value.key().equals(key));
            return;
        }
        List<Value> values = new ArrayList<>(List.of(newValue(key)));
        if (!isNumber(key) && random.nextBoolean()) {
            values.add(newValue(key.replace("/title", "/amount").replace("/article", "/count")));
        }
        String end = List.of("Enter", "Tab", "Enter", "Escape", "", "").get(random.nextInt(isDisturbed ? 6 : 2));
        enter(user, key.equals("/title") && random.nextBoolean() ? newPair() : values, end, isDisturbed);
    }

    /** Types values into the control with the focus and the next one, and then presses a key unless that is empty. */
    private void enter(FormUser user, List<Value> values, String end, boolean isDisturbed) {
        boolean doubleClicks = random.nextBoolean();
        log(user, (doubleClicks ? "double-clicks" : "selects") + " and types " + values + " " + end);
        List<Runnable> acts = new ArrayList<>();
        acts.add(doubleClicks ? user::clickAgain : () -> user.page.keyboard().press("Control+a"));
        for (Value value : values) {
            addKeys(acts, user, value.value());
            String last = value.equals(values.getLast()) ? end : "Tab";
            acts.add(() -> {
                user.intend(value);
                if (last.equals("Escape")) {
                    user.escape();
                } else if (!last.isEmpty()) {
                    user.finish();
                    if (last.equals("Enter") && user.waitsForSave(value.key())) {
                        user.intendToSave();
                    }
                    user.page.keyboard().press(last);
                }
            });
        }
        // The act that begins each value.
        List<Integer> starts = List.of(1, values.getFirst().value().length() + 2);
        perform(acts, starts.get(random.nextInt(values.size())), gap -> {
            if (isDisturbed) {
                log(user, "is disturbed before act " + gap);
                disturb(user, values.get(gap < starts.getLast() ? 0 : values.size() - 1).key(),
                        gap > 0 && !starts.contains(gap));
            }
        });
    }

    /**
     * Replaces the count of a row, and goes on with Tab to the next article, or from the last row to the input below the list.
     * Meanwhile the other user changes the list. The form asks before these keys change another row.
     */
    private void goOnToNextRow(FormUser user) {
        Element control = pick(user.lookPastNotice().controls().stream()
                .filter(each -> each.key().endsWith("/count") && each.enabled())).findAny().orElse(null);
        if (control == null || !user.hits(control) || !user.view.active().equals(control.key())) {
            return;
        }
        String row = rowOf(control.key());
        String next = user.view.controls().stream().map(Element::key).dropWhile(key -> !key.equals(control.key()))
                .skip(1).findFirst().orElse(BELOW);
        Value count = newValue(control.key());
        Value article = newValue(next);
        log(user, "types " + count + ", and goes on to " + article);
        List<Runnable> acts = new ArrayList<>();
        acts.add(() -> user.page.keyboard().press("Control+a"));
        addKeys(acts, user, count.value());
        acts.add(() -> {
            user.intend(count);
            user.finish();
        });
        int firstTab = acts.size();
        long buttons = user.view.buttons().stream().filter(button -> button.value().equals(row)).count();
        acts.addAll(Collections.nCopies((int) buttons + 1, () -> user.page.keyboard().press("Tab")));
        addKeys(acts, user, article.value());
        perform(acts, firstTab, gap -> {
            FormUser other = otherThan(user);
            log(user, "is disturbed before act " + gap);
            click(other, next.equals(BELOW) || random.nextInt(4) == 0 ? "add" : "move", "");
            user.receiveFrom(other);
        });
        boolean hasArrived = user.look().active().equals(next);
        if (hasArrived) {
            user.intend(article);
            user.finish();
        }
        if (!user.view.active().isEmpty()) {
            user.page.keyboard().press("Enter");
        }
        if (!hasArrived && !user.look().active().isEmpty()) {
            String reached = user.view.active();
            assertThat(user.view.showsAsNotSaved(new Value(reached, article.value())))
                    .as("the page of %s asks about %s in %s", user.name, article, reached).isTrue();
            user.overwrite(reached);
            user.page.keyboard().press("Escape");
        }
    }

    private static String rowOf(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    /** Lets the other user change the field, or remove or move a row. A lock comes only once the user has begun to type. */
    private void disturb(FormUser user, String key, boolean isTyping) {
        FormUser other = otherThan(user);
        int choice = random.nextInt(10);
        if (choice == 0 && isTyping && user.online && mayLock() && user.look().active().equals(key)) {
            setLocked(true);
            setLocked(false);
            user.until("document.activeElement.dataset.field");
        } else if (choice < 5) {
            replace(other, key::equals, false);
        } else {
            // A row can also come under the pointer, or leave it.
            String row = choice < 8 ? rowOf(key) : "";
            click(other, choice == 9 ? "move" : "remove", row);
        }
        if (!locked) {
            user.receiveFrom(other);
        }
    }

    /** Adds a line to the shared notes, or deletes the user's latest one. Ada writes at their start, and Bob at their end. */
    private void write(FormUser user, int count, boolean isDisturbed) {
        Element area = user.lookPastNotice().button("notes");
        if (locked || !user.hits(area)) {
            return;
        }
        boolean isFirst = user == users.getFirst();
        List<Runnable> acts = new ArrayList<>();
        acts.add(() -> user.page.keyboard().press(isFirst ? "Control+Home" : "Control+End"));
        for (int i = 0; i < count; i++) {
            String latest = isFirst ? notes.getFirst() : notes.getLast();
            if (count == 1 && !latest.equals(NOTES) && random.nextBoolean()) {
                log(user, "deletes the note " + latest);
                notes.remove(latest);
                acts.addAll(Collections.nCopies(latest.length() + 1,
                        () -> user.page.keyboard().press(isFirst ? "Delete" : "Backspace")));
            } else {
                String line = "n" + ++typed;
                log(user, "adds the note " + line);
                notes.add(isFirst ? i : notes.size(), line);
                addKeys(acts, user, isFirst ? line + "\n" : "\n" + line);
            }
        }
        perform(acts, 1, gap -> {
            if (isDisturbed) {
                write(otherThan(user), 1, false);
                user.receiveFrom(otherThan(user));
            }
        });
        user.hasUnsentNotes = true;
    }

    /** The user misses more changes than a binding shows one by one. */
    private void stayAway(FormUser user) throws IOException {
        FormUser other = otherThan(user);
        setOnline(user, false);
        setOnline(other, true);
        write(other, 16, false);
        other.until("!container.dirty");
        setOnline(user, true);
        write(user, 1, true);
    }

    private void choose(FormUser user) {
        pick(user.view.controls().stream().filter(control -> !isText(control.key()) && control.enabled()))
                .forEach(control -> {
                    log(user, "changes " + control.key());
                    if (user.hits(control) && control.key().equals("/priority")) {
                        user.page.keyboard().press(control.value().equals("LOW") ? "ArrowDown" : "ArrowUp");
                        user.page.keyboard().press("Enter");
                        user.until("!document.querySelector('[role=listbox]')");
                    }
                });
    }

    private void saveOrCancel(FormUser user) {
        boolean saves = random.nextInt(3) > 0;
        log(user, saves ? "presses Save" : "presses Cancel");
        if (saves) {
            user.save();
        } else {
            user.cancel();
        }
    }

    private void draft(FormUser user) {
        int choice = random.nextInt(4);
        if (user.view.inDraft() && choice > 1) {
            log(user, "saves with a key");
            user.finish();
            user.page.keyboard().press("F2");
        } else {
            click(user, !user.view.inDraft() ? "draft" : choice == 0 ? "cancel" : "save", "");
        }
        user.awaitDraft();
    }

    private void end(SharedDocument<Parts> order) throws IOException {
        if (locked) {
            setLocked(false);
        }
        for (FormUser user : users) {
            setOnline(user, true);
            for (String action : List.of("save", "cancel")) {
                if (user.look().inDraft()) {
                    click(user, action, "");
                    user.awaitDraft();
                }
            }
        }
        await().atMost(Duration.ofSeconds(30)).pollInSameThread().pollDelay(Duration.ZERO).untilAsserted(() -> {
            List<Value> stored = order.read(parts -> parts.order().root().value().values());
            for (FormUser user : users) {
                if (!user.lookPastNotice().active().isEmpty()) {
                    user.click(new Element("", "", false, 990, 890, true));
                }
                if (user.hasSave && !user.look().status().equals("Saved") && !user.isSaveStopped()) {
                    user.save();
                }
                assertThat(user.look().settled()).as("%s has sent everything", user.name).isTrue();
                assertThat(user.view.notes()).isEqualTo(String.join("\n", notes));
                assertThat(user.lost()).as("the lost values of %s", user.name).isEmpty();
                assertThat(user.shown().stream().map(Value::key)).isEqualTo(stored.stream().map(Value::key).toList());
                assertThat(user.shown()).as("the page of %s", user.name)
                        .allMatch(value -> stored.contains(value) || user.showsAsNotSaved(value));
                assertThat(
                        user.view.status().equals("Saved") || user.view.controls().stream().anyMatch(Element::invalid))
                        .as("the page of %s says \"Saved\", or has an error", user.name).isTrue();
            }
        });
        assertThat(unintended).as("values that no user has intended and finished").isEmpty();
    }
}
