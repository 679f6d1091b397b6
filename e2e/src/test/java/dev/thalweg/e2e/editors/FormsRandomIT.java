package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.PlaywrightException;
import dev.thalweg.e2e.editors.FormUser.Element;
import dev.thalweg.e2e.editors.FormUser.Value;
import dev.thalweg.e2e.support.EditorPages;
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
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Two users fill in a form with real keys and clicks, in plain HTML, React with MUI, and Vue. Whenever a page says
 * "Saved", the service has accepted all that it shows. No unfinished value is sent. In the end, each typed value has
 * been in the document, or its author has replaced it or was told that it is not saved.
 *
 * <p>{@code -Dthalweg.forms.first} and {@code -Dthalweg.forms.cases} choose the seeds. A seed does not fix the timing.
 */
@Tag("interop")
@Tag("random")
class FormsRandomIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final List<String> PAGES = List.of("random-plain", "random-mui", "random-vue");
    private static final int STEPS = 40;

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

    private static final DocumentType<TypedTree<Order>> TYPE = DocumentType.of(
            parts -> parts.tree("order", TreeTypes.of("shop", Order.class)));

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private final Set<Value> accepted = ConcurrentHashMap.newKeySet();
    private final Set<Value> finished = ConcurrentHashMap.newKeySet();
    private final List<Value> sentUnfinished = new CopyOnWriteArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private String id = "";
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

    /** Whether both the form and the rule accept a value. */
    static boolean isValid(Value value) {
        return !isForbidden(value) && (!isNumber(value.key()) || value.value().matches("\\d{1,9}"));
    }

    private void check(Edit<TypedTree<Order>> edit) {
        List<Value> changed = new ArrayList<>(edit.after().root().value().values());
        changed.removeIf(accepted::contains);
        changed.stream().filter(value -> value.value().matches(".*[1-9].*") && !finished.contains(value))
                .forEach(sentUnfinished::add);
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
            int first = Integer.getInteger("thalweg.forms.first", 0);
            for (int seed = first; seed < first + Integer.getInteger("thalweg.forms.cases", Seeds.scaled(1)); seed++) {
                try {
                    play(seed, pages, List.of(ada, bob));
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

    @Test
    void optionalObjectsKeepTheirValuesInNode() throws IOException {
        EditorPages.runInNode("forms-random");
    }

    private FormUser user(String name, EmbeddedService service) throws IOException {
        return new FormUser(name, browser.blank(new Browser.NewContextOptions().setViewportSize(1000, 900)),
                URI.create(service.address().toString()).getPort());
    }

    private void play(int seed, StaticServer pages, List<FormUser> users) throws IOException {
        random = new Random(new Random(seed).nextLong());
        id = "order-" + seed;
        locked = false;
        typed = 100;
        Stream.of(accepted, finished, sentUnfinished, steps).forEach(each -> each.clear());
        List<Line> lines = Stream.of("saw", "axe", "file").map(article -> new Line(null, article, 0)).toList();
        try (SharedDocument<TypedTree<Order>> order = backend
                .open(id, TYPE, tree -> tree.initialize(new Order("Tools", 0, false, Priority.LOW, lines))).join()) {
            accepted.addAll(order.read(tree -> tree.root().value().values()));
            for (FormUser user : users) {
                String page = PAGES.get((seed + users.indexOf(user) * (1 + seed / 3)) % PAGES.size());
                boolean withStore = random.nextInt(3) > 0;
                String token = new TokenIssuer(TENANT, KEY).sign(id,
                        JsonObject.of("id", JsonValue.of(user.name), "name", JsonValue.of(user.name)), Scopes.ALL);
                steps.add(user.name + " opens " + page + (withStore ? " with a store" : ""));
                user.open(pages.address("/" + page + "/index.html?id=" + id + "&token=" + token), withStore, accepted,
                        finished);
            }
            for (int i = 0; i < STEPS; i++) {
                FormUser user = users.get(random.nextInt(2));
                user.look();
                step(user);
                user.look();
                assertThat(sentUnfinished).as("unfinished values that were sent").isEmpty();
            }
            end(users, order);
        }
    }

    private void step(FormUser user) throws IOException {
        int choice = random.nextInt(100);
        if (locked && choice < 30 || choice < 4) {
            setLocked(!locked);
        } else if (!user.online && choice < 20 || choice < 11) {
            log(user, user.online ? "goes offline" : "goes online");
            user.setOnline(!user.online);
        } else if (choice < 19 && user.online) {
            draft(user);
        } else if (choice < 42 && user.isTyping()) {
            goOnTyping(user);
        } else if (choice < 64) {
            type(user);
        } else if (choice < 88) {
            click(user, List.of("move", "move", "move", "remove", "remove", "add").get(random.nextInt(6)));
        } else if (choice < 93) {
            choose(user);
        } else if (user.canOpen()) {
            boolean reload = random.nextBoolean();
            log(user, reload ? "reloads" : "follows a link");
            user.leave(reload ? user.page::reload : () -> click(user, "link"));
        }
    }

    private void log(FormUser user, String action) {
        steps.add(user.name + " " + action);
    }

    private void setLocked(boolean value) {
        locked = value;
        steps.add(value ? "lock" : "unlock");
        (value ? backend.lock(id) : backend.unlock(id)).join();
    }

    private <T> Stream<T> pick(Stream<T> candidates) {
        List<T> list = candidates.toList();
        int index = random.nextInt(1 << 20);
        return list.isEmpty() ? Stream.empty() : Stream.of(list.get(index % list.size()));
    }

    private void click(FormUser user, String action) {
        pick(user.view.buttons().stream().filter(button -> button.key().equals(action))).forEach(button -> {
            log(user, "clicks " + action + " at " + (int) button.y());
            user.click(button);
        });
    }

    /** Replaces the text of a control by the beginning of a new value, and stays there. */
    private void type(FormUser user) {
        pick(user.view.controls().stream().filter(control -> isText(control.key()) && control.enabled()))
                .forEach(control -> {
                    user.click(control);
                    String key = user.look().active();
                    if (isText(key)) {
                        String text = (isNumber(key) ? "" : "t") + ++typed;
                        log(user, "types " + text + " into " + key);
                        user.page.keyboard().press("Control+a");
                        user.page.keyboard().type(text);
                    }
                });
    }

    private void goOnTyping(FormUser user) {
        // The rule rejects the ending 3, and the form a letter in a number.
        String ending = List.of("5", "5", "7", "3", "3", "x").get(random.nextInt(6));
        String key = List.of("Enter", "Enter", "Tab", "Escape", "", "").get(random.nextInt(6));
        log(user, "goes on with " + ending + " " + key);
        user.page.keyboard().type(ending);
        user.look();
        if (key.equals("Escape") && user.isTyping()) {
            user.escape();
        } else if (!key.isEmpty() && user.isTyping()) {
            user.finish();
            user.page.keyboard().press(key);
        }
    }

    private void choose(FormUser user) {
        pick(user.view.controls().stream().filter(control -> !isText(control.key()) && control.enabled()))
                .forEach(control -> {
                    log(user, "changes " + control.key());
                    user.click(control);
                    if (control.key().equals("/priority")) {
                        user.page.keyboard().press(control.value().equals("LOW") ? "ArrowDown" : "ArrowUp");
                        user.page.keyboard().press("Enter");
                        user.until("!document.querySelector('[role=listbox]')");
                    }
                });
    }

    private void draft(FormUser user) {
        int choice = random.nextInt(4);
        if (user.view.inDraft() && choice > 1) {
            log(user, "saves with a key");
            user.finish();
            user.page.keyboard().press("F2");
        } else {
            click(user, !user.view.inDraft() ? "draft" : choice == 0 ? "cancel" : "save");
        }
        user.awaitDraft();
    }

    private void end(List<FormUser> users, SharedDocument<TypedTree<Order>> order) throws IOException {
        if (locked) {
            setLocked(false);
        }
        for (FormUser user : users) {
            if (!user.online) {
                user.setOnline(true);
            }
            for (String action : List.of("save", "cancel")) {
                if (user.look().inDraft()) {
                    click(user, action);
                    user.awaitDraft();
                }
            }
            user.until("container.connectionState === 'connected' && !container.readOnly");
        }
        await().atMost(Duration.ofSeconds(30)).pollInSameThread().pollDelay(Duration.ZERO).untilAsserted(() -> {
            List<Value> stored = order.read(tree -> tree.root().value().values());
            for (FormUser user : users) {
                user.look();
                if (!user.view.active().isEmpty()) {
                    user.click(new Element("", "", false, 990, 890, true));
                }
                assertThat(user.look().settled()).as("%s has sent everything", user.name).isTrue();
                assertThat(user.lost()).as("the lost values of %s", user.name).isEmpty();
                assertThat(user.shown().stream().map(Value::key)).isEqualTo(stored.stream().map(Value::key).toList());
                assertThat(user.shown()).as("the page of %s", user.name)
                        .allMatch(value -> stored.contains(value) || user.view.showsAsNotSaved(value));
                assertThat(
                        user.view.status().equals("Saved") || user.view.controls().stream().anyMatch(Element::invalid))
                        .as("the page of %s says \"Saved\", or has an error", user.name).isTrue();
            }
        });
        assertThat(sentUnfinished).as("unfinished values that were sent").isEmpty();
    }
}
